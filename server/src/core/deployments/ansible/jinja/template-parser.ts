/**
 * Parser for Jinja templates with Ansible's settings: the newline after a statement or comment is removed, and the
 * newline at the end of the template is kept. Never throws; text that cannot be parsed is left unchanged.
 */

import type { JinjaExpression } from './expression-ast.ts'
import type { JinjaSource } from './expression-lexer.ts'
import {
  acceptJinjaToken,
  createJinjaTokenStream,
  expectJinjaEnd,
  expectJinjaToken,
  isNextJinjaToken,
  JinjaSyntaxError,
  type JinjaTokenStream,
  parseJinjaConditional,
  parseJinjaExpression,
  parseJinjaFilters,
  parseJinjaTuple,
  peekJinjaToken,
  takeJinjaToken,
  tryParseJinja,
} from './expression-parser.ts'
import { findJinjaMutations } from './mutations.ts'
import type { JinjaIfBranch, JinjaStatement, JinjaTemplateRange } from './template-ast.ts'
import {
  defaultJinjaWhitespace,
  findNextJinjaTag,
  type JinjaTag,
  type JinjaTemplateOptions,
  type JinjaWhitespaceOptions,
  parseJinjaOptionsHeader,
} from './template-tags.ts'

interface TemplateParser {
  readonly source: JinjaSource
  readonly options: JinjaTemplateOptions
  offset: number
  depth: number
  /** The tag that ended the last body, for the caller that parses the enclosing statement. */
  closingTag: JinjaTag | undefined
}

const maxDepth = 50

/** Parses a template into its statements, in order. */
export function parseJinjaTemplate(
  source: JinjaSource,
  whitespace: JinjaWhitespaceOptions = defaultJinjaWhitespace,
): readonly JinjaStatement[] {
  const options = parseJinjaOptionsHeader(source.text, whitespace)
  const parser: TemplateParser = { source, options, offset: options.start, depth: 0, closingTag: undefined }
  const statements: JinjaStatement[] = []
  for (;;) {
    for (const statement of parseBody(parser)) statements.push(statement)
    const stray: JinjaTag | undefined = parser.closingTag
    if (!stray) return statements
    statements.push({ kind: 'other', assignedNames: [], start: stray.start, end: stray.nextStart })
  }
}

const closingKeywordPattern = /^(?:end\w*|else|elif)$/

/** Parses statements up to a closing tag, which is left in `closingTag`. */
function parseBody(parser: TemplateParser): readonly JinjaStatement[] {
  const { text } = parser.source
  const statements: JinjaStatement[] = []
  parser.closingTag = undefined
  for (;;) {
    const tag = findNextJinjaTag(text, parser.offset, parser.options)
    const dataEnd = tag ? tag.dataEnd : text.length
    if (dataEnd > parser.offset) statements.push({ kind: 'data', start: parser.offset, end: dataEnd })
    if (!tag) {
      parser.closingTag = undefined
      parser.offset = text.length
      return statements
    }
    parser.offset = tag.nextStart
    if (tag.kind === 'comment') continue
    if (tag.kind === 'raw') {
      statements.push({ kind: 'data', start: tag.contentStart, end: tag.contentEnd })
    } else if (tag.kind === 'output') {
      const expression = parseJinjaExpression(parser.source, tag.contentStart, tag.contentEnd)
      statements.push({ kind: 'output', expression, start: tag.start, end: tag.end })
    } else if (closingKeywordPattern.test(tag.keyword)) {
      parser.closingTag = tag
      return statements
    } else statements.push(parseStatement(parser, tag))
  }
}

function parseStatement(parser: TemplateParser, tag: JinjaTag): JinjaStatement {
  if (++parser.depth > maxDepth) {
    parser.offset = parser.source.text.length
    parser.depth--
    return { kind: 'other', assignedNames: [], start: tag.start, end: parser.offset }
  }
  const parse = Object.hasOwn(statementParsers, tag.keyword) ? statementParsers[tag.keyword] : undefined
  const statement = parse ? parse(parser, tag) : parseUnsupported(parser, tag)
  parser.depth--
  return statement
}

