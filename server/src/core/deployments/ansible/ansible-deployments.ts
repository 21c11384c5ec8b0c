/**
 * Reads Ansible inventories, and the templates that plays render for their hosts, as deployments. Each inventory is a
 * separate cluster.
 */

import { isRendered } from '../../source/rendered-file.ts'
import { dirName } from '../../source/source-file.ts'
import type { DeployedNode, Deployment, DeploymentSources } from '../deployment.ts'
import { readDeploymentsWithinNodeLimit } from '../node-limit.ts'
import { buildAnsibleHostNode } from './host-nodes.ts'
import { type AnsibleFiles, collectAnsibleFiles, getAnsibleTemplateRoot } from './inventory/ansible-files.ts'
import { matchHostPattern } from './inventory/host-patterns.ts'
import type { Inventory, InventoryHost } from './inventory/inventory.ts'
import { type InventorySource, listInventorySources, readInventory } from './inventory/inventory-sources.ts'
import { type AnsibleVariableStore, createAnsibleVariableStore } from './inventory/variable-store.ts'
import { jinjaUndefinedValue } from './jinja/value.ts'
import { renderJinjaValue } from './jinja/value-rendering.ts'
import { guessCassandraInventoryHosts, inferAnsibleFileTasks } from './plays/conventions.ts'
import { type AnsibleFileTask, collectAnsibleFileTasks } from './plays/file-tasks.ts'
import { type Play, parsePlaybook } from './plays/playbooks.ts'
import type { AnsibleRepository } from './plays/roles.ts'

export function readAnsibleDeployments(sources: DeploymentSources): readonly Deployment[] {
  const files = collectAnsibleFiles(sources)
  if (!files || files.inventories.length === 0) return []
  return sources.cache.getOrCompute('inventories of Ansible', files.all, () => {
    const repository: AnsibleRepository = { ...files, byPath: sources.byPath, cache: sources.cache }
    const plays = files.playbooks
      .flatMap(parsePlaybook)
      .map(play => ({ play, tasks: collectAnsibleFileTasks(play, repository) }))
      .filter(({ tasks }) => tasks.length > 0)
    return readDeploymentsWithinNodeLimit(listInventorySources(files.inventories), source =>
      readDeployment(source, plays, repository),
    )
  })
}

/** A play and the file tasks that it runs on its hosts. */
interface PlayTasks {
  readonly play: Play
  readonly tasks: readonly AnsibleFileTask[]
}

/** File tasks with the hosts they run on. The playbook's folder supplies additional `group_vars` and `host_vars`. */
interface PlayRun {
  readonly playbook: string
  readonly playbookFolder: string
  readonly hosts: readonly InventoryHost[]
  readonly tasks: readonly AnsibleFileTask[]
}

function readDeployment(
  source: InventorySource,
  plays: readonly PlayTasks[],
  repository: AnsibleRepository,
): Deployment | undefined {
  const inventory = readInventory(source, repository.cache)
  if (inventory.hosts.size === 0) return undefined
  const storesByFolder = new Map<string, AnsibleVariableStore>()
  const getVariableStore = (playbookFolder: string): AnsibleVariableStore => {
    const cached = storesByFolder.get(playbookFolder)
    if (cached) return cached
    const folders = [...new Set([source.folder, playbookFolder])].map(
      folder => (kind: string, name: string) => repository.variables.get(`${folder}/${kind}/${name}`) ?? [],
    )
    const store = createAnsibleVariableStore(source.path, inventory, folders, repository.cache)
    storesByFolder.set(playbookFolder, store)
    return store
  }
  const buildNodes = (runs: readonly PlayRun[]) =>
    [...inventory.hosts.values()].flatMap(host => {
      const hostRuns = runs.filter(({ hosts }) => hosts.includes(host))
      const first = hostRuns[0]
      if (!first) return []
      const tasksByPlaybook = [...new Set(hostRuns.map(run => run.playbook))].map(playbook =>
        hostRuns.filter(run => run.playbook === playbook).flatMap(run => run.tasks),
      )
      const store = getVariableStore(first.playbookFolder)
      return buildAnsibleHostNode({ store, host, playHosts: first.hosts, repository }, tasksByPlaybook) ?? []
    })
  const nodesFromPlays = buildNodes(listPlayRuns(source, inventory, plays))
  const nodes = nodesFromPlays.length > 0 ? nodesFromPlays : buildNodes(inferPlayRuns(source, inventory, repository))
  return nodes.length === 0 ? undefined : createDeployment(source, nodes, repository)
}

