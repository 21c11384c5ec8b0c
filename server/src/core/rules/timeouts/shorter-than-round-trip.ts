/** Timeouts that a round trip to another datacenter uses up. */

import { clausesOf, quorumOf } from '../../analysis/requests/consistency-level.ts'
import type { PlacedReplication } from '../../analysis/ring/cluster-shape.ts'
import { factorIn } from '../../analysis/ring/cluster-shape.ts'
import { formatDuration } from '../../format/duration.ts'
import { sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { placedReplication, type UseKind, workloadsOf } from '../../model/keyspace/workload.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { datacenterNamed, settingOf } from '../../model/thing.ts'
import type { Span } from '../../source/span.ts'
import { type Report, rule } from '../rule.ts'
import { roundTripBetween } from '../workload-words.ts'

/** Settings that a request runs into, by what it is; all of them wait for the connection. */
const settingsOf: { readonly [K in UseKind]: readonly string[] } = {
  read: ['read_request_timeout', 'range_request_timeout'],
  write: ['write_request_timeout', 'counter_write_request_timeout'],
  serial: ['cas_contention_timeout'],
}
const connecting = 'internode_tcp_connect_timeout'

interface Wait {
  readonly client: string
  readonly to: string
  readonly millis: number
}

export default rule({
  id: 'timeouts/shorter-than-round-trip',
  scope: 'cluster',
  effects: ['breaks-later', 'never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'timeout that a round trip between datacenters uses up',
  why: 'A level that waits for another datacenter spends the round trip before any work is done there. When that is half of a timeout or more, a pause of the link or of the node is enough to lose the request; when it is all of it, every request times out.',
  remedy:
    'Raise the timeout to several round trips on the nodes that clients talk to, or use a level that stays in the datacenter.',
  sources: [
    'Cassandra: DatabaseDescriptor.getReadRpcTimeout',
    'cassandra.yaml: read_request_timeout, write_request_timeout',
  ],
  bad: `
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
  alsoBad: [
    `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
write_request_timeout: 150ms
#                      ^^^^^ error[timeouts/shorter-than-round-trip]: always too early
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 180ms }] }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [dc1] }
`,
  ],
  good: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
write_request_timeout: 300ms
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 180ms }] }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
  *check(cluster) {
    if (!cluster.declared.links.some(link => link.roundTripMillis !== undefined)) return
    const found = new Map<string, Report>()
    const judged = new Set<string>()
    for (const wait of waitsOf(cluster))
      for (const setting of wait.settings) {
        const key = `${setting} ${wait.client} ${wait.to}`
        const exact = `${key} ${wait.millis}`
        if (found.has(key) || judged.has(exact)) continue
        judged.add(exact)
        const report = judge(cluster, setting, wait)
        if (report) found.set(key, report)
      }
    yield* found.values()
  },
})

/** A request of a workload, and what it waits for. */
interface WaitOfUse extends Wait {
  /** `EACH_QUORUM on shop`. */
  readonly what: string
  readonly level: Span | undefined
  readonly settings: readonly string[]
}

function* waitsOf(cluster: Cluster): Generator<WaitOfUse> {
  for (const keyspace of cluster.keyspaces) {
    const replication = placedReplication(keyspace)
    const workloads = replication ? workloadsOf(keyspace).filter(({ declared }) => declared) : []
    for (const { uses, clients } of workloads)
      for (const { level, span, kinds } of uses)
        for (const client of clients) {
          const wait = waitOf(cluster, replication!, client, clausesOf(level, replication!, client))
          const settings = [...kinds.flatMap(kind => settingsOf[kind]), connecting]
          if (wait) yield { ...wait, what: `${level} on ${keyspace.name}`, level: span, settings }
        }
  }
}

/**
 * The datacenter that a level has to wait for, and the smallest round trip within which enough copies lie. Undeclared
 * round trips count as none.
 */
function waitOf(
  cluster: Cluster,
  replication: PlacedReplication,
  client: string,
  clauses: ReturnType<typeof clausesOf>,
): Wait | undefined {
  if (replication.kind === 'simple') return undefined
  const distance = (name: string) =>
    name === client ? 0 : (roundTripBetween(cluster, client, name)?.roundTripMillis ?? 0)
  const holders = [...replication.factors.keys()]
    .filter(name => factorIn(replication, name) > 0)
    .map(name => ({ name, millis: distance(name) }))
    .sort((a, b) => a.millis - b.millis)
  let worst: Wait | undefined
  const consider = (to: string, millis: number) => {
    if (millis > 0 && millis > (worst?.millis ?? 0)) worst = { client, to, millis }
  }
  for (const clause of clauses) {
    if (clause.datacenter !== null) {
      if (factorIn(replication, clause.datacenter) > 0) consider(clause.datacenter, distance(clause.datacenter))
      continue
    }
    const total = holders.reduce((sum, { name }) => sum + factorIn(replication, name), 0)
    const needed = clause.needed === 'majority of placed' ? quorumOf(total) : clause.needed
    let near = 0
    for (const { name, millis } of holders) {
      if (near >= needed) break
      near += factorIn(replication, name)
      if (near >= needed) consider(name, millis)
    }
  }
  return worst
}

function judge(cluster: Cluster, setting: string, wait: WaitOfUse): Report | undefined {
  const { what, level } = wait
  const nodes = cluster.datacenters.find(({ name }) => name === wait.client)?.nodes ?? []
  const short: { readonly node: Node; readonly millis: number; readonly span: Span | undefined }[] = []
  for (const node of nodes) {
    const value = numberSetting(node, setting)
    if (value.kind === 'known' && value.value > 0 && wait.millis >= value.value / 2)
      short.push({ node, millis: value.value, span: value.span })
  }
  const [first] = [...short].sort((a, b) => a.millis - b.millis)
  if (!first) return undefined
  const link = roundTripBetween(cluster, wait.client, wait.to)!
  const never = wait.millis >= first.millis
  const where =
    short.length === nodes.length ? `every node of ${wait.client}` : list(short.map(({ node }) => node.name))
  const timeout = setting === connecting ? 'connections there give up after' : 'requests time out after'
  return {
    at: first.span ?? link.span,
    effect: never ? 'never-works' : 'breaks-later',
    message: sentences(
      `${what} waits for ${wait.to}, a round trip of ${formatDuration(wait.millis)} from ${wait.client}.`,
      `On ${where} ${timeout} ${formatDuration(first.millis)} (${setting}):`,
      never ? 'that is always too early.' : 'that leaves less than another round trip.',
      'Raise it to several round trips.',
    ),
    see: [
      ...(first.span ? [{ at: link.span, message: `round trip of ${formatDuration(wait.millis)}` }] : []),
      ...(level ? [{ at: level, message: `${what} waits for it` }] : []),
    ],
    about: [settingOf(first.node, setting)],
    concerns: [first.node, datacenterNamed(cluster, wait.client), datacenterNamed(cluster, wait.to)],
  }
}
