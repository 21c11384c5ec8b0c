/** What the live nodes of a partition see of each other, and what an operator must know about it. */

import { getGossipViews, hasPartition } from '../../analysis/failure/gossip-views.ts'
import { getLiveCoordinators } from '../../analysis/failure/live-coordinators.ts'
import type { SimulatedCluster } from '../../analysis/failure/simulated-cluster.ts'
import { type Failure, noFailure } from '../../analysis/network/reachability.ts'
import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { ClientRequest } from '../requests/workload-requests.ts'

/** Pairs of nodes that have no contact even without the failure are left out. */
export interface PartitionState {
  /** The nodes that have lost contact with a live node. */
  readonly cutNodes: readonly string[]
  /** Those of them that still see such a node as up. */
  readonly silentNodes: readonly string[]
  /** Some live nodes mark each other down. */
  readonly hasSides: boolean
  /** Some coordinator has lost contact with all live nodes of another datacenter. */
  readonly splitsDatacenters: boolean
  /** The pairs of datacenters between which no live nodes have contact anymore. */
  readonly cutLinks: readonly (readonly [string, string])[]
}

export function getPartitionState(cluster: SimulatedCluster, failure: Failure): PartitionState {
  const { datacenters, nodes } = cluster.topology
  const views = hasPartition(cluster, failure) ? getGossipViews(cluster, failure).views : []

  // The nodes of a view all reach the same nodes, so the first stands for them.
  const cuts = views.flatMap(view => {
    const first = view.nodes[0]!
    const before = getLiveCoordinators(cluster, noFailure, datacenters[view.datacenter]!).find(({ coordinators }) =>
      coordinators.includes(first),
    )!
    const lost = views.filter(({ nodes: [node] }) => before.reaches[node!] && !view.reaches[node!])
    return lost.length > 0 ? { view, lost } : []
  })

  const listNames = (selected: typeof cuts): readonly string[] =>
    selected.flatMap(({ view }) => view.nodes.map(node => nodes[node]!.name)).sort()
  const hasContact = (a: number, b: number): boolean =>
    views.some(
      view => view.datacenter === a && views.some(other => other.datacenter === b && view.reaches[other.nodes[0]!]),
    )
  const affected = unique(cuts.map(({ view }) => view.datacenter))

  return {
    cutLinks: affected.flatMap(a =>
      affected.flatMap(b => (a < b && !hasContact(a, b) ? [[datacenters[a]!, datacenters[b]!] as const] : [])),
    ),
    cutNodes: listNames(cuts),
    silentNodes: listNames(cuts.filter(({ view }) => view.silent.length > 0)),
    hasSides: cuts.some(({ view, lost }) => lost.some(({ side }) => side !== view.side)),
    splitsDatacenters: cuts.some(({ view, lost }) =>
      unique(lost.map(({ datacenter }) => datacenter)).some(
        datacenter =>
          datacenter !== view.datacenter &&
          views.every(other => other.datacenter !== datacenter || !view.reaches[other.nodes[0]!]),
      ),
    ),
  }
}

export const describeSilentNodes = ({ silentNodes }: PartitionState): string =>
  `\`nodetool status\` still shows ${formatList(silentNodes, 4)} as UN, because other nodes relay their heartbeats`

export const restartAdvice: string =
  'If one end restarts, the two ends treat each other as down until they are connected again. ' +
  'Their requests then succeed or get Unavailable instead of timing out. A write that times out may still be stored.'

/** At these levels, a write needs no majority of the whole cluster. */
const oneSidedLevels: readonly ConsistencyLevel[] = ['ANY', 'ONE', 'TWO', 'THREE', 'LOCAL_ONE', 'LOCAL_QUORUM']

/** Warns of the conflicts that these requests can cause while the datacenters are apart. */
export function describeConflicts(requests: readonly ClientRequest[]): string | false {
  const levels = requests.flatMap(({ operation, level }) =>
    ['read', 'scan', 'truncate'].includes(operation) ? [] : level,
  )
  const text = joinSentences(
    levels.some(level => oneSidedLevels.includes(level)) &&
      'Both sides keep accepting writes. If both change the same column of a row, the write with the later timestamp wins.',
    levels.includes('LOCAL_SERIAL') && 'A LOCAL_SERIAL transaction can apply on both sides.',
  )
  return text !== '' && text
}