const statementParsers: { readonly [keyword: string]: (parser: TemplateParser, tag: JinjaTag) => JinjaStatement } = {
  if: parseIf,
  for: parseFor,
  set: parseSet,
}

const tokenizeTag = (parser: TemplateParser, tag: JinjaTag): JinjaTokenStream | undefined =>
  createJinjaTokenStream(parser.source, tag.contentStart, tag.contentEnd)

/** Returns the range up to and including the closing tag, or up to the end if there is no closing tag. */
const getBlockRange = (parser: TemplateParser, tag: JinjaTag, close: JinjaTag | undefined): JinjaTemplateRange => ({
  start: tag.start,
  end: close ? close.nextStart : parser.offset,
})

function parseIf(parser: TemplateParser, first: JinjaTag): JinjaStatement {
  const branches: JinjaIfBranch[] = []
  let tag: JinjaTag | undefined = first
  while (tag && tag.keyword !== 'endif') {
    const isElse: boolean = tag.keyword === 'else'
    const test = isElse ? undefined : parseJinjaExpression(parser.source, tag.contentStart, tag.contentEnd)
    if (!isElse && (!test || !/^(?:el)?if$/.test(tag.keyword))) return skipBlock(parser, first, tag)
    const body = parseBody(parser)
    branches.push({ tag: { start: tag.start, end: tag.nextStart }, test, body })
    tag = parser.closingTag
  }
  const range = getBlockRange(parser, first, tag)
  return { kind: 'if', branches, close: tag ? { start: tag.start, end: tag.nextStart } : range, ...range }
}

/** Skips a block whose opening tag cannot be parsed. The whole block is left unchanged. */
function skipBlock(parser: TemplateParser, first: JinjaTag, current: JinjaTag): JinjaStatement {
  const endKeyword = `end${first.keyword}`
  const assignedNames: string[] = []
  let close: JinjaTag | undefined = current
  while (close && close.keyword !== endKeyword) {
    assignedNames.push(...listJinjaAssignedNames(parseBody(parser)))
    close = parser.closingTag
  }
  return { kind: 'other', assignedNames, ...getBlockRange(parser, first, close) }
}

function parseFor(parser: TemplateParser, tag: JinjaTag): JinjaStatement {
  const stream = tokenizeTag(parser, tag)
  const head = stream && tryParseJinja(() => parseLoopHead(stream))
  if (!head) return skipBlock(parser, tag, tag)
  const body = parseBody(parser)
  let close = parser.closingTag
  let otherwise: readonly JinjaStatement[] = []
  if (close?.keyword === 'else') {
    otherwise = parseBody(parser)
    close = parser.closingTag
  }
  return { kind: 'for', ...head, body, otherwise, ...getBlockRange(parser, tag, close) }
}

interface LoopHead {
  readonly names: readonly string[]
  readonly iterable: JinjaExpression
  readonly filter: JinjaExpression | undefined
}

function parseLoopHead(stream: JinjaTokenStream): LoopHead {
  const names = parseNames(stream)
  expectJinjaToken(stream, 'in')
  const { start } = peekJinjaToken(stream)
  // Parsing a conditional expression here would consume the loop's own `if`.
  const iterable = parseJinjaFilters(stream, parseTupleWithoutIf(stream), start)
  const filter = acceptJinjaToken(stream, 'if') ? parseJinjaConditional(stream) : undefined
  return expectJinjaEnd(stream, { names, iterable, filter })
}

/** Parses the tokens before the loop's `if` as a separate expression. */
function parseTupleWithoutIf(stream: JinjaTokenStream): JinjaExpression {
  let depth = 0
  let end = stream.index
  for (; stream.tokens[end]!.kind !== 'end'; end++) {
    const { kind, text } = stream.tokens[end]!
    if (kind === 'operator' && '([{'.includes(text)) depth++
    else if (kind === 'operator' && ')]}'.includes(text)) depth--
    else if (depth === 0 && kind === 'name' && (text === 'if' || text === 'recursive')) break
  }
  const last = stream.tokens[end]!
  const tokens = [
    ...stream.tokens.slice(stream.index, end),
    { ...last, kind: 'end' as const, text: '', end: last.start },
  ]
  const inner: JinjaTokenStream = { source: stream.source, tokens, index: 0, depth: stream.depth }
  const tuple = expectJinjaEnd(inner, parseJinjaTuple(inner))
  stream.index = end
  return tuple
}

