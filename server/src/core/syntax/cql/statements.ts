/**
 * A CQL file cut into statements and cqlsh commands: linear, and quick through what does not matter to keyspaces (a
 * dump is mostly INSERTs). Only extents and kinds are found here.
 */
import { findCommentEnd, findLineEnd, findQuotedEnd } from './lexer.ts'

/** By the first words. `broken` begins with no word of CQL or cqlsh. */
export type CqlStatementKind =
  | 'create-keyspace'
  | 'alter-keyspace'
  | 'drop-keyspace'
  | 'use'
  | 'create-table'
  | 'alter-table'
  | 'drop-table'
  | 'create-view'
  | 'alter-view'
  | 'drop-view'
  | 'create-role'
  | 'alter-role'
  | 'cqlsh'
  | 'data'
  | 'other'
  | 'broken'

export interface CqlStatementRange {
  readonly kind: CqlStatementKind
  /**
   * After the previous statement's end: comments and blanks before the statement belong to it, as the server sees them.
   */
  readonly from: number
  /** First character of the first word. */
  readonly start: number
  /** After the `;`, or after the last line of a cqlsh command. */
  readonly end: number
  /** Ends with `;`. */
  readonly closed: boolean
}

/**
 * All extents of a file, in order; those of data statements are only counted and held as numbers (from, start, end).
 */
export interface CqlStatementRanges {
  readonly statements: readonly CqlStatementRange[]
  readonly dataExtents: readonly number[]
}

