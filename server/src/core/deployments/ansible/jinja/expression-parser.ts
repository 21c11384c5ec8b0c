/**
 * Recursive-descent parser for Jinja expressions, with Jinja's operator precedence. An expression that Jinja would
 * reject, or that is nested too deeply, produces no tree.
 */
import { createSpan, type Span } from '../../../source/span.ts'
import type { JinjaArgument, JinjaBinaryOperator, JinjaComparisonOperator, JinjaExpression } from './expression-ast.ts'
import { type JinjaSource, type JinjaToken, tokenizeJinjaExpression } from './expression-lexer.ts'
import { createJinjaInteger, createJinjaString, type JinjaValue, jinjaBooleanValue, jinjaNoneValue } from './value.ts'

/** An expression node without its span. */
type NodeWithoutSpan = JinjaExpression extends infer Variant
  ? Variant extends { span: Span }
    ? Omit<Variant, 'span'>
    : never
  : never

export interface JinjaTokenStream {
  readonly source: JinjaSource
  readonly tokens: readonly JinjaToken[]
  index: number
  depth: number
}

/** Thrown on a syntax error, and caught where a whole expression or statement is parsed. */
export class JinjaSyntaxError extends Error {}

const maxDepth = 60

export function createJinjaTokenStream(source: JinjaSource, from: number, to: number): JinjaTokenStream | undefined {
  const tokens = tokenizeJinjaExpression(source.text, from, to)
  return tokens && { source, tokens, index: 0, depth: 0 }
}

/** Parses a range of the source as an expression. Returns undefined if the range is not a valid expression. */
export function parseJinjaExpression(source: JinjaSource, from: number, to: number): JinjaExpression | undefined {
  const stream = createJinjaTokenStream(source, from, to)
  return stream && tryParseJinja(() => expectJinjaEnd(stream, parseJinjaTuple(stream)))
}

/** Runs a parse function and returns its result, or undefined on a syntax error. */
export function tryParseJinja<T>(parse: () => T): T | undefined {
  try {
    return parse()
  } catch (error) {
    if (error instanceof JinjaSyntaxError) return undefined
    throw error
  }
}

export function expectJinjaEnd<T>(stream: JinjaTokenStream, value: T): T {
  if (peekJinjaToken(stream).kind !== 'end') throw new JinjaSyntaxError()
  return value
}

export const peekJinjaToken = (stream: JinjaTokenStream, ahead = 0): JinjaToken =>
  stream.tokens[stream.index + ahead] ?? stream.tokens.at(-1)!

export function takeJinjaToken(stream: JinjaTokenStream): JinjaToken {
  const token = peekJinjaToken(stream)
  if (token.kind === 'end') throw new JinjaSyntaxError()
  stream.index++
  return token
}

/** Checks whether the next token is one of the given operators or keywords. */
export function isNextJinjaToken(stream: JinjaTokenStream, ...texts: readonly string[]): boolean {
  const { kind, text } = peekJinjaToken(stream)
  return (kind === 'operator' || kind === 'name') && texts.includes(text)
}

export function acceptJinjaToken(stream: JinjaTokenStream, text: string): boolean {
  if (!isNextJinjaToken(stream, text)) return false
  stream.index++
  return true
}

export function expectJinjaToken(stream: JinjaTokenStream, text: string): void {
  if (!acceptJinjaToken(stream, text)) throw new JinjaSyntaxError()
}

function finishNode(stream: JinjaTokenStream, start: number, node: NodeWithoutSpan): JinjaExpression {
  const end = stream.tokens[Math.max(0, stream.index - 1)]!.end
  return { ...node, span: stream.source.getSpan(start, Math.max(start, end)) } as JinjaExpression
}

/** Parses one expression, or several comma-separated expressions as a list. */
export function parseJinjaTuple(stream: JinjaTokenStream, isEnd: () => boolean = () => false): JinjaExpression {
  const { start } = peekJinjaToken(stream)
  const first = parseJinjaConditional(stream)
  if (!isNextJinjaToken(stream, ',')) return first
  const items = [first]
  while (acceptJinjaToken(stream, ',')) {
    if (peekJinjaToken(stream).kind === 'end' || isNextJinjaToken(stream, ')') || isEnd()) break
    items.push(parseJinjaConditional(stream))
  }
  return finishNode(stream, start, { kind: 'list', items })
}

