/**
 * Creates node drafts for the nodes that Compose files, Kubernetes manifests, operator resources and Ansible
 * inventories declare.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { mapInSteps, type Task } from '../../control-flow/task.ts'
import type { DeployedNode, Deployment } from '../../deployments/deployment.ts'
import { isRendered } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { parseFile } from '../../syntax/file-kind.ts'
import { assembleNetworkConfigs, withManagedInterfaces } from '../../syntax/network-config/network-config.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { getDerivedFileBlocks } from '../../syntax/yaml/block-cache.ts'
import type { Project } from '../joins/file-purpose.ts'
import { type DeploymentSummary, getDeploymentSummary } from './deployment-summary.ts'
import { addCompanionFile, emptyNodeConfig, isCompanionFile, type NodeDraft } from './node-draft.ts'

/** Parses a rendered file. Memoized by object identity. */
const parseRenderedFile = memoize((file: SourceFile) => parseFile(file, getDerivedFileBlocks()))

/** The workspace files that have already been parsed. */
export type ParsedFiles = ReadonlyMap<SourceFile, ParsedFile>

function parseDeployed(file: SourceFile, parsed: ParsedFiles): ParsedFile {
  return parsed.get(file) ?? parseRenderedFile(file)
}

/** Parses the WireGuard files of one host, several of which may configure one interface. */
function parseDeployedWireGuard(files: readonly SourceFile[], parsed: ParsedFiles): readonly ParsedFile[] {
  return assembleNetworkConfigs(files.map(file => parseDeployed(file, parsed)))
}

export function* createDeployedNodeDrafts(
  deployments: readonly Deployment[],
  project: Project,
  parsed: ParsedFiles,
  cache: GenerationalCache,
): Task<readonly NodeDraft[]> {
  const nodes = deployments.flatMap(deployment => {
    const summary = getDeploymentSummary(deployment, cache)
    return deployment.nodes.map(deployed => ({ summary, deployed }))
  })
  return yield* mapInSteps(nodes, 'finding the nodes', ({ summary, deployed }) =>
    createDeployedDraft(summary, deployed, project, parsed),
  )
}

function createDeployedDraft(
  deployment: DeploymentSummary,
  deployed: DeployedNode,
  { config, getPurpose }: Project,
  parsed: ParsedFiles,
): NodeDraft {
  const { name, cassandraYaml, span } = deployed
  const yaml = cassandraYaml && parseDeployed(cassandraYaml, parsed)
  const draft: NodeDraft = {
    name,
    hostFolder: '',
    role: getPurpose(span.file.path) === 'fixture' ? 'test' : 'node',
    yaml: yaml?.kind === 'cassandra-yaml' ? yaml : undefined,
    yamlIsShared: false,
    rackdc: undefined,
    topology: undefined,
    jvmOptions: [],
    environmentScript: undefined,
    wireguard: [],
    deployed,
    deployment,
    tokenFile: undefined,
    config: config.nodes.get(name) ?? emptyNodeConfig,
  }

  const { rackdc, topology, environmentScript, jvmOptions = [], wireguard = [] } = deployed
  for (const file of [rackdc, topology, environmentScript, ...jvmOptions]) {
    const companion = file && parseDeployed(file, parsed)
    if (companion && isCompanionFile(companion)) addCompanionFile(draft, companion)
  }
  for (const file of parseDeployedWireGuard(wireguard, parsed).flatMap(withManagedInterfaces))
    if (file.kind === 'wireguard') addCompanionFile(draft, file)

  return draft
}

/** Lists the files that deployments render for their hosts, and their schemas. */
export function listRenderedFiles(
  deployments: readonly Deployment[],
  drafts: readonly NodeDraft[],
): readonly ParsedFile[] {
  const schemas = deployments.flatMap(deployment => deployment.schemas.map(parseRenderedFile))
  const nodeFiles = drafts.flatMap(({ yaml, rackdc, topology, environmentScript, jvmOptions }) =>
    [yaml, rackdc, topology, environmentScript, ...jvmOptions].filter(file => file !== undefined),
  )
  const hosts = deployments.flatMap(({ nodes, meshHosts = [] }) => [...nodes, ...meshHosts])
  const meshFiles = hosts.flatMap(({ wireguard = [] }) =>
    parseDeployedWireGuard(wireguard.filter(isRendered), new Map()),
  )
  return [...schemas, ...new Set<ParsedFile>([...nodeFiles, ...meshFiles])].filter(({ file }) => isRendered(file))
}
