/**
 * Whether a promise holds in a cluster: by the analysis, with the smallest counterexample, or with the fact that is
 * missing.
 */
import { lossOf } from '../analysis/network/reachability.ts'
import { memo } from '../cache/memo.ts'
import { formatDuration } from '../format/duration.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { placedReplication } from '../model/keyspace/workload.ts'
import type { ReadablePromise, Survival } from '../model/project-config/assertion.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { clockOf } from '../simulation/loss-timeline.ts'
import { judgeReach } from './promise-of-reach.ts'
import { judgeDelivery, judgeLocality, judgeRebuild } from './promise-of-time.ts'
import { survivesLosses } from './promised-losses.ts'
import { promisedRequests } from './promised-requests.ts'
import { type AssertionVerdict, existsIn, holds, lossUnit, namedIn, undecidable } from './things-of-a-promise.ts'

const verdictsOf: (cluster: Cluster) => Map<string, AssertionVerdict> = memo(() => new Map())

/** Remembered by cluster and by what the promise says. */
export function judgeAssertion(cluster: Cluster, promise: ReadablePromise): AssertionVerdict {
  const known = verdictsOf(cluster)
  const key = JSON.stringify(promise, (name, value) => (name === 'span' ? undefined : value))
  const verdict = known.get(key) ?? judge(cluster, promise)
  known.set(key, verdict)
  return verdict
}

function judge(cluster: Cluster, promise: ReadablePromise): AssertionVerdict {
  const unnamed = namedIn(promise).some(thing => existsIn(cluster, thing.unit, thing.name) !== 'yes')
  if (unnamed) return { kind: 'elsewhere' }
  if (promise.kind === 'reaches') return judgeReach(cluster, promise)
  if (promise.kind === 'delivered') return judgeDelivery(cluster, promise)
  if (promise.kind === 'rebuilt') return judgeRebuild(cluster, promise)
  const keyspaces = promise.keyspace
    ? cluster.keyspaces.filter(({ name }) => name === promise.keyspace!.value)
    : cluster.keyspaces.filter(({ isSystem, replication }) => !isSystem && replication.kind !== 'local')
  if (keyspaces.length === 0) return undecidable('no keyspace is in these files')
  return worst(
    keyspaces.map(keyspace =>
      promise.kind === 'survives'
        ? judgeKeyspace(cluster, keyspace, promise)
        : judgeLocality(cluster, keyspace, promise),
    ),
  )
}

/** The smallest counterexample, else what is undecidable. */
function worst(verdicts: readonly AssertionVerdict[]): AssertionVerdict {
  let failed: Extract<AssertionVerdict, { kind: 'failed' }> | undefined
  for (const verdict of verdicts)
    if (verdict.kind === 'failed' && (!failed || verdict.size < failed.size)) failed = verdict
  return failed ?? verdicts.find(({ kind }) => kind === 'undecidable') ?? holds
}

function judgeKeyspace(cluster: Cluster, keyspace: Keyspace, promise: Survival): AssertionVerdict {
  const replication = placedReplication(keyspace)
  if (!replication) return undecidable(`the replication of ${keyspace.name} is not known`)
  const requests = promisedRequests(cluster, keyspace, replication, promise)
  if (!requests.ok) return undecidable(requests.error)
  const projection = projectCluster(cluster)
  const verdicts = requests.value.map(request =>
    survivesLosses({ cluster, projection, replication, request, keyspace: keyspace.name }, promise.loss),
  )
  return worst([...verdicts, ...repairSpared(cluster, keyspace, promise)])
}

/** `for 6h`: hints hold everything that is written meanwhile, so that no repair is owed. */
function repairSpared(
  cluster: Cluster,
  { name }: Keyspace,
  { loss: promised, forSeconds }: Survival,
): readonly AssertionVerdict[] {
  if (forSeconds === undefined) return []
  const { shape, network } = projectCluster(cluster)
  const named = promised.named.map(({ unit, name: called }) => lossUnit(unit, called.value))
  // Any datacenter may be the one that no hints are kept for.
  const losses = promised.any.length > 0 ? shape.datacenters.map(each => [lossUnit('datacenter', each)]) : [named]
  return losses.flatMap(units => {
    const clock = clockOf(cluster, lossOf(shape, network, units).loss, [name])
    const because = whyRepairIsOwed(clock, forSeconds)
    if (because === undefined) return []
    return [
      { kind: 'failed', size: 1, because: `a repair of ${name} is owed: ${because}`, keyspace: name, datacenters: [] },
    ]
  })
}

function whyRepairIsOwed(clock: ReturnType<typeof clockOf>, forSeconds: number): string | undefined {
  if (clock.whyNoHints !== undefined)
    return `${clock.hintsEnabled ? 'some writes have no hints' : 'no hints are stored'}, because ${clock.whyNoHints}`
  if (clock.maxHintWindow < forSeconds)
    return `hints are stored for ${formatDuration(clock.maxHintWindow * 1000, 'rounded')} only`
  const expired = clock.tables?.find(({ gcGraceSeconds }) => gcGraceSeconds < forSeconds)
  if (!expired) return undefined
  const grace = formatDuration(expired.gcGraceSeconds * 1000, 'rounded')
  return `hints for ${expired.name} expire after its gc_grace_seconds, ${grace}`
}
