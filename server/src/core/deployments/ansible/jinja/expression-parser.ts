/** Jinja's expressions, by its own order of operators. Whatever it would refuse, and what is too deep, has no tree. */
import { type Span, spanOf } from '../../../source/span.ts'
import { expressionTokens, type JinjaSource, type JinjaToken } from './expression-tokens.ts'
import type { Argument, BinaryOperator, Comparison, Expression } from './expression-tree.ts'
import { nothing, text, truth, type Value, whole } from './value.ts'

/** A tree without its place. */
type Bare = Expression extends infer Each ? (Each extends { span: Span } ? Omit<Each, 'span'> : never) : never

export interface TokenReader {
  readonly source: JinjaSource
  readonly tokens: readonly JinjaToken[]
  next: number
  depth: number
}

/** Caught where a whole expression or statement is read. */
export class Unreadable extends Error {}

const deepest = 60

export function tokenReader(source: JinjaSource, from: number, to: number): TokenReader | undefined {
  const tokens = expressionTokens(source.text, from, to)
  return tokens && { source, tokens, next: 0, depth: 0 }
}

/** The expression that a part of a text is; undefined where it is none. */
export function parseExpression(source: JinjaSource, from: number, to: number): Expression | undefined {
  const reader = tokenReader(source, from, to)
  return reader && readable(() => atEnd(reader, readTuple(reader)))
}

/** What a reading gives, or undefined where it cannot go on. */
export function readable<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof Unreadable) return undefined
    throw error
  }
}

export function atEnd<T>(reader: TokenReader, value: T): T {
  if (peek(reader).kind !== 'end') throw new Unreadable()
  return value
}

export const peek = (reader: TokenReader, ahead = 0): JinjaToken =>
  reader.tokens[reader.next + ahead] ?? reader.tokens.at(-1)!

export function take(reader: TokenReader): JinjaToken {
  const token = peek(reader)
  if (token.kind === 'end') throw new Unreadable()
  reader.next++
  return token
}

/** Whether this sign or word comes next. */
export function comes(reader: TokenReader, ...texts: readonly string[]): boolean {
  const { kind, text: written } = peek(reader)
  return (kind === 'operator' || kind === 'name') && texts.includes(written)
}

export function takeIf(reader: TokenReader, written: string): boolean {
  if (!comes(reader, written)) return false
  reader.next++
  return true
}

export function expect(reader: TokenReader, written: string): void {
  if (!takeIf(reader, written)) throw new Unreadable()
}

function placed(reader: TokenReader, start: number, bare: Bare): Expression {
  const end = reader.tokens[Math.max(0, reader.next - 1)]!.end
  return { ...bare, span: reader.source.spanOf(start, Math.max(start, end)) } as Expression
}

/** Several expressions with commas between them are a list. */
export function readTuple(reader: TokenReader, isEnd: () => boolean = () => false): Expression {
  const { start } = peek(reader)
  const first = readCondition(reader)
  if (!comes(reader, ',')) return first
  const items = [first]
  while (takeIf(reader, ',')) {
    if (peek(reader).kind === 'end' || comes(reader, ')') || isEnd()) break
    items.push(readCondition(reader))
  }
  return placed(reader, start, { kind: 'list', items })
}

export function readCondition(reader: TokenReader): Expression {
  if (++reader.depth > deepest) throw new Unreadable()
  const { start } = peek(reader)
  let then = readOr(reader)
  while (takeIf(reader, 'if')) {
    const test = readOr(reader)
    const otherwise = takeIf(reader, 'else') ? readCondition(reader) : undefined
    then = placed(reader, start, { kind: 'condition', test, then, otherwise })
  }
  reader.depth--
  return then
}

/** From the loosest to the tightest; `not` and comparisons stand between the first two and the others. */
const readOr = binaryLevel(['or'], reader => readAnd(reader))
const readAnd = binaryLevel(['and'], reader => readNot(reader))
const readSum = binaryLevel(['+', '-'], reader => readConcatenation(reader))
const readConcatenation = binaryLevel(['~'], reader => readProduct(reader))
const readProduct = binaryLevel(['*', '/', '//', '%'], reader => readPower(reader))
const readPower = binaryLevel(['**'], reader => readUnary(reader, true))

