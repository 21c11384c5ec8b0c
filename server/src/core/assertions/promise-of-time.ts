/**
 * Promises about time: requests that stay in their datacenter, hints that are delivered and datacenters that are
 * rebuilt in time. Of the last two only a bound is known: they can be refuted, never proven.
 */
import { lossOf } from '../analysis/network/reachability.ts'
import { isLocal, readLevelOf } from '../analysis/requests/consistency-level.ts'
import { requestTime } from '../analysis/time/request-time.ts'
import { sayTold } from '../format/told-number.ts'
import { list } from '../format/words.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { placedReplication } from '../model/keyspace/workload.ts'
import type { Delivery, Locality, Rebuild } from '../model/project-config/assertion.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { hintForecast } from '../simulation/time/hint-forecast.ts'
import { timedRequest } from '../simulation/time/slower-requests.ts'
import { rebuildTime } from '../simulation/time/streaming-forecast.ts'
import type { ClientRequest } from '../simulation/workload-requests.ts'
import { promisedRequests } from './promised-requests.ts'
import { type AssertionVerdict, holds, lossUnit, undecidable } from './things-of-a-promise.ts'

const failed = (because: string, datacenters: readonly string[], keyspace?: string): AssertionVerdict => ({
  kind: 'failed',
  size: 0,
  because,
  datacenters,
  ...(keyspace === undefined ? {} : { keyspace }),
})

const atLeast = (seconds: number) => sayTold({ value: seconds, unit: 's', relation: 'atLeast' })

export function judgeDelivery(cluster: Cluster, { loss, lossSeconds, withinSeconds }: Delivery): AssertionVerdict {
  const { shape, network } = projectCluster(cluster)
  const units = loss.named.map(({ unit, name }) => lossUnit(unit, name.value))
  const result = hintForecast(cluster, lossOf(shape, network, units).loss, lossSeconds)
  if (!result.ok) return undecidable(`foretell.yaml does not say ${list(result.error)}`)
  const forecast = result.value
  if (!forecast) return undecidable('foretell.yaml declares no writesPerSecond and meanWriteSize of a workload')
  const { backlog, datacenter } = forecast
  if (backlog.repairOwed)
    return failed('some writes of that time have no hints: only a repair brings them', [datacenter])
  if (backlog.rate === undefined) return undecidable('nothing that is declared limits the delivery')
  const time = `their delivery takes ${atLeast(backlog.deliverySeconds)}`
  return backlog.deliverySeconds > withinSeconds ? failed(time, [datacenter]) : { kind: 'unrefuted', as: time }
}

export function judgeRebuild(cluster: Cluster, { loss, withinSeconds }: Rebuild): AssertionVerdict {
  const name = loss.named[0]!.name.value
  const datacenter = cluster.datacenters.find(each => each.name === name)!
  const forecast = rebuildTime(cluster, datacenter)
  if (!forecast) return undecidable(`foretell.yaml does not say the load of ${name}, or no other datacenter is known`)
  const { atLeastSeconds, limitedBy } = forecast
  if (limitedBy === 'nothing known') return undecidable('nothing that is declared limits the streams')
  const time = `it takes ${atLeast(atLeastSeconds)}, limited by the ${limitedBy}`
  return atLeastSeconds > withinSeconds ? failed(time, [name]) : { kind: 'unrefuted', as: time }
}

/** Only local levels are sure to stay: at others a coordinator may ask any replica. */
export function judgeLocality(cluster: Cluster, keyspace: Keyspace, promise: Locality): AssertionVerdict {
  const replication = placedReplication(keyspace)
  if (!replication) return undecidable(`the replication of ${keyspace.name} is not known`)
  const requests = promisedRequests(cluster, keyspace, replication, promise)
  if (!requests.ok) return undecidable(requests.error)
  if (cluster.datacenters.length === 1) return holds
  const away = requests.value.find(request => !staysLocal(request))
  if (!away) return holds
  const { paxos = 'v1' } = projectCluster(cluster).view
  const timed = timedRequest(away, paxos)
  const time =
    timed &&
    replication.kind === 'networkTopology' &&
    requestTime({ replication, lost: new Map(), localMillis: 0, between: () => 1, tokenAware: true }, timed)
  const what = `${away.operation} at ${away.level} from ${away.client}`
  if (time && time.floorMillis > 0) return failed(`${what} waits for another datacenter`, [away.client], keyspace.name)
  return undecidable(`${what} may be answered by another datacenter; LOCAL_ levels are sure to stay`)
}

function staysLocal({ level, commitLevel }: ClientRequest): boolean {
  if (level === 'LOCAL_SERIAL') return isLocal(commitLevel ?? readLevelOf(level))
  return isLocal(level)
}