function parseNames(stream: JinjaTokenStream): readonly string[] {
  const isParenthesized = acceptJinjaToken(stream, '(')
  const names: string[] = []
  do {
    if (isNextJinjaToken(stream, 'in', ')')) break
    const token = takeJinjaToken(stream)
    if (token.kind !== 'name') throw new JinjaSyntaxError()
    names.push(token.text)
  } while (acceptJinjaToken(stream, ','))
  if (isParenthesized) expectJinjaToken(stream, ')')
  return names
}

function parseSet(parser: TemplateParser, tag: JinjaTag): JinjaStatement {
  const { start, nextStart: end } = tag
  const stream = tokenizeTag(parser, tag)
  const statement = stream && tryParseJinja(() => parseAssignment(stream))
  if (statement && statement.kind !== 'set-body') return { ...statement, start, end }
  const body = parseBody(parser)
  const range = getBlockRange(parser, tag, parser.closingTag)
  if (!statement) return { kind: 'other', assignedNames: listJinjaAssignedNames(body), ...range }
  return { ...statement, body, ...range }
}

type Assignment =
  | { readonly kind: 'set'; readonly names: readonly string[]; readonly value: JinjaExpression }
  | {
      readonly kind: 'set-attribute'
      readonly iterable: string
      readonly name: string
      readonly value: JinjaExpression
    }
  | { readonly kind: 'set-body'; readonly name: string }

function parseAssignment(stream: JinjaTokenStream): Assignment {
  if (peekJinjaToken(stream, 1).text === '.') {
    const target = takeJinjaToken(stream).text
    expectJinjaToken(stream, '.')
    const name = takeJinjaToken(stream).text
    expectJinjaToken(stream, '=')
    return expectJinjaEnd(stream, { kind: 'set-attribute', iterable: target, name, value: parseJinjaTuple(stream) })
  }
  const names = parseNames(stream)
  if (peekJinjaToken(stream).kind === 'end' && names.length === 1) return { kind: 'set-body', name: names[0]! }
  expectJinjaToken(stream, '=')
  return expectJinjaEnd(stream, { kind: 'set', names, value: parseJinjaTuple(stream) })
}

/** Parses an unsupported statement. A statement that has a body extends to its end tag. */
function parseUnsupported(parser: TemplateParser, tag: JinjaTag): JinjaStatement {
  const hasBody = ['macro', 'call', 'filter', 'block', 'with', 'autoescape', 'trans'].includes(tag.keyword)
  return hasBody
    ? skipBlock(parser, tag, tag)
    : { kind: 'other', assignedNames: [], start: tag.start, end: tag.nextStart }
}

const listMutatedNames = (expression: JinjaExpression | undefined): readonly string[] =>
  expression ? findJinjaMutations(expression).map(({ name }) => name) : []

/** Lists the variables that the statements may assign, including namespaces assigned through `namespace.name`. */
export function listJinjaAssignedNames(statements: readonly JinjaStatement[]): readonly string[] {
  return statements.flatMap(statement => {
    switch (statement.kind) {
      case 'set':
        return [...statement.names, ...listMutatedNames(statement.value)]
      case 'output':
        return listMutatedNames(statement.expression)
      case 'set-attribute':
        return [statement.iterable]
      case 'set-body':
        return [statement.name]
      case 'if':
        return statement.branches.flatMap(({ test, body }) => [
          ...listMutatedNames(test),
          ...listJinjaAssignedNames(body),
        ])
      case 'for':
        // Assignments in a loop are local to it, except for attributes of a namespace.
        return listJinjaAssignedNames([...statement.body, ...statement.otherwise])
      case 'other':
        return statement.assignedNames
      default:
        return []
    }
  })
}
