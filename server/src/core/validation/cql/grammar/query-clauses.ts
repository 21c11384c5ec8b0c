/** Grammar of the parts of queries: tables, selectors, relations, assignments and options. */

import { hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import { findClosestName } from '../../../strings/closest-name.ts'
import {
  consumeCqlSymbol,
  consumeCqlWord,
  consumeCqlWordPair,
  isCqlSymbol,
  isCqlWord,
  peekCqlToken,
} from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import type {
  CqlAssignment,
  CqlClauseName,
  CqlOperator,
  CqlQuery,
  CqlRelation,
  CqlTarget,
  CqlTerm,
} from '../../../syntax/cql/query-tree.ts'
import {
  type CqlGrammarCursor,
  consumeCqlToken,
  expectCqlColumnName,
  expectCqlName,
  expectCqlSymbol,
  failCqlSyntax,
  failCqlSyntaxWithoutResult,
  getConsumedCqlToken,
  isCqlName,
  parseCqlAndList,
  parseCqlCommaList,
  parseNestedCql,
} from './parser-primitives.ts'
import {
  collectCqlTerm,
  parseCqlTerm,
  parseCqlTerms,
  parseTermValue,
  startsCqlColumn,
  startsCqlMarker,
} from './terms.ts'

export interface QueryCursor extends CqlGrammarCursor {
  query: CqlQuery
  clause: CqlClauseName
}

/** Records that one of some keywords, or else `alternative`, must come next. */
export function failAtKeywords(cursor: CqlGrammarCursor, keywords: readonly string[], alternative?: string): false {
  const choices = [...keywords.map(keyword => `\`${keyword}\``), ...(alternative ? [alternative] : [])]
  const last = choices.pop()!
  return failCqlSyntax(cursor, { expected: choices.length > 0 ? `${choices.join(', ')} or ${last}` : last, keywords })
}

export function expectKeywords(cursor: CqlGrammarCursor, words: readonly string[]): boolean {
  return words.every(
    (word, i) => consumeCqlWord(cursor, word) || failAtKeywords(cursor, [words.slice(i).join(' ').toUpperCase()]),
  )
}

function parseCommaSeparated(cursor: QueryCursor, parseItem: () => boolean): boolean {
  do {
    if (!parseItem()) return false
  } while (consumeCqlSymbol(cursor, ','))
  return true
}

/** Adds a parsed item to a list, and returns whether there was one. */
function collect<T>(items: T[], item: T | undefined): boolean {
  if (item) items.push(item)
  return item !== undefined
}

export function parseQueryTable(cursor: QueryCursor): boolean {
  const expectName = () =>
    peekCqlToken(cursor)?.kind === 'placeholder' ? consumeCqlToken(cursor) : expectCqlName(cursor, 'a table name')
  if (!expectName()) return false
  const first = getConsumedCqlToken(cursor)
  const isQualified = consumeCqlSymbol(cursor, '.')
  if (isQualified && !expectName()) return false
  cursor.query.table = { keyspace: isQualified ? first : undefined, name: getConsumedCqlToken(cursor) }
  return true
}

function parseColumn(cursor: QueryCursor): CqlToken | undefined {
  if (!expectCqlColumnName(cursor)) return undefined
  const name = getConsumedCqlToken(cursor)
  cursor.query.mentions.push({ name, clause: cursor.clause })
  return name
}

function parseColumnTuple(cursor: QueryCursor): readonly CqlToken[] | undefined {
  const columns: CqlToken[] = []
  const parseItem = () => collect(columns, parseColumn(cursor))
  return expectCqlSymbol(cursor, '(') && parseCqlCommaList(cursor, ')', parseItem) ? columns : undefined
}

function parseTarget(cursor: QueryCursor): CqlTarget | undefined {
  const column = parseColumn(cursor)
  if (!column) return undefined
  if (cursor.clause !== 'WHERE' && consumeCqlSymbol(cursor, '.'))
    return expectCqlName(cursor, 'a field') ? { column, field: getConsumedCqlToken(cursor) } : undefined
  if (!consumeCqlSymbol(cursor, '[')) return { column }
  const element = parseCqlTerm(cursor)
  return element && expectCqlSymbol(cursor, ']') ? { column, element } : undefined
}

function parseSelector(cursor: QueryCursor): CqlTerm | undefined {
  cursor.onColumn = name => cursor.query.mentions.push({ name, clause: cursor.clause })
  const selector = parseCqlTerm(cursor)
  cursor.onColumn = undefined
  return selector
}

/** JSON and DISTINCT are also valid names of columns. */
function consumeSelectModifier(cursor: QueryCursor, word: string): boolean {
  const next = peekCqlToken(cursor, 1)
  const isAlias = isCqlWord(next, 'as') && isCqlName(cursor, peekCqlToken(cursor, 2))
  const isColumn = isAlias || isCqlWord(next, 'from') || (next?.kind === 'symbol' && ',.+/%'.includes(next.text))
  return !isColumn && consumeCqlWord(cursor, word)
}

export function parseSelection(cursor: QueryCursor): boolean {
  consumeSelectModifier(cursor, 'json')
  if (consumeSelectModifier(cursor, 'distinct')) cursor.query.modifier = getConsumedCqlToken(cursor)
  const parseItem = () =>
    collect(cursor.query.selectors, parseSelector(cursor)) &&
    (!consumeCqlWord(cursor, 'as') || expectCqlName(cursor, 'an alias'))
  return consumeCqlSymbol(cursor, '*') || parseCommaSeparated(cursor, parseItem)
}

export function parseGrouping(cursor: QueryCursor): boolean {
  return parseCommaSeparated(cursor, () => collect(cursor.query.groupBy, parseSelector(cursor)))
}

export function parseOrdering(cursor: QueryCursor): boolean {
  return parseCommaSeparated(cursor, () => {
    const column = parseColumn(cursor)
    if (!column) return false
    const isSearch = hasCqlConstruct('vector-search', cursor.series) && consumeCqlWordPair(cursor, 'ann', 'of')
    const vector = isSearch ? parseCqlTerm(cursor) : undefined
    if (isSearch && !vector) return false
    const isDescending = !consumeCqlWord(cursor, 'asc') && consumeCqlWord(cursor, 'desc')
    return collect(cursor.query.orderBy, { column, isDescending, vector })
  })
}

function parseLiteralOrMarker(cursor: QueryCursor, kind: 'integer' | 'string'): CqlTerm | undefined {
  const token = peekCqlToken(cursor)
  if (token?.kind === kind || startsCqlMarker(token)) return parseTermValue(cursor)
  return failCqlSyntaxWithoutResult(
    cursor,
    kind === 'integer' ? { expected: 'an integer', wanted: 'integer' } : { expected: 'a string', wanted: 'value' },
  )
}

export function parseLimit(cursor: QueryCursor): boolean {
  return collect(cursor.query.limits, parseLiteralOrMarker(cursor, 'integer'))
}

export function parseWriteOptions(cursor: QueryCursor): boolean {
  const options = cursor.query.kind === 'delete' ? (['timestamp'] as const) : (['ttl', 'timestamp'] as const)
  return parseCqlAndList(cursor, () => {
    const option = options.find(word => consumeCqlWord(cursor, word))
    if (!option)
      return failAtKeywords(
        cursor,
        options.map(word => word.toUpperCase()),
      )
    const value = parseLiteralOrMarker(cursor, 'integer')
    if (value) cursor.query[option] = value
    return value !== undefined
  })
}

export function parseRestrictions(cursor: QueryCursor): boolean {
  return parseCqlAndList(cursor, () => parseRestriction(cursor))
}

function parseRestriction(cursor: QueryCursor): boolean {
  const [first, second, third] = [peekCqlToken(cursor), peekCqlToken(cursor, 1), peekCqlToken(cursor, 2)]
  // `expr(index, 'query')` passes a query to a custom index.
  if (isCqlWord(first, 'expr') && isCqlSymbol(second, '(')) {
    cursor.index += 2
    cursor.query.hasIndexExpression = true
    if (isCqlSymbol(peekCqlToken(cursor, 1), '.')) cursor.index += 2
    return expectCqlName(cursor, 'an index') && expectCqlSymbol(cursor, ',') && parseCqlTerms(cursor, ')') !== undefined
  }

  // `(a = 1)` is a restriction in parentheses, whereas `(a, b)` and `(a)` start a tuple of columns.
  if (!isCqlSymbol(third, ',') && !isCqlSymbol(third, ')') && consumeCqlSymbol(cursor, '('))
    return parseNestedCql(cursor, () => parseRestriction(cursor), false) && expectCqlSymbol(cursor, ')')

  const isToken = isCqlSymbol(second, '(') && consumeCqlWord(cursor, 'token')
  if (!isToken && !isCqlSymbol(first, '(')) return collect(cursor.query.where, parseColumnRelation(cursor))
  const columns = parseColumnTuple(cursor)
  const comparison = columns && parseComparison(cursor)
  if (!comparison) return false
  const form = isToken ? 'token' : 'tuple'
  return collect(cursor.query.where, { form, start: first!.start, columns, column: columns[0]!, ...comparison })
}

function parseColumnRelation(cursor: QueryCursor): CqlRelation | undefined {
  const target = parseTarget(cursor)
  const comparison = target && parseComparison(cursor)
  return (
    comparison && { form: 'column', start: target.column.start, columns: [target.column], ...target, ...comparison }
  )
}

const comparisonSymbols = ['=', '<', '<=', '>', '>=', '!='] as const

/** An operator comes before those that are a prefix of it. */
function listWordOperators({ clause, series }: QueryCursor): readonly CqlOperator[] {
  const common = ['IN', 'CONTAINS KEY', 'CONTAINS'] as const
  if (clause === 'IF') return hasCqlConstruct('contains-condition', series) ? common : ['IN']
  const newer = ['BETWEEN', 'NOT IN', 'NOT CONTAINS KEY', 'NOT CONTAINS'] as const
  return [...common, 'LIKE', 'IS NOT NULL', ...(hasCqlConstruct('between-and-not', series) ? newer : [])]
}

function parseOperator(cursor: QueryCursor): CqlOperator | undefined {
  const symbol = comparisonSymbols.find(candidate => consumeCqlSymbol(cursor, candidate))
  if (symbol) return symbol
  const operators = listWordOperators(cursor)
  for (const operator of operators) {
    const words = operator.toLowerCase().split(' ')
    if (!words.every((word, i) => isCqlWord(peekCqlToken(cursor, i), word))) continue
    cursor.index += words.length
    return operator
  }
  // IS NOT NULL is valid only in the definition of a view.
  const keywords = operators.filter(operator => operator !== 'IS NOT NULL')
  return failCqlSyntaxWithoutResult(cursor, { expected: 'an operator such as `=` or `IN`', keywords })
}

function parseComparison(cursor: QueryCursor): Pick<CqlRelation, 'operator' | 'values' | 'end'> | undefined {
  const operator = parseOperator(cursor)
  if (!operator) return undefined
  const finish = (values: CqlRelation['values']) => ({ operator, values, end: getConsumedCqlToken(cursor).end })
  if (operator === 'IS NOT NULL') return finish([])
  if (operator === 'IN' || operator === 'NOT IN') {
    if (startsCqlMarker(peekCqlToken(cursor))) return parseTermValue(cursor) && finish(undefined)
    if (!expectCqlSymbol(cursor, '(')) return undefined
    const list = consumeCqlSymbol(cursor, ')') ? [] : parseCqlTerms(cursor, ')')
    return list && finish(list)
  }
  const values: CqlTerm[] = []
  if (operator === 'BETWEEN' && !(collectCqlTerm(cursor, values) && expectKeywords(cursor, ['and']))) return undefined
  return collectCqlTerm(cursor, values) ? finish(values) : undefined
}

export function parseConditions(cursor: QueryCursor): boolean {
  const { query } = cursor
  const next = peekCqlToken(cursor, 1)
  const isColumn = (next?.kind === 'symbol' && next.text !== ';') || isCqlWord(next, 'in', 'contains')
  if (query.kind === 'insert') {
    if (!expectKeywords(cursor, ['not', 'exists'])) return false
  } else if (isCqlWord(peekCqlToken(cursor), 'not') || (!isColumn && isCqlWord(peekCqlToken(cursor), 'exist')))
    return failAtKeywords(cursor, ['EXISTS'], 'a condition')
  else if (isColumn || !consumeCqlWord(cursor, 'exists'))
    return parseCqlAndList(cursor, () => collect(query.conditions, parseColumnRelation(cursor)))
  query.clauses.IF = { start: query.clauses.IF!.start, end: getConsumedCqlToken(cursor).end }
  return true
}

/** Parses the table of an INSERT, and its columns or JSON. */
export function parseInsertTarget(cursor: QueryCursor): boolean {
  if (!parseQueryTable(cursor)) return false
  if (consumeCqlWord(cursor, 'json')) {
    const json = parseLiteralOrMarker(cursor, 'string')
    if (!json) return false
    cursor.query.json = json
    if (!consumeCqlWord(cursor, 'default')) return true
    return consumeCqlWord(cursor, 'null', 'unset') || failAtKeywords(cursor, ['NULL', 'UNSET'])
  }
  if (!isCqlSymbol(peekCqlToken(cursor), '(')) return failAtKeywords(cursor, ['JSON'], 'a list of columns')
  const columns = parseColumnTuple(cursor)
  for (const column of columns ?? []) cursor.query.targets.push({ column })
  return columns !== undefined
}

export function parseInsertValues(cursor: QueryCursor): boolean {
  return (
    expectCqlSymbol(cursor, '(') && parseCqlCommaList(cursor, ')', () => collectCqlTerm(cursor, cursor.query.values))
  )
}

export function parseDeletedColumns(cursor: QueryCursor): boolean {
  const token = peekCqlToken(cursor)
  if (isCqlWord(token, 'from')) return true
  const isBeforeTable = isCqlName(cursor, peekCqlToken(cursor, 1)) && findClosestName(token!.text, ['from'])
  if (isBeforeTable || !isCqlName(cursor, token)) return failAtKeywords(cursor, ['FROM'], 'a column')
  return parseCommaSeparated(cursor, () => collect(cursor.query.targets, parseTarget(cursor)))
}

export function parseAssignments(cursor: QueryCursor): boolean {
  return parseCommaSeparated(cursor, () => collect(cursor.query.assignments, parseAssignment(cursor)))
}

function parseAssignment(cursor: QueryCursor): CqlAssignment | undefined {
  const target = parseTarget(cursor)
  if (!target) return undefined
  const parseValue = (operation: CqlAssignment['operation']) => {
    const value = parseCqlTerm(cursor)
    return value && { ...target, operation, value }
  }

  // `tags[0] = x` and `address.city = x` can only set a value.
  if (target.element || target.field) return expectCqlSymbol(cursor, '=') ? parseValue('set') : undefined
  if (consumeCqlSymbol(cursor, '+=')) return parseValue('add')
  if (consumeCqlSymbol(cursor, '-=')) return parseValue('subtract')
  if (!expectCqlSymbol(cursor, '=')) return undefined

  const sign = peekCqlToken(cursor, 1)
  // In `views = views -1`, the sign is part of the number.
  const hasSign = isCqlSymbol(sign, '+') || isCqlSymbol(sign, '-') || (sign?.kind === 'integer' && sign.text[0] === '-')
  if (hasSign && startsCqlColumn(cursor)) {
    if (!expectSameColumn(cursor, target)) return undefined
    return parseValue(!consumeCqlSymbol(cursor, '+') && consumeCqlSymbol(cursor, '-') ? 'subtract' : 'add')
  }

  // The column comes last in `tags = ['a'] + tags`, which prepends.
  const assignment = parseValue('set')
  if (!assignment || !startsCqlColumn(cursor, 1) || !consumeCqlSymbol(cursor, '+')) return assignment
  return expectSameColumn(cursor, target) ? { ...assignment, operation: 'prepend' } : undefined
}

function expectSameColumn(cursor: QueryCursor, { column }: CqlTarget): boolean {
  const operand = parseColumn(cursor)
  const note = 'a column cannot be computed from another column'
  return operand?.text === column.text || failCqlSyntax(cursor, { expected: 'the same column', note }, operand)
}
