/**
 * Resolves the seed lists of a cluster: the node that each entry refers to, and the entries that match no node in the
 * workspace.
 */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { Located } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { isTypoOf } from '../../strings/closest-name.ts'
import type { Node, SeedEntry } from '../node/node.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import { findReplacement } from '../node/replacement.ts'
import { hasNotJoined } from '../observed/cluster-membership.ts'
import type { Cluster, Datacenter } from './cluster.ts'
import { isNodeBeingAdded } from './marked-new.ts'
import { createEndpointLookup, createHostNameResolver, indexNodesByAddress } from './seed-targets.ts'

export interface ResolvedSeed {
  readonly entry: Located<SeedEntry>
  /**
   * `stranger` is a literal address that no node in the workspace has. `name` is a host name whose address is unknown.
   */
  readonly target: Node | 'stranger' | 'name' | 'empty'
}

export interface SeedMap {
  /** The known seed lists that the user maintains, by node. */
  readonly editableLists: ReadonlyMap<Node, readonly ResolvedSeed[]>
  /** All known seed lists, including those that a program maintains automatically and the user cannot edit. */
  readonly allLists: ReadonlyMap<Node, readonly ResolvedSeed[]>
  /** Every node's seed list is known, and every entry refers to a node in the workspace. */
  readonly isComplete: boolean
}

export const getResolvedSeedMap: (cluster: Cluster) => SeedMap = memoize(cluster => {
  const byAddress = indexNodesByAddress(cluster.nodes)
  const loopbacks = new Map<string, Node[]>()
  for (const node of cluster.nodes) {
    const address = knownValue(node.addresses.effectiveBroadcast)
    if (address !== undefined && isLoopback(address)) addToGroup(loopbacks, address, node)
  }

  const editableLists = new Map<Node, readonly ResolvedSeed[]>()
  const allLists = new Map<Node, readonly ResolvedSeed[]>()
  let isComplete = true
  const resolveHostName = createHostNameResolver(cluster.nodes)
  const findByEndpoint = createEndpointLookup(cluster.nodes)

  // A host name may stand for several nodes, and then has an entry for each.
  const resolve = (node: Node, seeds: readonly Located<SeedEntry>[]) => {
    const seedList: ResolvedSeed[] = []
    for (const entry of seeds) {
      const namedNodes = entry.value.address === undefined ? resolveHostName(node, entry.value.host) : undefined
      const targets = namedNodes?.length ? namedNodes : [resolveTarget(node, entry)]
      if (targets.every(target => typeof target !== 'string' && isOtherInstance(node, entry, target)))
        seedList.push({ entry, target: entry.value.address === undefined ? 'name' : 'stranger' })
      else for (const target of targets) seedList.push({ entry, target })
    }
    // A grown array has spare room, and these are kept for every node.
    return seedList.slice()
  }

  const resolveTarget = (node: Node, { value }: Located<SeedEntry>): ResolvedSeed['target'] => {
    if (value.text === '') return 'empty'
    const [atEndpoint, second] = findByEndpoint(value)
    if (atEndpoint && !second && !atEndpoint.deployed?.container) return atEndpoint
    if (value.host === 'localhost') return node
    if (value.address === undefined) return 'name'
    // A loopback address means the node itself, unless exactly one node listens there, as in a cluster on one machine.
    if (isLoopback(value.address)) {
      const listeners = loopbacks.get(value.address)
      return listeners?.length === 1 ? listeners[0]! : node
    }
    const owners = byAddress.get(value.address)
    if (!owners) return 'stranger'
    return owners.find(owner => knownValue(owner.addresses.effectiveBroadcast) === value.address) ?? owners[0]!
  }

  for (const node of cluster.nodes) {
    const seeds = knownValue(node.seeds)
    if (!seeds) {
      isComplete = false
      continue
    }
    const seedList = resolve(node, seeds)
    allLists.set(node, seedList)

    const isGenerated =
      node.seeds.kind === 'known' && node.seeds.span !== undefined && isDeploymentDefault(node.seeds.span)
    if (isGenerated || seedList.some(seed => typeof seed.target === 'string' && seed.target !== 'empty'))
      isComplete = false
    if (!isGenerated) editableLists.set(node, seedList)
  }

  return { editableLists, allLists, isComplete }
})