export function parseJinjaConditional(stream: JinjaTokenStream): JinjaExpression {
  if (++stream.depth > maxDepth) throw new JinjaSyntaxError()
  const { start } = peekJinjaToken(stream)
  let then = parseOr(stream)
  while (acceptJinjaToken(stream, 'if')) {
    const test = parseOr(stream)
    const otherwise = acceptJinjaToken(stream, 'else') ? parseJinjaConditional(stream) : undefined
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
  operators: readonly JinjaBinaryOperator[],
  parseOperand: (stream: JinjaTokenStream) => JinjaExpression,
) {
  return (stream: JinjaTokenStream): JinjaExpression => {
    const { start } = peekJinjaToken(stream)
    let left = parseOperand(stream)
    while (isNextJinjaToken(stream, ...operators)) {
      const operator = takeJinjaToken(stream).text as JinjaBinaryOperator
      left = finishNode(stream, start, { kind: 'binary', operator, left, right: parseOperand(stream) })
    }
    return left
  }
}

function parseNot(stream: JinjaTokenStream): JinjaExpression {
  const { start } = peekJinjaToken(stream)
  if (!acceptJinjaToken(stream, 'not')) return parseComparison(stream)
  if (++stream.depth > maxDepth) throw new JinjaSyntaxError()
  const target = parseNot(stream)
  stream.depth--
  return finishNode(stream, start, { kind: 'unary', operator: 'not', target })
}

const comparisonOperators: readonly string[] = ['==', '!=', '<', '<=', '>', '>=', 'in']

function parseComparison(stream: JinjaTokenStream): JinjaExpression {
  const { start } = peekJinjaToken(stream)
  const first = parseSum(stream)
  const rest: [JinjaComparisonOperator, JinjaExpression][] = []
  for (;;) {
    if (isNextJinjaToken(stream, ...comparisonOperators)) {
      const operator = takeJinjaToken(stream).text as JinjaComparisonOperator
      rest.push([operator, parseSum(stream)])
    } else if (isNextJinjaToken(stream, 'not') && peekJinjaToken(stream, 1).text === 'in') {
      stream.index += 2
      rest.push(['not in', parseSum(stream)])
    } else break
  }
  return rest.length === 0 ? first : finishNode(stream, start, { kind: 'comparison', first, rest })
}

function parseUnary(stream: JinjaTokenStream, allowsFilters: boolean): JinjaExpression {
  if (++stream.depth > maxDepth) throw new JinjaSyntaxError()
  const { start } = peekJinjaToken(stream)
  const isSigned = isNextJinjaToken(stream, '-', '+')
  const operator = isSigned && (takeJinjaToken(stream).text as '-' | '+')
  const operand = operator
    ? finishNode(stream, start, { kind: 'unary', operator, target: parseUnary(stream, false) })
    : parsePrimary(stream)
  const expression = parsePostfix(stream, operand, start)
  stream.depth--
  return allowsFilters ? parseJinjaFilters(stream, expression, start) : expression
}

const constants: { readonly [name: string]: (span: Span) => JinjaValue } = {
  true: span => jinjaBooleanValue(true, span),
  True: span => jinjaBooleanValue(true, span),
  false: span => jinjaBooleanValue(false, span),
  False: span => jinjaBooleanValue(false, span),
  none: () => jinjaNoneValue,
  None: () => jinjaNoneValue,
}

function parsePrimary(stream: JinjaTokenStream): JinjaExpression {
  const token = takeJinjaToken(stream)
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
      return constant(createJinjaInteger(BigInt(token.text.replaceAll('_', '').toLowerCase()), span))
    case 'fraction':
      return constant({ kind: 'fraction', value: Number(token.text.replaceAll('_', '')), span })
  }

  if (token.text === '(') {
    if (acceptJinjaToken(stream, ')')) return finishNode(stream, start, { kind: 'list', items: [] })
    const inner = parseJinjaTuple(stream)
    expectJinjaToken(stream, ')')
    return inner
  }
  if (token.text === '[')
    return finishNode(stream, start, { kind: 'list', items: parseItems(stream, ']', parseJinjaConditional) })

  if (token.text !== '{') throw new JinjaSyntaxError()
  const entries = parseItems(stream, '}', stream => {
    const key = parseJinjaConditional(stream)
    expectJinjaToken(stream, ':')
    return [key, parseJinjaConditional(stream)] as const
  })
  return finishNode(stream, start, { kind: 'dictionary', entries })
}

