/** Completion in a CQL file: the start of a statement, and the choice between queries and the other statements. */

import { getSpanText, type Span } from '../../source/span.ts'
import { isCqlWord } from '../../syntax/cql/cursor.ts'
import { fillPlaceholders, joinPlaceholders } from '../../syntax/cql/placeholders.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { traceCqlStatement } from '../../validation/cql/grammar/trace-statement.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem } from '../editor-types.ts'
import { findCqlFile, getCqlStatementPrefix, resolveKeyspaceName, resolveVersion } from './cursor-context.ts'
import { buildReplicationSnippet } from './option-completion.ts'
import { followsOpenBatch, suggestInQuery } from './query-completion.ts'
import { suggestInStatement } from './schema-completion.ts'
import { type StatementContext, type Suggestion, suggestValues } from './suggestion.ts'

/** The consistency levels of cqlsh's CONSISTENCY command, most useful first. */
const consistencyLevels = [
  'LOCAL_QUORUM',
  'QUORUM',
  'EACH_QUORUM',
  'LOCAL_ONE',
  'ONE',
  'TWO',
  'THREE',
  'ALL',
  'ANY',
  'SERIAL',
  'LOCAL_SERIAL',
] as const

/** `isTriggered` means that a typed character asked for the list. */
export function getCqlCompletions(
  snapshot: Snapshot,
  path: string,
  offset: number,
  isTriggered: boolean,
): readonly CompletionItem[] {
  const parsed = findCqlFile(snapshot, path)
  if (!parsed) return []

  const prefix = getCqlStatementPrefix(parsed, offset)
  const { word } = prefix
  const version = resolveVersion(snapshot, path, offset)
  const { series } = version
  const suggestOutsideQueries = () => {
    const tokens = fillPlaceholders(joinPlaceholders(prefix.tokens))
    const trace = traceCqlStatement(parsed.file.text, tokens, series)
    const use = parsed.statements.findLast(({ kind, span }) => kind === 'use' && span.start < word.start)
    const keyspace = use && resolveKeyspaceName(parsed, use)
    return suggestInScript(parsed, { ...prefix, tokens, snapshot, version, series, trace, keyspace, isTriggered })
  }

  const inQuery = prefix.tokens.length > 0 ? suggestInQuery(snapshot, parsed, word, series) : undefined
  const suggestions = inQuery ?? suggestOutsideQueries()
  const isAtWordEnd = !prefix.inString && offset === word.end
  return (isAtWordEnd ? keepTypedWord(suggestions, word) : suggestions).map(item => ({ ...item, replace: word }))
}

function suggestInScript(parsed: ParsedCql, context: StatementContext): readonly Suggestion[] {
  const { tokens, inString } = context
  if (tokens.length === 0) return inString ? [] : suggestStatements(parsed, context)
  if (tokens.length === 1 && isCqlWord(tokens[0], 'consistency')) return suggestValues(consistencyLevels)

  // The lexer refuses a comment that has not ended yet.
  return tokens.at(-1)!.kind === 'refused' ? [] : suggestInStatement(context)
}

/**
 * Enter accepts the first suggestion, unless that changes nothing. So a word that is complete comes first, as it was
 * typed: `with` does not become `WITH`, and `SELECT` does not become a snippet.
 */
function keepTypedWord(suggestions: readonly Suggestion[], word: Span): readonly Suggestion[] {
  const typed = getSpanText(word)
  const lowercase = typed.toLowerCase()
  const same = suggestions.find(
    ({ kind, label, insertText }) => (kind === 'snippet' ? label : insertText).toLowerCase() === lowercase,
  )
  if (!same) return suggestions

  const kept = { insertText: typed, rank: Number.MIN_SAFE_INTEGER }
  if (same.kind === 'snippet') return [{ label: typed, kind: 'keyword', ...kept }, ...suggestions]
  return suggestions.map(item => (item === same ? { ...item, ...kept } : item))
}

type Snippet = readonly [label: string, detail: string, insertText: string]

const writeSnippets: readonly Snippet[] = [
  ['INSERT', 'write a row', 'INSERT INTO $1 ($2) VALUES ($0);'],
  ['UPDATE', 'change a row', 'UPDATE $1 SET $2 WHERE $0;'],
  ['DELETE', 'delete rows', 'DELETE FROM $1 WHERE $0;'],
]
const batchSnippets: readonly Snippet[] = [...writeSnippets, ['APPLY BATCH', 'end the batch', 'APPLY BATCH;']]

function suggestStatements(parsed: ParsedCql, context: StatementContext): readonly Suggestion[] {
  const toSuggestion = ([label, detail, insertText]: Snippet, rank: number): Suggestion => ({
    label,
    kind: 'snippet',
    detail,
    insertText,
    snippet: true,
    rank,
  })
  if (followsOpenBatch(parsed, context.word.start)) return batchSnippets.map(toSuggestion)

  const snippets = listSnippets(buildReplicationSnippet(context)).map(toSuggestion)
  const verbs = [...context.trace.nextPhrases]
    .map(verb => verb.toUpperCase())
    .filter(verb => !snippets.some(({ label }) => label === verb))
    .map((label, index): Suggestion => ({ label, kind: 'keyword', insertText: label, rank: snippets.length + index }))
  return [...snippets, ...verbs]
}

function listSnippets(map: string): readonly Snippet[] {
  return [
    [
      'CREATE KEYSPACE',
      'replicated to every datacenter in the workspace',
      `CREATE KEYSPACE \${1:name} WITH replication = ${map};$0`,
    ],
    [
      'ALTER KEYSPACE',
      'replicate to every datacenter in the workspace',
      `ALTER KEYSPACE \${1:name} WITH replication = ${map};$0`,
    ],
    [
      'CREATE TABLE',
      'with a primary key',
      `CREATE TABLE \${1:keyspace}.\${2:table} (\n  \${3:id uuid},\n  PRIMARY KEY (\${4:id})\n);$0`,
    ],
    ['CREATE TYPE', 'with one field', 'CREATE TYPE ${1:keyspace}.${2:type} (\n  ${3:name text}\n);$0'],
    ['CREATE INDEX', 'on one column', 'CREATE INDEX ON $1 ($2);$0'],
    ['USE', 'select a keyspace', `USE \${1:name};$0`],
    ['CONSISTENCY', 'set the consistency level in cqlsh', `CONSISTENCY \${1:LOCAL_QUORUM}$0`],
    ['SELECT', 'read rows', 'SELECT ${2:*} FROM $1 WHERE $0;'],
    ...writeSnippets,
    ['BEGIN BATCH', 'apply several writes together', 'BEGIN BATCH\n  $0\nAPPLY BATCH;'],
  ]
}