/** Since 4.0, several nodes may share an address. One wrong port is a slip, but several ports are several nodes. */
function isOtherInstance(node: Node, entry: Located<SeedEntry>, { storagePort }: Node): boolean {
  const getPort = ({ value }: Located<SeedEntry>) => value.port ?? knownValue(node.storagePort)
  return (
    getPort(entry) !== (knownValue(storagePort) ?? getPort(entry)) &&
    listOtherEntries(node, entry).some(other => getPort(other) !== getPort(entry))
  )
}

/** Lists the other seeds of a node that have the host of an entry. */
export const listOtherEntries = ({ seeds }: Node, entry: Located<SeedEntry>): readonly Located<SeedEntry>[] =>
  (knownValue(seeds) ?? []).filter(other => other !== entry && other.value.host === entry.value.host)

/** Lists the hosts that some seed list has for a node, the most frequent first. */
const listUsualSeeds = memoize((cluster: Cluster): readonly string[] => {
  const seeds = [...getResolvedSeedMap(cluster).editableLists.values()].flat()
  const resolved = seeds.filter(({ target }) => typeof target !== 'string')
  return [...groupBy(resolved, ({ entry }) => entry.value.host)]
    .sort((a, b) => b[1].length - a[1].length)
    .map(([host]) => host)
})

/**
 * Lists the hosts that a wrong entry in a node's seed list may stand for: the other lists' seeds, and then all nodes.
 */
export function listMissingSeeds(cluster: Cluster, node: Node): readonly [usual: string[], others: string[]] {
  const own = new Set(knownValue(node.seeds)?.map(({ value }) => value.host))
  const hosts = cluster.nodes.flatMap(({ addresses, broadcastHostName, deployed }) =>
    [knownValue(addresses.effectiveBroadcast) ?? [], broadcastHostName ?? [], deployed?.hostNames ?? []].flat(),
  )
  return [listUsualSeeds(cluster).filter(host => !own.has(host)), hosts.filter(host => !own.has(host))]
}

/** Finds the host name of a node that a seed is a typo of. */
export function findIntendedSeedName(
  cluster: Cluster,
  node: Node,
  { entry, target }: ResolvedSeed,
): string | undefined {
  if (target !== 'name') return undefined
  const names = findSimilarHostNames(cluster, entry.value.host)
  return names.length === 0
    ? undefined
    : listMissingSeeds(cluster, node)
        .flat()
        .find(host => names.includes(host))
}

const findSimilarHostNames = memoizeByKey((cluster: Cluster, host: string): readonly string[] =>
  cluster.nodes
    .flatMap(({ broadcastHostName, deployed }) => [broadcastHostName ?? [], deployed?.hostNames ?? []].flat())
    .filter(name => isTypoOf(host, name, 2)),
)

/** Returns the distinct nodes that a seed list refers to. */
export function getSeedNodes(seedList: readonly ResolvedSeed[]): ReadonlySet<Node> {
  return new Set(seedList.map(({ target }) => target).filter(target => typeof target !== 'string'))
}

/** A node in its own seed list joins without streaming its data. */
export const isOwnSeed = (cluster: Cluster, node: Node): boolean =>
  getResolvedSeedMap(cluster)
    .allLists.get(node)
    ?.some(({ target }) => target === node) ?? false

/**
 * Collects the seeds of the given nodes. Returns undefined if a list is unknown or refers to a host outside the
 * workspace.
 */
export function collectSeedNodes(cluster: Cluster, nodes: readonly Node[]): ReadonlySet<Node> | undefined {
  const seedMap = getResolvedSeedMap(cluster)
  const seeds = new Set<Node>()
  for (const node of nodes) {
    // A member without files is taken to have a list like the others.
    if (!node.yaml && isOnlyListed(node.draft)) continue
    const seedList = seedMap.editableLists.get(node)
    if (!seedList) return undefined
    for (const { target } of seedList) {
      if (target === 'stranger' || target === 'name') return undefined
      if (target !== 'empty') seeds.add(target)
    }
  }
  return seeds
}

/**
 * Formats a seed so that it can be compared regardless of list order, spaces, case or an explicit default port: the
 * address or host name, with the port unless it is the default.
 */
export function normalizeSeed({ value }: Located<SeedEntry>): string {
  const host = value.address ?? value.host.toLowerCase()
  return value.port === undefined || value.port === 7000 ? host : `${host} port ${value.port}`
}