/** Parses a string literal. Adjacent literals are concatenated. */
function parseString(stream: JinjaTokenStream, first: JinjaToken): JinjaValue {
  const parts = [first]
  while (peekJinjaToken(stream).kind === 'text') parts.push(takeJinjaToken(stream))
  const last = parts.at(-1)!
  const span =
    parts.length === 1
      ? stream.source.getSpan(first.start + 1, first.end - 1)
      : stream.source.getSpan(first.start, last.end)
  return createJinjaString(parts.map(part => unescapeString(part.text.slice(1, -1))).join(''), span)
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

function parseItems<T>(stream: JinjaTokenStream, close: string, parse: (stream: JinjaTokenStream) => T): readonly T[] {
  const items: T[] = []
  while (!acceptJinjaToken(stream, close)) {
    if (items.length > 0) expectJinjaToken(stream, ',')
    if (acceptJinjaToken(stream, close)) break
    items.push(parse(stream))
  }
  return items
}

/** Parses `.name`, `[key]` and `(…)` after an expression. */
function parsePostfix(stream: JinjaTokenStream, first: JinjaExpression, start: number): JinjaExpression {
  let target = first
  for (;;) {
    if (acceptJinjaToken(stream, '.')) {
      const token = takeJinjaToken(stream)
      if (token.kind === 'name') target = finishNode(stream, start, { kind: 'attribute', target, name: token.text })
      else if (token.kind === 'whole') {
        const span = stream.source.getSpan(token.start, token.end)
        const key = finishNode(stream, token.start, {
          kind: 'constant',
          value: createJinjaInteger(BigInt(token.text), span),
        })
        target = finishNode(stream, start, { kind: 'item', target, key })
      } else throw new JinjaSyntaxError()
    } else if (acceptJinjaToken(stream, '[')) target = parseSubscript(stream, target, start)
    else if (acceptJinjaToken(stream, '('))
      target = finishNode(stream, start, { kind: 'call', target, arguments: parseItems(stream, ')', parseArgument) })
    else return target
  }
}

function parseSubscript(stream: JinjaTokenStream, target: JinjaExpression, start: number): JinjaExpression {
  const bounds: (JinjaExpression | undefined)[] = []
  let colons = 0
  let bound: JinjaExpression | undefined
  while (!acceptJinjaToken(stream, ']')) {
    if (acceptJinjaToken(stream, ':')) {
      colons++
      bounds.push(bound)
      bound = undefined
    } else if (bound) throw new JinjaSyntaxError()
    else bound = parseJinjaConditional(stream)
  }
  if (colons === 0) {
    if (!bound) throw new JinjaSyntaxError()
    return finishNode(stream, start, { kind: 'item', target, key: bound })
  }
  return finishNode(stream, start, { kind: 'slice', target, bounds: [...bounds, bound] })
}

function parseArgument(stream: JinjaTokenStream): JinjaArgument {
  // Unpacking with `*list` and `**dictionary` is not supported.
  if (isNextJinjaToken(stream, '*', '**')) throw new JinjaSyntaxError()
  if (
    peekJinjaToken(stream).kind === 'name' &&
    peekJinjaToken(stream, 1).text === '=' &&
    peekJinjaToken(stream, 1).kind === 'operator'
  ) {
    const name = takeJinjaToken(stream).text
    stream.index++
    return { name, value: parseJinjaConditional(stream) }
  }
  return { value: parseJinjaConditional(stream) }
}

/** Parses `| filter`, `is test` and calls after an expression. */
export function parseJinjaFilters(stream: JinjaTokenStream, first: JinjaExpression, start: number): JinjaExpression {
  let target = first
  for (;;) {
    if (acceptJinjaToken(stream, '|')) {
      const name = parseDottedName(stream)
      const args = acceptJinjaToken(stream, '(') ? parseItems(stream, ')', parseArgument) : []
      target = finishNode(stream, start, { kind: 'filter', target, name, arguments: args })
    } else if (acceptJinjaToken(stream, 'is')) target = parseTest(stream, target, start)
    else if (acceptJinjaToken(stream, '('))
      target = finishNode(stream, start, { kind: 'call', target, arguments: parseItems(stream, ')', parseArgument) })
    else return target
  }
}

function parseDottedName(stream: JinjaTokenStream): string {
  const first = takeJinjaToken(stream)
  if (first.kind !== 'name') throw new JinjaSyntaxError()
  let name = first.text
  while (acceptJinjaToken(stream, '.')) name += `.${takeJinjaToken(stream).text}`
  return name
}

function parseTest(stream: JinjaTokenStream, target: JinjaExpression, start: number): JinjaExpression {
  const isNegated = acceptJinjaToken(stream, 'not')
  const name = parseDottedName(stream)
  const test = finishNode(stream, start, { kind: 'test', target, name, arguments: parseTestArguments(stream) })
  return isNegated ? finishNode(stream, start, { kind: 'unary', operator: 'not', target: test }) : test
}

/** A single argument needs no parentheses. */
function parseTestArguments(stream: JinjaTokenStream): readonly JinjaArgument[] {
  if (acceptJinjaToken(stream, '(')) return parseItems(stream, ')', parseArgument)
  const { kind } = peekJinjaToken(stream)
  const startsArgument = kind === 'operator' ? isNextJinjaToken(stream, '[', '{') : kind !== 'end'
  if (!startsArgument || isNextJinjaToken(stream, 'else', 'or', 'and', 'is', 'if', 'in', 'not')) return []
  const { start } = peekJinjaToken(stream)
  return [{ value: parsePostfix(stream, parsePrimary(stream), start) }]
}

/** Creates a Jinja source for a whole file, so that source offsets are file offsets. */
export function toJinjaSource(file: Span['file']): JinjaSource {
  return { text: file.text, getSpan: (start, end) => createSpan(file, start, end) }
}
