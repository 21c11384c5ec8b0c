/**
 * Recursive-descent parser for Jinja expressions, with Jinja's operator precedence. An expression that Jinja would
 * reject, or that is nested too deeply, produces no tree.
 */
import { createSpan, type Span } from '../../../source/span.ts'
import type { ArgumentNode, BinaryOperator, ComparisonOperator, JinjaExpression } from './expression-ast.ts'
import { type JinjaSource, type JinjaToken, tokenizeJinjaExpression } from './expression-lexer.ts'
import { booleanValue, integerValue, type JinjaValue, noneValue, stringValue } from './value.ts'

/** An expression node without its span. */
type NodeWithoutSpan = JinjaExpression extends infer Variant
  ? Variant extends { span: Span }
    ? Omit<Variant, 'span'>
    : never
  : never

export interface TokenStream {
  readonly source: JinjaSource
  readonly tokens: readonly JinjaToken[]
  index: number
  depth: number
}

/** Thrown on a syntax error, and caught where a whole expression or statement is parsed. */
export class JinjaSyntaxError extends Error {}

const maxDepth = 60

export function createTokenStream(source: JinjaSource, from: number, to: number): TokenStream | undefined {
  const tokens = tokenizeJinjaExpression(source.text, from, to)
  return tokens && { source, tokens, index: 0, depth: 0 }
}

/** Parses a range of the source as an expression. Returns undefined if the range is not a valid expression. */
export function parseJinjaExpression(source: JinjaSource, from: number, to: number): JinjaExpression | undefined {
  const stream = createTokenStream(source, from, to)
  return stream && tryParse(() => expectEnd(stream, parseTuple(stream)))
}

/** Runs a parse function and returns its result, or undefined on a syntax error. */
export function tryParse<T>(parse: () => T): T | undefined {
  try {
    return parse()
  } catch (error) {
    if (error instanceof JinjaSyntaxError) return undefined
    throw error
  }
}

export function expectEnd<T>(stream: TokenStream, value: T): T {
  if (peekToken(stream).kind !== 'end') throw new JinjaSyntaxError()
  return value
}

export const peekToken = (stream: TokenStream, ahead = 0): JinjaToken =>
  stream.tokens[stream.index + ahead] ?? stream.tokens.at(-1)!

export function takeToken(stream: TokenStream): JinjaToken {
  const token = peekToken(stream)
  if (token.kind === 'end') throw new JinjaSyntaxError()
  stream.index++
  return token
}

/** Checks whether the next token is one of the given operators or keywords. */
export function isNextToken(stream: TokenStream, ...texts: readonly string[]): boolean {
  const { kind, text } = peekToken(stream)
  return (kind === 'operator' || kind === 'name') && texts.includes(text)
}

export function acceptToken(stream: TokenStream, text: string): boolean {
  if (!isNextToken(stream, text)) return false
  stream.index++
  return true
}

export function expectToken(stream: TokenStream, text: string): void {
  if (!acceptToken(stream, text)) throw new JinjaSyntaxError()
}

function finishNode(stream: TokenStream, start: number, node: NodeWithoutSpan): JinjaExpression {
  const end = stream.tokens[Math.max(0, stream.index - 1)]!.end
  return { ...node, span: stream.source.getSpan(start, Math.max(start, end)) } as JinjaExpression
}

/** Parses one expression, or several comma-separated expressions as a list. */
export function parseTuple(stream: TokenStream, isEnd: () => boolean = () => false): JinjaExpression {
  const { start } = peekToken(stream)
  const first = parseConditional(stream)
  if (!isNextToken(stream, ',')) return first
  const items = [first]
  while (acceptToken(stream, ',')) {
    if (peekToken(stream).kind === 'end' || isNextToken(stream, ')') || isEnd()) break
    items.push(parseConditional(stream))
  }
  return finishNode(stream, start, { kind: 'list', items })
}

export function parseConditional(stream: TokenStream): JinjaExpression {
  if (++stream.depth > maxDepth) throw new JinjaSyntaxError()
  const { start } = peekToken(stream)
  let then = parseOr(stream)
  while (acceptToken(stream, 'if')) {
    const test = parseOr(stream)
    const otherwise = acceptToken(stream, 'else') ? parseConditional(stream) : undefined
    then = finishNode(stream, start, { kind: 'condition', test, then, otherwise })
  }
  stream.depth--
  return then
}

/**
 * Binary operators from lowest to highest precedence. `not` and comparisons come between the first two levels and the
 * rest.
 */
const parseOr = createBinaryParser(['or'], stream => parseAnd(stream))
const parseAnd = createBinaryParser(['and'], stream => parseNot(stream))
const parseSum = createBinaryParser(['+', '-'], stream => parseConcatenation(stream))
const parseConcatenation = createBinaryParser(['~'], stream => parseProduct(stream))
const parseProduct = createBinaryParser(['*', '/', '//', '%'], stream => parsePower(stream))
const parsePower = createBinaryParser(['**'], stream => parseUnary(stream, true))

