/** Requests that reached a coordinator, and failed because of its replicas. */

import { mentionPlan, nameCommand } from '../../../format/commands.ts'
import { capitalizeText, text } from '../../../format/text.ts'
import { pluralize } from '../../../format/text-format.ts'
import type { ErrorFacts } from '../error-facts.ts'
import { cause, type KnownCause, type KnownError } from '../known-error.ts'
import { largePacketsLost, mixedVersions, nodesDown, overloaded, schemasDiffer, tombstones } from './shared-causes.ts'

const needsOneReplica = ({ level, required }: ErrorFacts) => required === 1 || level === 'ONE' || level === 'LOCAL_ONE'
const isTransaction = ({ level, writeType }: ErrorFacts) => writeType === 'CAS' || level?.endsWith('SERIAL') === true
/** The majority of up to three replicas is two, and those are usually in one datacenter. */
const mayNeedRemoteReplicas = ({ required = 3, available }: ErrorFacts) => required > 2 && available !== 0

function describeShortfall(facts: ErrorFacts, outcome: string, state: (count: number) => string): string {
  const { level, required, available, datacenter, operation = 'request' } = facts
  const request = `A ${operation}${level ? ` at ${level}` : ''}${datacenter ? ` in datacenter ${datacenter}` : ''} ${outcome}`
  if (required === undefined || available === undefined || available >= required)
    return `${request}, because too few replicas ${state(2)}.`
  const count = available === 0 ? 'none' : `only ${available}`
  return `${request}, because it needed ${pluralize(required, 'replica')} and ${count} ${state(available)}.`
}

const serialLevel = (check: string): KnownCause => ({
  ...cause(
    'A lightweight transaction at SERIAL, the default, needs a majority of the replicas of all datacenters.',
    `${check} A serial consistency of LOCAL_SERIAL avoids this, but is safe only if one datacenter writes each partition.`,
    'client/default-serial-level',
  ),
  tag: 'serial-spans-datacenters',
  when: facts => facts.level === 'SERIAL' && mayNeedRemoteReplicas(facts),
})

const remoteLevel = (trouble: string, check: string): KnownCause => ({
  ...cause(
    `The level counts the replicas of other datacenters, and ${trouble}.`,
    `${check} LOCAL_QUORUM needs only the local datacenter, but may miss recent writes from others.`,
    'failure/lost-with-one-datacenter',
    'consistency/non-local-level',
    'failure/lost-with-one-tunnel',
    'failure/lost-with-one-gateway',
  ),
  tag: 'level-spans-datacenters',
  when: facts =>
    facts.level === 'EACH_QUORUM' ||
    (facts.level === 'QUORUM' && facts.required !== undefined && mayNeedRemoteReplicas(facts)),
})

const checkLinks = 'Check the links between the datacenters.'

const pendingReplica: KnownCause = {
  ...cause(
    'A node is joining, leaving or moving, so writes need one more replica, and wait for it even if it is down.',
    'Look for J, L or M in `nodetool status`, and keep all nodes up until that has finished.',
    'live/topology-changing',
  ),
  tag: 'pending-replica',
  when: ({ operation, required = 0 }) => operation !== 'read' && required > 1,
}

const unavailableCauses: readonly KnownCause[] = [
  serialLevel('Restore the missing nodes.'),
  {
    ...cause(
      'ALL needs every replica, so one node that is down is enough.',
      'QUORUM for both reads and writes also sees the latest write. Look for a node that `nodetool status` shows as DN.',
      'live/nodes-down',
      'failure/lost-with-one-node',
    ),
    startsNode: true,
    tag: 'level-needs-all',
    when: ({ level, available }) => level === 'ALL' && available !== 0,
  },
  remoteLevel('too many of those are down or cut off', 'Look for DN in `nodetool status`.'),
  {
    ...cause(
      'The keyspace has no replicas in this datacenter, often because its replication names another one.',
      'Compare `DESCRIBE KEYSPACE` with `nodetool status`, including case.',
      'replication/unknown-datacenter',
      'client/no-local-replicas',
      'replication/datacenter-left-out',
      'replication/zero-factor',
      'snitch/simple-in-multi-datacenter',
      'topology/names-nearly-equal',
    ),
    tag: 'no-local-replicas',
    // The local quorum of a datacenter without replicas is 1.
    when: ({ level, required = 1, available = 0 }) =>
      available === 0 && !((level === 'LOCAL_QUORUM' || level === 'LOCAL_SERIAL') && required > 1),
  },
  {
    ...cause(
      'The replication factor is higher than the number of nodes.',
      'Compare `DESCRIBE KEYSPACE` with `nodetool status`.',
      'replication/factor-exceeds-nodes',
      'consistency/level-never-met',
    ),
    tag: 'factor-exceeds-nodes',
    when: facts => !needsOneReplica(facts) && facts.available !== 0,
  },
  nodesDown,
  {
    ...cause(
      'The client picks coordinators in every datacenter, and a local level counts the replicas beside the coordinator.',
      'Give the client a local datacenter. That needs no new replicas.',
      'client/remote-coordinators',
    ),
    tag: 'remote-coordinators',
    when: ({ level }) => level === undefined || level.startsWith('LOCAL_'),
  },
  {
    ...cause(
      'The keyspace uses SimpleStrategy, which may put the replicas in another datacenter.',
      text`Check \`DESCRIBE KEYSPACE\`, and use ${mentionPlan('change-strategy')}.`,
      'replication/simple-strategy',
    ),
    tag: 'simple-strategy',
    when: ({ level }) => level?.startsWith('LOCAL_') === true,
  },
  {
    ...cause(
      'The keyspace has a single replica, and its node is down.',
      text`Once that node is back, use ${mentionPlan('change-factor', '--keyspace KEYSPACE --dc DATACENTER --to RF')}.`,
      'replication/single-copy',
    ),
    startsNode: true,
    tag: 'single-replica',
    when: ({ required = 1, available = 0 }) => required === 1 && available === 0,
  },
  {
    ...cause(
      'The replication factor is too low for this level to survive one failure.',
      text`${capitalizeText(nameCommand('resilience'))} shows the margin.`,
      'failure/lost-with-one-node',
      'failure/lost-with-one-rack',
      'failure/lost-with-one-zone',
    ),
    tag: 'factor-too-low',
    when: facts => !needsOneReplica(facts) && facts.level !== 'ALL',
  },
  {
    ...cause(
      "With authentication on, the node could not read the client's role from keyspace `system_auth`.",
      'Check `DESCRIBE KEYSPACE system_auth`. Every node must be up before you raise its replication factor.',
      'replication/system-keyspace-not-per-datacenter',
    ),
    startsNode: true,
    tag: 'auth-replication',
    when: ({ level, keyspace = 'system_auth' }) =>
      keyspace === 'system_auth' && ['LOCAL_ONE', 'QUORUM', 'LOCAL_QUORUM'].includes(level ?? 'QUORUM'),
  },
  pendingReplica,
]

