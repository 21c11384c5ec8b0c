/**
 * Lexer for YAML 1.1 that is as strict as SnakeYAML, which Cassandra uses. It rejects tabs, stray colons and the like
 * at the same positions.
 *
 * After an error it recovers at the next line that starts a root key, so the rest of a half-written file keeps its
 * meaning.
 */

import {
  addYamlIndicatorToken,
  addYamlToken,
  closeYamlBlock,
  confirmYamlKey,
  createYamlLexer,
  dropPossibleYamlKey,
  dropStaleYamlSimpleKeys,
  pushYamlIndent,
  savePossibleYamlKey,
  unwindYamlIndent,
  type YamlLexer,
} from './yaml-lexer-state.ts'
import type { YamlLexerProblem } from './yaml-problem.ts'
import {
  getYamlCursorColumn,
  isAtYamlEnd,
  isWhitespaceOrEnd,
  scanBlockScalar,
  scanPlainScalar,
  scanQuotedScalar,
  scanYamlLineBreak,
  skipToYamlLineEnd,
  throwYamlLexerError,
  YamlLexerError,
} from './yaml-scalar-lexer.ts'
import type { YamlToken } from './yaml-token.ts'

export interface YamlLexerResult {
  readonly tokens: readonly YamlToken[]
  readonly problems: readonly YamlLexerProblem[]
}

