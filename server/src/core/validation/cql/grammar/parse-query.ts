/**
 * Parses a SELECT, INSERT, UPDATE, DELETE or BATCH with the grammar of one Cassandra version. After a syntax error it
 * continues at the next clause, so that a half-written query still has its table and columns.
 */

import { hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import { classifyCqlWord } from '../../../catalog/cql-keywords.ts'
import { latestSeries, type VersionSeries } from '../../../catalog/versions/version-series.ts'
import { inputLimits } from '../../../source/limits.ts'
import { findClosestName } from '../../../strings/closest-name.ts'
import { consumeCqlSymbol, consumeCqlWord, isCqlSymbol, isCqlWord, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import { mayBeTemplateSyntax } from '../../../syntax/cql/placeholders.ts'
import { tokenizeCqlQuery } from '../../../syntax/cql/query-tokens.ts'
import type { CqlClauseName, CqlQuery, CqlQueryKind } from '../../../syntax/cql/query-tree.ts'
import { type CqlSyntaxError, failCqlSyntax, getConsumedCqlToken } from './parser-primitives.ts'
import {
  expectKeywords,
  failAtKeywords,
  parseAssignments,
  parseConditions,
  parseDeletedColumns,
  parseGrouping,
  parseInsertTarget,
  parseInsertValues,
  parseLimit,
  parseOrdering,
  parseQueryTable,
  parseRestrictions,
  parseSelection,
  parseWriteOptions,
  type QueryCursor,
} from './query-clauses.ts'
import { describeExpectedToken } from './validate-syntax.ts'

export interface ParsedQuery {
  readonly query: CqlQuery
  /** The first syntax error. If there is one, the query has only the parts that could be read. */
  readonly error: CqlSyntaxError | undefined
  /** The error proves nothing: the statement has a placeholder or another product's syntax, or exceeds a limit. */
  readonly isErrorUncertain: boolean
}

interface Clause {
  readonly name: CqlClauseName
  readonly words: readonly string[]
  readonly parse: (cursor: QueryCursor) => boolean
  readonly isRequired: boolean
  readonly isAvailable?: (cursor: QueryCursor) => boolean
}

const optional = (name: CqlClauseName, parse: Clause['parse'] = () => true): Clause => ({
  name,
  words: name.toLowerCase().split(' '),
  parse,
  isRequired: false,
})
const required = (name: CqlClauseName, parse?: Clause['parse']): Clause => ({
  ...optional(name, parse),
  isRequired: true,
})

const using = optional('USING', parseWriteOptions)
const condition = optional('IF', parseConditions)
const from = required('FROM', parseQueryTable)
const where = required('WHERE', parseRestrictions)

/** The clauses of each statement, in the only order that Cassandra accepts. */
const clausesByKind: Readonly<Record<CqlQueryKind, readonly Clause[]>> = {
  select: [
    required('SELECT', parseSelection),
    from,
    optional('WHERE', parseRestrictions),
    optional('GROUP BY', parseGrouping),
    optional('ORDER BY', parseOrdering),
    optional('PER PARTITION LIMIT', parseLimit),
    optional('LIMIT', parseLimit),
    optional('ALLOW FILTERING'),
    { ...optional('WITH', skipOptions), isAvailable: ({ series }) => hasCqlConstruct('select-options', series) },
  ],
  insert: [
    required('INSERT INTO', parseInsertTarget),
    { ...required('VALUES', parseInsertValues), isAvailable: ({ query }) => !query.json },
    condition,
    using,
  ],
  update: [required('UPDATE', parseQueryTable), using, required('SET', parseAssignments), where, condition],
  delete: [required('DELETE', parseDeletedColumns), from, using, where, condition],
  batch: [required('BEGIN', parseBatchBody), required('APPLY BATCH')],
}

const kindsByVerb: ReadonlyMap<string, CqlQueryKind> = new Map([
  ['select', 'select'],
  ['insert', 'insert'],
  ['update', 'update'],
  ['delete', 'delete'],
  ['begin', 'batch'],
])

/** Words that only the queries of ScyllaDB, DataStax Enterprise or YugabyteDB have. */
const otherProductPattern =
  /\b(?:bypass\s{1,99}cache|(?:using|and)\s{1,99}(?:timeout\s{1,99}[\d?:]\w{0,30}|service\s{1,99}level)|mutation_fragments|solr_query|geo_distance|bm25\s{1,99}of|ann_options|returns\s{1,99}status)(?!\w)/i

export const hasOtherProductSyntax = (text: string): boolean => otherProductPattern.test(text)

/** Parses the text of one statement, with or without its `;`. Returns undefined if it is not a query. */
export function parseCqlQuery(text: string, series: VersionSeries): ParsedQuery | undefined {
  const tokens = tokenizeCqlQuery(text)
  const kind = findQueryKind(tokens)
  if (!kind) return undefined

  const query = createQuery(kind, tokens[0]!)
  const end = tokens.at(-1)!.end
  const cursor: QueryCursor = {
    text,
    tokens,
    index: 0,
    series,
    end,
    error: undefined,
    depth: 0,
    query,
    clause: 'BEGIN',
  }

  parseClauses(cursor, false)
  while (consumeCqlSymbol(cursor, ';'));
  if (peekCqlToken(cursor)) failCqlSyntax(cursor, 'the end of the statement')
  const { error } = cursor
  if (!error) return { query, error, isErrorUncertain: false }

  const invalid = tokens.find(token => token.kind === 'refused' && token.start === error.start)
  // `""` is the name of a column in some tables from Thrift, and a backtick or `$` may be for a shell. But a single
  // word in backticks, where a name belongs, is a habit from MySQL.
  const isMySqlName = error.wanted === 'name' && /^`\w{1,99}`/.test(text.slice(error.start))
  const hasUnknownToken = tokens.some(({ kind, text, start }) =>
    kind === 'empty-quoted-name'
      ? start === error.start && error.wanted !== 'value'
      : kind === 'refused' && (text === '$' || (text === '`' && !isMySqlName)),
  )
  return {
    query,
    error: invalid ? { ...error, expected: describeExpectedToken(invalid) } : error,
    isErrorUncertain:
      hasUnknownToken ||
      mayBeTemplateSyntax(tokens, error.start) ||
      tokens.length > inputLimits.cqlTokens.max ||
      hasOtherProductSyntax(text),
  }
}

/** Returns the keyword that the word at a syntax error is a misspelling of. */
export function findIntendedKeyword(text: string, { start, end, keywords = [] }: CqlSyntaxError): string | undefined {
  const word = text.slice(start, end).toUpperCase()
  if (word.length < 3 || classifyCqlWord(word.toLowerCase(), latestSeries) !== 'identifier') return undefined
  return findClosestName(
    word,
    keywords.map(phrase => phrase.split(' ')[0]!).filter(({ length }) => length > 2),
  )
}

function findQueryKind(tokens: readonly CqlToken[]): CqlQueryKind | undefined {
  const [verb, second] = tokens
  if (verb?.kind !== 'word') return undefined
  const kind = kindsByVerb.get(verb.text)
  if (kind === 'batch')
    return second && findClosestName(second.text, ['batch', 'unlogged', 'logged', 'counter']) ? kind : undefined
  if (kind) return kind
  // A misspelled verb counts only if the statement has the other keywords too, because it could be prose.
  const intended = kindsByVerb.get(findClosestName(verb.text, kindsByVerb.keys()) ?? '')
  const isPresent = ({ isRequired, words }: Clause) => !isRequired || tokens.some(token => isCqlWord(token, words[0]!))
  return intended && clausesByKind[intended].slice(1).every(isPresent) ? intended : undefined
}

function createQuery(kind: CqlQueryKind, verb: CqlToken): CqlQuery {
  return {
    kind,
    verb,
    clauses: {},
    mentions: [],
    selectors: [],
    where: [],
    groupBy: [],
    orderBy: [],
    limits: [],
    targets: [],
    values: [],
    assignments: [],
    conditions: [],
    children: [],
  }
}

const startsWrite = (token: CqlToken | undefined) => isCqlWord(token, 'insert', 'update', 'delete')

function isAtEnd(cursor: QueryCursor, isInBatch: boolean): boolean {
  const token = peekCqlToken(cursor)
  return !token || isCqlSymbol(token, ';') || (isInBatch && (startsWrite(token) || isCqlWord(token, 'apply')))
}

function parseClauses(cursor: QueryCursor, isInBatch: boolean): void {
  const clauses = clausesByKind[cursor.query.kind]
  const startsHere = ({ words }: Clause) => isCqlWord(peekCqlToken(cursor), words[0]!)
  let remaining = clauses.slice(1)
  for (let clause = clauses[0]; clause; ) {
    parseClause(cursor, clause)
    remaining = remaining.filter(({ isAvailable }) => isAvailable?.(cursor) ?? true)
    const requiredIndex = remaining.findIndex(({ isRequired }) => isRequired)
    const allowed = requiredIndex < 0 ? remaining : remaining.slice(0, requiredIndex + 1)
    if (!allowed.some(startsHere) && (requiredIndex >= 0 || !isAtEnd(cursor, isInBatch)))
      failAfterClause(cursor, allowed, clauses.find(startsHere))
    while (!isAtEnd(cursor, true) && !isCqlWord(peekCqlToken(cursor), 'select') && !remaining.some(startsHere))
      cursor.index++
    const index = remaining.findIndex(startsHere)
    clause = remaining[index]
    remaining = remaining.slice(index + 1)
  }
}

function parseClause(cursor: QueryCursor, { name, words, parse }: Clause): void {
  const first = peekCqlToken(cursor)!
  // Only a misspelled verb leaves the first token unconsumed.
  if (!expectKeywords(cursor, words) && peekCqlToken(cursor) === first) {
    cursor.index++
    expectKeywords(cursor, words.slice(1))
  }
  cursor.clause = name
  cursor.query.clauses[name] = { start: first.start, end: getConsumedCqlToken(cursor).end }
  parse(cursor)
}

/** The keywords that can continue a clause. */
const continuations: { readonly [Name in CqlClauseName]?: readonly string[] } = {
  WHERE: ['AND'],
  'ORDER BY': ['ASC', 'DESC'],
  BEGIN: ['INSERT INTO', 'UPDATE', 'DELETE'],
}

function failAfterClause(cursor: QueryCursor, allowed: readonly Clause[], found: Clause | undefined): void {
  if (cursor.error) return
  const { query, clause } = cursor

  // Only the first error is kept, so the common mistakes come before the general list of what may follow.
  if (clause === 'SET' && isCqlWord(peekCqlToken(cursor), 'and'))
    failCqlSyntax(cursor, { expected: '`,` between assignments', mistake: 'and-between-assignments' })
  const join =
    clause === 'FROM' && cursor.tokens.slice(cursor.index, cursor.index + 5).find(token => isCqlWord(token, 'join'))
  if (join) failCqlSyntax(cursor, 'one table', join)
  const startsStatement = startsWrite(peekCqlToken(cursor)) || isCqlWord(peekCqlToken(cursor), 'select')
  if (startsStatement && !allowed.at(-1)?.isRequired)
    failCqlSyntax(cursor, { expected: '`;` before the next statement', mistake: 'missing-semicolon' })

  const names = allowed.map(({ name }) => (name === 'IF' && query.kind === 'insert' ? 'IF NOT EXISTS' : name))
  failAtKeywords(cursor, [...(continuations[clause] ?? []), ...names], allowed.at(-1)?.isRequired ? undefined : '`;`')

  // A clause that is only in the wrong place, such as WHERE after LIMIT, gets a note on the order.
  if (!found || query.clauses[found.name]) return
  const clauses = clausesByKind[query.kind]
  const later = clauses.slice(clauses.indexOf(found)).find(({ name }) => query.clauses[name])
  if (later)
    cursor.error = {
      ...cursor.error!,
      note: `\`${found.name}\` must come before \`${later.name}\``,
      belongsBefore: later.name,
    }
}

function skipOptions(cursor: QueryCursor): boolean {
  while (!isAtEnd(cursor, false)) cursor.index++
  return true
}

function parseBatchBody(cursor: QueryCursor): boolean {
  const batch = cursor.query
  if (consumeCqlWord(cursor, 'unlogged', 'counter')) batch.modifier = getConsumedCqlToken(cursor)
  if (!expectKeywords(cursor, ['batch'])) while (!isAtEnd(cursor, true)) cursor.index++
  batch.clauses.BEGIN = { start: batch.verb.start, end: getConsumedCqlToken(cursor).end }
  if (consumeCqlWord(cursor, 'using')) parseWriteOptions(cursor)
  for (let verb = peekCqlToken(cursor); verb && startsWrite(verb); verb = peekCqlToken(cursor)) {
    cursor.query = createQuery(kindsByVerb.get(verb.text)!, verb)
    batch.children.push(cursor.query)
    parseClauses(cursor, true)
    consumeCqlSymbol(cursor, ';')
  }
  cursor.query = batch
  cursor.clause = 'BEGIN'
  return true
}
