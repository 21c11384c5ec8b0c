/** What a keyspace's workloads lack: as things are, and after the loss of one node, rack or datacenter. */

import { askedRequest } from '../analysis/failure/asked-request.ts'
import {
  type LossKind,
  type LossQuestion,
  placedCopies,
  type Shortage,
  type SingleLoss,
  shortageAtRest,
} from '../analysis/failure/single-loss.ts'
import { fatalAlone } from '../analysis/failure/single-loss-search.ts'
import { isLocal } from '../analysis/requests/consistency-level.ts'
import { type Check, checksOf } from '../analysis/requests/request-checks.ts'
import type { PlacedReplication } from '../analysis/ring/cluster-shape.ts'
import { memo } from '../cache/memo.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { type Cluster, isComplete } from '../model/cluster/cluster.ts'
import { placedReplication, type Workload, type WorkloadUse, workloadsOf } from '../model/keyspace/workload.ts'
import { projectCluster } from './cluster-projection.ts'
import { fatalCuts } from './workload-cuts.ts'

export { isComplete }

/** One level of a workload, as clients of one datacenter see it. */
export interface UseFromDatacenter {
  readonly workload: Workload
  readonly use: WorkloadUse
  /** Undefined: clients anywhere; only for levels that count everywhere. */
  readonly client: string | undefined
  /** What is short with nothing lost: the level can never be met. */
  readonly atRest: Shortage | undefined
  /** Losses of one thing that are fatal, by kind, the smallest first; none when it fails as it is. */
  readonly losses: readonly { readonly kind: SingleLoss['kind']; readonly fatal: readonly SingleLoss[] }[]
}

/**
 * Every use of every workload, from each of its datacenters; failover datacenters are not clients. None where
 * replication is not known.
 */
export const usesOf: (keyspace: Keyspace) => readonly UseFromDatacenter[] = memo(keyspace => {
  const { cluster } = keyspace
  const replication = placedReplication(keyspace)
  if (!cluster || !replication) return []
  return workloadsOf(keyspace).flatMap(workload =>
    workload.uses.flatMap(use =>
      clientsOf(cluster, workload, use).map(client => judge({ cluster, replication, workload, use }, client)),
    ),
  )
})

/** Undefined: anywhere. A local level of clients that nobody places says nothing. */
function clientsOf(cluster: Cluster, { clients }: Workload, { level }: WorkloadUse): readonly (string | undefined)[] {
  if (clients.length > 0) return clients.filter(name => !isMissing(cluster, name))
  return isLocal(level) ? [] : [undefined]
}

/** One level of a workload, in its cluster. */
interface JudgedUse {
  readonly cluster: Cluster
  readonly replication: PlacedReplication
  readonly workload: Workload
  readonly use: WorkloadUse
}

/** A datacenter that has no node, with all nodes known: a name that stands for nothing. */
export function isMissing(cluster: Cluster, datacenter: string): boolean {
  return isComplete(cluster) && !cluster.datacenters.some(({ name }) => name === datacenter)
}

/** What a use asks of replicas, from a datacenter. */
export function checksOfUse(
  cluster: Cluster,
  replication: PlacedReplication,
  use: WorkloadUse,
  client: string | undefined,
): readonly Check[] {
  const operation = use.kinds.includes('write') && !use.kinds.includes('read') ? 'write' : 'read'
  const { paxos } = projectCluster(cluster).view
  const checks = checksOf(
    { operation, level: use.level, datacenter: client ?? '', ...(paxos ? { paxos } : {}) },
    replication,
    cluster.release.line,
  )
  return checks.kind === 'checks' ? checks.checks : []
}

export function lossQuestion(
  cluster: Cluster,
  replication: PlacedReplication,
  checks: readonly Check[],
  client: string | undefined,
): LossQuestion {
  const { shape, view } = projectCluster(cluster)
  return {
    shape,
    ring: isComplete(cluster) ? view.ring : undefined,
    replication,
    checks,
    complete: isComplete(cluster),
    racksUnknown: new Set(cluster.datacenters.filter(({ racksUnknown }) => racksUnknown).map(({ name }) => name)),
    client,
  }
}

/** What a use lacks from a datacenter with nothing lost. */
export function shortAtRest(
  cluster: Cluster,
  replication: PlacedReplication,
  use: WorkloadUse,
  client: string | undefined,
): Shortage | undefined {
  const checks = checksOfUse(cluster, replication, use, client)
  return shortageAtRest(
    replication,
    placedCopies(projectCluster(cluster).shape, replication, isComplete(cluster)),
    checks,
  )
}

function judge(judged: JudgedUse, client: string | undefined): UseFromDatacenter {
  const { cluster, replication, workload, use } = judged
  const checks = checksOfUse(cluster, replication, use, client)
  const atRest = shortAtRest(cluster, replication, use, client)
  if (atRest || checks.length === 0) return { workload, use, client, atRest, losses: [] }
  const question = lossQuestion(cluster, replication, checks, client)
  const losses = (['node', 'tunnel', 'rack', 'gateway', 'datacenter'] as const).flatMap(kind => {
    const isCut = kind === 'tunnel' || kind === 'gateway'
    const fatal = isCut ? fatalCuts(cluster, question, kind) : fatalAlone(question, kind)
    return fatal.length > 0 ? [{ kind, fatal }] : []
  })
  const own = client === undefined || replication.kind === 'simple' ? undefined : ownLoss(judged, client)
  return { workload, use, client, atRest, losses: own ? [...losses, own] : losses }
}

/** The clients' own datacenter goes: fatal alone when a failover is declared and every one of them fails, too. */
function ownLoss(
  judged: JudgedUse,
  client: string,
): { readonly kind: LossKind; readonly fatal: readonly SingleLoss[] } | undefined {
  const { cluster, replication, workload } = judged
  const elsewhere = workload.failover.filter(name => name !== client && !isMissing(cluster, name))
  const shorts = elsewhere.map(failover => shortAfterFailover(judged, client, failover))
  const [short] = shorts
  if (!short || shorts.some(each => !each)) return undefined
  const { shape } = projectCluster(cluster)
  const placed = placedCopies(shape, replication, isComplete(cluster)).byDatacenter.get(client) ?? 0
  return {
    kind: 'datacenter',
    fatal: [
      {
        kind: 'datacenter',
        datacenter: client,
        units: [client],
        certainty: 'certain',
        lost: placed,
        placed,
        short,
        share: 1,
      },
    ],
  }
}

function shortAfterFailover(
  { cluster, replication, use }: JudgedUse,
  client: string,
  failover: string,
): Shortage | undefined {
  const { view, shape } = projectCluster(cluster)
  if (view.joining?.has(failover)) {
    // Its copies hold nothing yet: clients that move there read nothing.
    const asked = askedRequest(view, replication, { operation: 'read', level: use.level, datacenter: failover })
    if (!asked || !use.kinds.includes('read')) return undefined
    const short = shortageAtRest(asked.copies, placedCopies(shape, asked.copies, isComplete(cluster)), asked.checks)
    return short && { ...short, datacenter: failover, joining: true }
  }
  // What fails there as it is has nothing to do with the loss.
  if (shortAtRest(cluster, replication, use, failover)) return undefined
  const question = lossQuestion(cluster, replication, checksOfUse(cluster, replication, use, failover), failover)
  return fatalAlone(question, 'datacenter').find(({ datacenter }) => datacenter === client)?.short
}
