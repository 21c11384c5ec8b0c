/** Compares a query in source code with the calls that send it: its markers, its values and its results. */

import { evaluateString } from '../../deployments/embedded-cql/cql-in-source.ts'
import { findMappedSpan, type MappedText, sliceMappedText } from '../../source/mapped-text.ts'
import type { Span } from '../../source/span.ts'
import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { CqlQuery } from '../../syntax/cql/query-tree.ts'
import type { DriverCall } from '../../syntax/source-code/driver-calls.ts'
import { type CodeStatement, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'

export type CallMismatch = { readonly span: Span } & (
  | {
      readonly kind: 'unprepared-marker' | 'foreign-marker' | 'format-field' | 'quoted-field' | 'missing-name'
      readonly marker: string
    }
  | {
      readonly kind: 'bound-count' | 'quoted-marker' | 'scan-count' | 'scan-all' | 'parameter-number'
      readonly found: number
      readonly expected: number
    }
  | { readonly kind: 'read-at-any' }
)

interface SentQuery {
  /** The value of the string, with a placeholder for what the program fills in. */
  readonly value: MappedText
  /** The same text, with spaces in place of CQL's strings and comments. */
  readonly bare: string
  /** Something that the program fills in may hold further markers. */
  readonly mayHaveMore: boolean
  readonly query: CqlQuery
  /** The definitions of its table. Empty if that is not fully known. */
  readonly tables: readonly QueryTable[]
}

type Send = Extract<DriverCall, { kind: 'send' }>

function blankLiterals(text: string): string {
  let bare = ''
  for (const { kind, start, end } of tokenizeCql(text, 0, text.length))
    bare = bare.padEnd(start) + (kind === 'string' || kind === 'quoted-name' ? "'" : text.slice(start, end))
  return bare
}

/** In a map, `{'a':true}` has no marker. */
const listCqlMarkers = ({ bare }: SentQuery): readonly RegExpExecArray[] =>
  [...bare.matchAll(/\?|:[a-z]\w{0,99}/gi)].filter(({ 0: marker, index }) => {
    const before = bare.slice(0, index)
    const isInMap = marker !== '?' && before.split('{').length > before.split('}').length
    return !isInMap || '{[(,:'.includes(before.trimEnd().at(-1)!)
  })

/** `total % 2` is arithmetic. */
const foreignMarkerPattern = /(?<![\w)])(?:\$\d{1,2}|%(?:\(\w{1,60}\))?[sdv])\b/g
const formatFieldPattern = /%(?:%|(?:\((\w{1,60})\))?s|[a-z]?)/g

const locate = ({ value }: SentQuery, { 0: marker, index }: RegExpExecArray) => ({
  marker,
  span: findMappedSpan(sliceMappedText(value, index, index + marker.length))!,
})

function compareCount({ mayHaveMore }: SentQuery, { count, allowsFewer, span }: Send, expected: number) {
  const isWrong = count !== undefined && (count < expected ? !allowsFewer : count > expected && !mayHaveMore)
  return isWrong ? ({ kind: 'bound-count', span, found: count, expected } as const) : undefined
}

