/** The first fault in a statement that is being corrected, with the tokens around it. */

import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import { tokenizeCqlQuery } from '../../syntax/cql/query-tokens.ts'
import { type CqlQuery, type CqlRange, listSingleQueries } from '../../syntax/cql/query-tree.ts'
import { parseCqlQuery } from '../cql/grammar/parse-query.ts'
import type { CqlSyntaxError } from '../cql/grammar/parser-primitives.ts'
import { validateStatementHead } from '../cql/grammar/statement-heads.ts'
import { traceCqlStatement } from '../cql/grammar/trace-statement.ts'
import { validateCqlSyntax } from '../cql/grammar/validate-syntax.ts'
import type { QueryError } from '../cql/query/query-error.ts'
import type { QueryTable, TableLookup } from '../cql/query/query-table.ts'
import { findQueryRejection } from '../cql/query/validate-query.ts'

/** What is known where a statement stands. */
export interface StatementSetting {
  readonly series: VersionSeries
  readonly findTable?: TableLookup | undefined
}

export interface StatementVerdict {
  /** It may be false without a syntax error, for prose or beside a placeholder. */
  readonly parses: boolean
  readonly syntaxError?: CqlSyntaxError | undefined
  /** The errors of a query that parses. */
  readonly errors: readonly QueryError[]
  readonly query?: CqlQuery
}

/** Each attempt at a correction parses the statement again. */
export const maxStatementLength = 10_000

/** Checks only the first statement of a text. After an open quote or without a `;`, the text has further ones. */
export function checkFirstStatement(text: string, { series, findTable }: StatementSetting): StatementVerdict {
  const script = parseCql({ path: 'statement.cql', text: `${text}\n` })
  const [statement] = script.statements
  const [range] = listQueryRanges(script)

  const queryText = range && range.start <= (statement?.span.start ?? range.start) && text.slice(0, range.end)
  const parsed = queryText ? parseCqlQuery(queryText, series) : undefined
  if (queryText && parsed) {
    const { query, error } = parsed
    if (error) return { parses: false, syntaxError: error, errors: [], query }
    const rejection = findQueryRejection(queryText, { series, candidates: [] }, findTable ?? (() => undefined))
    return { parses: true, errors: rejection?.errors ?? [], query }
  }

  const result = statement && (validateStatementHead(statement) ?? validateCqlSyntax(statement, series))
  if (result?.accepted === false) return { parses: false, syntaxError: result, errors: [] }
  if (result?.accepted || !statement) return { parses: statement !== undefined, errors: [] }

  // The grammar for completion also knows types, indexes and roles.
  const tokens = tokenizeCql(script.file.text, statement.span.start, statement.span.end)
  return { parses: traceCqlStatement(script.file.text, tokens, series).isValid, errors: [] }
}

/** These show that a correction has misread the query. Any other, such as a need for filtering, was there before. */
const misreadings: ReadonlySet<QueryError['kind']> = new Set([
  'unknown-column',
  'unknown-field',
  'wrong-type',
  'invalid-value',
  'element-count',
  'not-equal',
  'restricted-twice',
  'repeated-column',
  'unsupported-operation',
])

export const findMisreading = (
  { errors }: StatementVerdict,
  isNearEdit: (range: CqlRange) => boolean,
): QueryError | undefined =>
  errors.find(error => error.kind === 'value-count' || (misreadings.has(error.kind) && isNearEdit(error)))

export interface CqlFault extends StatementSetting {
  readonly text: string
  readonly tokens: readonly CqlToken[]
  /** The index of the first rejected token. It is the number of tokens if the statement ends too early. */
  readonly index: number
  readonly syntaxError: CqlSyntaxError | undefined
  readonly queryError: QueryError | undefined
  /** In a batch, the query that has the fault. Undefined in a schema statement. */
  readonly query: CqlQuery | undefined
  /** Set if the query's table is fully known. */
  readonly table: QueryTable | undefined
}

export function createFault(
  text: string,
  { syntaxError, query: whole }: StatementVerdict,
  setting: StatementSetting,
  queryError?: QueryError,
): CqlFault | undefined {
  const error = syntaxError ?? queryError
  if (!error) return undefined

  const tokens = whole ? tokenizeCqlQuery(text) : tokenizeCql(`${text}\n`, 0, text.length + 1)
  const found = tokens.findIndex(({ end }) => end > error.start)
  const query = whole && (listSingleQueries(whole).findLast(({ verb }) => verb.start <= error.start) ?? whole)
  const table = query?.table && setting.findTable?.(query.table)
  return { ...setting, text, tokens, index: found < 0 ? tokens.length : found, syntaxError, queryError, query, table }
}

/** Returns the rejected token, or with an offset one of its neighbors. */
export const getToken = ({ tokens, index }: CqlFault, offset = 0): CqlToken | undefined => tokens[index + offset]

/** Checks for a keyword, a symbol or a stray character. The text of a string never matches. */
export function isAt(fault: CqlFault, offset: number, ...texts: readonly string[]): boolean {
  const token = getToken(fault, offset)
  return token !== undefined && token.kind !== 'string' && token.kind !== 'quoted-name' && texts.includes(token.text)
}

const countDepth = ({ kind, text }: CqlToken): number =>
  kind === 'symbol' ? Number('([{'.includes(text)) - Number(')]}'.includes(text)) : 0

/** Returns the offset of the bracket that is open at the rejected token. */
export function findOpeningOffset({ tokens, index }: CqlFault): number | undefined {
  for (let i = index - 1, depth = 0; i >= 0; i--) {
    depth += countDepth(tokens[i]!)
    if (depth > 0) return i - index
  }
  return undefined
}

export function isInBraces(fault: CqlFault): boolean {
  const offset = findOpeningOffset(fault)
  return offset !== undefined && isAt(fault, offset, '{')
}

/** Returns the bracket that closes the one at an offset. */
export function findClosingToken({ tokens, index }: CqlFault, offset = 0): CqlToken | undefined {
  let depth = 0
  return tokens.slice(index + offset).find(token => {
    depth += countDepth(token)
    return depth <= 0
  })
}
