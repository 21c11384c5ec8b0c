/** The part of a keyspace's hover that says which reads see which writes. */

import { type ConsistencyLevel, isStronglyConsistent } from '../analysis/requests/consistency-level.ts'
import { escapeMarkdownText } from '../format/escape.ts'
import { msg } from '../format/message-template.ts'
import type { KeyspaceSurvival } from '../simulation/tolerance/keyspace-survival.ts'

interface Statement {
  readonly write: ConsistencyLevel
  readonly read: ConsistencyLevel
  /** Where the reader is, seen from the writer. */
  readonly place: 'the same' | 'another' | 'any'
}

const statements: readonly Statement[] = [
  { write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM', place: 'the same' },
  { write: 'LOCAL_QUORUM', read: 'LOCAL_ONE', place: 'the same' },
  { write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM', place: 'another' },
  { write: 'EACH_QUORUM', read: 'LOCAL_QUORUM', place: 'any' },
  { write: 'QUORUM', read: 'QUORUM', place: 'any' },
]

/**
 * Renders whether a read is guaranteed to see an acknowledged write, for the commonly used pairs of consistency levels.
 * A statement that holds only in some datacenters names them.
 */
export function renderReadAfterWrite({ replication, datacenters, joining }: KeyspaceSurvival): string {
  const clients = datacenters.filter(({ rf }) => replication.kind === 'simple' || rf > 0).map(({ name }) => name)
  if (clients.length === 0) return ''
  const renderStatement = ({ write, read, place }: Statement) => {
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
    '**Read-after-write consistency** (R + W > RF)',
    statements
      .filter(({ place }) => place === 'the same' || clients.length > 1)
      .map(renderStatement)
      .join('\n'),
    ...(empty.length > 0 ? [msg`${empty} [lacks|lack] earlier writes until \`nodetool rebuild\` has finished.`] : []),
  ].join('\n\n')
}
