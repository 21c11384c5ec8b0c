/** Ansible inventories with the templates that their hosts are given. Each inventory is a cluster of its own. */

import { isRendered } from '../../source/rendered-file.ts'
import { folderOf } from '../../source/source-file.ts'
import type { DeployedNode, Deployment, DeploymentSources } from '../deployment.ts'
import { readWithinLimit } from '../node-limit.ts'
import { nodeOfHost } from './host-nodes.ts'
import { type AnsibleFiles, gatherAnsibleFiles, homeOf } from './inventory/ansible-files.ts'
import { chosenHosts } from './inventory/host-choice.ts'
import type { Inventory, InventoryHost } from './inventory/inventory.ts'
import { type InventorySource, inventorySources, readInventory } from './inventory/inventory-sources.ts'
import { makeSite, type Site } from './inventory/site.ts'
import { filled } from './jinja/filling.ts'
import { undefinedValue } from './jinja/value.ts'
import { conventionalFiles, likelyNodes } from './plays/conventions.ts'
import { type Play, playsOf } from './plays/playbooks.ts'
import type { Repository } from './plays/roles.ts'
import { filesWrittenBy, type WrittenFile } from './plays/written-files.ts'

export function ansibleDeployments(sources: DeploymentSources): readonly Deployment[] {
  const files = gatherAnsibleFiles(sources)
  if (!files || files.inventories.length === 0) return []
  return sources.cache.getOrCompute('inventories of Ansible', files.all, () => {
    const repository: Repository = { ...files, byPath: sources.byPath, cache: sources.cache }
    const plans = files.playbooks
      .flatMap(playsOf)
      .map(play => ({ play, written: filesWrittenBy(play, repository) }))
      .filter(({ written }) => written.length > 0)
    return readWithinLimit(inventorySources(files.inventories), source => deploymentOf(source, plans, repository))
  })
}

/** What a play writes for its hosts. */
interface Plan {
  readonly play: Play
  readonly written: readonly WrittenFile[]
}

/** What is written for a host, with the variables beside the playbook that does it. */
interface Work {
  readonly playbook: string
  readonly playbookFolder: string
  readonly hosts: readonly InventoryHost[]
  readonly written: readonly WrittenFile[]
}

function deploymentOf(source: InventorySource, plans: readonly Plan[], repository: Repository): Deployment | undefined {
  const inventory = readInventory(source, repository.cache)
  if (inventory.hosts.size === 0) return undefined
  const sites = new Map<string, Site>()
  const siteFor = (playbookFolder: string): Site => {
    const there = sites.get(playbookFolder)
    if (there) return there
    const folders = [...new Set([source.folder, playbookFolder])].map(
      folder => (kind: string, name: string) => repository.variables.get(`${folder}/${kind}/${name}`) ?? [],
    )
    const site = makeSite(source.path, inventory, folders, repository.cache)
    sites.set(playbookFolder, site)
    return site
  }
  const nodesOf = (works: readonly Work[]) =>
    [...inventory.hosts.values()].flatMap(host => {
      const own = works.filter(({ hosts }) => hosts.includes(host))
      const first = own[0]
      if (!first) return []
      const playbooks = [...new Set(own.map(work => work.playbook))].map(playbook =>
        own.filter(work => work.playbook === playbook).flatMap(work => work.written),
      )
      const site = siteFor(first.playbookFolder)
      return nodeOfHost({ site, host, playHosts: first.hosts, repository }, playbooks) ?? []
    })
  const byPlays = nodesOf(worksOfPlays(source, inventory, plans))
  const nodes = byPlays.length > 0 ? byPlays : nodesOf(worksByConvention(source, inventory, repository))
  return nodes.length === 0 ? undefined : deploymentWith(source, nodes, repository)
}

function deploymentWith(source: InventorySource, nodes: readonly DeployedNode[], files: AnsibleFiles): Deployment {
  const uses = new Set([...files.variablesFiles, ...files.playbooks, ...source.files].map(({ path }) => path))
  const homes = new Set(nodes.flatMap(templatesOf).map(({ path }) => homeOf(path)))
  for (const { path } of files.templates) if (homes.has(homeOf(path))) uses.add(path)
  for (const home of homes) for (const { path } of files.roles.get(home) ?? []) uses.add(path)
  return { form: 'ansible', scope: source.path, nodes, noNodes: [], schemas: [], uses }
}

/** The files that a node's own are filled in from. */
function templatesOf({
  cassandraYaml,
  rackdc,
  topology,
  environmentScript,
  jvmOptions = [],
  wireguard = [],
}: DeployedNode) {
  return [cassandraYaml, rackdc, topology, environmentScript, ...jvmOptions, ...wireguard].flatMap(file =>
    file && isRendered(file) ? (file.pieces[0]?.from[0].file ?? []) : [],
  )
}

/** The number of leading folders that two folders share, plus one if they are the same folder. */
function nearness(a: string, b: string): number {
  const [x, y] = [a.split('/'), b.split('/')]
  let depth = 0
  while (depth < x.length && x[depth] !== '' && x[depth] === y[depth]) depth++
  return a === b ? depth + 1 : depth
}

/** Only the playbooks nearest to the inventory are run on it. */
function worksOfPlays(source: InventorySource, inventory: Inventory, plans: readonly Plan[]): readonly Work[] {
  const works = plans.flatMap(({ play, written }) => {
    const hosts = hostsOfPlay(play, inventory)
    const playbook = play.playbook.path
    return hosts.length > 0 ? [{ playbook, playbookFolder: folderOf(playbook), hosts, written }] : []
  })
  const nearest = Math.max(0, ...works.map(({ playbookFolder }) => nearness(playbookFolder, source.folder)))
  return works.filter(({ playbookFolder }) => nearness(playbookFolder, source.folder) === nearest)
}

/** A pattern with variables is filled in with those of the play; what only a run tells may be any host. */
function hostsOfPlay(play: Play, inventory: Inventory): readonly InventoryHost[] {
  const pattern = filled(play.hosts, {
    budget: { steps: 1000, depth: 0 },
    lookup: name => play.variables.get(name) ?? undefinedValue,
  })
  const words = pattern.kind === 'list' ? pattern.items : [pattern]
  const texts = words.flatMap(word => (word.kind === 'text' ? [word.text] : []))
  if (texts.length > 0) return chosenHosts(texts.join(','), inventory)
  const given = play.hosts.kind === 'template' ? play.hosts.text.replace(/\{\{[^{}]*\}\}/g, 'all') : 'all'
  return given === 'all' ? likelyNodes(inventory, []) : chosenHosts(given, inventory)
}

function worksByConvention(source: InventorySource, inventory: Inventory, repository: Repository): readonly Work[] {
  const found = conventionalFiles(repository, folder => nearness(folder, source.folder))
  if (!found) return []
  const hosts = likelyNodes(inventory, found.templates)
  return hosts.length === 0
    ? []
    : [{ playbook: '', playbookFolder: found.projectFolder, hosts, written: found.written }]
}
