/**
 * Lays out one valid schema statement, much as DESCRIBE prints it: a line for each column and each option. Where both
 * forms read well, as with a map or a single option, the author's line break decides. Long lines are not wrapped.
 */

import { isCqlSymbol, isCqlWord } from '../../syntax/cql/cursor.ts'
import type { CqlComment, CqlToken } from '../../syntax/cql/lexer.ts'
import { getCqlBracketGroupEnd, isCqlClosingBracket, isCqlOpeningBracket } from '../../syntax/cql/token-tree.ts'
import type { TracedStatement } from '../../validation/cql/grammar/trace-statement.ts'

export interface LayoutStyle {
  /** One level of indentation. */
  readonly indent: string
  readonly lineBreak: string
}

interface Statement {
  /** The text of the whole file. */
  readonly text: string
  readonly tokens: readonly CqlToken[]
  readonly comments: readonly CqlComment[]
  readonly trace: TracedStatement
}

/** The source between two tokens. */
interface Trivia {
  readonly start: number
  readonly end: number
  readonly comments: readonly CqlComment[]
}

/** The white space that a token should have before it. */
interface Gap {
  readonly kind: 'none' | 'space' | 'line'
  /** The indentation if the token starts a line, which a comment can force. */
  readonly level: number
  /** The indentation of the comments on the lines before it. */
  readonly commentLevel: number
}

/** A pair of brackets that is open. */
interface Group {
  /** `type` is the `<>` of a type, and `map` the `{}` of an option. */
  readonly kind: 'type' | 'map' | 'other'
  /** Each of its items has a line. */
  readonly isBlock: boolean
  /** The indentation of its closing bracket. */
  readonly level: number
}

export function layOutStatement(statement: Statement, style: LayoutStyle): string {
  const { text, tokens, comments, trace } = statement
  const gaps = planGaps(statement)

  let result = ''
  let nextComment = 0
  let isAfterLeadingComma = false
  for (const [index, token] of tokens.entries()) {
    const first = nextComment
    while ((comments[nextComment]?.start ?? token.start) < token.start) nextComment++

    // A comma cannot move before the comment that ends the line above, so it leads the next column instead.
    const planned = gaps[index]!
    const joinsComma = isAfterLeadingComma && first === nextComment && !isCqlClosingBracket(token)
    const gap: Gap = joinsComma ? { ...planned, kind: 'space' } : planned
    const start = tokens[index - 1]?.end ?? token.start
    const space = printGap(text, { start, end: token.start, comments: comments.slice(first, nextComment) }, gap, style)
    isAfterLeadingComma = isCqlSymbol(token, ',') && space.includes('\n')

    const source = text.slice(token.start, token.end)
    result += space + (trace.keywords.has(index) ? source.toUpperCase() : source)
  }
  return result
}

const countLineBreaks = (text: string, start: number, end: number): number =>
  text.slice(start, end).split('\n').length - 1

/** Prints what lies between two tokens. A comment stays at the end of its line, or on a line of its own. */
function printGap(
  text: string,
  { comments, ...between }: Trivia,
  gap: Gap,
  { indent, lineBreak }: LayoutStyle,
): string {
  // One empty line is kept, because it groups columns.
  const startLine = (breaks: number, level: number) => lineBreak.repeat(breaks > 1 ? 2 : 1) + indent.repeat(level)

  let result = ''
  let offset = between.start
  let mustBreak = false
  for (const { start, end } of comments) {
    const breaks = countLineBreaks(text, offset, start)
    const isLineComment = text[start + 1] !== '*'
    result += breaks > 0 || mustBreak ? startLine(breaks, gap.commentLevel) : ' '

    // The range of a line comment includes the character that ends the line.
    offset = isLineComment ? end - 1 : end
    result += text.slice(start, offset)
    mustBreak = isLineComment
  }

  // After the last comment comes the white space that the token wants. But a token that followed a block comment on a
  // later line stays beside it, and one that stood below a comment stays below it.
  const breaks = countLineBreaks(text, offset, between.end)
  const isOnCommentLine = comments.length > 0 && breaks === 0 && !mustBreak
  if (isOnCommentLine && result.includes(lineBreak)) return `${result} `
  if (gap.kind === 'line' || mustBreak || (comments.length > 0 && breaks > 0))
    return result + startLine(gap.commentLevel === gap.level && gap.kind === 'line' ? breaks : 1, gap.level)
  return gap.kind === 'space' ? `${result} ` : result
}

/** Decides the white space before each token, without regard to comments. */
function planGaps(statement: Statement): readonly Gap[] {
  const { tokens, trace } = statement
  const groups: Group[] = []
  let lineLevel = 0

  return tokens.map((token, index) => {
    const opensType = isCqlSymbol(token, '<') && trace.slots.get(index - 1) === 'type'
    if (opensType) groups.push({ kind: 'type', isBlock: false, level: groups.at(-1)?.level ?? 0 })

    const group = groups.at(-1)
    const gap = planGap(statement, index, group)
    if (gap.kind === 'line') lineLevel = gap.level

    if (isCqlOpeningBracket(token)) groups.push(openGroup(statement, index, lineLevel))
    else if (isCqlClosingBracket(token) || (group?.kind === 'type' && isCqlSymbol(token, '>'))) groups.pop()
    return gap
  })
}

