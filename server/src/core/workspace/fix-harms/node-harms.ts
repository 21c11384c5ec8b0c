/** What an edit does to nodes that may have run: to the values that they store, and to the ring that they join. */

import { memoize } from '../../cache/memoize.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { copyCluster } from '../../model/cluster/copy-cluster.ts'
import { chooseRunningNode, findWitness, rankSides } from '../../model/cluster/rank-sides.ts'
import { listSeedGroups } from '../../model/cluster/seed-groups.ts'
import { getResolvedSeedMap, getSeedNodes, isOwnSeed } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import {
  readObservedValues,
  type StoredProperty,
  type StoredValue,
  storedValueReaders,
} from '../../model/node/stored-values.ts'
import { findRingApart, hasNotJoined, listSavedRings } from '../../model/observed/cluster-membership.ts'
import type { FixHarm, StoredValueChange } from '../../rules/fix-harm.ts'
import { knownValue } from '../../source/fact.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanKey, getSpanText } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'

export interface NodeHarmContext {
  readonly findCluster: (node: Node) => Cluster | undefined
  /** In a comparison of revisions: the node as it is deployed, or undefined for a new one. */
  readonly findDeployed?: ((node: Node) => Node | undefined) | undefined
}

const properties = Object.keys(storedValueReaders) as readonly StoredProperty[]

const toText = (fact: StoredValue | undefined): string | undefined =>
  fact?.kind === 'known' ? String(fact.value) : undefined

const bootstraps = (node: Node): boolean | undefined => knownValue(getBooleanSetting(node, 'auto_bootstrap'))

export function listNodeHarms(
  edited: readonly BeforeAfter<Node>[],
  edits: readonly TextEdit[],
  context: NodeHarmContext,
): readonly FixHarm[] {
  const changes = edited.flatMap(pair => properties.flatMap(property => findChange(pair, property, edits, context)))
  const reseeded = edited.filter(
    ({ before, after }) => before.seeds.kind === 'known' && formatSeeds(before) !== formatSeeds(after),
  )
  const skipsBootstrap = edited.some(({ before, after }) => bootstraps(before) && bootstraps(after) === false)
  return [
    ...changes.flatMap(change => assessStoredValue(change, context)),
    ...[...groupBy(reseeded, ({ before }) => context.findCluster(before))].flatMap(([cluster, pairs]) =>
      cluster ? listSeedHarms(cluster, pairs, context) : [],
    ),
    ...edited.flatMap(({ before, after }) =>
      bootstraps(before) === false && bootstraps(after) ? assessLateBootstrap(before, context) : [],
    ),
    ...(skipsBootstrap ? [{ kind: 'skips-bootstrap' } as const] : []),
  ]
}

/** Gives no harm for a node that is known not to have joined, or that was deployed with files that let it bootstrap. */
export function assessLateBootstrap(node: Node, { findCluster, findDeployed }: NodeHarmContext): readonly FixHarm[] {
  const cluster = findCluster(node)
  const deployed = findDeployed ? findDeployed(node) : node
  const isDeployed =
    deployed && bootstraps(deployed) === bootstraps(node) && formatSeeds(deployed) === formatSeeds(node)
  return cluster && isDeployed && !hasNotJoined(cluster, node)
    ? [{ kind: 'bootstraps-late', nodes: [node], cluster }]
    : []
}

const formatSeeds = ({ seeds }: Node): string | undefined =>
  knownValue(seeds)
    ?.map(({ value }) => value.text)
    .join()

function findChange(
  { before, after }: BeforeAfter<Node>,
  property: StoredProperty,
  edits: readonly TextEdit[],
  { findCluster }: NodeHarmContext,
): readonly StoredValueChange[] {
  const read = storedValueReaders[property]
  const [old, value] = [read(before), toText(read(after))]
  if (value === undefined || value === toText(old)) return []
  const isSupplied = ({ span, newText }: TextEdit) => newText.includes(value) && !getSpanText(span).includes(value)
  // A fix that makes a file readable reveals the values that it had all along.
  if (old.kind === 'unknown' && !edits.some(isSupplied)) return []
  const getOrigin = (fact: StoredValue) =>
    fact.kind === 'known' && fact.span && isRendered(fact.span.file) && getSpanKey(resolveOrigin(fact.span))
  // One line of a template or a Compose file can give many nodes the value.
  const origin = getOrigin(old)
  const sharing = origin ? (findCluster(before)?.nodes.filter(node => getOrigin(read(node)) === origin) ?? []) : []
  return [{ nodes: sharing.length > 0 ? sharing : [before], property, value }]
}

/** Gives no harm for a node that is known to be new, or to have run with the new value. */
export function assessStoredValue(change: StoredValueChange, context: NodeHarmContext): readonly FixHarm[] {
  const { property, value } = change
  const read = storedValueReaders[property]
  return change.nodes.flatMap((node): readonly FixHarm[] => {
    const cluster = context.findCluster(node)
    const apart = cluster && findRingApart(cluster, node)
    const running: Partial<Record<StoredProperty, StoredValue>> = cluster
      ? readObservedValues(cluster, { observed: apart ?? node.observed })
      : {}
    // The name and the partitioner of the cluster say nothing about a node outside its ring.
    const isShown = node.observed?.isMember || (property !== 'cluster_name' && property !== 'partitioner')
    const observed = isShown ? toText(running[property]) : undefined
    const deployed = context.findDeployed?.(node)
    const lastRun = observed ?? (deployed && toText(read(deployed)))
    if ((lastRun !== undefined && lastRun === value) || (context.findDeployed && !deployed)) return []
    const stored = lastRun ?? toText(read(node))
    const isCertain = observed !== undefined || apart !== undefined
    return [{ kind: 'changes-stored-value', property, value, nodes: [node], cluster, stored, isCertain }]
  })
}

