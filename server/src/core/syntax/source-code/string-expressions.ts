/**
 * Parser for string expressions in source code: literals, together with the text that is concatenated or appended to
 * them.
 *
 * Only code that directly follows a literal is considered. Variables are not resolved, and control flow ends an
 * expression.
 */
import type { ProgrammingLanguage } from './languages.ts'
import {
  type SourceCodeRange,
  type SourceCodeToken,
  type StringLiteralPart,
  tokenizeSourceCode,
} from './source-lexer.ts'

export interface SourceCodeString extends SourceCodeRange {
  readonly parts: readonly StringLiteralPart[]
  /** The function that receives the string, such as `logger.info`. Formatting functions are skipped. */
  readonly callee: string | undefined
  readonly isDocstring: boolean
}

interface Parser {
  readonly text: string
  readonly language: ProgrammingLanguage
  readonly tokens: readonly SourceCodeToken[]
  /** For each opening bracket, the index of its closing bracket. */
  readonly closing: ReadonlyMap<number, number>
  /** For each token, the index of the innermost open bracket, or -1. */
  readonly enclosing: readonly number[]
  index: number
  parts: StringLiteralPart[]
}

/** `isString` says whether the word at an index starts a string too, as a constant does. */
export function findSourceCodeStrings(
  text: string,
  language: ProgrammingLanguage,
  tokens = tokenizeSourceCode(text, language),
  isString: (index: number) => boolean = () => false,
): readonly SourceCodeString[] {
  const parser: Parser = { text, language, tokens, ...matchBrackets(tokens), index: 0, parts: [] }
  const expressions: SourceCodeString[] = []
  const consumed = new Set<number>()
  for (const [index, token] of tokens.entries()) {
    if (token.kind === 'symbol' || consumed.has((token.parts[0] ?? token).start)) continue
    if (token.kind === 'word' && !isString(index)) continue
    const expression = parseExpression(parser, index)
    for (const part of expression.parts) consumed.add(part.start)
    expressions.push(expression)
  }
  return expressions
}

/** Functions that print, log, throw or compare a string. They do not execute it. */
const nonExecutingCallees: readonly RegExp[] = [
  /(?:^|\.)_?(?:log|logger|logging|logrus|slog|console)\./i,
  /(?:^|\.)(?:f?print(?:f|ln)?|echo|log|panic|(?:trace|debug|info|warn|warning|error|fatal)(?:f|ln)?)$/i,
  /(?:^|\.)Log(?:Trace|Debug|Information|Warning|Error|Critical)$|(?:Exception|Error)$|^errors\./,
  /(?:^|\.)(?:assert\w{0,30}|expect|equals|equalsIgnoreCase|contains|includes|startsWith|indexOf|compile)$/i,
]

export function mayBeExecuted({ isDocstring, callee = '' }: Pick<SourceCodeString, 'isDocstring' | 'callee'>): boolean {
  return !isDocstring && !nonExecutingCallees.some(pattern => pattern.test(callee))
}

const isOpening = (text: string): boolean => text === '(' || text === '[' || text === '{'
const isClosing = (text: string): boolean => text === ')' || text === ']' || text === '}'

export function matchBrackets(tokens: readonly SourceCodeToken[]): Pick<Parser, 'closing' | 'enclosing'> {
  const closing = new Map<number, number>()
  const open: number[] = []
  const enclosing = tokens.map(({ text }, index) => {
    if (isClosing(text) && open.length > 0) closing.set(open.pop()!, index)
    const innermost = open.at(-1) ?? -1
    if (isOpening(text)) open.push(index)
    return innermost
  })
  return { closing, enclosing }
}

const getTokenText = ({ tokens }: Parser, index: number): string => tokens[index]?.text ?? ''

function parseExpression(parser: Parser, first: number): SourceCodeString {
  const { tokens, language, enclosing } = parser
  parser.index = first
  parser.parts = []
  parseConcatenation(parser)
  if (isJoinedList(parser, first)) parseListItems(parser)
  const callee = findCallee(parser, first)
  parseAppends(parser, findTarget(parser, first), callee)
  const { start, startsLine } = tokens[first]!
  return {
    start,
    end: tokens[parser.index - 1]!.end,
    parts: parser.parts,
    callee,
    isDocstring: language === 'python' && startsLine && enclosing[first] === -1,
  }
}

