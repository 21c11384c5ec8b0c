import { computeQuorum, getLiveReplicaConditions } from '../../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { getDatacenterRf } from '../../analysis/ring/cluster-topology.ts'
import { sumBy } from '../../collections/lists.ts'
import { formatDuration } from '../../format/duration.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { getRingReplication, getWorkloads, type WorkloadOperation } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { datacenterEntity, nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingName, getNumberSetting } from '../../model/node/setting.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'
import { findLinkWithRoundTrip } from '../shared/workload-findings.ts'

/** The timeout settings that apply to each operation. Every operation is also subject to the connection timeout. */
const timeoutsByOperation: { readonly [K in WorkloadOperation]: readonly string[] } = {
  read: ['read_request_timeout', 'range_request_timeout'],
  write: ['write_request_timeout', 'counter_write_request_timeout'],
  serial: ['cas_contention_timeout'],
}
const connectTimeout = 'internode_tcp_connect_timeout'

interface RemoteWait {
  readonly client: string
  readonly remote: string
  readonly millis: number
}

export default defineRule({
  id: 'timeouts/shorter-than-round-trip',
  scope: 'cluster',
  effects: ['breaks-later', 'never-works'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'timeout that is too short for the cross-datacenter round trip',
  description: joinParagraphs(
    joinSentences(
      'Reports a request or connection timeout if a round trip to another datacenter takes half of that time or more.',
      'Only requests that wait for a remote datacenter are checked, such as writes at EACH_QUORUM.',
    ),
    'Foretell reads the client requests (`workloads`) and round-trip times (`network.links`) from foretell.yaml.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Requests may time out if their consistency level needs replicas in another datacenter.',
      'Each request waits for a round trip and for the work of those replicas.',
    ),
    bulletList(
      'If the round trip takes half of the timeout or more, a short delay on the link or on a node can cause timeouts.',
      'If the round trip takes the whole timeout, every request times out.',
    ),
  ),
  remedy: joinSentences(
    'On the nodes that clients connect to, raise the timeout to several times the round-trip time.',
    'Or use a consistency level that stays in the local datacenter, such as LOCAL_QUORUM.',
  ),
  errorMessages: ['ReadTimeoutException', 'WriteTimeoutException', 'Operation timed out - received only … responses.'],
  sources: [
    'Cassandra: DatabaseDescriptor.getReadRpcTimeout',
    'cassandra.yaml: read_request_timeout, write_request_timeout',
  ],
  invalid: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
write_request_timeout: 300ms
#                      ^^^^^ warning[timeouts/shorter-than-round-trip]: 180 ms
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 180ms }] }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [dc1] }
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
write_request_timeout: 150ms
#                      ^^^^^ error[timeouts/shorter-than-round-trip]: will always time out
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 180ms }] }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [dc1] }
`,
  ],
  valid: { replace: 'EACH_QUORUM', with: 'LOCAL_QUORUM' },
  *check(cluster) {
    if (!cluster.config.links.some(link => link.roundTripMillis !== undefined)) return
    const violations = new Map<string, Violation>()
    const checked = new Set<string>()
    for (const wait of listWorkloadWaits(cluster))
      for (const setting of wait.settings) {
        const key = `${setting} ${wait.client} ${wait.remote}`
        const exactKey = `${key} ${wait.millis}`
        if (violations.has(key) || checked.has(exactKey)) continue
        checked.add(exactKey)
        const violation = checkTimeout(cluster, setting, wait)
        if (violation) violations.set(key, violation)
      }
    yield* violations.values()
  },
})

/** A workload's request, with the remote datacenter that it waits for. */
interface WorkloadWait extends RemoteWait {
  /** The consistency level and the keyspace, as a noun phrase. */
  readonly description: string
  readonly levelSpan: Span | undefined
  readonly settings: readonly string[]
}

function* listWorkloadWaits(cluster: Cluster): Generator<WorkloadWait> {
  for (const keyspace of cluster.keyspaces) {
    const replication = getRingReplication(keyspace)
    const workloads = replication ? getWorkloads(keyspace).filter(({ config }) => config) : []
    for (const { uses, clients } of workloads)
      for (const { level, span, kinds } of uses)
        for (const client of clients) {
          const wait = findRemoteWait(
            cluster,
            replication!,
            client,
            getLiveReplicaConditions(level, replication!, client),
          )
          const settings = [...kinds.flatMap(kind => timeoutsByOperation[kind]), connectTimeout]
          const description = `${level} on keyspace ${keyspace.name}`
          if (wait) yield { ...wait, description, levelSpan: span, settings }
        }
  }
}

/**
 * Finds the datacenter that a consistency level has to wait for, and the shortest round trip that reaches enough
 * replicas. Round trips that foretell.yaml does not give count as zero.
 */
function findRemoteWait(
  cluster: Cluster,
  replication: RingReplication,
  client: string,
  clauses: ReturnType<typeof getLiveReplicaConditions>,
): RemoteWait | undefined {
  if (replication.kind === 'simple') return undefined

  const getRoundTrip = (name: string) =>
    name === client ? 0 : (findLinkWithRoundTrip(cluster, client, name)?.roundTripMillis ?? 0)
  const datacenters = [...replication.rfByDatacenter.keys()]
    .filter(name => getDatacenterRf(replication, name) > 0)
    .map(name => ({ name, millis: getRoundTrip(name) }))
    .sort((a, b) => a.millis - b.millis)

  let worst: RemoteWait | undefined
  const consider = (remote: string, millis: number) => {
    if (millis > 0 && millis > (worst?.millis ?? 0)) worst = { client, remote, millis }
  }
  for (const clause of clauses) {
    if (clause.datacenter !== null) {
      if (getDatacenterRf(replication, clause.datacenter) > 0)
        consider(clause.datacenter, getRoundTrip(clause.datacenter))
      continue
    }

    const total = sumBy(datacenters, ({ name }) => getDatacenterRf(replication, name))
    const needed = clause.needed === 'majority of placed' ? computeQuorum(total) : clause.needed
    let replicasReached = 0
    for (const { name, millis } of datacenters) {
      if (replicasReached >= needed) break
      replicasReached += getDatacenterRf(replication, name)
      if (replicasReached >= needed) consider(name, millis)
    }
  }

  return worst
}

function checkTimeout(cluster: Cluster, setting: string, wait: WorkloadWait): Violation | undefined {
  const { description, levelSpan } = wait
  const nodes = cluster.datacenters.find(({ name }) => name === wait.client)?.nodes ?? []
  const tooShort: { readonly node: Node; readonly millis: number; readonly span: Span | undefined }[] = []
  for (const node of nodes) {
    const fact = getNumberSetting(node, setting)
    if (fact.kind === 'known' && fact.value > 0 && wait.millis >= fact.value / 2)
      tooShort.push({ node, millis: fact.value, span: fact.span })
  }

  const [first] = [...tooShort].sort((a, b) => a.millis - b.millis)
  if (!first) return undefined

  const link = findLinkWithRoundTrip(cluster, wait.client, wait.remote)!
  const alwaysTimesOut = wait.millis >= first.millis
  const nodesText =
    tooShort.length === nodes.length
      ? `every node in ${wait.client}`
      : text`[node|nodes] ${tooShort.map(({ node }) => node)}`
  const attempts = setting === connectTimeout ? 'connection attempts' : 'requests'
  const name = getNodeSettingName(first.node, setting)

  return {
    span: first.span ?? link.span,
    effect: alwaysTimesOut ? 'never-works' : 'breaks-later',
    headline: text`On ${nodesText}, ${attempts} to datacenter ${wait.remote} ${alwaysTimesOut ? 'will always' : 'may'} time out because ${name} is only ${formatDuration(first.millis)}`,
    detail: joinSentences(
      `${description} waits for that datacenter.`,
      `The round trip from datacenter ${wait.client} takes ${formatDuration(wait.millis)}${alwaysTimesOut ? '' : ', so a short delay is enough'}.`,
    ),
    help: `Raise the timeout to several times the round trip of ${formatDuration(wait.millis)}`,
    related: [
      ...(first.span ? [{ span: link.span, message: `the round trip of ${formatDuration(wait.millis)}` }] : []),
      ...(levelSpan ? [{ span: levelSpan, message: 'the consistency level that needs the round trip' }] : []),
    ],
    entities: [nodeSettingEntity(first.node, setting)],
    relatedEntities: [first.node, datacenterEntity(cluster, wait.client), datacenterEntity(cluster, wait.remote)],
  }
}
