/** The queries of a file, in a CQL script or in strings. Completion treats both alike. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { checkStatements, findFileKeyspace } from '../../model/client/checked-statements.ts'
import { getStatementText } from '../../model/client/statement-text.ts'
import { getTableCatalog } from '../../model/keyspace/table-catalog.ts'
import type { QueryPosition } from '../../model/keyspace/table-lookup.ts'
import type { MappedText } from '../../source/mapped-text.ts'
import { findMappedSpan, sliceMappedText } from '../../source/mapped-text.ts'
import type { Span } from '../../source/span.ts'
import { getSpanText } from '../../source/span.ts'
import type { QueryRange } from '../../syntax/cql/query-ranges.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { findQueryRange, getQueryPosition, toQuerySpan } from './query-context.ts'

export interface PlacedQuery {
  readonly text: string
  readonly position: QueryPosition
  /** Returns undefined for a part that the program computes. */
  locate(range: CqlRange): Span | undefined
  /** Maps an offset in the file to one in `text`. */
  findOffset(offset: number): number | undefined
}

function listPlacedQueries(snapshot: Snapshot, parsed: ParsedFile): readonly PlacedQuery[] {
  const { file } = parsed
  if (!detectProgrammingLanguage(file.path)) return []
  const position = { keyspace: findFileKeyspace(file), codePath: file.path }
  return listCheckedStatements(snapshot, parsed).flatMap(({ statement, uncheckedBecause }) => {
    const cql = uncheckedBecause !== 'undecided-recipient' && getStatementText(statement)
    return cql ? placeInString(cql, position) : []
  })
}

export function findPlacedQuery(snapshot: Snapshot, parsed: ParsedFile, offset: number): PlacedQuery | undefined {
  if (parsed.kind !== 'cql')
    return listPlacedQueries(snapshot, parsed).find(query => query.findOffset(offset) !== undefined)
  const range = findQueryRange(parsed, offset)
  return range && placeInScript(parsed, range)
}

export const listCheckedStatements = memoizeWithKey(
  (snapshot: Snapshot, parsed: ParsedFile) =>
    checkStatements({
      parsed,
      version: snapshot.getFallbackVersion(parsed.file.path),
      tables: getTableCatalog(snapshot),
    }),
  (snapshot, parsed) => [snapshot, parsed],
)

const placeInScript = (script: ParsedCql, range: QueryRange): PlacedQuery => ({
  text: script.file.text.slice(range.start, range.end),
  position: getQueryPosition(script, range),
  locate: part => toQuerySpan(script, range, part),
  findOffset: offset => offset - range.start,
})

function placeInString(cql: MappedText, position: QueryPosition): PlacedQuery {
  return {
    text: cql.text,
    position,
    locate({ start, end }) {
      const span = findMappedSpan(sliceMappedText(cql, start, end))
      // `\"Name\"` is written with escapes. A name that is put together from two strings has code in between.
      return span && getSpanText(span).replaceAll('\\', '') === cql.text.slice(start, end) ? span : undefined
    },
    findOffset(offset) {
      for (const { kind, end, origins } of cql.segments) {
        const origin = origins.at(-1)!
        if (kind === 'verbatim' && origin.start <= offset && offset <= origin.end) return end - (origin.end - offset)
      }
      return undefined
    },
  }
}
