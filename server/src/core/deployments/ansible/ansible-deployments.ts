/**
 * Reads Ansible inventories, and the files that playbooks write to their hosts, as deployments. Each inventory is a
 * separate cluster.
 */

import { isRendered } from '../../source/rendered-file.ts'
import { dirName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import type { DeployedNode, Deployment, DeploymentSources } from '../deployment.ts'
import { mapOrThrowAtNodeLimit } from '../node-limit.ts'
import { createSkippedDeployments, listNotAnalyzed, type SkippedInput } from '../skipped-input.ts'
import { buildAnsibleHostNode } from './host-nodes.ts'
import { parseAnsibleConfig } from './inventory/ansible-config.ts'
import {
  type AnsibleFiles,
  collectAnsibleFiles,
  getAnsibleTemplateRoot,
  isNodeConfigTemplate,
} from './inventory/ansible-files.ts'
import { assembleInventory } from './inventory/inventory.ts'
import {
  type InventorySource,
  isInventoryFile,
  listInventorySources,
  readInventory,
} from './inventory/inventory-sources.ts'
import { type ProbedPlaybook, probePlaybooks, runPlaybooksOnInventory } from './inventory-runs.ts'
import type { JinjaValue } from './jinja/value.ts'
import type { PlaybookRun } from './plays/playbook-run.ts'
import type { AnsibleRepository } from './plays/repository.ts'

export function readAnsibleDeployments({ byPath, cache }: DeploymentSources): readonly Deployment[] {
  const files = collectAnsibleFiles({ byPath })
  if (!files) return []
  const compute = () => {
    const reads = new Map<string, SourceFile | undefined>()
    const allPaths = files.all.map(({ path }) => path).sort()
    const paths = cache.getOrCompute('paths of Ansible', allPaths, () => allPaths)
    const readFile = (path: string) => reads.set(path, byPath.get(path)).get(path)
    return { reads, deployments: readDeployments({ ...files, cache, paths, readFile }) }
  }
  return cache.getOrCompute('inventories of Ansible', files.all, compute, ({ reads }) =>
    [...reads].every(([path, file]) => byPath.get(path) === file),
  ).deployments
}

interface InventoryResult {
  readonly source: InventorySource
  readonly runs: readonly PlaybookRun[]
  readonly nodes: readonly DeployedNode[]
  readonly gaps: readonly SkippedInput[]
  /** The files of the inventory that Ansible cannot read. */
  readonly inventoryGaps: readonly SkippedInput[]
}

function readDeployments(repository: AnsibleRepository): readonly Deployment[] {
  const playbooks = probePlaybooks(repository)
  const hasWritingPlay = playbooks.some(({ probe }) => probe.writingPlays.size > 0)
  if (playbooks.length === 0 && !repository.templates.some(isNodeConfigTemplate)) return []
  const sources = listInventorySources(
    repository.inventories,
    repository.configs.map(file => listConfiguredInventory(file, repository)),
  )
  const results = mapOrThrowAtNodeLimit(
    sources,
    source => readInventoryNodes(source, playbooks, repository),
    ({ nodes }) => nodes,
  )
  const deployments = results.flatMap(result =>
    result.nodes.length + result.gaps.length > 0 ? [createDeployment(result, repository)] : [],
  )
  const hasCassandraTemplate = repository.templates.some(({ path }) => /cassandra\.ya?ml/.test(path))
  if (!hasWritingPlay && !hasCassandraTemplate) return deployments
  const inventoryGaps = [...results.flatMap(result => result.inventoryGaps), ...listDynamicInventories(repository)]
  const gaps = inventoryGaps.length > 0 ? inventoryGaps : listPlaysWithoutHosts(playbooks, results)
  return [...deployments, ...createSkippedDeployments('ansible', gaps)]
}

/** Lists the static inventory files that an ansible.cfg names, directly or by their folder. */
function listConfiguredInventory(
  config: SourceFile,
  { readFile, inventories }: AnsibleRepository,
): readonly SourceFile[] {
  return (parseAnsibleConfig(config).inventory?.paths ?? []).flatMap(path => {
    const file = readFile(path)
    if (file) return isInventoryFile(file) ? [file] : []
    return inventories.filter(inventory => dirName(inventory.path) === path)
  })
}

function listDynamicInventories({ dynamicInventories, configs, readFile }: AnsibleRepository): readonly SkippedInput[] {
  const reason =
    'This dynamic inventory lists its hosts at run time, so they are not analyzed. To check them, save them as a static inventory.'
  const isScript = (path: string) => /\.(?:py|sh|rb)$/.test(path) || readFile(path)?.text.startsWith('#!')
  const scripts = configs
    .flatMap(file => parseAnsibleConfig(file).inventory ?? [])
    .filter(({ paths }) => paths.some(isScript))
  return [...dynamicInventories.map(file => createSpan(file, 0, 0)), ...scripts.map(({ span }) => span)].map(span => ({
    span,
    reason,
  }))
}

/** Lists the plays that write the files of nodes, but whose hosts are in no inventory. */
function listPlaysWithoutHosts(
  playbooks: readonly ProbedPlaybook[],
  results: readonly InventoryResult[],
): readonly SkippedInput[] {
  const runs = results.flatMap(result => result.runs)
  const reason =
    'No inventory in the workspace has a host for this play, so the nodes that it configures are not analyzed.'
  return playbooks
    .flatMap(({ probe }) => [...probe.writingPlays])
    .filter(play => !runs.some(run => run.matchedPlays.has(play) || isEmptyGroup(play.hosts, run)))
    .map(({ span }) => ({ span, reason }))
}

/** An empty group is deliberate if other hosts of the inventory are nodes. */
const isEmptyGroup = (hosts: JinjaValue, { inventory, files }: PlaybookRun): boolean =>
  hosts.kind === 'text' && inventory.groups.has(hosts.text) && files.size > 0

function readInventoryNodes(
  source: InventorySource,
  playbooks: readonly ProbedPlaybook[],
  repository: AnsibleRepository,
): InventoryResult {
  const { cache } = repository
  const { entries, gaps: inventoryGaps } = readInventory(source, cache)
  const inventory = assembleInventory(entries)
  const runs =
    inventory.hosts.size === 0 ? [] : runPlaybooksOnInventory({ repository, source, entries, inventory }, playbooks)
  const hosts = [...inventory.hosts.values()].map(host => {
    const files = runs.flatMap(run => [...(run.files.get(host.name)?.values() ?? [])])
    return buildAnsibleHostNode(host, files, source.path, cache)
  })
  const gaps = [
    ...runs.flatMap(run => [...run.gaps, ...(run.writingPlays.size > 0 ? run.hostGaps : [])]),
    ...hosts.flatMap(host => host.gaps),
  ]
  return { source, runs, inventoryGaps, gaps, nodes: hosts.flatMap(({ node }) => node ?? []) }
}

function createDeployment({ source, nodes, gaps }: InventoryResult, repository: AnsibleRepository): Deployment {
  const mayHaveOtherNodes = repository.dynamicInventories.some(({ path }) =>
    source.folders.some(folder => folder !== '' && isInFolder(path, folder)),
  )
  return {
    kind: 'ansible',
    scope: source.path,
    nodes,
    nonNodes: [],
    schemas: [],
    usedPaths: nodes.length > 0 ? listUsedPaths(source, nodes, repository) : new Set(),
    ...(gaps.length > 0 ? { notAnalyzed: listNotAnalyzed([...new Set(gaps)]) } : {}),
    ...(mayHaveOtherNodes ? { mayHaveOtherNodes } : {}),
  }
}

function listUsedPaths(
  source: InventorySource,
  nodes: readonly DeployedNode[],
  files: AnsibleFiles,
): ReadonlySet<string> {
  const usedPaths = new Set(
    [...files.variableFiles, ...files.playbooks, ...files.configs, ...source.files].map(({ path }) => path),
  )
  const sourcePaths = new Set(nodes.flatMap(listTemplates).map(({ path }) => path))
  const roots = new Set(
    [...sourcePaths].map(path => getAnsibleTemplateRoot(path.replace(/(^|\/)(?:tasks|files)\//, '$1templates/'))),
  )
  for (const path of sourcePaths) usedPaths.add(path)
  for (const { path } of files.templates) if (roots.has(getAnsibleTemplateRoot(path))) usedPaths.add(path)
  for (const root of roots) for (const { path } of files.roles.get(root) ?? []) usedPaths.add(path)
  return usedPaths
}

/** Lists the templates that a node's files are rendered from. For an unknown file, that is the file of its task. */
function listTemplates({
  cassandraYaml,
  rackdc,
  topology,
  environmentScript,
  jvmOptions = [],
  wireguard = [],
}: DeployedNode) {
  return [cassandraYaml, rackdc, topology, environmentScript, ...jvmOptions, ...wireguard].flatMap(file =>
    file && isRendered(file) ? (file.segments[0]?.origins[0].file ?? []) : [],
  )
}
