/**
 * Finds the slip in a CQL statement, which is at the token that the parser rejects or shortly before it. That an edit
 * parses does not show that it was meant. So the table of a query is asked too, and if two edits fit, there is none.
 */

import { classifyCqlWord, getCqlKeywords } from '../../catalog/cql-keywords.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Span } from '../../source/span.ts'
import { createSpan } from '../../source/span.ts'
import { computeEditDistance, findClosestName } from '../../strings/closest-name.ts'
import { type CqlToken, findLineEnd, tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import { isStatementKeyword } from '../../syntax/cql/statement-splitter.ts'
import {
  type CqlFault,
  checkFirstStatement,
  createFault,
  findMisreading,
  getToken,
  isAt,
  isInBraces,
  maxStatementLength,
  type StatementSetting,
} from './cql-fault.ts'
import { type Correction, insert, replace } from './habit.ts'
import type { Slip } from './slip.ts'

/** Each search parses a statement many times, and a file with more errors than this has more than slips. */
export const maxSlipSearches = 5

export function findCqlSlip(statement: Span, setting: StatementSetting): Slip | undefined {
  const { file, start, end } = statement
  const text = file.text.slice(start, Math.min(end, start + maxStatementLength))
  const fault = createFault(text, checkFirstStatement(text, setting), setting)
  if (!fault || endsTooEarly(statement, fault)) return undefined

  // The first kind of edit that gives a reading decides.
  for (const listCandidates of [listQuotes, listRespellings, listRemovals, listInsertions, listAliases]) {
    const [reading, rival] = selectReadings(fault, listCandidates(fault))
    if (rival) return undefined
    if (reading)
      return [{ span: createSpan(file, start + reading.start, start + reading.end), newText: reading.newText }]
  }
  return undefined
}

/** In `(id int; name text);`, the statement goes on after its `;`. A `)` before that would drop the other columns. */
function endsTooEarly({ file, end }: Span, fault: CqlFault): boolean {
  const [next] = tokenizeCql(file.text, end, Math.min(file.text.length, end + 1000))
  const isAtEnd = isAt(fault, 0, ';') && !getToken(fault, 1)
  return isAtEnd && next !== undefined && (next.kind === 'word' ? !isStatementKeyword(next.text) : next.text === ')')
}

/** Keeps the candidates that fit, and one of those that give the same tokens. A query without errors fits best. */
function selectReadings(fault: CqlFault, candidates: readonly Correction[]): readonly Correction[] {
  const fitting = candidates.flatMap(candidate => {
    const { start, end, newText } = candidate
    const text = fault.text.slice(0, start) + newText + fault.text.slice(end)
    const verdict = checkFirstStatement(text, fault)
    const isNear = (range: CqlRange) => range.start <= start + newText.length + 1 && range.end >= start - 1
    if (!verdict.parses || findMisreading(verdict, isNear)) return []
    const tokens = tokenizeCql(text, 0, text.length).map(token => token.text)
    return { candidate, isFlawless: verdict.errors.length === 0, key: tokens.join('\n') }
  })

  const best = fitting.some(({ isFlawless }) => isFlawless) ? fitting.filter(({ isFlawless }) => isFlawless) : fitting
  return [...groupBy(best, ({ key }) => key).values()].map(([first]) => first!.candidate)
}

/** Outside a pair of quotes, `'dc1: 3` lacks the closing one, and `dc1': 3` the opening one. */
const openQuotePatterns = [/[\s{(,]'[\w.-][\w.-]{0,99}()(?=[:,)};\s]|$)/dg, /[\s{(,]()[\w.-]{1,99}'(?=[:,)};\s]|$)/dg]

function listQuotes({ text }: CqlFault): readonly Correction[] {
  // With an open quote, the statement seems to go on after its semicolon.
  const lines = text.slice(0, text.indexOf(';') + 1 || undefined).split('\n')
  const odd = lines.findIndex(line => line.split("'").length % 2 === 0)
  if (odd < 0) return []

  const offset = lines.slice(0, odd).reduce((sum, line) => sum + line.length + 1, 0)
  return openQuotePatterns
    .flatMap(pattern => [...lines[odd]!.matchAll(pattern)])
    .slice(0, 10)
    .map(({ indices }) => insert(offset + indices![1]![0], "'"))
}

/** Lists the rejected token and the three before it, from the last. */
const listNearTokens = ({ tokens, index }: CqlFault): readonly CqlToken[] =>
  tokens.slice(Math.max(0, index - 3), index + 1).reverse()

function listRespellings(fault: CqlFault): readonly Correction[] {
  const keywords = getCqlKeywords(fault.series)
  const words = listNearTokens(fault).filter(
    ({ kind, text }) => kind === 'word' && text.length > 2 && !keywords.has(text) && !fault.table?.columns.has(text),
  )

  return words.flatMap(word => {
    const { start, end, text } = word
    const similar = [...keywords.keys()].filter(keyword => findClosestName(text, [keyword]))
    const distance = Math.min(...similar.map(keyword => computeEditDistance(text, keyword)))
    const isLowercase = fault.text.slice(start, end) === text
    const respellings = similar
      .filter(keyword => computeEditDistance(text, keyword) === distance)
      .map(keyword => replace(word, isLowercase ? keyword : keyword.toUpperCase()))

    // `PRIMARYKEY`, `PRIMARY_KEY` and `FROMorders` are two words, but `username` is one.
    const splits = [...keywords].flatMap(([keyword, kind]) => {
      if (keyword.length < 3 || !text.startsWith(keyword)) return []
      const rest = text.slice(keyword.length)
      const gap = { start: start + keyword.length, end: start + keyword.length + Number(rest[0] === '_') }
      const isTwoWords =
        keywords.has(rest.replace(/^_/, '')) || (kind === 'reserved' && !!fault.query && rest[0] !== '_')
      return isTwoWords && rest.length > 1 ? replace(gap, ' ') : []
    })
    return [...respellings, ...splits]
  })
}

function listRemovals(fault: CqlFault): readonly Correction[] {
  const [token, previous, next] = [getToken(fault), getToken(fault, -1), getToken(fault, 1)]
  if (!token) return []

  const isDoubled = token.kind === previous?.kind && token.text === previous.text && token.kind !== 'string'
  const isStrayComma =
    isAt(fault, 0, ',') &&
    (isAt(fault, 1, ';', 'and', 'with') || classifyCqlWord(next?.text ?? '', fault.series) === 'native-type')
  const isAfterStray = isAt(fault, -1, ',') || (isAt(fault, -1, ';') && isAt(fault, 0, 'and', 'with'))
  const removed = [
    ...(isAfterStray ? [previous!] : []),
    ...(isStrayComma || isAt(fault, 0, ')') || (isDoubled && token.kind === 'symbol') ? [token] : []),
    ...(isDoubled && token.kind === 'word' && getCqlKeywords(fault.series).has(token.text)
      ? [{ ...token, start: previous.end }]
      : []),
  ]

  // In `PRIMARY KEY (a, b)))`, the parenthesis that opens a partition key may be missing instead.
  const key = fault.tokens.findIndex(({ kind, text }) => kind === 'word' && text === 'key')
  const opening = isAt(fault, 0, ')') && key >= 0 && fault.tokens[key + 3]?.text === ',' && fault.tokens[key + 1]
  const rivals = opening && findLineEnd(fault.text, opening.end) > token.start ? [insert(opening.end, '(')] : []
  return [...removed.map(range => replace(range, '')), ...rivals]
}

const queryKeywords = 'AND INTO FROM WHERE SET VALUES BY USING TTL TIMESTAMP EXISTS FILTERING'.split(' ')
const schemaKeywords = 'AND WITH BY KEY NOT EXISTS CLUSTERING'.split(' ')
const closingSymbols = [')', '>', '}', ']']
const maxEarlierCommas = 20

function listInsertions(fault: CqlFault): readonly Correction[] {
  const { tokens, index, query } = fault
  const [token, previous] = [getToken(fault), getToken(fault, -1)]
  if (!previous) return []

  // A symbol is more often missing at the end of a line than inside the next one.
  const before = listNearTokens(fault).filter(each => each !== token)
  const places = [...before.filter(each => endsLine(fault, each)), ...before.filter(each => !endsLine(fault, each))]
  const symbols = places.flatMap(place =>
    [...(mayLackComma(fault, place) ? [','] : []), ...closingSymbols, '<', ' =', ' ('].map(symbol =>
      insert(place.end, symbol),
    ),
  )

  // Outside a map, a colon would turn the next word into a bind marker.
  const colon = isInBraces(fault) && previous.kind !== 'symbol' ? [':'] : []
  const startsStatement = query && token?.kind === 'word' && isStatementKeyword(token.text) && endsLine(fault, previous)
  const semicolon = startsStatement || fault.syntaxError?.mistake === 'missing-semicolon' ? [';'] : []
  const isLowercase = fault.text.slice(tokens[0]!.start, tokens[0]!.end) === tokens[0]!.text
  const keywords = (query ? queryKeywords : schemaKeywords).map(word => ` ${isLowercase ? word.toLowerCase() : word}`)
  const atFault = [...colon, ...semicolon, ...keywords].map(newText => insert(previous.end, newText))

  // The parser notices an open bracket only at the end. In `PRIMARY KEY ((a, b, c))`, three places fit.
  const earlier = tokens
    .slice(0, index)
    .filter(({ kind, text }) => kind === 'symbol' && text === ',')
    .slice(-maxEarlierCommas)
    .flatMap(({ start }) => listUnclosed(fault).map(symbol => insert(start, symbol)))
  return [...symbols, ...atFault, ...earlier]
}

function listUnclosed({ tokens }: CqlFault): readonly string[] {
  const count = (symbol: string) => tokens.filter(({ kind, text }) => kind === 'symbol' && text === symbol).length
  return closingSymbols.filter((symbol, i) => count('(<{['[i]!) > count(symbol))
}

const endsLine = ({ text }: CqlFault, { end }: CqlToken): boolean =>
  /^[ \t]{0,99}(?:[\r\n]|--|\/\/)/.test(text.slice(end, end + 101))

function mayLackComma(fault: CqlFault, place: CqlToken): boolean {
  const { query, table, series } = fault
  if (endsLine(fault, place)) return true

  // Without the table, the `b` of `SELECT a b` may be a column or an alias.
  if (query) return table !== undefined || !isInSelection(fault)

  // In `name text COLLATE utf8`, no column of the type utf8 follows.
  const type = getToken(fault, 1)
  return type?.kind !== 'word' || isAt(fault, 0, '(') || classifyCqlWord(type.text, series) !== 'identifier'
}

const isInSelection = (fault: CqlFault): boolean =>
  fault.query?.kind === 'select' && (getToken(fault)?.start ?? 0) < (fault.query.clauses.FROM?.start ?? 0)

/** A word after a selector that is no column is an alias, for which SQL needs no AS. */
function listAliases(fault: CqlFault): readonly Correction[] {
  const { table } = fault
  const token = getToken(fault)
  const isAlias = table && token && isInSelection(fault) && !findClosestName(token.text, table.columns.keys())
  return isAlias ? [insert(token.start, 'AS ')] : []
}
