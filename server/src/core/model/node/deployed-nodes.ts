/** Nodes that compose files, manifests, resources of operators and inventories declare, as drafts like all others. */

import { memo } from '../../cache/memo.ts'
import type { DeployedNode, Deployment } from '../../deployments/deployment.ts'
import { folderOf, type SourceFile } from '../../source/source-file.ts'
import { parseFile } from '../../syntax/file-kind.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Declared, DeclaredNode } from '../project-config/declared.ts'
import { giveFile, isSideFile, type NodeDraft } from './node-draft.ts'
import { isTestResource } from './standing.ts'

const nothingDeclared: DeclaredNode = {}

/** What is rendered is parsed once, as long as it stays the same object. */
export const parseRendered = memo((file: SourceFile) => parseFile(file))

/** Answers a file of the workspace as it is parsed already. */
export type ParsedFiles = ReadonlyMap<SourceFile, ParsedFile>

function parseDeployed(file: SourceFile, parsed: ParsedFiles): ParsedFile {
  return parsed.get(file) ?? parseRendered(file)
}

export function draftsOfDeployments(
  deployments: readonly Deployment[],
  declared: Declared,
  parsed: ParsedFiles,
): readonly NodeDraft[] {
  return deployments.flatMap(deployment =>
    deployment.nodes.map(deployed => draftOfDeployed(deployment, deployed, declared, parsed)),
  )
}

function draftOfDeployed(
  deployment: Deployment,
  deployed: DeployedNode,
  declared: Declared,
  parsed: ParsedFiles,
): NodeDraft {
  const { name, cassandraYaml, span } = deployed
  const yaml = cassandraYaml && parseDeployed(cassandraYaml, parsed)
  const draft: NodeDraft = {
    name,
    home: '',
    standing: isTestResource(span.file.path, folderOf(declared.file?.path ?? '')) ? 'test' : 'node',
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
    declared: declared.nodes.get(name) ?? nothingDeclared,
  }
  const { rackdc, topology, environmentScript, jvmOptions = [], wireguard = [] } = deployed
  for (const file of [rackdc, topology, environmentScript, ...jvmOptions, ...wireguard]) {
    const side = file && parseDeployed(file, parsed)
    if (side && isSideFile(side)) giveFile(draft, side)
  }
  return draft
}