const anchorStop = /[ \t\n\r\0\x85\u2028\u2029:,[\]{}]|$/g
const tagPattern =
  /!(?:<[\w\-;/?:@&=+$,.!~*'()[\]%]+>|[\w-]*![\w\-;/?:@&=+$,.!~*'()[\]%]+|[\w\-;/?:@&=+$,.!~*'()[\]%]*)/y
/** No loader accepts flow collections nested deeper than this. */
const maxFlowLevel = 500
/** A text with more errors is not YAML, and recovering from each would take quadratic time. */
const maxProblems = 100

/** Tokenizes a text, and returns the tokens and errors. Never fails, and runs in linear time. */
export function tokenizeYaml(text: string): YamlLexerResult {
  const lexer = createYamlLexer(text)
  const { tokens, problems } = lexer
  let lastRecovery = -1
  for (;;) {
    try {
      while (scanToken(lexer));
      return { tokens, problems }
    } catch (error) {
      if (!(error instanceof YamlLexerError)) throw error
      problems.push({ detail: error.detail, start: error.start, end: error.end })
      if (problems.length >= maxProblems) {
        abort(lexer)
        return { tokens, problems }
      }
      // A key without a colon is detected late, and the lines after that key may be valid.
      const errorStart = lexer.flowLevel > 0 ? Math.min(error.start, lexer.flowStart) : error.start
      const recoveryStart = Math.max(errorStart, lastRecovery + 1)
      recover(lexer, recoveryStart)
      lastRecovery = Math.max(recoveryStart, lexer.offset - 1)
    }
  }
}

/** Scans at least one token. Returns false at the end of the text. */
function scanToken(lexer: YamlLexer): boolean {
  skipToToken(lexer)
  dropStaleYamlSimpleKeys(lexer)
  unwindYamlIndent(lexer, getYamlCursorColumn(lexer))
  if (!isAtYamlEnd(lexer)) {
    const code = lexer.text.charCodeAt(lexer.offset)
    if (!scanIndicator(lexer, code) && !scanContent(lexer, code))
      throwYamlLexerError(
        lexer,
        code === 9 ? { kind: 'tab-as-blank' } : { kind: 'cannot-start-value', character: lexer.text[lexer.offset]! },
        lexer.offset,
      )
    return true
  }
  unwindYamlIndent(lexer, -1)
  dropPossibleYamlKey(lexer)
  addYamlToken(lexer, 'stream-end', lexer.offset)
  return false
}

function skipToToken(lexer: YamlLexer): void {
  for (;;) {
    while (lexer.text.charCodeAt(lexer.offset) === 32) lexer.offset++
    if (lexer.text.charCodeAt(lexer.offset) === 35) skipToYamlLineEnd(lexer)
    if (scanYamlLineBreak(lexer) === '') return
    if (lexer.flowLevel === 0) lexer.keyAllowed = true
  }
}

/** Scans a structural indicator. Returns false if there is none here. */
function scanIndicator(lexer: YamlLexer, code: number): boolean {
  const isBeforeSpace = isWhitespaceOrEnd(lexer.text.charCodeAt(lexer.offset + 1))

  // Outside brackets, `-`, `?` and `:` are indicators only before whitespace: `-Xmx4G` and `::1` are plain scalars.
  switch (code) {
    case 37: // %
      if (getYamlCursorColumn(lexer) !== 0) return false
      scanDirective(lexer)
      return true
    case 45: // -
      if (isDocumentMarker(lexer, '---')) scanDocumentMarker(lexer, 'document-start')
      else if (isBeforeSpace) scanBlockEntry(lexer)
      else return false
      return true
    case 46: // .
      if (!isDocumentMarker(lexer, '...')) return false
      scanDocumentMarker(lexer, 'document-end')
      return true
    case 91: // [
      scanFlowStart(lexer, '[')
      return true
    case 123: // {
      scanFlowStart(lexer, '{')
      return true
    case 93: // ]
      scanFlowEnd(lexer, ']')
      return true
    case 125: // }
      scanFlowEnd(lexer, '}')
      return true
    case 44: // ,
      lexer.keyAllowed = true
      dropPossibleYamlKey(lexer)
      addYamlIndicatorToken(lexer, ',')
      return true
    case 63: // ?
      if (lexer.flowLevel === 0 && !isBeforeSpace) return false
      scanExplicitKey(lexer)
      return true
    case 58: // :
      if (lexer.flowLevel === 0 && !isBeforeSpace) return false
      scanColon(lexer)
      return true
  }
  return false
}

/** Scans an alias, anchor, tag or scalar. Returns false if none can start here. */
function scanContent(lexer: YamlLexer, code: number): boolean {
  switch (code) {
    case 42: // *
      scanAnchorOrAlias(lexer, 'alias')
      return true
    case 38: // &
      scanAnchorOrAlias(lexer, 'anchor')
      return true
    case 33: // !
      scanTag(lexer)
      return true
    case 124: // |
      if (lexer.flowLevel > 0) return false
      addBlockScalar(lexer, 'literal')
      return true
    case 62: // >
      if (lexer.flowLevel > 0) return false
      addBlockScalar(lexer, 'folded')
      return true
    case 39: // '
      addQuotedScalar(lexer, false)
      return true
    case 34: // "
      addQuotedScalar(lexer, true)
      return true
  }

  if (!canStartPlainScalar(lexer, code)) return false
  addPlainScalar(lexer)
  return true
}

function isDocumentMarker(lexer: YamlLexer, marker: string): boolean {
  return (
    getYamlCursorColumn(lexer) === 0 &&
    lexer.text.startsWith(marker, lexer.offset) &&
    isWhitespaceOrEnd(lexer.text.charCodeAt(lexer.offset + 3))
  )
}

function scanDocumentMarker(lexer: YamlLexer, kind: 'document-start' | 'document-end'): void {
  unwindYamlIndent(lexer, -1)
  dropPossibleYamlKey(lexer)
  lexer.keyAllowed = false
  const start = lexer.offset
  lexer.offset += 3
  addYamlToken(lexer, kind, start)
}

function scanDirective(lexer: YamlLexer): void {
  unwindYamlIndent(lexer, -1)
  dropPossibleYamlKey(lexer)
  lexer.keyAllowed = false
  const start = lexer.offset
  skipToYamlLineEnd(lexer)
  const line = lexer.text.slice(start, lexer.offset)
  if (!isDirective(line)) throwYamlLexerError(lexer, { kind: 'unknown-directive' }, start, lexer.offset)
  addYamlToken(lexer, 'directive', start, line)
}

function isDirective(line: string): boolean {
  const name = /^%([\w-]+)(?: |\s*(?:#|$))/.exec(line)?.[1]
  if (name !== undefined && !/^(?:YAML|TAG)\b/.test(name)) return true
  return /^%YAML +1\.\d{1,3}\s*(?:#|$)/.test(line) || /^%TAG +!\w*!? +\S+\s*(?:#|$)/.test(line)
}

function scanFlowStart(lexer: YamlLexer, kind: '[' | '{'): void {
  savePossibleYamlKey(lexer)
  // Each token checks one possible key per flow level, so unlimited nesting would take quadratic time.
  if (lexer.flowLevel === 0) lexer.flowStart = lexer.offset
  if (++lexer.flowLevel > maxFlowLevel) throwYamlLexerError(lexer, { kind: 'brackets-too-deep' }, lexer.offset)
  lexer.keyAllowed = true
  addYamlIndicatorToken(lexer, kind)
}

function scanFlowEnd(lexer: YamlLexer, kind: ']' | '}'): void {
  dropPossibleYamlKey(lexer)
  if (lexer.flowLevel === 0) throwYamlLexerError(lexer, { kind: 'bracket-not-opened', character: kind }, lexer.offset)
  lexer.possibleKeys.length = lexer.flowLevel
  lexer.flowLevel--
  lexer.keyAllowed = true
  addYamlIndicatorToken(lexer, kind)
}

function scanBlockEntry(lexer: YamlLexer): void {
  if (lexer.flowLevel === 0) {
    if (!lexer.keyAllowed) throwYamlLexerError(lexer, { kind: 'misplaced-list-entry' }, lexer.offset)
    if (pushYamlIndent(lexer, getYamlCursorColumn(lexer))) addYamlToken(lexer, 'block-sequence', lexer.offset)
  }
  lexer.keyAllowed = true
  dropPossibleYamlKey(lexer)
  addYamlIndicatorToken(lexer, '-')
}

function scanExplicitKey(lexer: YamlLexer): void {
  if (lexer.flowLevel === 0) {
    if (!lexer.keyAllowed) throwYamlLexerError(lexer, { kind: 'misplaced-key' }, lexer.offset)
    if (pushYamlIndent(lexer, getYamlCursorColumn(lexer))) addYamlToken(lexer, 'block-mapping', lexer.offset)
  }
  lexer.keyAllowed = lexer.flowLevel === 0
  dropPossibleYamlKey(lexer)
  const { offset } = lexer
  const keyColumn = lexer.flowLevel === 0 ? getYamlCursorColumn(lexer) : -1
  lexer.tokens.push({ kind: 'key', start: offset, end: offset + 1, column: keyColumn, text: '?', style: 'plain' })
  lexer.offset++
}

function scanColon(lexer: YamlLexer): void {
  if (confirmYamlKey(lexer)) lexer.keyAllowed = false
  else {
    if (lexer.flowLevel === 0) {
      if (!lexer.keyAllowed) throwYamlLexerError(lexer, { kind: classifyStrayColon(lexer) }, lexer.offset)
      if (pushYamlIndent(lexer, getYamlCursorColumn(lexer))) addYamlToken(lexer, 'block-mapping', lexer.offset)
    }
    lexer.keyAllowed = lexer.flowLevel === 0
  }
  addYamlIndicatorToken(lexer, ':')
}

/** A key that is indented too far is read as the rest of the value above it, so its colon seems to be a second one. */
function classifyStrayColon({ tokens, lineStart, text }: YamlLexer): 'bad-indentation' | 'second-colon' {
  const [before, value] = [tokens.at(-2), tokens.at(-1)]
  const continuesValue = before?.kind === ':' && value?.style === 'plain' && value.start < lineStart
  return continuesValue && !text.slice(before.end, value.start).includes('\n') ? 'bad-indentation' : 'second-colon'
}

function scanAnchorOrAlias(lexer: YamlLexer, kind: 'anchor' | 'alias'): void {
  savePossibleYamlKey(lexer)
  lexer.keyAllowed = false
  const start = lexer.offset
  anchorStop.lastIndex = start + 1
  lexer.offset = anchorStop.exec(lexer.text)?.index ?? lexer.text.length
  if (lexer.offset === start + 1)
    throwYamlLexerError(lexer, { kind: 'name-missing', character: lexer.text[start]! }, start)
  const next = lexer.text.charCodeAt(lexer.offset)
  if (!isWhitespaceOrEnd(next) && !':,]}'.includes(lexer.text[lexer.offset]!))
    throwYamlLexerError(lexer, { kind: 'character-in-name' }, lexer.offset)
  addYamlToken(lexer, kind, start, lexer.text.slice(start + 1, lexer.offset))
}

function scanTag(lexer: YamlLexer): void {
  savePossibleYamlKey(lexer)
  lexer.keyAllowed = false
  const start = lexer.offset
  tagPattern.lastIndex = start
  lexer.offset += tagPattern.exec(lexer.text)?.[0].length ?? 1
  const next = lexer.text.charCodeAt(lexer.offset)
  if (!isWhitespaceOrEnd(next) || next === 9)
    throwYamlLexerError(lexer, { kind: 'unreadable-tag' }, start, lexer.offset + 1)
  addYamlToken(lexer, 'tag', start, lexer.text.slice(start, lexer.offset))
}

function addBlockScalar(lexer: YamlLexer, style: 'literal' | 'folded'): void {
  lexer.keyAllowed = true
  dropPossibleYamlKey(lexer)
  const { start, end, text } = scanBlockScalar(lexer, style, lexer.indent)
  lexer.tokens.push({ kind: 'scalar', start, end, column: -1, text, style })
}

function addQuotedScalar(lexer: YamlLexer, double: boolean): void {
  savePossibleYamlKey(lexer)
  lexer.keyAllowed = false
  const { start, end, text } = scanQuotedScalar(lexer, double)
  const style = double ? 'double-quoted' : 'single-quoted'
  lexer.tokens.push({ kind: 'scalar', start, end, column: -1, text, style })
}

function addPlainScalar(lexer: YamlLexer): void {
  savePossibleYamlKey(lexer)
  lexer.keyAllowed = false
  const { start, end, text } = scanPlainScalar(lexer, lexer.flowLevel > 0, lexer.indent)
  lexer.tokens.push({ kind: 'scalar', start, end, column: -1, text, style: 'plain' })
}

function canStartPlainScalar(lexer: YamlLexer, code: number): boolean {
  if (isWhitespaceOrEnd(code)) return false
  const character = lexer.text[lexer.offset]!
  if (!'-?:,[]{}#&*!|>\'"%@`'.includes(character)) return true
  if (isWhitespaceOrEnd(lexer.text.charCodeAt(lexer.offset + 1))) return false
  return character === '-' || (lexer.flowLevel === 0 && (character === '?' || character === ':'))
}

/** Recovers at the next line after `from` that starts a root key, closing all nested blocks. */
function recover(lexer: YamlLexer, from: number): void {
  const keyStart = findNextRootKey(lexer, from)
  lexer.flowLevel = 0
  lexer.possibleKeys = []
  lexer.keyAllowed = true
  lexer.offset = keyStart ?? lexer.text.length
  lexer.lineStart = lexer.offset
  while (lexer.indents.length > 1) closeYamlBlock(lexer)
  addYamlToken(lexer, 'gap', lexer.offset)
}

/** Returns the start of the next line that has a key in the root column. */
function findNextRootKey({ text, rootColumn }: YamlLexer, from: number): number | undefined {
  const lineBreak = /[\n\r\x85\u2028\u2029]/g
  lineBreak.lastIndex = from
  while (lineBreak.test(text)) {
    const start = lineBreak.lastIndex
    let column = 0
    while (column <= rootColumn && text[start + column] === ' ') column++
    if (column === rootColumn && /["'A-Za-z_]/.test(text[start + column] ?? '')) return start
  }
  return undefined
}

/** Closes all open collections and skips the rest of the text. */
function abort(lexer: YamlLexer): void {
  lexer.flowLevel = 0
  unwindYamlIndent(lexer, -1)
  lexer.offset = lexer.text.length
  addYamlToken(lexer, 'stream-end', lexer.offset)
}
