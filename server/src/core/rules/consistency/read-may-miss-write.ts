import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { getDatacenterRf } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts } from '../../format/text.ts'
import { usesEveryDatacenter } from '../../model/client/client-routing.ts'
import { prepareClients } from '../../model/client/prepare-clients.ts'
import { getRingReplication, getWorkloads, type Workload } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { workloadEntity } from '../../model/entity.ts'
import { listEmptyReadClients } from '../../simulation/assessment/empty-reads.ts'
import { findJoiningNodes } from '../../simulation/scenario/joining-nodes.ts'
import {
  type Access,
  countOverlap,
  hasOneDatacenter,
  listReadWritePairs,
  listStaleReads,
  listStaleStatements,
  type StaleRead,
} from '../../simulation/verdict/stale-reads.ts'
import { defineRule, type Violation, type ViolationText } from '../rule.ts'
import { formatDatacenters, locateConsistencyLevel } from '../shared/workload-findings.ts'
import { hasClientsInJoiningDatacenter } from './level-advice.ts'
import { offerQuorums, type Quorum } from './quorum-fix.ts'

export default defineRule({
  id: 'consistency/read-may-miss-write',
  scope: 'keyspace',
  effects: ['informs', 'breaks-promise'],
  certainty: 'proven',
  title: 'reads that may miss the latest write',
  description: joinParagraphs(
    'Reports consistency levels that allow stale reads, such as writing and reading at ONE with RF 3.',
    joinSentences(
      'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
      'A level that is set on a statement is compared with those of the other statements on its table.',
      'The finding is an error if the entry under `workloads` has `strong`.',
    ),
    joinSentences(
      'With `strong: true`, its reads must see the writes of every workload and client of the keyspace.',
      'With `strong: local`, only the writes from the datacenter of the read count.',
      'A failover violates neither.',
    ),
  ),
  rationale: joinParagraphs(
    'A read may return stale data if it has no replica in common with the latest write.',
    joinSentences(
      'To guarantee a common replica, R + W must be greater than the replication factor.',
      'R and W are the numbers of replicas that a read and a write wait for.',
      'Both levels must count the same replicas, such as those in one datacenter.',
    ),
    'The replicas of a joining datacenter count toward R, but lack earlier writes until `nodetool rebuild` has finished.',
  ),
  remedy: joinParagraphs(
    'Choose the consistency levels by where your clients read and write:',
    bulletList(
      'In one datacenter: read and write at LOCAL_QUORUM.',
      'In several datacenters that each read only their own writes: use LOCAL_QUORUM, and set `strong: local`.',
      'Across datacenters: write at EACH_QUORUM and read at LOCAL_QUORUM. Alternatively, use QUORUM for both.',
    ),
  ),
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Quorum arithmetic: R + W > N'],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: ONE, write: ONE, strong: true, clients: [dc1] }
#                           ^^^ 💡 error[consistency/read-may-miss-write]: 1 + 1
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: ONE, write: ONE, clients: [dc1] }
#                           ^^^ 💡 info[consistency/read-may-miss-write]: 1 + 1
`,
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
datacenters: { dc2: { state: joining } }
workloads:
  - { keyspace: shop, read: QUORUM, write: QUORUM, clients: [dc1] }
#                           ^^^^^^ info[consistency/read-may-miss-write]: dc2 is joining
`,
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, strong: true, clients: [dc1] }
#                           ^^^^^^^^^^^^ 💡 error[consistency/read-may-miss-write]: strong: local
  - { keyspace: shop, write: LOCAL_QUORUM, clients: [dc2] }
