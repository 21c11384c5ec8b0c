/** The clauses and expressions of SQL in a query, and values in another form than their column's type needs. */

import { cqlFunctions } from '../../catalog/cql-functions.ts'
import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import { isCqlConstantToken } from '../cql/grammar/terms.ts'
import { validateNativeLiteral } from '../cql/query/native-literals.ts'
import { type CqlFault, findClosingToken, getToken, isAt } from './cql-fault.ts'
import { type HabitMatcher, insert, matchAt, removeWithSpace, replace, replaceEnds, surround } from './habit.ts'
import { convertToString } from './quoting-habits.ts'

const clauseWords = ['using', 'set', 'where', 'if', 'group', 'order', 'per', 'limit', 'allow', 'values', 'from']
const statementWords = [';', 'apply', 'insert', 'update', 'delete']

/** Returns the offset of the first token after the rejected one that is one of `words`, or of the end. */
function findNext(fault: CqlFault, words: readonly string[]): number {
  let offset = 1
  while (getToken(fault, offset) && !isAt(fault, offset, ...words)) offset++
  return offset
}

const matchClauseOrder: HabitMatcher = (fault, token) => {
  const { text, tokens, query, syntaxError } = fault
  const later = syntaxError?.belongsBefore && query?.clauses[syntaxError.belongsBefore]
  if (!later) return false

  const previous = getToken(fault, -1)!
  const skipped = { start: later.start, end: previous.end }
  const own = {
    start: token.start,
    end: getToken(fault, findNext(fault, [...clauseWords, ...statementWords]) - 1)!.end,
  }
  const read = ({ start, end }: CqlRange) => text.slice(start, end)
  const hasString = ({ start, end }: CqlRange) =>
    tokens.some(each => each.kind === 'string' && start <= each.start && each.end <= end)

  // The text that moves is a part of the fix, so it must hold no string. A comment between the two stays in place.
  const gap = { start: previous.end, end: own.start }
  const removeGap = read(gap).trim() === '' ? [replace(gap, '')] : []
  const moveOwn = [insert(skipped.start, `${read(own)} `), ...removeGap, replace(own, '')]
  const moveSkipped = [replace(skipped, ''), ...removeGap, insert(own.end, ` ${read(skipped)}`)]
  const help = `Move ${token.text.toUpperCase()} before ${syntaxError.belongsBefore}`
  if (!hasString(own)) return { help, corrections: moveOwn }
  return { help, corrections: hasString(skipped) ? [] : moveSkipped }
}

const matchDelete: HabitMatcher = (fault, token) => {
  const { text, tokens, query, findTable } = fault
  if (query?.kind !== 'delete') return false
  if (isAt(fault, -1, 'delete') && isAt(fault, 0, '*'))
    return { reason: 'DELETE takes no *', help: 'Write `DELETE FROM`', corrections: [removeWithSpace(text, token)] }

  // The parser takes the table of `DELETE shop.orders WHERE` for a column.
  const [{ column, field } = { column: undefined }, other] = query.targets
  const name = column && { keyspace: field && column, name: field ?? column }
  const lacksFrom = !other && isAt(fault, 0, 'where') && !tokens.some(each => each.text === 'from')
  return lacksFrom && name && findTable?.(name) && { help: 'Insert FROM', corrections: [insert(column.start, 'FROM ')] }
}

const fetchPattern = /(fetch\s{1,9}(?:first|next))\s{1,9}\d{1,9}(\s{1,9}rows?\s{1,9}only)\b/iy

const matchRowLimit: HabitMatcher = (fault, token) => {
  const { text, query } = fault
  if (query?.kind !== 'select' || query.clauses.LIMIT) return false

  const range = matchAt(fetchPattern, text, token.start)
  if (range) {
    const count = getToken(fault, 2)!
    const corrections = [replace({ ...range, end: count.start }, 'LIMIT '), replace({ ...range, start: count.end }, '')]
    return { reason: 'CQL has no FETCH', help: `Write \`LIMIT ${count.text}\``, corrections }
  }

  if (!isAt(fault, -1, 'top') || token.kind !== 'integer') return false
  const last = getToken(fault, findNext(fault, ['allow', ';']) - 1)!
  const top = removeWithSpace(text, { start: getToken(fault, -1)!.start, end: token.end })
  const limit = `LIMIT ${token.text}`
  return {
    reason: 'CQL has no TOP',
    help: `End the query with \`${limit}\``,
    corrections: [top, insert(last.end, ` ${limit}`)],
  }
}

/** As in `TTL = 60` and `LIMIT '10'`. */
const matchOptionValue: HabitMatcher = (fault, token) => {
  if (!fault.query || !isAt(fault, -1, 'ttl', 'timestamp', 'limit') || fault.syntaxError?.wanted !== 'integer')
    return false
  if (isAt(fault, 0, '=')) {
    const gap = { start: getToken(fault, -1)!.end, end: getToken(fault, 1)?.start ?? token.end }
    return { help: 'Remove the `=`', corrections: [replace(gap, ' ')] }
  }
  const isQuoted = token.kind === 'string' || token.kind === 'quoted-name'
  return isQuoted && /^\d{1,19}$/.test(token.text) && { help: 'Remove the quotes', corrections: replaceEnds(token, '') }
}

