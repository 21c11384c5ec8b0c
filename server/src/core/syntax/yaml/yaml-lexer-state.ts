/**
 * The state of the YAML lexer: the open block and flow collections, and the tokens that may turn out to be simple keys.
 */
import type { YamlLexerProblem } from './yaml-problem.ts'
import { getYamlCursorColumn, throwYamlLexerError, type YamlCursor } from './yaml-scalar-lexer.ts'
import type { YamlToken, YamlTokenKind } from './yaml-token.ts'

export interface YamlLexer extends YamlCursor {
  readonly tokens: YamlToken[]
  readonly problems: YamlLexerProblem[]
  /** The column of the innermost open block collection, or -1 outside all of them. */
  indent: number
  /** The columns of the enclosing block collections. */
  readonly indents: number[]
  /** The column of the outermost block collection, where the lexer recovers after an error. */
  rootColumn: number
  /** The number of open flow collections. */
  flowLevel: number
  /** The offset of the outermost open flow collection. */
  flowStart: number
  /** For each flow level, the token that becomes a key if a colon follows it on the same line. */
  possibleKeys: (PossibleKey | undefined)[]
}

interface PossibleKey {
  /** The index of the token. */
  readonly tokenIndex: number
  /** Only a key is allowed at this position. */
  readonly required: boolean
  readonly offset: number
  readonly lineStart: number
  readonly column: number
}

/** The maximum length of a simple key in YAML 1.1. */
const maxSimpleKeyLength = 1024

export function createYamlLexer(text: string): YamlLexer {
  const offset = text.charCodeAt(0) === 0xfeff ? 1 : 0
  return {
    text,
    offset,
    lineStart: offset,
    keyAllowed: true,
    tokens: [],
    problems: [],
    indent: -1,
    indents: [],
    rootColumn: 0,
    flowLevel: 0,
    flowStart: 0,
    possibleKeys: [],
  }
}

/** Adds a token from `start` to the current offset. */
export function addYamlToken(lexer: YamlLexer, kind: YamlTokenKind, start: number, text = ''): void {
  lexer.tokens.push({ kind, start, end: lexer.offset, column: -1, text, style: 'plain' })
}

/** Consumes one character and adds it as a token. */
export function addYamlIndicatorToken(lexer: YamlLexer, kind: YamlTokenKind): void {
  const start = lexer.offset++
  addYamlToken(lexer, kind, start)
}

/** Records that the next token may be a simple key. */
export function savePossibleYamlKey(lexer: YamlLexer): void {
  if (!lexer.keyAllowed) return
  dropPossibleYamlKey(lexer)
  lexer.possibleKeys[lexer.flowLevel] = {
    tokenIndex: lexer.tokens.length,
    required: lexer.flowLevel === 0 && lexer.indent === getYamlCursorColumn(lexer),
    offset: lexer.offset,
    lineStart: lexer.lineStart,
    column: getYamlCursorColumn(lexer),
  }
}

/** Discards the possible key of a flow level. Reports an error if a key was required there. */
export function dropPossibleYamlKey(lexer: YamlLexer, level = lexer.flowLevel): void {
  const key = lexer.possibleKeys[level]
  if (key?.required) throwYamlLexerError(lexer, { kind: 'key-without-colon' }, key.offset, lexer.offset)
  lexer.possibleKeys[level] = undefined
}

/** Discards possible keys from earlier lines, because a simple key cannot span lines. */
export function dropStaleYamlSimpleKeys(lexer: YamlLexer): void {
  for (let level = 0; level < lexer.possibleKeys.length; level++) {
    const key = lexer.possibleKeys[level]
    if (key && (key.lineStart !== lexer.lineStart || lexer.offset - key.offset > maxSimpleKeyLength))
      dropPossibleYamlKey(lexer, level)
  }
}

/**
 * Inserts a key token before the token that a colon has turned into a key. Returns false if there is no possible key.
 */
export function confirmYamlKey(lexer: YamlLexer): boolean {
  const key = lexer.possibleKeys[lexer.flowLevel]
  if (!key) return false
  lexer.possibleKeys[lexer.flowLevel] = undefined
  const base = { start: key.offset, end: key.offset, text: '', style: 'plain' } as const
  const token: YamlToken = { kind: 'key', ...base, column: lexer.flowLevel === 0 ? key.column : -1 }
  if (lexer.flowLevel === 0 && pushYamlIndent(lexer, key.column))
    lexer.tokens.splice(key.tokenIndex, 0, { kind: 'block-mapping', ...base, column: -1 }, token)
  else lexer.tokens.splice(key.tokenIndex, 0, token)
  return true
}

/** Opens a block collection at a column. Returns false if one is already open there. */
export function pushYamlIndent(lexer: YamlLexer, targetColumn: number): boolean {
  if (lexer.indent >= targetColumn) return false
  if (lexer.indents.length === 0) lexer.rootColumn = targetColumn
  lexer.indents.push(lexer.indent)
  lexer.indent = targetColumn
  return true
}

/** Closes the block collections that are indented more than a column. */
export function unwindYamlIndent(lexer: YamlLexer, targetColumn: number): void {
  if (lexer.flowLevel > 0) return
  while (lexer.indent > targetColumn) closeYamlBlock(lexer)
}

/** Closes the innermost block collection. */
export function closeYamlBlock(lexer: YamlLexer): void {
  lexer.indent = lexer.indents.pop() ?? -1
  addYamlToken(lexer, 'block-end', lexer.offset)
}