`,
  ],
  valid: { replace: 'ONE, write: ONE', with: 'LOCAL_QUORUM, write: LOCAL_QUORUM' },
  *check(keyspace) {
    const replication = getRingReplication(keyspace)
    if (!keyspace.cluster || !replication) return

    const reported: StaleRead[] = []
    for (const workload of [...getWorkloads(keyspace), ...listUnplacedWorkloads(keyspace)]) {
      const staleReads = listStaleReads(workload)
      const [stale] = staleReads
      const strong = workload.config?.strong
      if (!stale || !(strong || isWorthAnInfo(stale))) continue
      reported.push(stale)

      const { read, write } = stale
      const problem = describeStaleRead(replication, stale)
      const location = locateConsistencyLevel(workload, read.use, 'read')
      const writeSpan = locateConsistencyLevel(write.workload, write.use, 'write').span
      const holdsLocally = strong === true && staleReads.every(({ cause }) => cause === 'other-datacenter')
      const isOnlyWriter = staleReads.every(pair => pair.write.workload === workload)

      yield {
        span: location.span,
        ...(workload.keyspace === keyspace
          ? { goal: { keyspace, workload: isOnlyWriter ? workload : undefined } }
          : { restsOn: workload.config?.levelsFrom?.client }),
        effect: strong ? 'breaks-promise' : 'informs',
        ...problem,
        ...offerQuorums(staleReads, chooseQuorum(replication, workload), Boolean(strong)),
        ...(holdsLocally && offerStrongLocal(workload)),
        detail: joinTexts(problem.detail, strong && `This violates \`strong: ${strong}\` in foretell.yaml.`),
        related: [{ span: writeSpan, message: `writes at ${write.level}` }, ...(location.related ?? [])],
        entities: [keyspace],
        relatedEntities: [workloadEntity(keyspace)],
      }
    }

    yield* checkStatements(keyspace, replication, reported)
  },
})

/**
 * Lists the workloads of the keyspace's clients whose contact points, such as a DNS name, match no node.
 * Answers try them in this cluster, and with one datacenter there is only one place for them.
 */
function listUnplacedWorkloads(keyspace: Keyspace): readonly Workload[] {
  const { unplacedClients = [] } = keyspace.cluster!
  if (unplacedClients.length === 0 || !hasOneDatacenter(keyspace)) return []

  const tried = prepareClients(keyspace.cluster!, 'answer').keyspaces.find(({ name }) => name === keyspace.name)
  return (tried ? getWorkloads(tried) : []).filter(({ config }) => {
    const client = config?.levelsFrom?.client
    return client && !client.hasAssumedKeyspace && unplacedClients.some(({ span }) => span === client.span)
  })
}

/** Reports each pair of levels once, with all its tables. */
function* checkStatements(
  keyspace: Keyspace,
  replication: RingReplication,
  reported: readonly StaleRead[],
): Generator<Violation> {
  const getLevels = ({ read, write }: StaleRead): string => `${read.level} ${write.level}`
  for (const [levels, alike] of groupBy(listStaleStatements(keyspace), getLevels)) {
    if (reported.map(getLevels).includes(levels)) continue
    const { read, write } = alike[0]!
    const tables = unique(alike.map(({ table }) => table))
    const isLocal = replication.kind !== 'simple' && [read, write].some(({ level }) => isLocalLevel(level))
    const quorum = isLocal ? 'LOCAL_QUORUM' : 'QUORUM'
    yield {
      span: read.use.span!,
      effect: 'informs',
      ...describeSameDatacenterStaleRead(replication, alike[0]!),
      headline: msg`Reads of [table|tables] ${tables} at ${read.level} may miss the latest write at ${write.level}`,
      help: `If reads must see the latest write, read and write at ${quorum}`,
      ...offerQuorums(alike, quorum, false),
      related: [{ span: write.use.span!, message: `writes at ${write.level}` }],
      restsOn: read.client,
      entities: [keyspace],
      relatedEntities: [workloadEntity(keyspace)],
    }
  }
}
/** Without `strong`, the clients of a local level must be known, and consistency/read-may-be-empty comes first. */
function isWorthAnInfo({ read, write, cause }: StaleRead): boolean {
  if (isPlacedByAssumption(read) || isPlacedByAssumption(write)) return false
  // client/remote-coordinators names that cause, and QUORUM would hide it.
  const routing = read.workload.config?.levelsFrom?.profile.loadBalancing
  if (routing && usesEveryDatacenter(routing) && read.datacenter !== write.datacenter) return false
  return cause !== 'joining' || listEmptyReadClients(read.workload, read.use).length === 0
}