/** The Python driver turns each value into text, and then applies `%` to the whole query, including its strings. */
function compareFormatted(sent: SentQuery, call: Send): CallMismatch | undefined {
  const [marker] = [...listCqlMarkers(sent), ...sent.bare.matchAll(/\$\d\b/g)]
  if (marker) return { kind: 'unprepared-marker', ...locate(sent, marker) }
  const { count, names } = call
  if (count === 0) return compareCount(sent, call, sent.bare.match(foreignMarkerPattern)?.length ?? 0)
  // `%%s` becomes a field if the program formats the string first.
  if ((count === undefined && !names) || /%%[s(]/.test(sent.bare)) return undefined
  const fields = [...sent.value.text.matchAll(formatFieldPattern)].filter(([field]) => field !== '%%')
  const other = fields.find(([field]) => !/[sr]$/.test(field))
  if (other)
    return { kind: 'format-field', ...locate(sent, other), ...(sent.bare[other.index] !== '%' && { marker: '%' }) }
  const missing = fields.find(([, name]) => name !== undefined && !names?.includes(name))
  return missing ? { kind: 'missing-name', ...locate(sent, missing) } : compareCount(sent, call, fields.length)
}

/** The driver quotes a string itself, so `'%s'` becomes `''Ann''`. `%r` adds a second pair of quotes too. */
function findQuotedField(sent: SentQuery, { count, names, unquoted }: Send): CallMismatch | undefined {
  const { text } = sent.value
  if (count === 0 || /%%[s(]/.test(sent.bare)) return undefined
  const strings = [...tokenizeCql(text, 0, text.length)].filter(({ start }) => text[start] === "'")
  const fields = [...text.matchAll(formatFieldPattern)].filter(([field]) => field !== '%%')
  const quoted = fields.find(({ 0: field, 1: name, index }, position) => {
    if (!/[sr]$/.test(field) || unquoted?.[names?.indexOf(name!) ?? position]) return false
    const string = strings.find(({ start, end }) => start < index && index < end)
    // If the call may have no values, `LIKE '%son'` has no field.
    return string ? unquoted !== undefined || text.slice(string.start, string.end) === `'${field}'` : field === '%r'
  })
  return quoted && { kind: 'quoted-field', ...locate(sent, quoted) }
}

const hasTuples = ({ columns }: QueryTable): boolean => [...columns.values()].some(({ type }) => type.kind === 'tuple')

function compareBound(sent: SentQuery, call: Send): CallMismatch | undefined {
  const [foreign] = sent.bare.matchAll(foreignMarkerPattern)
  if (foreign) return { kind: 'foreign-marker', ...locate(sent, foreign) }
  const markers = listCqlMarkers(sent)
  const named = markers.filter(([marker]) => marker !== '?')
  const given = call.allowsFewer ? undefined : call.names?.map(name => `:${name.toLowerCase()}`)
  const missing = given && named.find(([marker]) => !given.includes(marker.toLowerCase()))
  if (missing) return { kind: 'missing-name', ...locate(sent, missing) }
  // The drivers differ in how they count a name that is repeated, and the elements of a tuple.
  if (new Set(named.map(([marker]) => marker)).size < named.length) return undefined
  const mismatch = compareCount(
    { ...sent, mayHaveMore: sent.mayHaveMore || sent.tables.some(hasTuples) },
    call,
    markers.length,
  )
  const isQuoted = mismatch && mismatch.found > mismatch.expected && sent.value.text.includes("'?'")
  return isQuoted ? { ...mismatch, kind: 'quoted-marker' } : mismatch
}

/** gocql takes one target for each element of a tuple. */
function countTargets({ selectors }: CqlQuery, { columns }: QueryTable): number {
  const names =
    selectors.length > 0 ? selectors.map(term => (term.kind === 'column' ? term.name.text : '')) : [...columns.keys()]
  return names
    .map(name => columns.get(name)?.type)
    .reduce((sum, type) => sum + (type?.kind === 'tuple' ? type.parameters.length : 1), 0)
}

function compareScan({ query, tables, bare }: SentQuery, span: Span, found: number): CallMismatch | undefined {
  const { kind, selectors, clauses } = query
  const isCountable = selectors.every(
    term => term.kind === 'call' || (term.kind === 'column' && term.path.length === 0),
  )
  if (kind !== 'select' || !clauses.FROM || !isCountable || /\$|\bjson\s/i.test(bare.split(/\bfrom\b/i, 1)[0]!))
    return undefined
  const counts =
    tables.length > 0 ? tables.map(table => countTargets(query, table)) : [Math.max(found, selectors.length)]
  return counts.includes(found)
    ? undefined
    : { kind: selectors.length > 0 ? 'scan-count' : 'scan-all', span, found, expected: counts[0]! }
}

function compareCall(sent: SentQuery, call: DriverCall): CallMismatch | undefined {
  switch (call.kind) {
    case 'send':
      return call.markers === 'format'
        ? (compareFormatted(sent, call) ?? findQuotedField(sent, call))
        : compareBound(sent, call)
    case 'scan':
      return compareScan(sent, call.span, call.count)
    case 'parameters': {
      const marker = [...sent.bare.matchAll(/\?(\d{1,3})/g)].find(([, number]) => Number(number) >= call.count)
      return (
        marker && {
          kind: 'parameter-number',
          span: locate(sent, marker).span,
          found: Number(marker[1]),
          expected: call.count,
        }
      )
    }
  }
}

function findReadAtAny({ span, levels }: CodeStatement): CallMismatch | undefined {
  const values = levels.length === 1 ? findDriverUse(span.file)?.values : []
  const level = values?.find(value => value.span === levels[0] && value.onlyFor === 'reads' && !value.variable)
  return level?.literal?.value === 'ANY' ? { kind: 'read-at-any', span: level.span } : undefined
}

export function listCallMismatches(
  statement: CodeStatement,
  query: CqlQuery,
  tables: readonly QueryTable[],
): readonly CallMismatch[] {
  const { string, span, driverCalls = [] } = statement
  const level = query.kind === 'select' ? findReadAtAny(statement) : undefined
  if (level || driverCalls.length === 0) return level ? [level] : []
  const value = evaluateString(span.file, string!)
  const bare = blankLiterals(value.text)
  const mayHaveMore = bare
    .replace(/\b(?:from|into|update)\s{1,99}[\w.${}]{1,200}(?=\s{1,99}[\w(]|\()/gi, '')
    .includes('${')
  const mismatches = driverCalls.flatMap(call => compareCall({ value, bare, mayHaveMore, query, tables }, call) ?? [])
  return [...new Map(mismatches.map(mismatch => [mismatch.span.start, mismatch])).values()]
}
