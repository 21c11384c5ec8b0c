/**
 * Follows a query from its string to the calls of its driver, through `prepare`, statement objects and the variables of
 * its file. It notes the values that each call writes out, and the targets of gocql's `Scan`.
 */
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { type Code, getText, joinTokens, listItems, readString, readValue, type TokenRange } from './call-arguments.ts'
import { listOwnUses, listValueReads, readDeclaration, resolveValue } from './constants.ts'
import type { Driver, QueryCall } from './driver-table.ts'
import { findAssignedName, findEnclosingCall, type ReceivingCall, toNameRange } from './receiving-calls.ts'

/** The span is the name of the function. */
export type DriverCall = { readonly span: Span } & (
  | ({
      readonly kind: 'send'
      /** `format`: the driver fills in `%s`. `cql`: Cassandra gets the text as it is. */
      readonly markers: 'format' | 'cql'
      /** Markers without a value stay unset. */
      readonly allowsFewer: boolean
    } & BoundValues)
  /** `parameters` are those of the method under Spring's `@Query`. */
  | { readonly kind: 'scan' | 'parameters'; readonly count: number }
)

/** All are undefined if the call does not write its values out. */
interface BoundValues {
  readonly count?: number | undefined
  readonly names?: readonly string[] | undefined
  /** For each value, whether it is written as a number or a UUID, which the Python driver does not quote. */
  readonly unquoted?: readonly boolean[]
}

interface Search {
  readonly code: Code & { readonly file: SourceFile }
  readonly driver: Driver
  readonly found: DriverCall[]
  /** The number of places that may still be visited. */
  budget: number
}

/** What an expression holds. A `query` is gocql's, and has been given its values. */
type Stage = 'text' | 'statement' | 'prepared' | 'query'

/** Returns undefined if commas do not show the items, as in `*rest`, `x for x, y in z` or `new Pair<A, B>()`. */
function listPlainItems(code: Search['code'], open: number): readonly TokenRange[] | undefined {
  const items = listItems(code, open)
  const isPlain = ({ first, end }: TokenRange) => {
    let text = ''
    for (let index = first; index < end; index = (code.closing.get(index) ?? index) + 1)
      text += ` ${getText(code, index)}`
    const isSpread = /\. \. \.|_ \*$/.test(text) || (text.startsWith(' *') && !code.file.path.endsWith('.go'))
    return !isSpread && !/<| (?:for|lambda) /.test(text) && /^[,)\]}]$/.test(getText(code, end))
  }
  return code.closing.has(open) && items.every(isPlain) ? items : undefined
}

const unquotedValuePattern = /^(?:-?\d|(?:uuid\.)?(?:int|float|len|uuid\d|UUID)\(.{0,200}\)$)/

/** Reads a list, a tuple or a dictionary, also under a name that is used nowhere else. */
function readCollection({ code, driver }: Search, written: TokenRange | undefined): BoundValues {
  if (!written) return { count: 0 }
  const isName = written.end === written.first + 1 && listOwnUses(code, written.first).length === 2
  const { first, end } = isName ? resolveValue(code, written) : written
  const items = code.closing.get(first) === end - 1 ? listPlainItems(code, first) : undefined
  if (!items) return {}
  // `(x)` is no tuple, and `x` may be a list.
  if (getText(code, first) === '(' && items[0]?.end === end - 1) return {}
  const isDictionary = getText(code, first) === '{'
  const unquoted = items.map(item => {
    const value = resolveValue(code, { ...item, first: item.first + (isDictionary ? 2 : 0) })
    return unquotedValuePattern.test(joinTokens(code, value))
  })
  if (!isDictionary) return { count: items.length, unquoted }
  const names = items.map(
    ({ first: key }) => readString(code, key) ?? (driver.family === 'node' ? getText(code, key) : ''),
  )
  return names.every(name => /^\w+$/.test(name)) ? { names, unquoted } : {}
}

const scalarTypePattern = /^(?:String|UUID|[iI]nt|Integer|[lL]ong|[dD]ouble|[bB]oolean|Instant|LocalDate|Date)$/