const viewReplicaDown: KnownCause = {
  ...cause(
    'The table has a materialized view, and a replica of the view is down.',
    'Look for a node that `nodetool status` shows as DN.',
    'failure/view-writes-fail',
    'live/nodes-down',
  ),
  startsNode: true,
  tag: 'view-replica-down',
}

const largeMutation = cause(
  'The write is larger than `max_mutation_size`, by default half of a commit log segment.',
  'Split the value or the batch. The log of the replica gives the size.',
)

const contention = cause(
  'Lightweight transactions contend for one partition, or need more round trips than fit in the timeout.',
  'Send fewer at once to each partition, and retry after a pause. `nodetool proxyhistograms` shows their latency.',
  'timeouts/never-covers',
)

/** It also explains any shortage of replicas whose message quotes a TRUNCATE. */
export const truncateFailure: KnownError = {
  kind: 'replica-failure',
  precedence: 'outer',
  messages: ['Error during truncate', 'TruncateException'],
  meaning: 'TRUNCATE needs an answer from every node, whatever the consistency level, and did not get one.',
  causes: [nodesDown, overloaded],
}

export const requestErrors: readonly KnownError[] = [
  {
    kind: 'unavailable',
    messages: [
      'Cannot achieve consistency level',
      'Not enough replicas available for query',
      'Not enough replica available for query',
      'Not enough nodes are alive to satisfy required consistency level',
      'UnavailableException',
    ],
    meaning: facts => describeShortfall(facts, 'failed', count => (count > 1 ? 'were alive' : 'was alive')),
    causes: unavailableCauses,
  },
  {
    // The message does not prove that replicas were missing.
    kind: 'client',
    precedence: 'wrapper',
    messages: [
      'All hosts in current policy attempted and were either unavailable or failed',
      'Unable to complete the operation against any hosts',
      'NoHostAvailable',
    ],
    meaning: 'The driver tried every node, and each was unreachable or could not meet the consistency level.',
    causes: unavailableCauses,
  },
  {
    kind: 'timeout',
    messages: [
      'Cassandra timeout during',
      'Server timeout during',
      'Operation timed out - received only',
      'Coordinator node timed out waiting',
      'ReadTimeoutException',
      'WriteTimeoutException',
    ],
    meaning: facts => {
      const shortfall = describeShortfall(facts, 'timed out', () => 'answered in time')
      return facts.operation === 'write' ? `${shortfall} The write may still have been applied.` : shortfall
    },
    causes: [
      { ...contention, when: isTransaction },
      serialLevel(checkLinks),
      remoteLevel('those are slow to reach or have just been cut off', checkLinks),
      {
        ...cause(
          'The read covers too much: a scan, a `count(*)`, a large partition or many tombstones.',
          'Restrict it to one partition, and use smaller pages. `nodetool tablehistograms` shows the sizes of partitions.',
          'cql/risky-data-model',
          'cql/query-needs-filtering',
        ),
        when: facts => facts.operation === 'read' && !isTransaction(facts),
      },
      overloaded,
      {
        ...cause('The client sends large batches, or too many writes at once.', 'Limit the requests in flight.'),
        when: ({ operation }) => operation === 'write',
      },
      cause(
        'A replica has just failed, or is too far away for the timeout.',
        'Check `nodetool status`. `TRACING ON` in cqlsh shows which replica is slow.',
        'timeouts/shorter-than-round-trip',
        'timeouts/never-covers',
        'live/nodes-down',
        ...largePacketsLost.rules,
      ),
      pendingReplica,
    ],
  },
  {
    kind: 'timeout',
    messages: [
      'CAS operation timed out',
      'CAS operation result is unknown',
      'CasWriteTimeoutException',
      'CasWriteUnknownException',
    ],
    meaning: 'A lightweight transaction did not finish. It may still be applied, which a serial read shows.',
    causes: [contention, overloaded],
  },
  {
    kind: 'replica-failure',
    precedence: 'outer',
    messages: [
      'Scanned over * tombstone',
      'Scanned over * tombstones',
      'TombstoneOverwhelmingException',
      'READ_TOO_MANY_TOMBSTONES',
    ],
    meaning: 'A replica aborted a read at `tombstone_failure_threshold`.',
    causes: [tombstones],
  },
  {
    kind: 'replica-failure',
    precedence: 'outer',
    messages: ['Operation failed - received … INCOMPATIBLE_SCHEMA'],
    meaning: 'A replica does not know a table or a column of the request.',
    causes: [
      cause('The schema has just changed.', 'Make the client wait for schema agreement after each change.'),
      schemasDiffer,
      mixedVersions,
    ],
  },
  {
    kind: 'replica-failure',
    precedence: 'outer',
    messages: ['INDEX_NOT_AVAILABLE', 'The secondary index * is not yet available'],
    meaning: 'The query needs an index that a replica cannot use yet.',
    causes: [
      cause('The index is still being built.', 'Wait until `nodetool compactionstats` shows no index build.'),
      cause('Its build has failed.', 'Find the reason in the log of the replica, and run `nodetool rebuild_index`.'),
    ],
  },
  {
    kind: 'replica-failure',
    precedence: 'broad',
    messages: [
      'Cassandra failure during read query',
      'Server failure during read query',
      'Replica(s) failed to execute read',
      'ReadFailureException',
    ],
    meaning: 'A replica answered a read with an error, which its own log shows.',
    causes: [
      tombstones,
      cause('A replica has a corrupt SSTable.', 'Look for CorruptSSTableException in the logs of the replicas.'),
      schemasDiffer,
    ],
  },
  {
    kind: 'replica-failure',
    precedence: 'broad',
    messages: [
      'Cassandra failure during write query',
      'Server failure during write query',
      'Replica(s) failed to execute write',
      'WriteFailureException',
    ],
    meaning: 'A replica answered a write with an error, which its own log shows. Other replicas may have applied it.',
    causes: [
      // Every replica rejects a write that is too large.
      { ...largeMutation, when: ({ available = 0 }) => available === 0 },
      viewReplicaDown,
      cause('A replica cannot write to its disk.', 'Check `df -h` and the log on the replicas.'),
      schemasDiffer,
    ],
  },
  {
    kind: 'replica-failure',
    precedence: 'wrapper',
    messages: ['Operation failed - received * responses'],
    meaning: 'A replica answered with an error.',
    causes: [
      cause(
        'Usually a read met too many tombstones, or a write was too large.',
        text`Only the system.log of that replica tells. Run ${nameCommand('explain')} on it.`,
      ),
    ],
  },
  {
    kind: 'replica-failure',
    precedence: 'outer',
    messages: ['while attempting to update MaterializedView'],
    meaning: 'A replica could not update a materialized view, so the write to its table failed there.',
    causes: [viewReplicaDown, overloaded],
  },
  {
    kind: 'replica-failure',
    messages: [
      'Mutation of … is too large for the maximum size',
      'Mutation of … is too large for the maxiumum size',
      'Encountered an oversized mutation',
      'Rejected an oversized mutation',
      'MutationExceededMaxSizeException',
    ],
    meaning: 'The node rejected a write that does not fit in the commit log.',
    causes: [
      cause(
        'One value, partition update or batch is larger than `max_mutation_size`, by default half of a commit log segment.',
        'Split it. If you cannot, raise `commitlog_segment_size` on every node to at least twice its size.',
      ),
    ],
  },
  truncateFailure,
  {
    kind: 'replica-failure',
    messages: ['Too many in flight hints'],
    meaning: 'The coordinator refuses writes, because it cannot store hints fast enough for a replica.',
    causes: [overloaded, nodesDown],
  },
  {
    kind: 'replica-failure',
    messages: ['Server is in overloaded state', 'Request breached global limit', 'Coordinator node overloaded'],
    meaning: 'The coordinator refused a request to protect itself.',
    causes: [
      cause('Clients send more than its limits allow.', 'Limit the requests in flight, and retry after a pause.'),
      overloaded,
    ],
  },
  {
    kind: 'replica-failure',
    messages: ['Cannot read from a bootstrapping node', 'Coordinator node is bootstrapping'],
    meaning: 'The request went to a node that has not finished joining.',
    causes: [
      cause(
        'The node still streams its data, or its join has failed.',
        'Check `nodetool netstats` there.',
        'live/topology-changing',
      ),
    ],
  },
]
