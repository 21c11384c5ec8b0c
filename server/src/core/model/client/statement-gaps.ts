/** Tells the mistakes in a query in source code from the places where the program fills it in or continues it. */
import { classifyCqlWord } from '../../catalog/cql-keywords.ts'
import { latestSeries } from '../../catalog/versions/version-series.ts'
import { isCqlSymbol } from '../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import { tokenizeCqlQuery } from '../../syntax/cql/query-tokens.ts'
import type { CqlQuery } from '../../syntax/cql/query-tree.ts'
import { findIntendedKeyword } from '../../validation/cql/grammar/parse-query.ts'
import type { CqlSyntaxError } from '../../validation/cql/grammar/parser-primitives.ts'

const queryShapePattern = /\b(?:where|batch)\s|\bvalues ?\(|[*=]|, ?\w{1,64} from\s/i

/** Checks for a message such as "Delete user from groups". */
export function isProse(text: string, { verb }: CqlQuery): boolean {
  return /[a-z]/.test(text.slice(verb.start, verb.end)) && !queryShapePattern.test(text)
}

/** "Update failed, id=1" starts like a query too, but lacks its clauses. */
export const hasMainClause = ({ clauses }: CqlQuery): boolean =>
  [clauses.FROM, clauses.VALUES, clauses.SET, clauses['APPLY BATCH']].some(Boolean)

/** Checks for a field that continues a value, as in `name = 'a'${filter}`. It may well hold further clauses. */
export const hasAttachedField = (text: string): boolean =>
  tokenizeCqlQuery(text).some(
    ({ kind, start, end }) => kind === 'placeholder' && text[end] !== '.' && text.slice(start + 1, end).includes('${'),
  )

/** A backtick or `$` may be for a shell or a template, and `""` is the name of a column in some tables from Thrift. */
const isUnknownText = (token: CqlToken | undefined): boolean =>
  token?.kind === 'placeholder' ||
  token?.kind === 'empty-quoted-name' ||
  (token?.kind === 'refused' && '`$'.includes(token.text))

/** In `orders${columns}VALUES`, the field has the spaces, so the last word is no part of a name. */
const hidesKeyword = (text: string, { kind, start, end }: CqlToken): boolean =>
  kind === 'placeholder' && /\}[a-z]/i.test(text.slice(start, end))

/**
 * `gap`: the program supplies the missing text, as in `ORDER BY at ${direction}`. `doubtful`: the string may be
 * rewritten before it is sent, be no query at all, or be valid SQL.
 */
export function classifySyntaxError(
  text: string,
  error: CqlSyntaxError,
  { isWhole, mayBeSql }: { readonly isWhole: boolean; readonly mayBeSql: boolean },
): 'mistake' | 'gap' | 'doubtful' {
  const tokens = tokenizeCqlQuery(text)
  const found = tokens.findIndex(({ end }) => end > error.start)
  const index = found < 0 ? tokens.length : found
  const isAtEnd = index === tokens.length || (tokens[index]!.kind === 'refused' && tokens[index]!.end === text.length)

  // An error at or just after text that the program fills in proves nothing, and neither does one at the end of a
  // string that may be continued.
  const isAfterValue = tokens[index - 2]?.kind === 'symbol' && /^[<>!]?=$|^[<>]$/.test(tokens[index - 2]!.text)
  const isAfterField = isUnknownText(tokens[index - 1]) && !(isAfterValue && tokens[index]?.kind === 'word')
  if (tokens.slice(0, index).some(token => hidesKeyword(text, token))) return 'gap'
  if (isUnknownText(tokens[index]) || isAfterField || (isAtEnd && !isWhole)) return 'gap'

  if (isUnknownText(tokens[index + 1]) && mayStartValue(tokens, index)) return 'doubtful'

  // In a whole query for Cassandra, any other error is a mistake. Otherwise only an evident one is, such as a
  // misspelled keyword or a stray comma.
  if (isWhole && !mayBeSql) return 'mistake'
  if (isAtEnd) return 'doubtful'
  const isMisspelled = index > 0 && findIntendedKeyword(text, error) !== undefined && text.includes('=')
  const isEvident = isMisspelled || hasStrayComma(tokens, index) || (!mayBeSql && isBeyondRepair(text, tokens, index))
  return isEvident ? 'mistake' : 'doubtful'
}

/** A field can complete `now${call}` or `:${name}`, but not a keyword or a comma in the wrong place. */
function mayStartValue(tokens: readonly CqlToken[], index: number): boolean {
  const token = tokens[index]!
  return token.kind === 'word'
    ? isName(token) && /^[(=<>,]=?$/.test(tokens[index - 1]?.text ?? '')
    : !/^[,)=]$/.test(token.text)
}

/** No dialect has a comma after a keyword or a bracket, or before the end of a list. */
function hasStrayComma(tokens: readonly CqlToken[], index: number): boolean {
  const [before = '', token = ''] = [tokens[index - 1], tokens[index]].map(each =>
    each?.kind === 'string' ? '' : each?.text,
  )
  return token === ','
    ? /^(?:select|set|where|and|[(,])$/.test(before)
    : before === ',' && /^(?:from|where|\))$/.test(token)
}

/** Nothing that is appended corrects the middle of a statement. But the program may replace a word such as `IDS`. */
function isBeyondRepair(text: string, tokens: readonly CqlToken[], index: number): boolean {
  const token = tokens[index]!
  if (token.kind === 'quoted-name') return /^[(=,]$/.test(tokens[index - 1]?.text ?? '')
  if (token.kind !== 'word')
    return [',', ')', '=', '?'].some(symbol => isCqlSymbol(token, symbol)) && !isName(tokens[index - 1])
  if (index === 0 || index === tokens.length - 1) return false
  const isWhereValueGoes = /^[(=<>]=?$/.test(tokens[index - 1]!.text)
  return !isName(token) || (!isWhereValueGoes && /[a-z]/.test(text.slice(token.start, token.end)))
}

const isName = (token: CqlToken | undefined): boolean =>
  token?.kind === 'word' && classifyCqlWord(token.text, latestSeries) === 'identifier'
