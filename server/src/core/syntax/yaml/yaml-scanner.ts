/**
 * What the scanning of YAML carries along: the open blocks and brackets, and the tokens that may turn out to be keys.
 */
import type { YamlLexerProblem } from './yaml-problem.ts'
import { getColumn, reject, type YamlCursor } from './yaml-scan-texts.ts'
import type { YamlToken, YamlTokenKind } from './yaml-token.ts'

export interface YamlLexer extends YamlCursor {
  readonly tokens: YamlToken[]
  readonly problems: YamlLexerProblem[]
  /** Column of the innermost open block; -1 outside of all. */
  indent: number
  /** Columns of the blocks around it. */
  readonly indents: number[]
  /** Column of the outermost block: where the scanner goes on after a refusal. */
  rootColumn: number
  /** Open brackets. */
  flowLevel: number
  /** Where the outermost open bracket stands. */
  flowStart: number
  /** By number of open brackets, the token that is a key if a colon follows it on its line. */
  possibleKeys: (PossibleKey | undefined)[]
}

interface PossibleKey {
  /** The number of its token. */
  readonly tokenIndex: number
  /** It stands where only a key may stand. */
  readonly required: boolean
  readonly offset: number
  readonly lineStart: number
  readonly column: number
}

/** A simple key may be no longer than this (YAML 1.1). */
const maxSimpleKeyLength = 1024

export function createYamlLexer(text: string, from: number): YamlLexer {
  const offset = from === 0 && text.charCodeAt(0) === 0xfeff ? 1 : from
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

/** A token from `start` to where the scanner stands. */
export function addToken(lexer: YamlLexer, kind: YamlTokenKind, start: number, text = ''): void {
  lexer.tokens.push({ kind, start, end: lexer.offset, column: -1, text, style: 'plain' })
}

/** A token of one character, which is taken. */
export function addIndicator(lexer: YamlLexer, kind: YamlTokenKind): void {
  const start = lexer.offset++
  addToken(lexer, kind, start)
}

/** What comes next may be a key. */
export function savePossibleKey(lexer: YamlLexer): void {
  if (!lexer.keyAllowed) return
  dropPossibleKey(lexer)
  lexer.possibleKeys[lexer.flowLevel] = {
    tokenIndex: lexer.tokens.length,
    required: lexer.flowLevel === 0 && lexer.indent === getColumn(lexer),
    offset: lexer.offset,
    lineStart: lexer.lineStart,
    column: getColumn(lexer),
  }
}

/** What may have been a key is none: refused where only a key may stand. */
export function dropPossibleKey(lexer: YamlLexer, level = lexer.flowLevel): void {
  const key = lexer.possibleKeys[level]
  if (key?.required) reject(lexer, { kind: 'key-without-colon' }, key.offset, lexer.offset)
  lexer.possibleKeys[level] = undefined
}

/** Keys end with their line. */
export function dropStaleKeys(lexer: YamlLexer): void {
  for (let level = 0; level < lexer.possibleKeys.length; level++) {
    const key = lexer.possibleKeys[level]
    if (key && (key.lineStart !== lexer.lineStart || lexer.offset - key.offset > maxSimpleKeyLength))
      dropPossibleKey(lexer, level)
  }
}

/** Puts a key token before the token that a colon has made a key. False when there is none. */
export function confirmKey(lexer: YamlLexer): boolean {
  const key = lexer.possibleKeys[lexer.flowLevel]
  if (!key) return false
  lexer.possibleKeys[lexer.flowLevel] = undefined
  const base = { start: key.offset, end: key.offset, text: '', style: 'plain' } as const
  const token: YamlToken = { kind: 'key', ...base, column: lexer.flowLevel === 0 ? key.column : -1 }
  if (lexer.flowLevel === 0 && pushIndent(lexer, key.column))
    lexer.tokens.splice(key.tokenIndex, 0, { kind: 'block-mapping', ...base, column: -1 }, token)
  else lexer.tokens.splice(key.tokenIndex, 0, token)
  return true
}

/** Opens a block at a column; false when one is open there already. */
export function pushIndent(lexer: YamlLexer, targetColumn: number): boolean {
  if (lexer.indent >= targetColumn) return false
  if (lexer.indents.length === 0) lexer.rootColumn = targetColumn
  lexer.indents.push(lexer.indent)
  lexer.indent = targetColumn
  return true
}

/** Closes the blocks that stand deeper than a column. */
export function unwindIndent(lexer: YamlLexer, targetColumn: number): void {
  if (lexer.flowLevel > 0) return
  while (lexer.indent > targetColumn) closeBlock(lexer)
}

/** Closes the innermost block. */
export function closeBlock(lexer: YamlLexer): void {
  lexer.indent = lexer.indents.pop() ?? -1
  addToken(lexer, 'block-end', lexer.offset)
}
