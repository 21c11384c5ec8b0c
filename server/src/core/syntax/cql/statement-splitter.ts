/**
 * Splits a CQL file into statements and cqlsh commands, finding only their ranges and kinds.
 *
 * It runs in linear time and has a fast path for statements that do not affect keyspaces, because a dump consists
 * mostly of INSERTs.
 */

import { findMarkerEnd } from '../merge-conflict.ts'
import { templateTagEnds } from '../template-tags.ts'
import { findCqlCommentEnd, findCqlQuotedEnd, findLineEnd } from './lexer.ts'

/**
 * The kind of a statement, determined by its first words. A `broken` statement does not start with a CQL keyword or
 * cqlsh command.
 */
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
   * The offset where the previous statement ends. Leading comments and whitespace belong to this statement, as they do
   * for the server.
   */
  readonly from: number
  /** The offset of the first word. */
  readonly start: number
  /** The offset after the `;`, or after the last line of a cqlsh command. */
  readonly end: number
  /** The statement ends with `;`. */
  readonly closed: boolean
}

/**
 * The ranges of all statements of a file, in order. Data statements are stored only as flat triples of offsets (from,
 * start, end).
 */
export interface CqlStatementRanges {
  readonly statements: readonly CqlStatementRange[]
  readonly dataExtents: readonly number[]
}

/** Matches a template control structure. The limit of 1,000 characters keeps scanning linear on malicious input. */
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

export const isStatementKeyword = (word: string): boolean =>
  /^(?:create|alter|drop|use)$/.test(word) ||
  [dataKeywords, otherKeywords, cqlshCommands].some(words => words.has(word))

/** Lookup table with a 1 for each character that can start quoted text or a comment, or end a statement. */
const specialCharacters = new Uint8Array(128)
for (const character of `'"$-/;`) specialCharacters[character.charCodeAt(0)] = 1

/** The end of a statement: the offset after its `;` if `closed` is true, or else the end of the text. */
interface StatementEnd {
  end: number
  closed: boolean
}

/** The number of characters to scan in a loop for a closing quote before falling back to `indexOf`. */
const shortScanLength = 48

/**
 * Returns the offset after the next closing quote from `offset` on, or the length of the text if there is none. A
 * doubled quote is treated as closing the text and opening it again.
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

/** Returns the offset after the quoted text or comment that starts at `offset`, or else after the single character. */
function skipSpecial(text: string, offset: number, code: number): number {
  const next = text.charCodeAt(offset + 1)
  if (code === 39 || code === 34) return skipQuoted(text, offset + 1, code)
  if (code === 36) return next === 36 ? findCqlQuotedEnd(text, offset).end : offset + 1
  const comment = next === code || next === 42 ? findCqlCommentEnd(text, offset) : undefined
  return comment === undefined ? offset + 1 : Math.min(comment, text.length)
}

/**
 * Returns whether a character is a non-ASCII space, line separator or zero-width character. These look like whitespace,
 * but the server rejects them.
 */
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
 * Returns the first offset at or after `offset` that is not trivia. Trivia is whitespace, a comment, the leftover
 * terminator of a nested comment, a line that starts with `#`, a conflict marker, or a template control structure.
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

/**
 * Returns the offset after the comment, `#` line, conflict marker or control structure that starts at `offset`, or
 * `offset` itself if none starts there.
 */
function skipIgnored(text: string, offset: number, code: number): number {
  switch (code) {
    case 45: // -
    case 47: // /
      return Math.min(findCqlCommentEnd(text, offset) ?? offset, text.length)
    case 35: // #
      return findLineEnd(text, offset)
    case 42: // *
      return text.charCodeAt(offset + 1) === 47 ? offset + 2 : offset
    case 123: // {
      controlStructurePattern.lastIndex = offset
      return controlStructurePattern.test(text) ? controlStructurePattern.lastIndex : offset
    default:
      return findMarkerEnd(text, offset) ?? offset
  }
}

function readNextWord(text: string, offset: number): { readonly word: string; readonly end: number } {
  const start = skipTrivia(text, offset)
  const word = readWord(text, start)
  return { word, end: start + word.length }
}

/** Returns the word that starts at an offset in lowercase, or an empty string if there is none. */
function readWord(text: string, start: number): string {
  wordPattern.lastIndex = start
  return wordPattern.exec(text)?.[0].toLowerCase() ?? ''
}

/** Keyed by the word after CREATE, ALTER or DROP. */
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

/**
 * Classifies a CREATE, ALTER or DROP statement by its object. A plural, which no grammar accepts, is treated as its
 * singular.
 */