/** Of a template; at most a thousand characters, so that hostile text costs linear time. */
const controlStructurePattern = /\{%[\s\S]{0,999}?%\}|\{#[\s\S]{0,999}?#\}/y
const wordPattern = /[A-Za-z_]+/y
const cqlshCommands: ReadonlySet<string> = new Set(
  'consistency source copy capture tracing expand paging login show help exit quit clear cls unicode elapsed history debug serial'.split(
    ' ',
  ),
)
type DdlVerb = 'create' | 'alter' | 'drop'
const dataKeywords: ReadonlySet<string> = new Set(['insert', 'update', 'delete', 'select', 'truncate'])
const otherKeywords: ReadonlySet<string> = new Set([
  'grant',
  'revoke',
  'list',
  'add',
  'comment',
  'security',
  'describe',
  'desc',
  'begin',
  'apply',
])

/** 1: a character at which a quoted text, a comment or the end of a statement may start. */
const specialCharacters = new Uint8Array(128)
for (const character of `'"$-/;`) specialCharacters[character.charCodeAt(0)] = 1

/**
 * Where the statement in which `at` lies outside quotes ends: after its `;`, or at the end of the text. `closed` tells
 * which.
 */
interface StatementEnd {
  end: number
  closed: boolean
}

/** How far a closing quote is looked for one by one, before the search is left to the engine. */
const shortScanLength = 48

/**
 * After the quote that closes the text opened before `at`; the length when nothing closes it. A doubled quote closes
 * and opens again.
 */
function skipQuoted(text: string, offset: number, quote: number): number {
  const scanEnd = Math.min(text.length, offset + shortScanLength)
  for (let i = offset; i < scanEnd; i++) if (text.charCodeAt(i) === quote) return i + 1
  const close = text.indexOf(quote === 39 ? "'" : '"', scanEnd)
  return close < 0 ? text.length : close + 1
}

function findStatementEnd(text: string, offset: number): StatementEnd {
  const length = text.length
  let i = offset
  while (i < length) {
    const code = text.charCodeAt(i)
    if (code > 59 || specialCharacters[code] === 0) i++
    else if (code === 59) return { end: i + 1, closed: true }
    else i = skipSpecial(text, i, code)
  }
  return { end: length, closed: false }
}

/** After the quoted text or comment that starts at `at`, else after the character. */
function skipSpecial(text: string, offset: number, code: number): number {
  const next = text.charCodeAt(offset + 1)
  if (code === 39 || code === 34) return skipQuoted(text, offset + 1, code)
  if (code === 36) return next === 36 ? findQuotedEnd(text, offset).end : offset + 1
  const comment = next === code || next === 42 ? findCommentEnd(text, offset) : undefined
  return comment === undefined ? offset + 1 : Math.min(comment, text.length)
}

/** Blanks and line ends of other scripts, and signs without width: they look alike, and the server refuses them. */
function isUnicodeSpace(code: number): boolean {
  if (code === 0x85 || code === 0xa0) return true
  if (code < 0x1680) return false
  return (
    (code >= 0x2000 && code <= 0x200f) ||
    (code >= 0x2028 && code <= 0x202f) ||
    (code >= 0x205f && code <= 0x2064) ||
    code === 0x1680 ||
    code === 0x3000 ||
    code === 0xfeff
  )
}

/**
 * The first character at or after `at` that is neither blank, comment, the end of a comment that another one in it had
 * closed, a line that begins with `#`, nor a template's control structure.
 */
function skipTrivia(text: string, offset: number): number {
  let i = offset
  for (;;) {
    const code = text.charCodeAt(i)
    if (code === 32 || (code >= 9 && code <= 13) || (code > 127 && isUnicodeSpace(code))) i++
    else {
      const next = skipIgnored(text, i, code)
      if (next === i) return i
      i = next
    }
  }
}

/** After the comment, the line or the control structure that starts at `at`; `at` when none does. */
function skipIgnored(text: string, offset: number, code: number): number {
  switch (code) {
    case 45: // -
    case 47: // /
      return Math.min(findCommentEnd(text, offset) ?? offset, text.length)
    case 35: // #
      return findLineEnd(text, offset)
    case 42: // *
      return text.charCodeAt(offset + 1) === 47 ? offset + 2 : offset
    case 123: // {
      controlStructurePattern.lastIndex = offset
      return controlStructurePattern.test(text) ? controlStructurePattern.lastIndex : offset
    default:
      return offset
  }
}

function readNextWord(text: string, offset: number): { readonly word: string; readonly end: number } {
  const start = skipTrivia(text, offset)
  const word = readWord(text, start)
  return { word, end: start + word.length }
}

/** The word that starts at an offset, in lower case; empty when none does. */
function readWord(text: string, start: number): string {
  wordPattern.lastIndex = start
  return wordPattern.exec(text)?.[0].toLowerCase() ?? ''
}

/** By the word after CREATE, ALTER or DROP. */
const objectKinds: ReadonlyMap<string, 'keyspace' | 'table' | 'role'> = new Map([
  ['keyspace', 'keyspace'],
  ['schema', 'keyspace'],
  ['keyspaces', 'keyspace'],
  ['schemas', 'keyspace'],
  ['table', 'table'],
  ['columnfamily', 'table'],
  ['tables', 'table'],
  ['role', 'role'],
  ['user', 'role'],
])

/** What is defined; a plural, which no grammar has, counts as its singular. */
function classifyDdl(text: string, verb: DdlVerb, afterVerb: number): CqlStatementKind {
  const object = readNextWord(text, afterVerb)
  const objectKind = objectKinds.get(object.word)
  if (objectKind === 'role') return verb === 'drop' ? 'other' : `${verb}-role`
  if (objectKind !== undefined) return `${verb}-${objectKind}`
  const isView = object.word === 'materialized' && readNextWord(text, object.end).word === 'view'
  return isView ? `${verb}-view` : 'other'
}

/** The end of a BEGIN … APPLY BATCH or BEGIN … COMMIT TRANSACTION, whose inner statements end with `;` too. */
function findBatchEnd(text: string, offset: number): StatementEnd {
  let inner = findStatementEnd(text, offset)
  for (;;) {
    const tail = text.slice(Math.max(offset, inner.end - 200), inner.end)
    if (!inner.closed || /\b(?:apply\s+batch|commit\s+transaction)\s*;$/i.test(tail)) return inner
    const { word, end } = readNextWord(text, inner.end)
    if (word === 'apply' || word === 'commit') return findStatementEnd(text, end)
    if (!dataKeywords.has(word) && word !== 'let' && word !== 'if' && word !== 'end') return inner
    inner = findStatementEnd(text, end)
  }
}

/**
 * To the `;` of a statement without comments, names in quotes or `$$`, and with few texts: what a dump holds. Anything
 * else is cut step by step.
 */
const simpleStatementPattern = /[^'";$/-]*(?:(?:'[^']*'|-(?!-)|\/(?![*/]))[^'";$/-]*){0,400};/y

/** Whether INSERT and a blank stand here, in any case: dumps are made of them. */
function startsInsert(text: string, offset: number): boolean {
  return (
    (text.charCodeAt(offset) | 32) === 105 &&
    (text.charCodeAt(offset + 1) | 32) === 110 &&
    (text.charCodeAt(offset + 2) | 32) === 115 &&
    (text.charCodeAt(offset + 3) | 32) === 101 &&
    (text.charCodeAt(offset + 4) | 32) === 114 &&
    (text.charCodeAt(offset + 5) | 32) === 116 &&
    text.charCodeAt(offset + 6) === 32
  )
}

/** Cuts a text into statements. Total and linear. `visit` may stop the cutting by returning false. */
export function splitCqlStatements(text: string, visit?: (range: CqlStatementRange) => boolean): CqlStatementRanges {
  const statements: CqlStatementRange[] = []
  const dataExtents: number[] = []
  const { length } = text
  let from = 0
  while (from < length) {
    const start = skipTrivia(text, from)
    if (start >= length) break
    if (text.charCodeAt(start) === 59) {
      from = start + 1
      continue
    }
    const dataEnd = startsInsert(text, start) ? findInsertEnd(text, start) : findDataStatementEnd(text, start)
    if (dataEnd >= 0) {
      dataExtents.push(from, start, dataEnd)
      from = dataEnd
      continue
    }
    const range = scanStatement(text, from, start)
    statements.push(range)
    from = Math.max(range.end, from + 1)
    if (visit && !visit(range)) break
  }
  return { statements, dataExtents }
}

function findInsertEnd(text: string, start: number): number {
  simpleStatementPattern.lastIndex = start + 6
  return simpleStatementPattern.test(text) ? simpleStatementPattern.lastIndex : findStatementEnd(text, start + 6).end
}

/** The end of the data statement that starts at `start`; -1 when another one does. */
function findDataStatementEnd(text: string, start: number): number {
  const word = readWord(text, start)
  return dataKeywords.has(word) ? findStatementEnd(text, start + word.length).end : -1
}

/** Any other statement, by its first word. */
function scanStatement(text: string, from: number, start: number): CqlStatementRange {
  const word = readWord(text, start)
  const afterWord = start + word.length
  if (word === 'create' || word === 'alter' || word === 'drop') {
    const kind = classifyDdl(text, word, afterWord)
    return { kind, from, start, ...findDdlEnd(text, afterWord) }
  }
  if (word === 'use') return { kind: 'use', from, start, ...findStatementEnd(text, afterWord) }
  if (word === 'begin') return { kind: 'other', from, start, ...findBatchEnd(text, afterWord) }
  if (cqlshCommands.has(word)) return { kind: 'cqlsh', from, start, ...findCommandEnd(text, afterWord) }
  if (word === 'desc' || word === 'describe') return { kind: 'other', from, start, ...findCommandEnd(text, afterWord) }
  return { kind: otherKeywords.has(word) ? 'other' : 'broken', from, start, ...findStatementEnd(text, afterWord) }
}

/** A definition goes on behind a `;` that is followed by AND or WITH: it stands there by mistake. */
function findDdlEnd(text: string, offset: number): StatementEnd {
  let result = findStatementEnd(text, offset)
  while (result.closed && /^(?:and|with)$/.test(readNextWord(text, result.end).word))
    result = findStatementEnd(text, result.end)
  return result
}

/** A cqlsh command ends with its line, or with a `;` in it. */
function findCommandEnd(text: string, offset: number): StatementEnd {
  for (let i = offset; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === 59) return { end: i + 1, closed: true }
    if (code === 10 || code === 13) return { end: i, closed: false }
  }
  return { end: text.length, closed: false }
}