function listSeedHarms(
  cluster: Cluster,
  pairs: readonly BeforeAfter<Node>[],
  context: NodeHarmContext,
): readonly FixHarm[] {
  const { findDeployed } = context
  const edited = new Map(pairs.map(({ before, after }) => [before, after]))
  const toEdited = (node: Node) => edited.get(node) ?? node
  const editedCluster = copyCluster(cluster, { nodes: cluster.nodes.map(toEdited) })
  const originals = new Map(pairs.map(({ before, after }) => [after, before]))
  const newSeeds = pairs.flatMap(({ before, after }) =>
    [...getSeeds(editedCluster, after)]
      .map(seed => originals.get(seed) ?? seed)
      .filter(seed => !getSeeds(cluster, before).has(seed) && (seed === before || !getAllSeeds(cluster).has(seed))),
  )
  const staysSeed = (node: Node) => isOwnSeed(editedCluster, toEdited(node))
  const joined = listJoinedRings(cluster, editedCluster, toEdited)
  const late = listLateSeeds(cluster)
  const saved = listSavedRingHarms(cluster, [...edited.keys(), ...newSeeds], staysSeed)
  return [
    ...(saved.length > 0 ? saved : joined.filter(({ nodes }) => !findDeployed || nodes.some(findDeployed))),
    ...[...new Set(newSeeds)].flatMap((node): readonly FixHarm[] => {
      const isCertain = hasNotJoined(cluster, node) || (findDeployed !== undefined && !findDeployed(node))
      const hasJoined = !isCertain && (node.observed?.isMember || findDeployed !== undefined)
      return hasJoined ? [] : [{ kind: 'makes-seed', nodes: [node], cluster, isCertain }]
    }),
    ...(joined.length > 0 || late.every(staysSeed) ? [] : late).flatMap(node => assessLateBootstrap(node, context)),
  ]
}

/**
 * Lists the seeds that may have joined a ring with data. A seed that the others list is one of the first nodes, unless
 * every node is added to all lists before it starts.
 */
const listLateSeeds = memoize((cluster: Cluster): readonly Node[] => {
  const { nodes } = cluster
  if (nodes.length > 1 && nodes.every(node => getSeeds(cluster, node).size === nodes.length)) return nodes
  const listed = new Set(nodes.flatMap(node => [...getSeeds(cluster, node)].filter(seed => seed !== node)))
  return nodes.filter(node => !listed.has(node) && isOwnSeed(cluster, node) && knownValue(node.seeds)!.length > 1)
})

const getSeeds = (cluster: Cluster, node: Node): ReadonlySet<Node> =>
  getSeedNodes(getResolvedSeedMap(cluster).allLists.get(node) ?? [])

const getAllSeeds = memoize(
  (cluster: Cluster): ReadonlySet<Node> => getSeedNodes([...getResolvedSeedMap(cluster).allLists.values()].flat()),
)

/** A group without a seed of its own cannot have started, so only the others may have formed a ring. */
const listPossibleRings = memoize((cluster: Cluster) =>
  listSeedGroups(cluster).filter(group => group.some(node => getAllSeeds(cluster).has(node))),
)

function listJoinedRings(
  cluster: Cluster,
  editedCluster: Cluster,
  toEdited: (node: Node) => Node,
): readonly RingHarm[] {
  const rings = listPossibleRings(cluster)
  if (rings.length < 2) return []
  const groups = new Map(listSeedGroups(editedCluster).flatMap(group => group.map(node => [node, group] as const)))
  const isMember = (node: Node) => node.observed?.isMember
  return [...groupBy(rings, ring => groups.get(toEdited(ring[0]!))).values()].flatMap(joining => {
    const { main, harms } = mergeRings(cluster, joining, node => isOwnSeed(editedCluster, toEdited(node)))
    return harms.flatMap(harm => {
      const nodes = harm.nodes.filter(node => !isMember(node) || !main.some(isMember))
      // The saved ring has these nodes, and certainly none of the others.
      const isCertain = nodes.some(isMember) && main.every(node => hasNotJoined(cluster, node))
      return nodes.length > 0 ? { ...harm, nodes, isCertain } : []
    })
  })
}

/** If saved output shows several rings, new seeds must not lead a node out of a smaller one. */
function listSavedRingHarms(
  cluster: Cluster,
  touched: readonly Node[],
  staysSeed: (node: Node) => boolean,
): readonly RingHarm[] {
  const rings = listSavedRings(cluster)
  if (rings.length < 2) return []
  return mergeRings(cluster, rings, staysSeed).harms.flatMap(harm =>
    harm.nodes.some(node => touched.includes(node)) ? { ...harm, isCertain: true } : [],
  )
}

type RingHarm = Extract<FixHarm, { readonly kind: 'joins-rings' }>

/** Chooses the ring to keep, and gives each other one its harm. */
function mergeRings(
  cluster: Cluster,
  rings: readonly (readonly Node[])[],
  staysSeed: (node: Node) => boolean,
): { readonly main: readonly Node[]; readonly harms: readonly RingHarm[] } {
  const ranking = rankSides(
    cluster,
    rings.map(members => ({ members })),
  )
  const main = ranking.sides[0]!.members
  const member = chooseRunningNode(cluster, main)!
  const harms = ranking.sides.slice(1).map(
    (side): RingHarm => ({
      kind: 'joins-rings',
      nodes: side.members,
      cluster,
      member,
      staysSeed: side.members.some(staysSeed),
      isDecided: findWitness(cluster, ranking, side) !== undefined,
    }),
  )
  return { main, harms }
}