function createBinaryParser(
  operators: readonly BinaryOperator[],
  parseOperand: (stream: TokenStream) => JinjaExpression,
) {
  return (stream: TokenStream): JinjaExpression => {
    const { start } = peekToken(stream)
    let left = parseOperand(stream)
    while (isNextToken(stream, ...operators)) {
      const operator = takeToken(stream).text as BinaryOperator
      left = finishNode(stream, start, { kind: 'binary', operator, left, right: parseOperand(stream) })
    }
    return left
  }
}

function parseNot(stream: TokenStream): JinjaExpression {
  const { start } = peekToken(stream)
  if (!acceptToken(stream, 'not')) return parseComparison(stream)
  if (++stream.depth > maxDepth) throw new JinjaSyntaxError()
  const target = parseNot(stream)
  stream.depth--
  return finishNode(stream, start, { kind: 'unary', operator: 'not', target })
}

const comparisonOperators: readonly string[] = ['==', '!=', '<', '<=', '>', '>=', 'in']

function parseComparison(stream: TokenStream): JinjaExpression {
  const { start } = peekToken(stream)
  const first = parseSum(stream)
  const rest: [ComparisonOperator, JinjaExpression][] = []
  for (;;) {
    if (isNextToken(stream, ...comparisonOperators)) {
      const operator = takeToken(stream).text as ComparisonOperator
      rest.push([operator, parseSum(stream)])
    } else if (isNextToken(stream, 'not') && peekToken(stream, 1).text === 'in') {
      stream.index += 2
      rest.push(['not in', parseSum(stream)])
    } else break
  }
  return rest.length === 0 ? first : finishNode(stream, start, { kind: 'comparison', first, rest })
}

function parseUnary(stream: TokenStream, allowsFilters: boolean): JinjaExpression {
  if (++stream.depth > maxDepth) throw new JinjaSyntaxError()
  const { start } = peekToken(stream)
  const isSigned = isNextToken(stream, '-', '+')
  const operator = isSigned && (takeToken(stream).text as '-' | '+')
  const operand = operator
    ? finishNode(stream, start, { kind: 'unary', operator, target: parseUnary(stream, false) })
    : parsePrimary(stream)
  const expression = parsePostfix(stream, operand, start)
  stream.depth--
  return allowsFilters ? parseFilters(stream, expression, start) : expression
}

const constants: { readonly [name: string]: (span: Span) => JinjaValue } = {
  true: span => booleanValue(true, span),
  True: span => booleanValue(true, span),
  false: span => booleanValue(false, span),
  False: span => booleanValue(false, span),
  none: () => noneValue,
  None: () => noneValue,
}

function parsePrimary(stream: TokenStream): JinjaExpression {
  const token = takeToken(stream)
  const { start, end } = token
  const span = stream.source.getSpan(start, end)
  const constant = (value: JinjaValue) => finishNode(stream, start, { kind: 'constant', value })
  switch (token.kind) {
    case 'name': {
      const createConstant = Object.hasOwn(constants, token.text) ? constants[token.text] : undefined
      return createConstant
        ? constant(createConstant(span))
        : finishNode(stream, start, { kind: 'name', name: token.text })
    }
    case 'text':
      return constant(parseString(stream, token))
    case 'whole':
      return constant(integerValue(BigInt(token.text.replaceAll('_', '').toLowerCase()), span))
    case 'fraction':
      return constant({ kind: 'fraction', value: Number(token.text.replaceAll('_', '')), span })
  }
  if (token.text === '(') {
    if (acceptToken(stream, ')')) return finishNode(stream, start, { kind: 'list', items: [] })
    const inner = parseTuple(stream)
    expectToken(stream, ')')
    return inner
  }
  if (token.text === '[')
    return finishNode(stream, start, { kind: 'list', items: parseItems(stream, ']', parseConditional) })
  if (token.text !== '{') throw new JinjaSyntaxError()
  const entries = parseItems(stream, '}', stream => {
    const key = parseConditional(stream)
    expectToken(stream, ':')
    return [key, parseConditional(stream)] as const
  })
  return finishNode(stream, start, { kind: 'dictionary', entries })
}