function readArguments({ code, driver }: Search, open: number, skipped: number): BoundValues {
  const values = listPlainItems(code, open)?.slice(skipped)
  if (values?.length !== 1) return { count: values?.length }
  const { first, end } = values[0]!
  // gocqlx takes the names of the values in their place.
  if (driver.family === 'go')
    return /gocqlx/.test(code.source) || /^(?:nil|\[|names)$/.test(getText(code, first)) ? {} : { count: 1 }
  // In Java, one argument may be an array or a map of all values.
  const isScalar = /^\d|^$/.test(getText(code, first)) || scalarTypePattern.test(readDeclaration(code, first) ?? '')
  return end === first + 1 && isScalar ? { count: 1 } : {}
}

/** Finds an argument by its position or by one of its keywords. */
function findArgument(code: Code, open: number, position: number, keyPattern: RegExp): TokenRange | undefined {
  const items = listItems(code, open)
  const hasKey = ({ first }: TokenRange) => /^[=:]$/.test(getText(code, first + 1))
  const named = items.find(item => keyPattern.test(getText(code, item.first)) && (hasKey(item) || position < 0))
  if (named) return hasKey(named) ? { ...named, first: named.first + 2 } : named
  return items[position] && !hasKey(items[position]) ? items[position] : undefined
}

const queryKeyPattern = /^(?:query|query_string|statement|value)$/
const valuesKeyPattern = /^(?:parameters|params|values)$/

function readValues(
  search: Search,
  { values }: Pick<QueryCall, 'values'>,
  open: number,
  position: number,
): BoundValues {
  if (values === 'arguments') return readArguments(search, open, position)
  if (values === undefined || !listPlainItems(search.code, open)) return {}
  return readCollection(search, findArgument(search.code, open, position, valuesKeyPattern))
}

const toSpan = ({ code: { file, tokens } }: Search, index: number): Span =>
  createSpan(file, tokens[index]!.start, tokens[index]!.end)

function addSend(search: Search, name: number, stage: Stage, values: BoundValues): void {
  const markers = stage !== 'prepared' && search.driver.formatsSimpleStatements ? 'format' : 'cql'
  search.found.push({ kind: 'send', span: toSpan(search, name), markers, allowsFewer: stage === 'prepared', ...values })
}

/** Lists the indexes of the methods in `.a().b()`. */
function listChain(code: Code, start: number): readonly number[] {
  const methods: number[] = []
  for (
    let dot = start;
    getText(code, dot) === '.' && code.closing.has(dot + 2) && methods.length < 20;
    dot = code.closing.get(dot + 2)! + 1
  )
    methods.push(dot + 1)
  return methods
}

/** gocql's `Bind` replaces the values of a query, until a method runs it. */
function mayBeBoundLater(code: Code, end: number, { count }: BoundValues): boolean {
  const chain = listChain(code, end).map(index => getText(code, index))
  if (chain.some(name => name.startsWith('Bind'))) return true
  return (
    !chain.some(name => /^(?:Exec|Iter|Scan|MapScan)/.test(name)) && (count === 0 || code.source.includes('.Bind('))
  )
}

function addParameters(search: Search, afterAnnotation: number): void {
  const { code } = search
  for (let index = afterAnnotation; index < afterAnnotation + 60; index = (code.closing.get(index) ?? index) + 1) {
    if (getText(code, index) !== '(' || getText(code, index - 1).startsWith('@')) continue
    search.found.push({ kind: 'parameters', span: toSpan(search, index - 1), count: listItems(code, index).length })
    return
  }
}

function followCall(search: Search, call: ReceivingCall, row: QueryCall, stage: Stage): void {
  const { code } = search
  const name = call.open - 1
  const result = { first: call.first, end: (code.closing.get(call.open) ?? call.open) + 1 }
  const values = readValues(search, row, call.open, (row.position ?? 0) + 1)
  switch (row.role) {
    case 'prepares':
      addSend(search, name, 'prepared', {})
      follow(search, result, 'prepared')
      break
    case 'wraps':
      if (values.count) addSend(search, name, stage, values)
      else follow(search, result, 'statement')
      break
    case 'sends':
      // A statement of Java holds its own values.
      addSend(search, name, stage, row.values === 'arguments' && stage !== 'text' ? {} : values)
      break
    case 'queries':
      addSend(search, name, stage, mayBeBoundLater(code, result.end, values) ? {} : values)
      follow(search, result, 'query')
      break
    case 'annotates':
      addParameters(search, result.end)
  }
}

function followMethod(search: Search, { first, end }: TokenRange, stage: Stage): void {
  const { code, driver } = search
  const [method, open] = [getText(code, end + 1), end + 2]
  if (stage === 'prepared' && method === 'bind')
    addSend(search, end + 1, stage, readValues(search, { values: driver.bindValues }, open, 0))
  if (stage !== 'query' || !code.closing.has(open)) return
  const targets = /^Scan(?:Context)?$/.test(method) ? listPlainItems(code, open) : undefined
  if (targets)
    search.found.push({
      kind: 'scan',
      span: toSpan(search, end + 1),
      count: targets.length - Number(method !== 'Scan'),
    })
  else follow(search, { first, end: code.closing.get(open)! + 1 }, stage)
}

function followArgument(search: Search, range: TokenRange, stage: Stage): void {
  const { code, driver } = search
  const open = code.enclosing[range.first]!
  const isAt = (position: number) => {
    const argument = findArgument(code, open, position, queryKeyPattern)
    return argument?.first === range.first && argument.end === range.end
  }

  if (getText(code, open) === '{') {
    // An entry of a batch in Node.js. Without `params`, it may be an object of the application.
    const values =
      driver.family === 'node' &&
      code.source.includes('.batch(') &&
      isAt(-1) &&
      findArgument(code, open, -1, /^params$/)
    if (values)
      addSend(
        search,
        values.first - (getText(code, values.first - 1) === ':' ? 2 : 0),
        stage,
        readCollection(search, values),
      )
    return
  }

  const call = findEnclosingCall(code, range.first)
  if (call?.open !== open) return
  const close = code.closing.get(open) ?? open
  const ending = joinTokens(code, { first: listItems(code, open).at(-1)?.first ?? close, end: close + 3 })
  const row = driver.calls.find(
    ({ name, sign, position = 0 }) => name.test(call.name) && sign?.test(ending) !== false && isAt(position),
  )
  if (row) followCall(search, call, row, stage)
}

function follow(search: Search, { first, end }: TokenRange, stage: Stage): void {
  const { code } = search
  if (search.budget-- <= 0) return
  const range = { first: first - Number(/^(?:new|await)$/.test(getText(code, first - 1))), end }
  const name = findAssignedName(code, range.first)
  if (getText(code, end) === '.') followMethod(search, range, stage)
  else if (name === undefined) followArgument(search, range, stage)
  else if (readValue(code, range.first).end === end)
    for (const use of listValueReads(code, name)) follow(search, toNameRange(code, use), stage)
}

/** `range` is the whole expression of the string. */
export function listDriverCalls(code: Search['code'], driver: Driver, range: TokenRange): readonly DriverCall[] {
  const search: Search = { code, driver, found: [], budget: 100 }
  follow(search, range, 'text')
  return search.found
}