function binaryLevel(operators: readonly BinaryOperator[], operand: (reader: TokenReader) => Expression) {
  return (reader: TokenReader): Expression => {
    const { start } = peek(reader)
    let left = operand(reader)
    while (comes(reader, ...operators)) {
      const operator = take(reader).text as BinaryOperator
      left = placed(reader, start, { kind: 'binary', operator, left, right: operand(reader) })
    }
    return left
  }
}

function readNot(reader: TokenReader): Expression {
  const { start } = peek(reader)
  if (!takeIf(reader, 'not')) return readComparison(reader)
  if (++reader.depth > deepest) throw new Unreadable()
  const of = readNot(reader)
  reader.depth--
  return placed(reader, start, { kind: 'unary', operator: 'not', of })
}

const comparisons: readonly string[] = ['==', '!=', '<', '<=', '>', '>=', 'in']

function readComparison(reader: TokenReader): Expression {
  const { start } = peek(reader)
  const first = readSum(reader)
  const others: [Comparison, Expression][] = []
  for (;;) {
    if (comes(reader, ...comparisons)) {
      const operator = take(reader).text as Comparison
      others.push([operator, readSum(reader)])
    } else if (comes(reader, 'not') && peek(reader, 1).text === 'in') {
      reader.next += 2
      others.push(['not in', readSum(reader)])
    } else break
  }
  return others.length === 0 ? first : placed(reader, start, { kind: 'comparison', first, others })
}

function readUnary(reader: TokenReader, takesFilters: boolean): Expression {
  if (++reader.depth > deepest) throw new Unreadable()
  const { start } = peek(reader)
  const isSigned = comes(reader, '-', '+')
  const operator = isSigned && (take(reader).text as '-' | '+')
  const operand = operator
    ? placed(reader, start, { kind: 'unary', operator, of: readUnary(reader, false) })
    : readPrimary(reader)
  const whole = readPostfix(reader, operand, start)
  reader.depth--
  return takesFilters ? readFilters(reader, whole, start) : whole
}

const constants: { readonly [name: string]: (at: Span) => Value } = {
  true: at => truth(true, at),
  True: at => truth(true, at),
  false: at => truth(false, at),
  False: at => truth(false, at),
  none: () => nothing,
  None: () => nothing,
}

function readPrimary(reader: TokenReader): Expression {
  const token = take(reader)
  const { start, end } = token
  const at = reader.source.spanOf(start, end)
  const constant = (value: Value) => placed(reader, start, { kind: 'constant', value })
  switch (token.kind) {
    case 'name': {
      const known = Object.hasOwn(constants, token.text) ? constants[token.text] : undefined
      return known ? constant(known(at)) : placed(reader, start, { kind: 'name', name: token.text })
    }
    case 'text':
      return constant(readText(reader, token))
    case 'whole':
      return constant(whole(BigInt(token.text.replaceAll('_', '').toLowerCase()), at))
    case 'fraction':
      return constant({ kind: 'fraction', value: Number(token.text.replaceAll('_', '')), at })
  }
  if (token.text === '(') {
    if (takeIf(reader, ')')) return placed(reader, start, { kind: 'list', items: [] })
    const inner = readTuple(reader)
    expect(reader, ')')
    return inner
  }
  if (token.text === '[') return placed(reader, start, { kind: 'list', items: readItems(reader, ']', readCondition) })
  if (token.text !== '{') throw new Unreadable()
  const entries = readItems(reader, '}', inside => {
    const key = readCondition(inside)
    expect(inside, ':')
    return [key, readCondition(inside)] as const
  })
  return placed(reader, start, { kind: 'dictionary', entries })
}

/** Texts behind one another are one. */
function readText(reader: TokenReader, first: JinjaToken): Value {
  const parts = [first]
  while (peek(reader).kind === 'text') parts.push(take(reader))
  const last = parts.at(-1)!
  const at =
    parts.length === 1
      ? reader.source.spanOf(first.start + 1, first.end - 1)
      : reader.source.spanOf(first.start, last.end)
  return text(parts.map(part => unescaped(part.text.slice(1, -1))).join(''), at)
}

const escapes: { readonly [letter: string]: string } = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  f: '\f',
  v: '\v',
  a: '\x07',
  '\n': '',
}

function unescaped(written: string): string {
  if (!written.includes('\\')) return written
  return written.replace(/\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|[0-7]{1,3}|[\s\S])/g, (all, word: string) => {
    if (/^[xu]./.test(word)) return String.fromCharCode(Number.parseInt(word.slice(1), 16))
    if (/^[0-7]/.test(word)) return String.fromCharCode(Number.parseInt(word, 8))
    return /^[\\'"]$/.test(word) ? word : (escapes[word] ?? all)
  })
}