/** Parses `a + b + …` and Python's adjacent literals. */
function parseConcatenation(parser: Parser): void {
  const { tokens, language, enclosing } = parser
  parseOperand(parser)
  for (let token = tokens[parser.index]; token; token = tokens[parser.index]) {
    const isSameStatement = !token.startsLine || enclosing[parser.index] !== -1
    const isAdjacentLiteral = language === 'python' && token.kind === 'string' && isSameStatement
    if (token.text === '+') parser.index++
    else if (!isAdjacentLiteral) return
    parseOperand(parser)
  }
}

const isFormatMethod = (parser: Parser, dot: number): boolean =>
  /^(?:format|formatted|stripMargin|trimIndent)$/.test(getTokenText(parser, dot + 1))

/** A literal contributes its parts. Anything else, such as `config.name()` or `(a ? b : c)`, is one unknown part. */
function parseOperand(parser: Parser): void {
  const { tokens, index: start } = parser
  const first = tokens[start]
  if (!first || (first.kind === 'symbol' && !isOpening(first.text))) return
  // In `"IN (" + ",".join(markers)`, the comma is only a separator.
  const isSeparator =
    parser.parts.length > 0 && getTokenText(parser, start + 1) + getTokenText(parser, start + 2) === '.join'
  if (first.kind === 'string' && !isSeparator) {
    for (const part of first.parts) parser.parts.push(part)
    parser.index++
    // `"a {}".format(x) + "b"` continues after the call.
    if (isFormatMethod(parser, parser.index)) skipPostfix(parser)
    return
  }
  skipTokenOrGroup(parser)
  skipPostfix(parser)
  // In `FIND.format(x)`, the operand is `FIND`.
  const nameEnd = [1, 3].map(length => start + length).find(index => isFormatMethod(parser, index))
  const range = { start: first.start, end: tokens[Math.min(nameEnd ?? parser.index, parser.index) - 1]!.end }
  const isLineBreak = /(?:NewLine|lineSeparator\(\)|linesep|EOL)$/.test(parser.text.slice(range.end - 15, range.end))
  parser.parts.push(isLineBreak ? { kind: 'escape', value: '\n', ...range } : { kind: 'expression', ...range })
}

function skipTokenOrGroup(parser: Parser): void {
  parser.index = (parser.closing.get(parser.index) ?? parser.index) + 1
}

/** Skips member accesses, calls and subscripts. */
function skipPostfix(parser: Parser): void {
  const { tokens } = parser
  for (let token = tokens[parser.index]; token; token = tokens[parser.index]) {
    const isNullCheck = token.text === '!' || (token.text === '?' && getTokenText(parser, parser.index + 1) === '.')
    const isCallOrSubscript = (token.text === '(' || token.text === '[') && !token.startsLine
    if (token.text === '.' && tokens[parser.index + 1]?.kind === 'word') parser.index += 2
    else if (isNullCheck || isCallOrSubscript) skipTokenOrGroup(parser)
    else return
  }
}

/**
 * Returns whether a string is an item of a joined list: `[a, b].join(' ')`, `' '.join([a, b])` or `String.join(" ", a,
 * b)`.
 */
function isJoinedList(parser: Parser, first: number): boolean {
  const open = parser.enclosing[first]!
  const close = parser.closing.get(open)
  if (close === undefined) return false
  const isArgumentList = getTokenText(parser, open) === '(' && /^join$/i.test(getTokenText(parser, open - 1))
  const neighbors = [open - 2, close + 2].map(index => getTokenText(parser, index))
  return isArgumentList || neighbors.some(word => /^(?:join|mkString|joinToString)$/.test(word))
}

/**
 * Parses the remaining items of a joined list, assuming that the separator is whitespace. An item that starts a new
 * statement starts a new expression.
 */
function parseListItems(parser: Parser): void {
  for (let comma = parser.tokens[parser.index]; comma?.text === ','; comma = parser.tokens[parser.index]) {
    if (/^\s*(?:create|alter|drop|use|insert)\s/i.test(readLiteralStart(parser, parser.index + 1))) return
    parser.parts.push({ kind: 'escape', value: '\n', start: comma.start, end: comma.end })
    parser.index++
    parseConcatenation(parser)
  }
}