/** Parses a string literal. Adjacent literals are concatenated. */
function parseString(stream: TokenStream, first: JinjaToken): JinjaValue {
  const parts = [first]
  while (peekToken(stream).kind === 'text') parts.push(takeToken(stream))
  const last = parts.at(-1)!
  const span =
    parts.length === 1
      ? stream.source.getSpan(first.start + 1, first.end - 1)
      : stream.source.getSpan(first.start, last.end)
  return stringValue(parts.map(part => unescapeString(part.text.slice(1, -1))).join(''), span)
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

function unescapeString(text: string): string {
  if (!text.includes('\\')) return text
  return text.replace(/\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|[0-7]{1,3}|[\s\S])/g, (match, sequence: string) => {
    if (/^[xu]./.test(sequence)) return String.fromCharCode(Number.parseInt(sequence.slice(1), 16))
    if (/^[0-7]/.test(sequence)) return String.fromCharCode(Number.parseInt(sequence, 8))
    return /^[\\'"]$/.test(sequence) ? sequence : (escapes[sequence] ?? match)
  })
}

function parseItems<T>(stream: TokenStream, close: string, parse: (stream: TokenStream) => T): readonly T[] {
  const items: T[] = []
  while (!acceptToken(stream, close)) {
    if (items.length > 0) expectToken(stream, ',')
    if (acceptToken(stream, close)) break
    items.push(parse(stream))
  }
  return items
}

/** Parses `.name`, `[key]` and `(…)` after an expression. */
function parsePostfix(stream: TokenStream, first: JinjaExpression, start: number): JinjaExpression {
  let target = first
  for (;;) {
    if (acceptToken(stream, '.')) {
      const token = takeToken(stream)
      if (token.kind === 'name') target = finishNode(stream, start, { kind: 'attribute', target, name: token.text })
      else if (token.kind === 'whole') {
        const span = stream.source.getSpan(token.start, token.end)
        const key = finishNode(stream, token.start, { kind: 'constant', value: integerValue(BigInt(token.text), span) })
        target = finishNode(stream, start, { kind: 'item', target, key })
      } else throw new JinjaSyntaxError()
    } else if (acceptToken(stream, '[')) target = parseSubscript(stream, target, start)
    else if (acceptToken(stream, '('))
      target = finishNode(stream, start, { kind: 'call', target, arguments: parseItems(stream, ')', parseArgument) })
    else return target
  }
}

function parseSubscript(stream: TokenStream, target: JinjaExpression, start: number): JinjaExpression {
  const bounds: (JinjaExpression | undefined)[] = []
  let colons = 0
  let bound: JinjaExpression | undefined
  while (!acceptToken(stream, ']')) {
    if (acceptToken(stream, ':')) {
      colons++
      bounds.push(bound)
      bound = undefined
    } else if (bound) throw new JinjaSyntaxError()
    else bound = parseConditional(stream)
  }
  if (colons === 0) {
    if (!bound) throw new JinjaSyntaxError()
    return finishNode(stream, start, { kind: 'item', target, key: bound })
  }
  return finishNode(stream, start, { kind: 'slice', target, bounds: [...bounds, bound] })
}

function parseArgument(stream: TokenStream): ArgumentNode {
  // Unpacking with `*list` and `**dictionary` is not supported.
  if (isNextToken(stream, '*', '**')) throw new JinjaSyntaxError()
  if (
    peekToken(stream).kind === 'name' &&
    peekToken(stream, 1).text === '=' &&
    peekToken(stream, 1).kind === 'operator'
  ) {
    const name = takeToken(stream).text
    stream.index++
    return { name, value: parseConditional(stream) }
  }
  return { value: parseConditional(stream) }
}

/** Parses `| filter`, `is test` and calls after an expression. */
export function parseFilters(stream: TokenStream, first: JinjaExpression, start: number): JinjaExpression {
  let target = first
  for (;;) {
    if (acceptToken(stream, '|')) {
      const name = parseDottedName(stream)
      const args = acceptToken(stream, '(') ? parseItems(stream, ')', parseArgument) : []
      target = finishNode(stream, start, { kind: 'filter', target, name, arguments: args })
    } else if (acceptToken(stream, 'is')) target = parseTest(stream, target, start)
    else if (acceptToken(stream, '('))
      target = finishNode(stream, start, { kind: 'call', target, arguments: parseItems(stream, ')', parseArgument) })
    else return target
  }
}

function parseDottedName(stream: TokenStream): string {
  const first = takeToken(stream)
  if (first.kind !== 'name') throw new JinjaSyntaxError()
  let name = first.text
  while (acceptToken(stream, '.')) name += `.${takeToken(stream).text}`
  return name
}

function parseTest(stream: TokenStream, target: JinjaExpression, start: number): JinjaExpression {
  const isNegated = acceptToken(stream, 'not')
  const name = parseDottedName(stream)
  const test = finishNode(stream, start, { kind: 'test', target, name, arguments: parseTestArguments(stream) })
  return isNegated ? finishNode(stream, start, { kind: 'unary', operator: 'not', target: test }) : test
}

/** A single argument needs no parentheses. */
function parseTestArguments(stream: TokenStream): readonly ArgumentNode[] {
  if (acceptToken(stream, '(')) return parseItems(stream, ')', parseArgument)
  const { kind } = peekToken(stream)
  const startsArgument = kind === 'operator' ? isNextToken(stream, '[', '{') : kind !== 'end'
  if (!startsArgument || isNextToken(stream, 'else', 'or', 'and', 'is', 'if', 'in', 'not')) return []
  const { start } = peekToken(stream)
  return [{ value: parsePostfix(stream, parsePrimary(stream), start) }]
}

/** Creates a Jinja source for a whole file, so that source offsets are file offsets. */
export function toJinjaSource(file: Span['file']): JinjaSource {
  return { text: file.text, getSpan: (start, end) => createSpan(file, start, end) }
}
