/** Finds the slip in a CQL statement, which is at the token that the parser rejects or shortly before it. */

import { getCqlKeywords } from '../../catalog/cql-keywords.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import type { Span } from '../../source/span.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import { parseCqlQuery } from '../cql/grammar/parse-query.ts'
import { validateStatementHead } from '../cql/grammar/statement-heads.ts'
import { validateCqlSyntax } from '../cql/grammar/validate-syntax.ts'
import { correctSlip, getLineSpan, listRewrites, type Rewrite, type Slip } from './slip.ts'

/** Each search parses a statement many times, and a file with more errors than this has more than slips. */
export const maxSlipSearches = 5
const maxStatementLength = 10_000

/** Outside a pair of quotes, `'dc1: 3` lacks the closing one, and `dc1': 3` the opening one. */
const quoteRewrites: readonly Rewrite[] = [
  [/[\s{(,]'[\w.-]{1,99}()[:,)};\s]/dg, "'"],
  [/[\s{(,]()[\w.-]{1,99}'[:,)};\s]/dg, "'"],
]

export function findCqlSlip(statement: Span, error: Span, series: VersionSeries): Slip | undefined {
  const { file, start, end } = statement
  // With an open quote, the statement seems to go on after its semicolon.
  const firstEnd = file.text.indexOf(';', start) + 1 || end
  if (Math.max(firstEnd, error.end) - start > maxStatementLength) return undefined
  const first = createSpan(file, start, firstEnd)
  const quotes = getSpanText(first).split("'").length % 2 === 0 ? listQuoteSlips(first) : []
  const quote = quotes.find(slip => isAccepted(correctSlip(first, slip), series))
  if (quote || end - start > maxStatementLength) return quote
  return listTokenSlips(statement, error, series).find(slip => isAccepted(correctSlip(statement, slip), series))
}

function listQuoteSlips(statement: Span): readonly Slip[] {
  const { file, start, end } = statement
  const lines: Span[] = []
  for (let offset = start; offset < end; offset = file.text.indexOf('\n', offset) + 1 || end)
    lines.push({ ...getLineSpan({ file, start: offset, end }), start: offset })
  const odd = lines.find(line => getSpanText(line).split("'").length % 2 === 0)
  return odd
    ? listRewrites({ ...odd, end: Math.min(odd.end + 1, end) }, quoteRewrites)
        .flat()
        .slice(0, 10)
        .map(edit => [edit])
    : []
}

function listTokenSlips({ file, start, end }: Span, error: Span, series: VersionSeries): readonly Slip[] {
  const edit = (from: number, to: number, newText: string): Slip => [{ span: createSpan(file, from, to), newText }]
  const near = tokenizeCql(file.text, start, end)
    .filter(token => token.start <= error.start)
    .slice(-4)
    .reverse()
  const keywords = getCqlKeywords(series)
  const words = near.filter(({ kind, text }) => kind === 'word' && text.length > 2 && !keywords.has(text))
  const respellings = words.flatMap(({ start, end, text }) =>
    [...keywords.keys()].flatMap(keyword => {
      if (keyword.length > 3 && text.startsWith(keyword) && text.length > keyword.length + 1)
        return [edit(start + keyword.length, start + keyword.length, ' ')]
      const isLowercase = file.text.slice(start, end) === text
      return findClosestName(text, [keyword]) ? [edit(start, end, isLowercase ? keyword : keyword.toUpperCase())] : []
    }),
  )
  // A symbol is more often missing at the end of a line than inside the next one.
  const endsLine = (token: CqlToken) =>
    /^[ \t]{0,99}(?:[\r\n]|--|\/\/)/.test(file.text.slice(token.end, token.end + 101))
  const before = near.filter(token => token.start < error.start || token.end >= end)
  const insertions = unique([...before.filter(endsLine), ...before.slice(0, 2)]).flatMap(token =>
    [',', ';', ')', '>', '}', ']', ':', ' =', ' ('].map(symbol => edit(token.end, token.end, symbol)),
  )
  const [last, previous] = near
  const isDoubled = last?.kind === 'symbol' && (last.text === previous?.text || last.text === ')')
  const removals = [...(previous?.text === ',' ? [previous] : []), ...(isDoubled ? [last] : [])]
  return [...respellings, ...removals.map(token => edit(token.start, token.end, '')), ...insertions]
}

function isAccepted(text: string, series: VersionSeries): boolean {
  const parsed = parseCql({ path: 'statement.cql', text: `${text}\n` })
  const queries = listQueryRanges(parsed).map(({ start, end }) => parseCqlQuery(text.slice(start, end), series))
  return (
    parsed.problems.length === 0 &&
    queries.every(query => query && !query.error) &&
    parsed.statements.every(
      statement =>
        validateCqlSyntax(statement, series).accepted ??
        (statement.kind === 'other' && !validateStatementHead(statement)),
    )
  )
}