/**
 * Creates edits that rewrite the nodes' seed lists, one for each file. `change` receives the addresses of a list in
 * order and returns the new addresses.
 */
export function rewriteSeedLists(
  nodes: readonly Node[],
  change: (addresses: readonly string[], node: Node) => readonly string[],
): readonly TextEdit[] {
  const edits = new Map<string, TextEdit>()
  for (const node of nodes) {
    const { seeds } = node
    if (seeds.kind !== 'known' || !seeds.span) continue
    const current = seeds.value.map(seed => seed.value.text).filter(text => text !== '')
    const updated = change(current, node)
    if (updated.join(',') === current.join(',')) continue
    edits.set(`${seeds.span.file.path} ${seeds.span.start}`, { span: seeds.span, newText: `"${updated.join(',')}"` })
  }
  return [...edits.values()]
}

/**
 * Formats a node as a seed list entry: its broadcast address or else its container's name, with the port unless it is
 * the default.
 */
export function formatSeedAddress(node: Node): string | undefined {
  const address = knownValue(node.addresses.effectiveBroadcast) ?? findContainerHost(node)
  // A seed without a port is reached on the local storage port, which the replicas of a container share.
  const port = knownValue(node.storagePort) ?? (node.deployed?.pod ? 7000 : undefined)
  if (address === undefined || isLoopback(address) || port === undefined) return undefined
  return formatSeedEntry(address, port === 7000 ? undefined : port)
}

/** Formats a seed list entry. An IPv6 address needs brackets if a port follows it. */
export function formatSeedEntry(address: string, port: number | undefined): string {
  if (port === undefined) return address
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`
}

/**
 * Finds how other containers reach a node, in the form of its seeds. A pod's name resolves only within its Service's
 * domain, which is taken from a seed that names that Service or a pod of the same StatefulSet.
 */
function findContainerHost({ deployed, deployment, seeds }: Node): string | undefined {
  if (!deployed?.container || !deployed.hostNames?.includes(deployed.name)) return undefined
  // The name of the node has a path in front if another file has a service of the same name.
  const { name } = deployed
  const listsAddresses = knownValue(seeds)?.every(({ value }) => value.address !== undefined)
  if (deployment?.kind === 'compose') return listsAddresses ? deployed.addresses?.[0] : name
  const statefulSet = deployed.container.statefulSet?.name.value
  if (statefulSet === undefined) return undefined
  const hosts = knownValue(seeds)?.map(({ value }) => value.host) ?? []
  const seedPod = hosts.find(host => /^([\w-]{1,63})-\d{1,9}\./.exec(host)?.[1] === statefulSet)
  if (seedPod !== undefined) return name + seedPod.slice(seedPod.indexOf('.'))
  const service = hosts.find(host => host.split('.', 1)[0] === deployed.pod?.governingService)
  return service && `${name}.${service}`
}

/** Checks for a node that has yet to get its data from the others. As a seed, it would join without that data. */
export function isNewcomer(cluster: Cluster, node: Node): boolean {
  return hasNotJoined(cluster, node) || findReplacement(node) !== undefined || isNodeBeingAdded(cluster, node)
}

/**
 * Lists the nodes that could become seeds of a datacenter, best first: the first node of each rack, in path order, with
 * racks that already have a seed last. The remaining nodes follow.
 */
export function listSeedCandidates(datacenter: Datacenter, seeds: ReadonlySet<Node>): readonly Node[] {
  const racksWithSeed = new Set(
    [...seeds].filter(seed => datacenter.nodes.includes(seed)).map(seed => knownValue(seed.location.rack)),
  )
  const isCandidate = (node: Node) =>
    !seeds.has(node) && formatSeedAddress(node) !== undefined && !isNewcomer(datacenter.cluster, node)
  const firstPerRack = datacenter.racks.flatMap(rack => rack.nodes.find(isCandidate) ?? [])
  const remaining = datacenter.nodes.filter(node => isCandidate(node) && !firstPerRack.includes(node))
  const inRacksWithoutSeed = firstPerRack.filter(node => !racksWithSeed.has(knownValue(node.location.rack)))
  return [...inRacksWithoutSeed, ...firstPerRack.filter(node => !inRacksWithoutSeed.includes(node)), ...remaining]
}
