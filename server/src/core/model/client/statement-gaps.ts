/** Tells the mistakes in a query in source code from the places where the program fills it in or continues it. */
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

/**
 * `gap`: the program supplies the missing text, as in `ORDER BY at ${direction}`. `doubtful`: the string may be
 * rewritten before it is sent, or be no query at all.
 */
export function classifySyntaxError(
  text: string,
  error: CqlSyntaxError,
  isWhole: boolean,
): 'mistake' | 'gap' | 'doubtful' {
  const tokens = tokenizeCqlQuery(text)
  const found = tokens.findIndex(({ end }) => end > error.start)
  const index = found < 0 ? tokens.length : found
  const isAtEnd = index === tokens.length || (tokens[index]!.kind === 'refused' && tokens[index]!.end === text.length)
  const isAfterValue = tokens[index - 2]?.kind === 'symbol' && /^[<>!]?=$|^[<>]$/.test(tokens[index - 2]!.text)
  const isAfterField = isUnknownText(tokens[index - 1]) && !(isAfterValue && tokens[index]?.kind === 'word')
  if (isUnknownText(tokens[index]) || isAfterField || (isAtEnd && !isWhole)) return 'gap'
  if (isUnknownText(tokens[index + 1]) && !/^(?:or|offset)$/.test(tokens[index]!.text)) return 'doubtful'
  if (isWhole) return 'mistake'
  const isEvident = /^(?:or|offset)$/.test(tokens[index]!.text) || (index > 0 && findIntendedKeyword(text, error))
  return isEvident && text.includes('=') ? 'mistake' : 'doubtful'
}
