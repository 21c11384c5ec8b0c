import { getMillisSubjectToTimeout } from '../../analysis/estimates/minimum-latency.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { datacenterEntity, nodeSettingEntity, workloadEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingName, getNumberSetting } from '../../model/node/setting.ts'
import { toTimedRequest } from '../../simulation/estimates/latency-estimates.ts'
import { computeRequestMinLatency } from '../../simulation/estimates/min-latency.ts'
import { listKeyspaceRequests } from '../../simulation/requests/workload-requests.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'timeouts/never-covers',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'lightweight transactions that always time out',
  description: joinParagraphs(
    joinSentences(
      'Reports lightweight transactions that always time out, because their round trips between datacenters take',
      'longer than the timeout.',
    ),
    'Foretell reads the client requests (`workloads`) and round-trip times (`network.links`) from foretell.yaml.',
  ),
  rationale: joinParagraphs(
    'A lightweight transaction at SERIAL times out if its round trips take too long:',
    bulletList(
      'Paxos v1: all four round trips must finish within write_request_timeout.',
      'Paxos v2: the first two of three round trips must finish within cas_contention_timeout.',
    ),
    'After a timeout, the client does not know whether its update was applied.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'In cassandra.yaml, raise write_request_timeout (Paxos v1) or cas_contention_timeout (Paxos v2).',
      'Set it a few times higher than the minimum that Foretell reports.',
    ),
    'If all updates come from one datacenter, you can use LOCAL_SERIAL instead of SERIAL.',
  ),
  errorMessages: ['WriteTimeoutException', 'CAS operation timed out'],
  sources: [
    'Cassandra: AbstractPaxosCallback.await',
    'Cassandra: StorageProxy.doPaxos',
    'cassandra.yaml: write_request_timeout, cas_contention_timeout, paxos_variant',
  ],
  invalid: `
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
  valid: { replace: 'serial: SERIAL', with: 'serial: LOCAL_SERIAL' },
  *check(cluster) {
    if (!cluster.config.links.some(({ roundTripMillis }) => roundTripMillis)) return
    const { paxos = 'v1' } = getClusterAnalysisInput(cluster).simulated
    const setting = paxos === 'v2' ? 'cas_contention_timeout' : 'write_request_timeout'
    for (const keyspace of cluster.keyspaces) {
      const replication = getRingReplication(keyspace)
      const updates = listKeyspaceRequests(keyspace).filter(
        request => request.isDeclared && request.operation === 'lwt',
      )
      for (const request of replication ? updates : []) {
        const timed = toTimedRequest(request, paxos)!
        const minLatency = computeRequestMinLatency(cluster, replication!, timed)
        if (minLatency?.kind !== 'floor') continue
        const millis = getMillisSubjectToTimeout(minLatency.time, timed)
        const shortest = findShortestTimeout(cluster, request.client, setting)
        if (!shortest || millis < shortest.millis) continue
        const description = `Lightweight transactions at ${request.level} on keyspace ${keyspace.name} from datacenter ${request.client}`
        yield {
          ...createViolation(shortest.node, { description, setting, millis }),
          relatedEntities: [shortest.node, datacenterEntity(cluster, request.client), workloadEntity(keyspace)],
        }
      }
    }
  },
})

/** Finds the coordinator in a datacenter that has the shortest timeout. */
function findShortestTimeout(cluster: Cluster, datacenter: string, name: string) {
  const nodes = cluster.datacenters.find(candidate => candidate.name === datacenter)?.nodes ?? []
  const timeouts = nodes.flatMap(node => {
    const fact = getNumberSetting(node, name)
    return fact.kind === 'known' && fact.value > 0 ? [{ node, millis: fact.value }] : []
  })
  return timeouts.sort((a, b) => a.millis - b.millis)[0]
}

interface TimeoutOverrun {
  readonly description: string
  readonly setting: string
  readonly millis: number
}

function createViolation(node: Node, { description, setting, millis }: TimeoutOverrun): Violation {
  const fact = getNumberSetting(node, setting)
  const timeout = fact.kind === 'known' ? fact : undefined
  const needed = formatEstimate({ value: millis, unit: 'ms', relation: 'atLeast' })
  return {
    span: timeout?.span ?? node.span,
    headline: text`${description} will always time out on node ${node}`,
    detail: `The round trips of a transaction take longer than the timeout of ${formatDuration(timeout?.value ?? 0)}.`,
    help: `Raise ${getNodeSettingName(node, setting)} to several times what a transaction needs (${needed})`,
    entities: [nodeSettingEntity(node, setting)],
  }
}
