/** What the parts of CQL completion share. */
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { isCqlSymbol } from '../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import { parseCqlQualifiedName } from '../../syntax/cql/name-parser.ts'
import type { CqlSlot } from '../../validation/cql/grammar/parser-primitives.ts'
import type { TracedStatement } from '../../validation/cql/grammar/trace-statement.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import type { CqlStatementPrefix } from './cursor-context.ts'

export type Suggestion = Omit<CompletionItem, 'replace'>

/** A statement up to the word at the cursor. */
export interface StatementContext extends CqlStatementPrefix {
  readonly snapshot: Snapshot
  readonly version: CassandraVersion
  readonly series: VersionSeries
  readonly trace: TracedStatement
  /** The keyspace of the last USE. */
  readonly keyspace: string | undefined
  /** A typed character asked for the list, and not the user. */
  readonly isTriggered: boolean
}

/** Returns `shop` after `shop.`. */
export const findQualifier = ({ tokens }: StatementContext): string | undefined =>
  isCqlSymbol(tokens.at(-1), '.') ? tokens.at(-2)?.text : undefined

export interface QualifiedName {
  readonly keyspace?: string | undefined
  readonly name?: string | undefined
}

export function readName({ word: { file }, tokens, keyspace }: StatementContext, index: number): QualifiedName {
  const { keyspace: qualifier, name } = parseCqlQualifiedName({ file, tokens, index })
  return { keyspace: qualifier?.placeholder ? undefined : (qualifier?.text ?? keyspace), name: name?.text }
}

/** Reads the first name of the statement that stands for one of `slots`. */
export function findNameAt(context: StatementContext, ...slots: readonly CqlSlot[]): QualifiedName {
  const [index] = [...context.trace.slots].find(([, slot]) => slots.includes(slot)) ?? []
  return index === undefined ? {} : readName(context, index)
}

export const suggestValues = (labels: readonly string[]): readonly Suggestion[] =>
  labels.map((label, rank) => ({ label, kind: 'value', insertText: label, rank }))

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
