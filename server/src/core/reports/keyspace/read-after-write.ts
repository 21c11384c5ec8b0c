/** Which reads of a keyspace see which writes: a list for its page, and one sentence for its hover. */

import { type ConsistencyLevel, isLocalLevel, isStronglyConsistent } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf } from '../../analysis/ring/cluster-topology.ts'
import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { escapeMarkdownText, formatBold } from '../../format/escape.ts'
import { msg } from '../../format/message-template.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import type { ExpectedRequest } from '../../simulation/requests/workload-requests.ts'
import { useKindByOperation } from '../../simulation/requests/workload-requests.ts'
import type { KeyspaceSurvival } from '../../simulation/tolerance/keyspace-survival.ts'
import { countOverlap, findStaleCause } from '../../simulation/verdict/stale-reads.ts'

interface Claim {
  readonly write: ConsistencyLevel
  readonly read: ConsistencyLevel
  /** Where the reader is, seen from the writer. */
  readonly place: 'the same' | 'another' | 'any'
}

const claims: readonly Claim[] = [
  { write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM', place: 'the same' },
  { write: 'LOCAL_QUORUM', read: 'LOCAL_ONE', place: 'the same' },
  { write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM', place: 'another' },
  { write: 'EACH_QUORUM', read: 'LOCAL_QUORUM', place: 'any' },
  { write: 'QUORUM', read: 'QUORUM', place: 'any' },
]

/**
 * Renders whether a read is guaranteed to see an acknowledged write, for the commonly used pairs of consistency levels.
 * A claim that holds only in some datacenters names them.
 */
export function renderReadAfterWrite({ replication, datacenters, joining }: KeyspaceSurvival): string {
  const clients = datacenters.filter(({ rf }) => replication.kind === 'simple' || rf > 0).map(({ name }) => name)
  if (clients.length === 0) return ''

  const renderClaim = ({ write, read, place }: Claim) => {
    const seesEveryWrite = (reader: string) =>
      clients
        .filter(writer => place === 'any' || (writer === reader) === (place === 'the same'))
        .every(writer =>
          isStronglyConsistent(
            replication,
            { level: read, datacenter: reader },
            { level: write, datacenter: writer },
            joining,
          ),
        )

    const seeing = clients.filter(seesEveryWrite).map(escapeMarkdownText)
    const missing = clients.filter(reader => !seesEveryWrite(reader)).map(escapeMarkdownText)
    const start = `After ${write === 'EACH_QUORUM' ? 'an' : 'a'} ${write} write, a ${read} read`
    const where = ` in ${place} datacenter`
    if (missing.length === 0) return `- ✓ ${start}${where} sees it`
    if (seeing.length === 0) return `- ✗ ${start}${where} may miss it`
    return msg`- ◐ ${start}${place !== 'any' && where} may miss it in ${missing}, but sees it in ${seeing}`
  }

  const empty = clients.filter(name => joining.has(name)).map(escapeMarkdownText)
  return [
    '**Read-after-write consistency** (the replicas read and written must together be more than the RF)',
    claims
      .filter(({ place }) => place === 'the same' || clients.length > 1)
      .map(renderClaim)
      .join('\n'),
    ...(empty.length > 0 ? [msg`${empty} [lacks|lack] earlier writes until \`nodetool rebuild\` has finished.`] : []),
  ].join('\n\n')
}

/**
 * Says whether the expected reads see the latest write, for a pair of levels with the worst answer. If the files
 * show only reads or only writes, the others are taken to have the same level.
 * With `levels`, only a pair that has one of them counts.
 */
export function describeOverlap(
  keyspace: Keyspace,
  requests: readonly ExpectedRequest[],
  { isPlain, levels }: { readonly isPlain?: boolean; readonly levels?: readonly ConsistencyLevel[] } = {},
): string | undefined {
  const [stress, formatName] = isPlain ? [String, String] : [formatBold, escapeMarkdownText]
  const replication = getRingReplication(keyspace)
  if (!replication) return undefined

  const sent = requests.filter(({ operation }) => operation !== 'truncate')
  const select = (isRead: boolean): readonly ExpectedRequest[] => {
    const some = sent.filter(({ operation }) => (useKindByOperation[operation] === 'read') === isRead)
    return some.length > 0 ? some : sent.filter(({ level }) => level !== 'ANY')
  }
  const writes = select(false)
  const listWrites = (read: ExpectedRequest): readonly ConsistencyLevel[] =>
    unique(writes.filter(write => mayShareTable(read, write)).map(({ level, commitLevel }) => commitLevel ?? level))
  const datacenters = keyspace.cluster!.datacenters.filter(
    ({ name }) => replication.kind === 'simple' || getDatacenterRf(replication, name) > 0,
  )

  // Each read is paired with every level at which its table may be written. `cause` says why it can miss a write from
  // its own datacenter, and `missesRemote` whether it can miss one from any datacenter.
  const pairs = select(true).flatMap(request =>
    listWrites(request).map(write => {
      const { level, commitLevel, client } = request
      const read = { level: commitLevel ?? level, datacenter: client }
      const findCause = (datacenter: string) => findStaleCause(keyspace, read, { level: write, datacenter })
      const counts = countOverlap(replication, read, write)
      const missesRemote = datacenters.some(({ name }) => findCause(name) !== undefined)
      return {
        ...counts,
        read,
        write,
        cause: findCause(client),
        missesRemote,
        shared: counts.readCount + counts.writeCount - counts.rf,
      }
    }),
  )

  // A level that needs more replicas than exist never succeeds, so it is left out. The worst pair is one that can miss
  // a local write, then one that can miss a remote write, then the one with the least RF and overlap.
  const [least] = pairs
    .filter(({ readCount, writeCount, rf }) => Math.max(readCount, writeCount) <= rf)
    .filter(({ read, write }) => !levels || levels.includes(read.level) || levels.includes(write))
    .sort(
      (a, b) =>
        Number(!a.cause) - Number(!b.cause) ||
        Number(b.missesRemote) - Number(a.missesRemote) ||
        a.rf - b.rf ||
        a.shared - b.shared,
    )
  if (!least) return undefined

  const { read, write, cause, missesRemote, shared, isLocal } = least
  if (cause === 'joining')
    return `${read.level} reads ${stress('may miss')} earlier writes until the rebuild has finished.`

  const [reads, latest] =
    read.level === write
      ? [`At ${write}, reads`, 'the latest write']
      : [`${read.level} reads`, `the latest ${write} write`]
  const isLimited = !cause && missesRemote
  const claim = msg`${reads} ${cause ? stress('may miss') : 'see'} ${latest}${isLimited && ' only within one datacenter'}`

  // The sum does not say in which datacenters the replicas are, so it is shown only if it agrees with the answer.
  if (shared > 0 !== !cause) return `${claim}.`

  const areEqual = unique(datacenters.map(({ name }) => getDatacenterRf(replication, name))).length <= 1
  const place = replication.kind !== 'simple' && !areEqual && formatName(read.datacenter)
  const locate = (level: ConsistencyLevel) => place && !isLocal && isLocalLevel(level) && ` in ${place}`
  const counts = msg`${least.readCount} [replica|replicas] read${locate(read.level)} + ${least.writeCount} written${locate(write)}`
  const sum = `${counts} is ${cause ? 'not ' : ''}more than ${least.rf}`
  return place && isLocal ? `${claim}. In ${place}, ${sum}.` : `${claim}, ${isLimited ? 'where' : 'because'} ${sum}.`
}

const listTables = memoize(({ statements }: ExpectedRequest) =>
  unique(statements?.map(use => use.statement?.table) ?? [undefined]),
)

const mayShareTable = (a: ExpectedRequest, b: ExpectedRequest): boolean =>
  listTables(a).some(table => listTables(b).some(other => !table || !other || table === other))
