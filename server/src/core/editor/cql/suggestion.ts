/** What the parts of CQL completion share. */
import { getCqlKeywords } from '../../catalog/cql-keywords.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isCqlSymbol } from '../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'

export type Suggestion = Omit<CompletionItem, 'replace'>

/** A statement up to the word at the cursor. */
export interface StatementContext {
  readonly snapshot: Snapshot
  readonly series: VersionSeries
  readonly file: SourceFile
  readonly tokens: readonly CqlToken[]
  /** Where the word starts. */
  readonly offset: number
  /** The keyspace of the last USE. */
  readonly keyspace: string | undefined
}

export function suggestKeywords(keywords: readonly string[] = []): readonly Suggestion[] {
  return keywords.map((label, rank) => ({
    label,
    kind: 'keyword',
    detail: label === 'ALLOW FILTERING' ? 'scans rows, and may read the whole table' : undefined,
    insertText: label,
    rank,
  }))
}

/** Lists the indexes of the parentheses that are open at the cursor, from the outermost. */
export function listOpenParentheses(tokens: readonly CqlToken[]): readonly number[] {
  const open: number[] = []
  for (const [index, token] of tokens.entries()) {
    if (isCqlSymbol(token, '(')) open.push(index)
    else if (isCqlSymbol(token, ')')) open.pop()
  }
  return open
}

const collectionTypes = ['list', 'set', 'map', 'tuple', 'frozen']

export function suggestTypes(series: VersionSeries): readonly Suggestion[] {
  const nativeTypes = [...getCqlKeywords(series)].flatMap(([word, wordClass]) =>
    wordClass === 'native-type' ? word : [],
  )
  return [
    ...nativeTypes.map((label): Suggestion => ({ label, kind: 'value', detail: 'type', insertText: label, rank: 0 })),
    ...collectionTypes.map(
      (label): Suggestion => ({
        label,
        kind: 'snippet',
        detail: 'parameterized type',
        insertText: `${label}<$1>$0`,
        snippet: true,
        rank: 1,
      }),
    ),
  ]
}