function readItems<T>(reader: TokenReader, close: string, read: (reader: TokenReader) => T): readonly T[] {
  const items: T[] = []
  while (!takeIf(reader, close)) {
    if (items.length > 0) expect(reader, ',')
    if (takeIf(reader, close)) break
    items.push(read(reader))
  }
  return items
}

/** `.name`, `[key]`, `(…)` behind an expression. */
function readPostfix(reader: TokenReader, first: Expression, start: number): Expression {
  let of = first
  for (;;) {
    if (takeIf(reader, '.')) {
      const token = take(reader)
      if (token.kind === 'name') of = placed(reader, start, { kind: 'attribute', of, name: token.text })
      else if (token.kind === 'whole') {
        const at = reader.source.spanOf(token.start, token.end)
        const key = placed(reader, token.start, { kind: 'constant', value: whole(BigInt(token.text), at) })
        of = placed(reader, start, { kind: 'item', of, key })
      } else throw new Unreadable()
    } else if (takeIf(reader, '[')) of = readSubscript(reader, of, start)
    else if (takeIf(reader, '('))
      of = placed(reader, start, { kind: 'call', of, arguments: readItems(reader, ')', readArgument) })
    else return of
  }
}

function readSubscript(reader: TokenReader, of: Expression, start: number): Expression {
  const bounds: (Expression | undefined)[] = []
  let colons = 0
  let bound: Expression | undefined
  while (!takeIf(reader, ']')) {
    if (takeIf(reader, ':')) {
      colons++
      bounds.push(bound)
      bound = undefined
    } else if (bound) throw new Unreadable()
    else bound = readCondition(reader)
  }
  if (colons === 0) {
    if (!bound) throw new Unreadable()
    return placed(reader, start, { kind: 'item', of, key: bound })
  }
  return placed(reader, start, { kind: 'slice', of, bounds: [...bounds, bound] })
}

function readArgument(reader: TokenReader): Argument {
  // `*list` and `**dictionary` are not followed.
  if (comes(reader, '*', '**')) throw new Unreadable()
  if (peek(reader).kind === 'name' && peek(reader, 1).text === '=' && peek(reader, 1).kind === 'operator') {
    const name = take(reader).text
    reader.next++
    return { name, value: readCondition(reader) }
  }
  return { value: readCondition(reader) }
}

/** `| filter`, `is test` and calls behind an expression. */
export function readFilters(reader: TokenReader, first: Expression, start: number): Expression {
  let of = first
  for (;;) {
    if (takeIf(reader, '|')) {
      const name = readDottedName(reader)
      const given = takeIf(reader, '(') ? readItems(reader, ')', readArgument) : []
      of = placed(reader, start, { kind: 'filter', of, name, arguments: given })
    } else if (takeIf(reader, 'is')) of = readTest(reader, of, start)
    else if (takeIf(reader, '('))
      of = placed(reader, start, { kind: 'call', of, arguments: readItems(reader, ')', readArgument) })
    else return of
  }
}

function readDottedName(reader: TokenReader): string {
  const first = take(reader)
  if (first.kind !== 'name') throw new Unreadable()
  let name = first.text
  while (takeIf(reader, '.')) name += `.${take(reader).text}`
  return name
}

function readTest(reader: TokenReader, of: Expression, start: number): Expression {
  const isNegated = takeIf(reader, 'not')
  const name = readDottedName(reader)
  const test = placed(reader, start, { kind: 'test', of, name, arguments: readTestArguments(reader) })
  return isNegated ? placed(reader, start, { kind: 'unary', operator: 'not', of: test }) : test
}

/** One argument needs no parentheses. */
function readTestArguments(reader: TokenReader): readonly Argument[] {
  if (takeIf(reader, '(')) return readItems(reader, ')', readArgument)
  const { kind } = peek(reader)
  const begins = kind === 'operator' ? comes(reader, '[', '{') : kind !== 'end'
  if (!begins || comes(reader, 'else', 'or', 'and', 'is', 'if', 'in', 'not')) return []
  const { start } = peek(reader)
  return [{ value: readPostfix(reader, readPrimary(reader), start) }]
}

/** Offsets of a file as places of its own. */
export function wholeFile(file: Span['file']): JinjaSource {
  return { text: file.text, spanOf: (start, end) => spanOf(file, start, end) }
}