const isPlacedByAssumption = ({ workload, level }: Access): boolean =>
  workload.clients.length === 0 && isLocalLevel(level) && !hasOneDatacenter(workload.keyspace)

function offerStrongLocal({ config }: Workload): Pick<Violation, 'help' | 'fixes'> {
  const edits = [{ span: config!.spans.get('strong')!, newText: 'local' }]
  return {
    help: 'If each datacenter reads only what it wrote, set `strong: local`. Otherwise read and write at QUORUM',
    fixes: () => [{ title: 'Change to `strong: local`', safe: false, caution: 'weakens-guarantee', edits }],
  }
}

function describeStaleRead(replication: RingReplication, stale: StaleRead): ViolationText {
  const { read, write, cause } = stale
  if (cause === 'joining') return describeReadBeforeRebuild(replication, stale)
  const help = `If reads must see the latest write, read and write at ${chooseQuorum(replication, read.workload)}`
  if (cause === 'same-datacenter') return { ...describeSameDatacenterStaleRead(replication, stale), help }
  return {
    headline: joinSentences(
      msg`Reads of keyspace ${read.workload.keyspace} at ${read.level} from datacenter ${read.datacenter} may miss`,
      msg`the latest writes at ${write.level} from datacenter ${write.datacenter}`,
    ),
    detail: joinSentences(
      'The read and the write may have no replica in common.',
      [read, write].some(isPlacedByAssumption) &&
        'A workload without `clients` is assumed to run in every datacenter with replicas.',
    ),
    help,
  }
}

const chooseQuorum = (replication: RingReplication, workload: Workload): Quorum =>
  isLocalQuorumEnough(replication, workload) ? 'LOCAL_QUORUM' : 'QUORUM'

function isLocalQuorumEnough(replication: RingReplication, workload: Workload): boolean {
  if (replication.kind === 'simple' || hasClientsInJoiningDatacenter(workload)) return false
  return listReadWritePairs(workload).every(
    ({ read, write }) =>
      read.datacenter === write.datacenter &&
      getDatacenterRf(replication, read.datacenter) > 0 &&
      [read, write].every(access => access.workload.clients.length > 0 || isLocalLevel(access.level)),
  )
}

function describeReadBeforeRebuild(replication: RingReplication, { read, write }: StaleRead): ViolationText {
  const { keyspace } = read.workload
  const joining = findJoiningNodes(keyspace.cluster!).datacenters
  const empty = [...joining].filter(name => getDatacenterRf(replication, name) > 0)
  return {
    headline: joinSentences(
      msg`Reads of keyspace ${keyspace} at ${read.level} may miss earlier writes`,
      msg`while ${formatDatacenters(empty)} ${empty.length === 1 ? 'is' : 'are'} joining`,
    ),
    detail: msg`The new replicas count toward ${read.level}, but lack the writes at ${write.level} from before they were added.`,
    help: 'Finish `nodetool rebuild` on every joining node before you rely on these reads',
  }
}

function describeSameDatacenterStaleRead(replication: RingReplication, stale: StaleRead): Omit<ViolationText, 'help'> {
  const { workload, datacenter: client, level: read } = stale.read
  const write = stale.write.level
  const { readCount, writeCount, rf, isLocal } = countOverlap(replication, stale.read, write)
  const inDatacenter = isLocal && ` in datacenter ${client}`
  return {
    headline: msg`Reads of keyspace ${workload.keyspace} at ${read} may miss the latest write at ${write}`,
    detail:
      writeCount + readCount <= rf
        ? joinSentences(
            msg`A write waits for ${writeCount} [replica|replicas], and a read waits for ${readCount}.`,
            'They may have no replica in common,',
            msg`because ${writeCount} + ${readCount} is not greater than RF ${rf}${inDatacenter}.`,
          )
        : msg`The read and the write may have no replica in common${inDatacenter}.`,
  }
}
