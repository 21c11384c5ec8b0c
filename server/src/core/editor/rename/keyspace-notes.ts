/**
 * What the user must know before a keyspace is renamed. Only the names that a parser found are edited, and a keyspace
 * may be named anywhere, such as in a URL or a query builder. So the other places with the old word are listed.
 */

import { unique } from '../../collections/lists.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanKey } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { searchNames } from '../cql/names/name-index.ts'
import { mayBeMigration } from '../formatting.ts'
import { isSavedRecord } from './saved-records.ts'

const maxListed = 8

export function describeKeyspaceRename(snapshot: Snapshot, name: string, edits: readonly TextEdit[]): string {
  const migrations = unique(edits.map(({ span }) => span.file.path)).filter(path => {
    const parsed = snapshot.parsed.get(path)
    return parsed?.kind === 'cql' && mayBeMigration(snapshot, parsed)
  })
  const remaining = listRemainingPlaces(snapshot, name, edits)

  return joinSentences(
    'Cassandra cannot rename a live keyspace. A running cluster will keep the data in the old keyspace.',
    migrations.length > 0 &&
      `The rename edits the ${migrations.length > 1 ? 'migrations' : 'migration'} ${formatList(migrations, maxListed)}. ` +
        'A tool that has applied a migration may refuse to go on once its checksum changes.',
    remaining.length > 0 && `The word ${name} remains in ${formatList(remaining, maxListed)}.`,
    `Search for ${name} afterward, because Foretell does not read every file.`,
  )
}

/** Lists places such as `compose.yaml:7`. A table or column with the keyspace's name is rightly left. */
function listRemainingPlaces(snapshot: Snapshot, name: string, edits: readonly TextEdit[]): readonly string[] {
  const word = name.toLowerCase()
  const others = (['table', 'column'] as const).flatMap(kind => searchNames(snapshot, { kind, name }))
  // The edit of a quoted name includes its quotes.
  const edited = edits.flatMap(({ span }) => [span, { ...span, start: span.start + 1, end: span.end - 1 }])
  const explained = new Set([...edited, ...others.map(({ span }) => span)].map(getSpanKey))

  const listPlaces = (file: SourceFile) =>
    [...file.text.matchAll(/\w+/g)].flatMap(({ 0: text, index: start }) =>
      text.toLowerCase() === word && !explained.has(getSpanKey({ file, start, end: start + text.length }))
        ? `${file.path}:${offsetToPosition(file, start).line + 1}`
        : [],
    )
  const files = [...snapshot.parsed.values()]
    .map(({ file }) => file)
    .filter(({ path, text }) => text.toLowerCase().includes(word) && !isSavedRecord(snapshot, path))
  return unique(files.flatMap(listPlaces))
}
