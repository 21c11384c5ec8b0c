/** A conditional update takes several round trips, and all of them have to fit into one timeout. */
import { millisWithinTimeout } from '../../analysis/time/request-time.ts'
import { formatDuration } from '../../format/duration.ts'
import { sentences } from '../../format/say.ts'
import { sayTold } from '../../format/told-number.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { placedReplication } from '../../model/keyspace/workload.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting, writtenName } from '../../model/node/setting.ts'
import { datacenterNamed, settingOf, useOf } from '../../model/thing.ts'
import { projectCluster } from '../../simulation/cluster-projection.ts'
import { requestFloor } from '../../simulation/time/request-floors.ts'
import { timedRequest } from '../../simulation/time/slower-requests.ts'
import { requestsOfKeyspace } from '../../simulation/workload-requests.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'timeouts/never-covers',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'conditional updates that cannot end before their timeout',
  why: 'A conditional update at SERIAL takes four round trips with paxos v1 and three with v2, one after another. The clock starts once: v1 has to be through within write_request_timeout, v2 must have prepared and proposed within cas_contention_timeout. A client that is told of a timeout does not know whether the update was made.',
  remedy:
    'Raise the timeout to several times the round trips, or use LOCAL_SERIAL where one datacenter makes all updates.',
  sources: [
    'Cassandra: AbstractPaxosCallback.await',
    'Cassandra: StorageProxy.doPaxos',
    'cassandra.yaml: write_request_timeout, cas_contention_timeout, paxos_variant',
  ],
  bad: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
write_request_timeout: 700ms
#                      ^^^^^ error[timeouts/never-covers]: 720 ms
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 180ms }] }
workloads:
  - { keyspace: shop, serial: SERIAL, clients: [dc1] }
`,
  good: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
write_request_timeout: 700ms
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 180ms }] }
workloads:
  - { keyspace: shop, serial: LOCAL_SERIAL, clients: [dc1] }
`,
  *check(cluster) {
    if (!cluster.declared.links.some(({ roundTripMillis }) => roundTripMillis)) return
    const { paxos = 'v1' } = projectCluster(cluster).view
    const setting = paxos === 'v2' ? 'cas_contention_timeout' : 'write_request_timeout'
    for (const keyspace of cluster.keyspaces) {
      const replication = placedReplication(keyspace)
      const updates = requestsOfKeyspace(keyspace).filter(each => each.isDeclared && each.operation === 'lwt')
      for (const request of replication ? updates : []) {
        const timed = timedRequest(request, paxos)!
        const floor = requestFloor(cluster, replication!, timed)
        if (floor?.kind !== 'floor') continue
        const millis = millisWithinTimeout(floor.time, timed)
        const short = shortestTimeout(cluster, request.client, setting)
        if (!short || millis < short.millis) continue
        const what = `conditional updates of ${keyspace.name} at ${request.level} from ${request.client}`
        yield {
          ...reportOf(short.node, { what, setting, millis }),
          concerns: [short.node, datacenterNamed(cluster, request.client), useOf(keyspace)],
        }
      }
    }
  },
})

/** Of the coordinators in a datacenter. */
function shortestTimeout(cluster: Cluster, datacenter: string, name: string) {
  const nodes = cluster.datacenters.find(each => each.name === datacenter)?.nodes ?? []
  const known = nodes.flatMap(node => {
    const value = numberSetting(node, name)
    return value.kind === 'known' && value.value > 0 ? [{ node, millis: value.value }] : []
  })
  return known.sort((a, b) => a.millis - b.millis)[0]
}

interface TooLong {
  readonly what: string
  readonly setting: string
  readonly millis: number
}

function reportOf(node: Node, { what, setting, millis }: TooLong): Report {
  const value = numberSetting(node, setting)
  const timeout = value.kind === 'known' ? value : undefined
  const needed = sayTold({ value: millis, unit: 'ms', relation: 'atLeast' })
  return {
    at: timeout?.span ?? node.span,
    message: sentences(
      `On ${node.name} ${what} always time out: the round trips take ${needed},`,
      `and ${writtenName(node, setting)} is ${formatDuration(timeout?.value ?? 0)}.`,
      'Raise it to several times that, or use LOCAL_SERIAL.',
    ),
    about: [settingOf(node, setting)],
  }
}