const matchBetween: HabitMatcher = (fault, token) => {
  const and = isAt(fault, 0, 'between') && isAt(fault, -2, 'where', 'and') && getToken(fault, findNext(fault, ['and']))
  if (!and) return false
  const column = getToken(fault, -1)!
  const upperBound = ` ${fault.text.slice(column.start, column.end)} <=`
  return { help: 'Use `>=` and `<=`', corrections: [replace(token, '>='), insert(and.end, upperBound)] }
}

const matchSqlValue: HabitMatcher = (fault, token) => {
  if (!fault.query || fault.syntaxError?.wanted !== 'value') return false

  // As in `DATE '2026-01-31'` and `N'text'`.
  if (isAt(fault, 0, 'date', 'time', 'timestamp', 'n') && getToken(fault, 1)?.kind === 'string')
    return {
      reason: 'a string takes no prefix',
      help: `Remove ${token.text.toUpperCase()}`,
      corrections: [removeWithSpace(fault.text, token)],
    }

  // The snake case names came with 5.0, and these calls work in every version.
  const clock = { current_timestamp: 'toTimestamp(now())', current_date: 'toDate(now())' }[token.text]
  const call = clock ?? (cqlFunctions.get(token.text)?.takesNothing && `${fault.text.slice(token.start, token.end)}()`)
  const isCall = token.kind === 'word' && !fault.table?.columns.has(token.text)
  return isCall && call ? { help: `Replace with \`${call}\``, corrections: [replace(token, call)] } : false
}

export const queryHabits: readonly HabitMatcher[] = [
  matchClauseOrder,
  matchDelete,
  matchRowLimit,
  matchOptionValue,
  matchBetween,
  matchSqlValue,
]

function readConstant(text: string): CqlToken | undefined {
  const [token] = tokenizeCql(text, 0, text.length)
  return token?.start === 0 && token.end === text.length && isCqlConstantToken(token) ? token : undefined
}

const matchConstant: HabitMatcher = (fault, token) => {
  const { name: type, kind } = fault.queryError!.type!
  if (kind !== 'native') return false

  if (token.kind === 'string' && fault.text[token.start] === "'") {
    const inner = readConstant(token.text)
    const fits = inner !== undefined && validateNativeLiteral(inner, type) === undefined
    return fits && { help: 'Remove the quotes', corrections: replaceEnds(token, '') }
  }

  if (type === 'boolean' && isAt(fault, 0, '0', '1')) {
    const newText = String(token.text === '1')
    return { help: `Replace with \`${newText}\``, corrections: [replace(token, newText)], mustBeAlone: true }
  }

  const conversion = isAt(fault, 0, 'now') && { timestamp: 'toTimestamp', date: 'toDate' }[type]
  if (conversion)
    return { help: `Write \`${conversion}(now())\``, corrections: surround(fault.queryError!, `${conversion}(`, ')') }

  // If another value of the query is quoted by mistake, the two may only have changed places.
  const isText = ['text', 'varchar', 'ascii'].includes(type) && ['integer', 'float', 'uuid'].includes(token.kind)
  return isText && { help: 'Put the value in single quotes', corrections: surround(token, "'"), mustBeAlone: true }
}

/** JSON has `[…]` for every collection, and quotes the keys of every object. */
const matchCollection: HabitMatcher = (fault, token) => {
  const { text, queryError } = fault
  const { name: type, kind } = queryError!.type!
  if (!isAt(fault, 0, '[', '{', '(') || (kind !== 'collection' && kind !== 'user')) return false

  const keys = listKeys(fault)
  if (keys.length === 0) {
    const [opening, closing] = { list: '[]', set: '{}' }[type] ?? ''
    if (!opening || opening === token.text) return false
    return {
      help: `Write the ${type} as \`${opening}…${closing}\``,
      corrections: replaceEnds(queryError!, opening, closing),
    }
  }

  if (type === 'map' && keys.every(key => key.kind === 'word' || key.kind === 'quoted-name'))
    return { help: 'Put the keys in single quotes', corrections: keys.flatMap(key => convertToString(text, key)) }

  const fields = fault.table?.types.get(type)?.map(({ name }) => name) ?? []
  const areFields = keys.every(key => key.kind === 'string' && fields.includes(key.text))
  return (
    areFields && {
      help: 'Remove the quotes around the fields',
      corrections: keys.map(key => replace(key, formatCqlIdentifier(key.text))),
    }
  )
}

/** Lists the tokens before the colons of the literal at the fault, but not those of a literal inside it. */
function listKeys(fault: CqlFault): readonly CqlToken[] {
  const keys: CqlToken[] = []
  let innerEnd = 0
  for (let offset = 1; (getToken(fault, offset)?.end ?? Number.POSITIVE_INFINITY) < fault.queryError!.end; offset++) {
    const token = getToken(fault, offset)!
    if (token.start < innerEnd) continue
    if (isAt(fault, offset, '[', '{', '(')) innerEnd = findClosingToken(fault, offset)?.end ?? 0
    else if (token.kind !== 'symbol' && isAt(fault, offset + 1, ':')) keys.push(token)
  }
  return keys
}

/** These match an error of the kind `wrong-type`. */
export const valueHabits: readonly HabitMatcher[] = [matchConstant, matchCollection]