function planGap(statement: Statement, index: number, group: Group | undefined): Gap {
  const [previous, token] = [statement.tokens[index - 1], statement.tokens[index]!]
  const inner = (group?.level ?? 0) + 1

  if (group?.isBlock) {
    if (isCqlClosingBracket(token)) return { kind: 'line', level: group.level, commentLevel: inner }
    const startsItem = !isCqlSymbol(token, ',') && (isCqlSymbol(previous, ',') || isCqlOpeningBracket(previous!))
    if (startsItem) return { kind: 'line', level: inner, commentLevel: inner }
  }

  const level = group ? undefined : findClauseLevel(statement, index)
  if (level !== undefined) return { kind: 'line', level, commentLevel: level }
  return { kind: hasSpaceBefore(statement, index, group?.kind) ? 'space' : 'none', level: inner, commentLevel: inner }
}

function openGroup({ text, tokens, trace }: Statement, index: number, level: number): Group {
  const token = tokens[index]!
  if (isCqlSymbol(token, '{') && isCqlSymbol(tokens[index - 1], '=')) {
    const isOption = trace.slots.get(index) === 'option-value' || trace.keywords.has(index - 2)
    const end = getCqlBracketGroupEnd(tokens, index)
    const isBlock = end > index + 2 && countLineBreaks(text, token.end, tokens[end - 1]!.start) > 0
    if (isOption) return { kind: 'map', isBlock, level }
  }

  const next = trace.slots.get(index + 1)
  const isBlock = next === 'new-name' || next === 'added-column' || isCqlWord(tokens[index + 1], 'primary')
  return { kind: 'other', isBlock, level }
}

/** These start a line only if they did before. */
const optionalClauses: ReadonlySet<string> = new Set(['with', 'on', 'using', 'add', 'drop', 'rename', 'alter', 'and'])
const viewClauseLevels: ReadonlyMap<string, number> = new Map(
  Object.entries({ select: 1, from: 1, where: 1, and: 2, primary: 1, with: 1 }),
)

/** Returns the indentation of a token outside brackets if it starts a line. */
function findClauseLevel({ text, tokens, trace }: Statement, index: number): number | undefined {
  if (index === 0 || !trace.keywords.has(index)) return undefined

  const word = tokens[index]!.text
  const isCreate = isCqlWord(tokens[0], 'create')
  const isOption = (at: number) =>
    trace.slots.get(at) === 'option' || (trace.keywords.has(at) && isCqlWord(tokens[at], 'clustering', 'compact'))

  // Each further option starts a line. The AND of a view's WHERE clause is indented deeper, by the table of its
  // clauses.
  if (word === 'and' && isOption(index + 1)) return 1
  if (isCreate && trace.objectKind === 'view') return viewClauseLevels.get(word)

  if (word === 'with' && isOption(index + 1)) {
    // The first option of a table follows the parenthesis that closes its columns.
    if (isCqlSymbol(tokens[index - 1], ')')) return undefined
    if (tokens.some((token, at) => at > index && isCqlWord(token, 'and'))) return 1
  }

  // Any other clause starts a line only if the author put it on one.
  const wasAtLineStart = countLineBreaks(text, tokens[index - 1]!.end, tokens[index]!.start) > 0
  return wasAtLineStart && optionalClauses.has(word) ? 1 : undefined
}

const isAmong = ({ kind, text }: CqlToken, symbols: string): boolean => kind === 'symbol' && symbols.includes(text)

function hasSpaceBefore({ tokens, trace }: Statement, index: number, inside: Group['kind'] | undefined): boolean {
  const [previous, token] = [tokens[index - 1], tokens[index]!]
  if (!previous) return false

  // Punctuation decides first, as in `map<text, int>` and `{'class': 'SimpleStrategy'}`.
  if (isAmong(token, ',;)]:') || isAmong(previous, '([')) return false
  if (inside === 'type' && (isAmong(token, '<>') || isAmong(previous, '<'))) return false
  if (inside === 'map' && (isAmong(token, '}') || isAmong(previous, '{'))) return false
  if (isAmong(token, '=') || isAmong(previous, ',:=')) return true

  // The dot of `shop.orders` follows a name, which has a slot.
  const isQualifierDot = (at: number) => isAmong(tokens[at]!, '.') && trace.slots.has(at - 1)
  if (isQualifierDot(index) || isQualifierDot(index - 1)) return false

  // `KEYS(tags)` is written like a call, but `ON users (tags)` and `PRIMARY KEY (id)` are not.
  const next = trace.slots.get(index + 1)
  const opensList = isAmong(token, '(') && (next !== undefined || trace.keywords.has(index + 1))
  if (opensList) return next !== 'indexed-column' || !trace.keywords.has(index - 1)
  if ([index - 1, index].some(at => trace.keywords.has(at))) return true

  // What is left is in a term, where tokens could merge: `- -1` would become a comment.
  return previous.end < token.start
}
