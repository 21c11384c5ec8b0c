/**
 * Single tunnels and gateways without which a request of one datacenter is short: routes are static, and nothing fails
 * over.
 */

import type { ClusterView } from '../analysis/failure/cluster-view.ts'
import { coordinatorsAfter } from '../analysis/failure/coordinators-after-loss.ts'
import { judgedForSure, type RequestOnCopies, requestJudge } from '../analysis/failure/request-judge.ts'
import type { LossQuestion, Shortage, SingleLoss } from '../analysis/failure/single-loss.ts'
import {
  gatewaysOf,
  type Loss,
  type Network,
  nothingLost,
  tunnelKey,
  tunnelName,
} from '../analysis/network/reachability.ts'
import type { Requirement } from '../analysis/requests/verdict-of-ranges.ts'
import { replicationKey } from '../analysis/ring/cluster-shape.ts'
import { memo, memoByKey } from '../cache/memo.ts'
import { type Cluster, isComplete } from '../model/cluster/cluster.ts'
import { projectCluster } from './cluster-projection.ts'

/** With more, a hub for every node: then nobody asks which one is missing. */
const mostCandidates = 64

interface Candidate {
  readonly name: string
  readonly loss: Loss
}

interface Cuts {
  readonly tunnel: readonly Candidate[]
  readonly gateway: readonly Candidate[]
  readonly found: Map<string, readonly SingleLoss[]>
}

function candidates(cluster: Cluster): Cuts | undefined {
  const { network, networkIsKnown } = projectCluster(cluster)
  return network && networkIsKnown && isComplete(cluster) ? cutsOf(projectCluster(cluster).view) : undefined
}

/** Gateways, and tunnels between two of them: a tunnel at the end of a way cuts off that node alone. */
const cutsOf: (view: ClusterView) => Cuts | undefined = memo(({ network }) => {
  if (!network) return undefined
  const gateway = gatewaysOf(network).map(host => ({
    name: network.hosts[host]!,
    loss: { hosts: new Set([host]), tunnels: new Set<number>() },
  }))
  const keys = sharedTunnels(network)
  const tunnel = [...keys].map(key => ({
    name: tunnelName(network.hosts, key),
    loss: { hosts: new Set<number>(), tunnels: new Set([key]) },
  }))
  if (gateway.length > mostCandidates || tunnel.length > mostCandidates) return undefined
  return { tunnel, gateway, found: new Map() }
})

function sharedTunnels(network: Network): ReadonlySet<number> {
  const keys = new Set<number>()
  for (const { via, tunnels } of network.chains)
    for (let hop = 1; hop < via.length; hop++)
      if (tunnels[hop]) keys.add(tunnelKey(network.hosts.length, via[hop - 1]!, via[hop]!))
  return keys
}

/**
 * Of one kind, each fatal one alone; none where some pair does not talk as it is, or the network is not wholly known.
 */
export function fatalCuts(
  cluster: Cluster,
  { replication, checks, client }: Pick<LossQuestion, 'replication' | 'checks' | 'client'>,
  kind: 'tunnel' | 'gateway',
): readonly SingleLoss[] {
  const cuts = candidates(cluster)
  if (!cuts || client === undefined || cuts[kind].length === 0) return []
  const key = `${kind} ${client} ${replicationKey(replication)} ${JSON.stringify(checks)}`
  let found = cuts.found.get(key)
  if (!found) {
    const request = { operation: 'read', checks, copies: replication } as const
    const whole = shortageAfter(cluster, nothingLost, client, request)
    found = whole
      ? []
      : cuts[kind].flatMap(({ name, loss }): SingleLoss[] => {
          const short = shortageAfter(cluster, loss, client, request)
          return short
            ? [
                {
                  kind,
                  datacenter: client,
                  units: [name],
                  certainty: 'exact',
                  lost: 0,
                  placed: 0,
                  short: short.short,
                  share: short.share,
                },
              ]
            : []
        })
    cuts.found.set(key, found)
  }
  return found
}

/** Who can still ask whom: the same for every keyspace. */
const coordinatorsWithout = memo((view: ClusterView) =>
  memoByKey((loss: Loss, client: string) => coordinatorsAfter(view, loss, client)),
)

/** What is short for the best coordinator, for certain; undefined when it is served, or that cannot be told. */
function shortageAfter(cluster: Cluster, loss: Loss, client: string, request: RequestOnCopies): Cut | undefined {
  const { view } = projectCluster(cluster)
  const groups = coordinatorsWithout(view)(loss, client)
  const judged = groups.length > 0 ? judgedForSure(view, requestJudge(view), groups, request) : undefined
  if (!judged || judged.verdict === 'survives') return undefined
  const { fraction, basis } = judged.ring
  return {
    short: tightest(judged.required),
    share: fraction === null || basis === 'bounds' ? undefined : 1 - fraction,
  }
}

interface Cut {
  readonly short: Shortage
  readonly share: number | undefined
}

function tightest(required: readonly Requirement[]): Shortage {
  const worst = required.reduce((a, b) => (b.alive - b.needed < a.alive - a.needed ? b : a))
  return { datacenter: worst.datacenter, needed: worst.needed, left: worst.alive }
}