function classifyDdl(text: string, verb: DdlVerb, afterVerb: number): CqlStatementKind {
  const object = readNextWord(text, afterVerb)
  const objectKind = objectKinds.get(object.word)
  if (objectKind === 'role') return verb === 'drop' ? 'other' : `${verb}-role`
  if (objectKind !== undefined) return `${verb}-${objectKind}`
  const isView = object.word === 'materialized' && readNextWord(text, object.end).word === 'view'
  return isView ? `${verb}-view` : 'other'
}

/** Finds the end of BEGIN … APPLY BATCH or BEGIN … COMMIT TRANSACTION, whose inner statements also end with `;`. */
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
 * Fast path for the statements of a dump: matches up to the `;` of a statement that has few strings and no comments,
 * quoted names or `$$`. Other statements are scanned character by character.
 */
const simpleStatementPattern = /[^'";$/-]*(?:(?:'[^']*'|-(?!-)|\/(?![*/]))[^'";$/-]*){0,400};/y

/** Returns whether INSERT and a space start at an offset, ignoring case. Dumps consist mostly of these statements. */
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

/**
 * Splits a text into statements. Runs in linear time and never fails. `visit` can stop the splitting by returning
 * false.
 */
export function splitCqlStatements(
  text: string,
  visit?: (range: CqlStatementRange) => boolean,
  offset = 0,
): CqlStatementRanges {
  const statements: CqlStatementRange[] = []
  const dataExtents: number[] = []
  const { length } = text
  const unclosedTags = new Set<string>()
  let from = offset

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

    const range = scanLeadingTag(text, from, start, unclosedTags) ?? scanStatement(text, from, start)
    statements.push(range)
    from = Math.max(range.kind === 'cqlsh' ? skipCopiedRows(text, range) : range.end, from + 1)
    if (visit && !visit(range)) break
  }

  return { statements, dataExtents }
}

const lastRowPattern = /^\\?\.[ \t\r]{0,99}$/gm

/** After COPY … FROM STDIN, cqlsh reads the lines up to one with only a dot as rows. Returns the offset after them. */
function skipCopiedRows(text: string, { start, end }: CqlStatementRange): number {
  if (!/^copy\s[^;]{0,9999}?\bfrom\s{1,99}stdin\b/i.test(text.slice(start, end))) return end
  lastRowPattern.lastIndex = end
  return lastRowPattern.test(text) ? lastRowPattern.lastIndex : end
}

function findInsertEnd(text: string, start: number): number {
  simpleStatementPattern.lastIndex = start + 6
  return simpleStatementPattern.test(text) ? simpleStatementPattern.lastIndex : findStatementEnd(text, start + 6).end
}

/** Returns the end of the data statement that starts at `start`, or -1 if it is another kind of statement. */
function findDataStatementEnd(text: string, start: number): number {
  const word = readWord(text, start)
  return dataKeywords.has(word) ? findStatementEnd(text, start + word.length).end : -1
}

const tagClosings: ReadonlyMap<string, string> = new Map([...Object.entries(templateTagEnds), ['${', '}']])

/**
 * Makes a leading template tag a statement of its own. Otherwise `{{ header }}` or a long `{# … #}` would hide the
 * statement that follows. `unclosedTags` keeps the search for their ends linear.
 */
function scanLeadingTag(
  text: string,
  from: number,
  start: number,
  unclosedTags: Set<string>,
): CqlStatementRange | undefined {
  const closing = tagClosings.get(text.slice(start, start + 2))
  if (closing === undefined || unclosedTags.has(closing)) return undefined
  const offset = text.indexOf(closing, start + 2)
  if (offset < 0) {
    unclosedTags.add(closing)
    return undefined
  }
  const tagEnd = offset + closing.length
  const { word } = readNextWord(text, tagEnd)
  // In `${verb} TABLE t`, the tag is a part of the statement.
  const isAlone = word === '' || /^(?:create|alter|drop|use)$/.test(word) || dataKeywords.has(word)
  return { kind: 'broken', from, start, ...(isAlone ? { end: tagEnd, closed: true } : findStatementEnd(text, tagEnd)) }
}

/** Scans a statement that is not a data statement, classifying it by its first word. */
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

/**
 * Finds the end of a DDL statement. A `;` that is followed by AND or WITH is a mistake, so the statement continues
 * after it.
 */
function findDdlEnd(text: string, offset: number): StatementEnd {
  let result = findStatementEnd(text, offset)
  while (result.closed && /^(?:and|with)$/.test(readNextWord(text, result.end).word))
    result = findStatementEnd(text, result.end)
  return result
}

/** Finds the end of a cqlsh command, which is the end of its line or a `;` on that line. */
function findCommandEnd(text: string, offset: number): StatementEnd {
  for (let i = offset; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === 59) return { end: i + 1, closed: true }
    if (code === 10 || code === 13) return { end: i, closed: false }
  }
  return { end: text.length, closed: false }
}
