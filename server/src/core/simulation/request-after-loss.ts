/**
 * Whether one request is served after a loss, for certain: by the simulator where tokens are known, else by what holds
 * for every assignment of them. Clients whose datacenter is lost go on from their failover.
 */
import { isOnlyCut, isWhollyLost } from '../analysis/failure/lost-things.ts'
import type { Loss } from '../analysis/network/reachability.ts'
import type { PlacedReplication } from '../analysis/ring/cluster-shape.ts'
import { list } from '../format/words.ts'
import type { ClusterProjection } from './cluster-projection.ts'
import { type JudgedRequest, whyNotServed } from './shortage-words.ts'
import { outcomeForSure } from './simulated-loss.ts'
import type { ClientRequest } from './workload-requests.ts'

/** A request on the data of a keyspace, in its cluster. */
export interface RequestInCluster {
  readonly projection: ClusterProjection
  readonly replication: PlacedReplication
  readonly request: ClientRequest
}

export type Certainty =
  | { readonly kind: 'served'; readonly from: string }
  | { readonly kind: 'fails'; readonly from: string; readonly because: string }
  /** Tokens that are not known decide. */
  | { readonly kind: 'unknown' }

export function requestAfter(asked: RequestInCluster, loss: Loss): Certainty {
  const { client, failover } = asked.request
  const { shape } = asked.projection
  if (!isWhollyLost(shape, loss, client)) return servedFrom(asked, client, loss)
  const left = failover.filter(name => !isWhollyLost(shape, loss, name))
  const none = `no node of ${client} is left`
  if (failover.length === 0)
    return { kind: 'fails', from: client, because: `${none}, and no failover is declared for its clients` }
  if (left.length === 0)
    return { kind: 'fails', from: client, because: `${none}, nor of ${list(failover)}, where its clients would go` }
  const there = left.map(name => servedFrom(asked, name, loss))
  const best = there.find(({ kind }) => kind === 'served') ?? there.find(({ kind }) => kind === 'unknown') ?? there[0]!
  return best.kind === 'fails'
    ? { ...best, because: `${none}, and in ${best.from}, where its clients go, ${best.because}` }
    : best
}

function servedFrom(asked: RequestInCluster, from: string, loss: Loss): Certainty {
  const outcome = outcomeFrom(asked, from, loss)
  if (!outcome) return { kind: 'unknown' }
  if (outcome.verdict === 'survives') return { kind: 'served', from }
  const isCut = isOnlyCut(asked.projection.shape, loss)
  return {
    kind: 'fails',
    from,
    because: `${outcome.verdict === 'partial' ? 'for a part of the data ' : ''}${whyNotServed(outcome, { isCut })}`,
  }
}

function outcomeFrom(
  { projection, replication, request }: RequestInCluster,
  from: string,
  loss: Loss,
): JudgedRequest | undefined {
  const { operation, level, commitLevel } = request
  const asked = { operation, level, datacenter: from, ...(commitLevel ? { commitLevel } : {}) }
  return outcomeForSure(projection.view, replication, asked, loss)
}