function createDeployment(source: InventorySource, nodes: readonly DeployedNode[], files: AnsibleFiles): Deployment {
  const usedPaths = new Set([...files.variableFiles, ...files.playbooks, ...source.files].map(({ path }) => path))
  const templateRoots = new Set(nodes.flatMap(listTemplates).map(({ path }) => getAnsibleTemplateRoot(path)))
  for (const { path } of files.templates) if (templateRoots.has(getAnsibleTemplateRoot(path))) usedPaths.add(path)
  for (const root of templateRoots) for (const { path } of files.roles.get(root) ?? []) usedPaths.add(path)
  return { kind: 'ansible', scope: source.path, nodes, nonNodes: [], schemas: [], usedPaths }
}

/** Lists the templates that a node's files are rendered from. */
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

/** The number of leading folders that two folders share, plus one if they are the same folder. */
function scoreProximity(a: string, b: string): number {
  const [partsA, partsB] = [a.split('/'), b.split('/')]
  let depth = 0
  while (depth < partsA.length && partsA[depth] !== '' && partsA[depth] === partsB[depth]) depth++
  return a === b ? depth + 1 : depth
}

/** Matches plays to the hosts of an inventory. Only the playbooks closest to the inventory are applied to it. */
function listPlayRuns(source: InventorySource, inventory: Inventory, plays: readonly PlayTasks[]): readonly PlayRun[] {
  const runs = plays.flatMap(({ play, tasks }) => {
    const hosts = resolvePlayHosts(play, inventory)
    const playbook = play.playbook.path
    return hosts.length > 0 ? [{ playbook, playbookFolder: dirName(playbook), hosts, tasks }] : []
  })
  const maxProximity = Math.max(0, ...runs.map(({ playbookFolder }) => scoreProximity(playbookFolder, source.folder)))
  return runs.filter(({ playbookFolder }) => scoreProximity(playbookFolder, source.folder) === maxProximity)
}

/**
 * Resolves the host pattern of a play. Variables in the pattern are rendered with the play's variables; a part that is
 * only known at run time may match any host.
 */
function resolvePlayHosts(play: Play, inventory: Inventory): readonly InventoryHost[] {
  const pattern = renderJinjaValue(play.hosts, {
    budget: { steps: 1000, depth: 0 },
    lookup: name => play.variables.get(name) ?? jinjaUndefinedValue,
  })
  const items = pattern.kind === 'list' ? pattern.items : [pattern]
  const patterns = items.flatMap(item => (item.kind === 'text' ? [item.text] : []))
  if (patterns.length > 0) return matchHostPattern(patterns.join(','), inventory)
  const fallbackPattern = play.hosts.kind === 'template' ? play.hosts.text.replace(/\{\{[^{}]*\}\}/g, 'all') : 'all'
  return fallbackPattern === 'all'
    ? guessCassandraInventoryHosts(inventory, [])
    : matchHostPattern(fallbackPattern, inventory)
}

function inferPlayRuns(
  source: InventorySource,
  inventory: Inventory,
  repository: AnsibleRepository,
): readonly PlayRun[] {
  const inferred = inferAnsibleFileTasks(repository, folder => scoreProximity(folder, source.folder))
  if (!inferred) return []
  const hosts = guessCassandraInventoryHosts(inventory, inferred.templates)
  return hosts.length === 0
    ? []
    : [{ playbook: '', playbookFolder: inferred.projectFolder, hosts, tasks: inferred.tasks }]
}
