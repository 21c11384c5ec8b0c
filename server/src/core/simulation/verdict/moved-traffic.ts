/**
 * Finds the applications that lose a datacenter but also run in another one, where everything works. Their requests
 * still count as failed, because no file shows that a load balancer or DNS moves the traffic.
 */

import { isDatacenterDown } from '../../analysis/failure/failure-summary.ts'
import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { type Client, getApplicationKey } from '../../model/client/client.ts'
import { listDescribingWorkloads } from '../../model/client/client-workloads.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listOtherEnvironments } from '../../source/environments.ts'
import { assessRequest, type RequestAssessment } from '../assessment/assess-request.ts'
import type { SimulatedFailure } from '../assessment/simulated-failure.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'

export interface MovedTraffic {
  /**
   * Set if a failure ends once the traffic moves to one of these datacenters, which makes it a WARN. The list is empty
   * if the applications must move to different ones.
   */
  readonly trafficMovesTo?: readonly string[]
}

type Result = ExpectedRequest & RequestAssessment & MovedTraffic

export function markMovedTraffic<R extends Result>(simulated: SimulatedFailure, results: readonly R[]): readonly R[] {
  const { cluster } = simulated.basis
  const { topology } = getClusterAnalysisInput(cluster)
  const isLost = ({ result, hasNoCoordinator, source, client }: R): boolean =>
    result === 'fails' &&
    hasNoCoordinator &&
    source !== 'login' &&
    isDatacenterDown(topology, simulated.failure, client)
  if (!results.some(isLost)) return results
  const logins = results.filter(({ source }) => source === 'login')
  const listTargets = (own: readonly R[]): readonly string[] =>
    unique(own.map(({ client }) => client)).filter(
      client =>
        [...own, ...logins].every(other => other.client !== client || other.result === 'ok') &&
        own.filter(isLost).every(lost => assessRequest(simulated, { ...lost, client, failover: [] })?.result === 'ok'),
    )
  const sent = results.flatMap(result => listApplications(cluster, result).map(({ id }) => ({ name: id, result })))
  const targets = new Map(
    [...groupBy(sent, ({ name }) => name)].map(([name, own]) => [name, listTargets(own.map(({ result }) => result))]),
  )
  return results.map(result => {
    if (!isLost(result)) return result
    const lists = listApplications(cluster, result).map(({ id }) => targets.get(id)!)
    return lists.every(({ length }) => length > 0) ? { ...result, trafficMovesTo: intersect(lists) } : result
  })
}

/** Sums up several results. The traffic only needs to move if that ends every problem among them. */
export function combineMovedTraffic(results: readonly Pick<Result, 'result' | 'trafficMovesTo'>[]): MovedTraffic {
  const lists = results.filter(({ result }) => result !== 'ok').map(({ trafficMovesTo }) => trafficMovesTo)
  return lists.length > 0 && lists.every(list => list !== undefined) ? { trafficMovesTo: intersect(lists) } : {}
}

const intersect = (lists: readonly (readonly string[])[]): readonly string[] =>
  lists.reduce((common, list) => common.filter(name => list.includes(name)))

/** Equal requests of two applications are simulated once, so a request can have several senders. */
export function listApplications(cluster: Cluster, request: ExpectedRequest): readonly Sender[] {
  const { workload, keyspace, statements = [] } = request
  const config = workload?.config
  const senders = [...((config && indexSenders(cluster).get(config)) ?? []), ...statements].filter(
    ({ clients }) => clients.length === 0 || clients.includes(request.client),
  )
  return unique([config?.levelsFrom?.client, ...senders.map(({ client }) => client)]).map(client => ({
    id: client ? identifyApplication(cluster, client) : [keyspace, config?.read, config?.write, config?.serial].join(),
    client,
  }))
}

/** `client` is missing for a workload or an assumption. */
interface Sender {
  readonly id: string
  readonly client: Client | undefined
}
const indexSenders = memoize((cluster: Cluster) =>
  groupBy(
    cluster.clients.flatMap(client =>
      client.profiles
        .flatMap(profile =>
          (['read', 'write'] as const).flatMap(kind =>
            listDescribingWorkloads(cluster, { client, profile }, kind, undefined),
          ),
        )
        .map(entry => ({ ...entry, client })),
    ),
    ({ config }) => config,
  ),
)

/**
 * The profiles of a classpath are one application, and so are the services `shop-east` and `shop-west`. A profile for
 * staging is another, because it takes no traffic from production.
 */
function identifyApplication({ datacenters }: Cluster, client: Client): string {
  const hideDatacenters = (text: string): string =>
    datacenters.reduce((rest, datacenter) => rest.replaceAll(datacenter.name, '*'), text)
  return [
    hideDatacenters(getApplicationKey(client)),
    ...listOtherEnvironments(`${client.name} ${client.variant}`),
  ].join()
}

/** Checks whether a request comes from the application of a client, in any of its datacenters. */
export const isSentBy = (cluster: Cluster, request: ExpectedRequest, client: Client): boolean =>
  listApplications(cluster, request).some(({ id }) => id === identifyApplication(cluster, client))
