/** The error that one coordinator returns for one token range, once the failure detector has settled. */
import { sum, sumBy, unique } from '../../collections/lists.ts'
import type { PatternReplica } from '../cut-sets/replica-patterns.ts'
import { isSerialLevel } from '../requests/consistency-level.ts'
import type { RequestRequirements } from '../requests/range-evaluation.ts'
import { isForwardedWrite } from '../requests/request-requirements.ts'
import { type CoordinatorView, countNeededReplicas, evaluateRequirements } from '../requests/request-result.ts'
import type { ClusterTopology } from '../ring/cluster-topology.ts'
import type { GossipView, GossipViews } from './gossip-views.ts'

export interface RangeContext extends RequestRequirements {
  readonly topology: ClusterTopology
  readonly gossip: GossipViews
  readonly replicas: readonly PatternReplica[]
}

/** Unavailable, or the share of the requests that time out. 0 means that all succeed. */
export type ErrorShare = 'unavailable' | number

/**
 * A counter write is applied first by a leader, which is a random local replica among those that look up
 * (StorageProxy.findSuitableReplica). Without a live local replica, the leader is assumed to act like the coordinator.
 */
export function findRangeError(context: RangeContext, coordinator: GossipView): ErrorShare {
  const { operation, replicas, gossip } = context
  const leaders = (operation === 'counter' ? replicas : []).flatMap(({ node }) => {
    const view = gossip.views[gossip.classByNode[node]!]
    return view?.datacenter === coordinator.datacenter ? { node, view } : []
  })
  if (leaders.length === 0) return findCoordinatorError(context, coordinator)
  const errors = leaders
    .filter(({ node }) => coordinator.seesUp[node])
    .map(({ node, view }) => (coordinator.reaches[node] ? findCoordinatorError(context, view) : 1))
  const shares = errors.filter(error => error !== 'unavailable')
  if (shares.length === 0 || shares.length < errors.length) return 'unavailable'
  return sum(shares) / shares.length
}

function findCoordinatorError(context: RangeContext, coordinator: GossipView): ErrorShare {
  const { requirements, topology } = context
  const { kind } = evaluateRequirements(requirements, createView(context, coordinator.datacenter, coordinator.seesUp))
  if (kind !== 'ok') return kind === 'timeout' ? 1 : 'unavailable'
  const reached = createView(context, coordinator.datacenter, coordinator.reaches)
  if (!isForwardedWrite(requirements)) return Number(evaluateRequirements(requirements, reached).kind !== 'ok')
  const choicesByDatacenter = groupByDatacenter(context.replicas, topology).map((replicas, datacenter) =>
    listReceiverCounts({ gossip: context.gossip, replicas }, coordinator, datacenter),
  )
  const counts = choicesByDatacenter.map(choices => choices[0]!)
  const view = { ...reached, receiving: createCounter(topology, counts) }
  // Only in these datacenters does the forwarder matter.
  const undecided = [...counts.keys()].filter(index =>
    choicesByDatacenter[index]!.some(count => count !== counts[index]),
  )
  const findShare = (depth: number): number => {
    const datacenter = undecided[depth]
    if (datacenter === undefined) return Number(evaluateRequirements(requirements, view).kind !== 'ok')
    const choices = choicesByDatacenter[datacenter]!
    const weigh = (count: number): number => {
      counts[datacenter] = count
      return findShare(depth + 1) * choices.filter(other => other === count).length
    }
    return sumBy(unique(choices), count => weigh(count)) / choices.length
  }
  return findShare(0)
}

function groupByDatacenter(
  replicas: readonly PatternReplica[],
  { datacenters, datacenterByNode }: ClusterTopology,
): readonly (readonly PatternReplica[])[] {
  const groups = datacenters.map((): PatternReplica[] => [])
  for (const replica of replicas) groups[datacenterByNode[replica.node]!]!.push(replica)
  return groups
}

const createCounter =
  ({ indexByDatacenter }: ClusterTopology, counts: readonly number[]) =>
  (name: string | null): number =>
    name === null ? sum(counts) : (counts[indexByDatacenter.get(name) ?? -1] ?? 0)

/**
 * Counts the replicas of one datacenter that acknowledge a write, for each replica that may forward it. The coordinator
 * picks any that looks up, whatever happened before (StorageProxy.sendMessagesToNonlocalDC).
 */
function listReceiverCounts(
  { replicas, gossip }: Pick<RangeContext, 'replicas' | 'gossip'>,
  coordinator: GossipView,
  datacenter: number,
): readonly number[] {
  const up = replicas.map(({ node }) => node).filter(node => coordinator.seesUp[node])
  const reached = up.filter(node => coordinator.reaches[node])
  if (datacenter === coordinator.datacenter || reached.length === 0) return [reached.length]
  return up.map(forwarder => {
    const { reaches } = gossip.views[gossip.classByNode[forwarder]!]!
    return coordinator.reaches[forwarder] ? reached.filter(node => reaches[node]).length : 0
  })
}

/**
 * Checks whether a read asks more silent replicas than speculative retry makes up for, which is one, and none at
 * EACH_QUORUM. It then times out until the dynamic snitch avoids them. Remote replicas are asked last.
 */
export function mayAskSilentReplicas(context: RangeContext, { seesUp, reaches, datacenter }: GossipView): boolean {
  const { requirements, replicas, topology } = context
  const [up, reached] = [createView(context, datacenter, seesUp), createView(context, datacenter, reaches)]
  const local = topology.datacenters[datacenter]!
  return requirements.some(
    read =>
      read.kind === 'replicas' &&
      !read.forwarded &&
      !read.isCommit &&
      !isSerialLevel(read.level) &&
      read.clauses.some(clause => {
        const isLocalEnough = countNeededReplicas(clause.needed, replicas.length) <= reached.alive(local)
        const scope = clause.datacenter ?? (isLocalEnough ? local : null)
        return up.alive(scope) - reached.alive(scope) > Number(read.level !== 'EACH_QUORUM')
      }),
  )
}

function createView({ topology, replicas }: RangeContext, datacenter: number, isAlive: Uint8Array): CoordinatorView {
  const count = (test: (replica: PatternReplica) => boolean) => {
    const counts = topology.datacenters.map(() => 0)
    for (const replica of replicas) if (test(replica)) counts[topology.datacenterByNode[replica.node]!]!++
    return createCounter(topology, counts)
  }
  const owners = topology.ownersByDatacenter[datacenter]!
  return {
    alive: count(({ node }) => isAlive[node] === 1),
    fullAlive: count(({ node, isFull }) => isFull && isAlive[node] === 1),
    placed: count(() => true),
    localNodes: owners.length,
    localAlive: sumBy(owners, node => isAlive[node]!),
    reachesAllNodes: !isAlive.includes(0),
  }
}