function readLiteralStart({ text, tokens }: Parser, index: number): string {
  const start = tokens[index]?.parts[0]?.start
  return start === undefined ? '' : text.slice(start, start + 40)
}

const maxNameTokens = 12

/** Returns the dotted name that ends at a token, such as `this.logger.info`. */
function readNameBefore(parser: Parser, last: number): string | undefined {
  const { tokens } = parser
  if (tokens[last]?.kind !== 'word') return undefined
  let name = tokens[last].text
  for (let i = last; i > last - maxNameTokens && getTokenText(parser, i - 1) === '.'; i -= 2) {
    if (tokens[i - 2]?.kind !== 'word') break
    name = `${tokens[i - 2]!.text}.${name}`
  }
  return name
}

export const formatFunctionPattern = /(?:^|\.)(?:format|Format|Sprintf|sprintf|dedent|_)$/
const maxWrappers = 3

function findCallee(parser: Parser, first: number): string | undefined {
  // Python 2 has a print statement.
  if (getTokenText(parser, first - 1) === 'print') return 'print'
  let open = parser.enclosing[first]!
  for (let wrappers = 0; wrappers <= maxWrappers && getTokenText(parser, open) === '('; wrappers++) {
    const name = readNameBefore(parser, open - 1)
    if (name !== undefined && !formatFunctionPattern.test(name)) return name
    open = parser.enclosing[open]!
  }
  return undefined
}

const appendMethodPattern = /^(?:append|appendLine|appendFormat|concat|WriteString)$/i

/** Returns the variable that holds the string: `query` in `query = "…"`, `query += "…"` and `query.append("…")`. */
function findTarget(parser: Parser, first: number): string | undefined {
  for (let i = first - 1; i > first - maxNameTokens && i > 0; i--) {
    const text = getTokenText(parser, i)
    if (text === ';' || text === ',' || text === '{' || text === '}') break
    const isAppendToVariable = appendMethodPattern.test(text) && parser.tokens[i - 2]?.kind === 'word'
    if (isAppendToVariable) return getTokenText(parser, i - 2)
    if (text === '=') return getTokenText(parser, parser.tokens[i - 1]!.kind === 'word' ? i - 1 : i - 2)
  }
  return undefined
}

/** Parses `.append(x)` calls chained to the string, and subsequent statements that append to its variable. */
function parseAppends(parser: Parser, target: string | undefined, firstCallee: string | undefined): void {
  let callee = firstCallee ?? ''
  for (;;) {
    const { end } = parser.tokens[parser.index - 1]!
    const next = findNextAppend(parser, target, callee)
    // `statements.append("CREATE …")` adds to a list, and not to the statement before it.
    if (
      !next ||
      (parser.language === 'python' &&
        next.method === 'append' &&
        /^\s*create\s/i.test(readLiteralStart(parser, next.operand)))
    )
      return
    if (/appendLine$/i.test(callee)) parser.parts.push({ kind: 'escape', value: '\n', start: end, end })
    callee = next.method
    parser.index = next.operand
    parseConcatenation(parser)
  }
}

interface Append {
  /** The index of the first token that is appended. */
  readonly operand: number
  /** Empty for `+=`. */
  readonly method: string
}

function findNextAppend(parser: Parser, target: string | undefined, callee: string): Append | undefined {
  const text = (index: number): string => getTokenText(parser, index)

  // Skips the rest of the current call or line of code, such as the `);` of `query.append("a");`.
  let i = parser.index
  if (text(i) === ',' && /appendFormat$/i.test(callee)) i = parser.closing.get(parser.enclosing[i]!) ?? i
  if (text(i) === ')') i++
  if (text(i) === ';') i++

  // The text continues with `.append(b)`, `query.append(b)`, `query += b` or `query = query + b`.
  const isTarget = target !== undefined && text(i) === target
  if (isTarget) i++
  if (text(i) === '.' && appendMethodPattern.test(text(i + 1)) && text(i + 2) === '(')
    return { operand: i + 3, method: text(i + 1) }
  if (isTarget && text(i) === '+' && text(i + 1) === '=') return { operand: i + 2, method: '' }
  if (isTarget && text(i) === '=' && text(i + 1) === target && text(i + 2) === '+')
    return { operand: i + 3, method: '' }
  return undefined
}
