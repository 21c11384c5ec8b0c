/**
 * The word scanner of the shell lexer. It removes quotes and escapes. Expansions stay as written, so that callers can
 * treat them as unknown values.
 */
import {
  concatMappedText,
  createComputedMappedText,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'

/**
 * - `shell`: a POSIX shell or Bash script.
 * - `template`: a script that may contain ERB tags such as `<%= heap %>`, so `<` and `>` are ordinary characters.
 * - `compose`: a Compose command string, in which `$` and backquotes are ordinary characters.
 */
export type ShellDialect = 'shell' | 'template' | 'compose'

/** A range of the script that contributes to a word or a here-document. */
export interface ShellSegment {
  readonly start: number
  readonly end: number
  /** The range is a command substitution in backquotes. */
  readonly isBackquoted?: true
  readonly isSingleQuoted?: true
}

export interface ShellWord {
  readonly kind: 'word'
  readonly start: number
  readonly end: number
  /** The concatenated segments. */
  readonly text: string
  readonly segments: readonly ShellSegment[]
  /** A word that starts with a quote is never a reserved word. */
  readonly startsWithQuote: boolean
  /** Contains a quote or an escape. As a here-document delimiter, such a word disables expansion in the body. */
  readonly hasQuotes: boolean
  /** Contains a `$` or a backquote that the shell may expand. */
  readonly expands: boolean
}

interface WordScanner {
  readonly source: string
  readonly dialect: ShellDialect
  readonly segments: ShellSegment[]
  offset: number
  hasQuotes: boolean
  expands: boolean
}

const separators = ' \t\r\n;&|()'
const literalRun = /[^\s;&|()<>'"`\\$]+/y
const escapeInDoubleQuotes = /\\(["\\$`]|\r?\n)/g
const escapeInHereDocument = /\\([\\$`]|\r?\n)/g
const escapeInCompose = /\\([\s\S])/g

/** Scans the word at `start`. Always consumes at least one character. */
export function scanShellWord(source: string, start: number, dialect: ShellDialect): ShellWord {
  const scanner: WordScanner = { source, dialect, segments: [], offset: start, hasQuotes: false, expands: false }
  const terminators = dialect === 'template' ? separators : `${separators}<>`
  do scanWordPart(scanner)
  while (scanner.offset < source.length && !terminators.includes(source[scanner.offset]!))
  const { segments, hasQuotes, expands } = scanner
  return {
    kind: 'word',
    start,
    end: Math.min(scanner.offset, source.length),
    text: segments.map(segment => source.slice(segment.start, segment.end)).join(''),
    segments,
    startsWithQuote: source[start] === '"' || source[start] === "'",
    hasQuotes,
    expands,
  }
}

/** Joins segments and keeps their source locations. Backquoted commands become `$(…)`, a known placeholder. */
export function joinShellWordSegments(script: MappedText, segments: readonly ShellSegment[]): MappedText {
  return concatMappedText(
    segments.map(({ start, end, isBackquoted }) => {
      const part = sliceMappedText(script, start, end)
      return isBackquoted ? createComputedMappedText('$(…)', findMappedSpan(part)!) : part
    }),
  )
}

/** Removes the escapes from the body of a here-document whose delimiter is not quoted. */
export function unescapeHereDocument(body: MappedText): MappedText {
  return joinShellWordSegments(
    body,
    splitAtEscapes(body.text, { start: 0, end: body.text.length }, escapeInHereDocument),
  )
}

export function indexOrEnd(source: string, character: string, from: number): number {
  const index = source.indexOf(character, from)
  return index < 0 ? source.length : index
}

function scanWordPart(scanner: WordScanner): void {
  const { source, dialect, segments, offset } = scanner
  const character = source[offset]!
  if (`'"\\`.includes(character)) scanner.hasQuotes = true
  if (character === '$' || character === '`') scanner.expands = true

  if (character === "'") {
    const end = indexOrEnd(source, "'", offset + 1)
    segments.push({ start: offset + 1, end, isSingleQuoted: true })
    scanner.offset = end + 1
  } else if (character === '"') {
    scanDoubleQuoted(scanner)
  } else if (character === '\\') {
    if (source[offset + 1] !== '\n') segments.push({ start: offset + 1, end: offset + 2 })
    scanner.offset += 2
  } else if (character === '`' && dialect !== 'compose') {
    scanner.offset = findExpansionEnd(source, offset)!
    segments.push({ start: offset, end: scanner.offset, isBackquoted: true })
  } else {
    scanner.offset = findUnquotedPartEnd(source, offset, dialect)
    segments.push({ start: offset, end: scanner.offset })
  }
}

/** Returns the offset after the `$(…)`, `${…}` or backquoted command at `start`, if there is one. */
export function findExpansionEnd(source: string, start: number): number | undefined {
  if (source[start] === '`') return Math.min(indexOrEnd(source, '`', start + 1) + 1, source.length)
  if (source.startsWith('$(', start)) return findCommandSubstitutionEnd(source, start)
  return source.startsWith('${', start) ? findParameterExpansionEnd(source, start) : undefined
}

function findUnquotedPartEnd(source: string, start: number, dialect: ShellDialect): number {
  const end = dialect === 'compose' ? undefined : findExpansionEnd(source, start)
  if (end !== undefined) return end
  literalRun.lastIndex = start
  return literalRun.test(source) ? literalRun.lastIndex : start + 1
}

function scanDoubleQuoted(scanner: WordScanner): void {
  const { source, dialect } = scanner
  const start = scanner.offset + 1
  let offset = start
  while (offset < source.length && source[offset] !== '"') {
    if (dialect !== 'compose' && source.startsWith('$(', offset)) offset = findCommandSubstitutionEnd(source, offset)
    else offset += source[offset] === '\\' ? 2 : 1
  }
  const end = Math.min(offset, source.length)
  if (/[$`]/.test(source.slice(start, end))) scanner.expands = true
  const escapes = dialect === 'compose' ? escapeInCompose : escapeInDoubleQuotes
  for (const segment of splitAtEscapes(source, { start, end }, escapes)) scanner.segments.push(segment)
  scanner.offset = end + 1
}

/** Returns the parts of a range that remain when the backslashes of escapes and all line continuations are removed. */
function splitAtEscapes(source: string, range: ShellSegment, escapes: RegExp): readonly ShellSegment[] {
  const segments: ShellSegment[] = []
  let start = range.start
  for (const match of source.slice(range.start, range.end).matchAll(escapes)) {
    const backslash = range.start + match.index
    segments.push({ start, end: backslash })
    if (!match[0].endsWith('\n')) segments.push({ start: backslash + 1, end: backslash + 2 })
    start = backslash + match[0].length
  }
  return [...segments, { start, end: range.end }]
}

/**
 * Returns the offset after `$(…)`, or the end of the source. A parenthesis in quotes or in a comment does not close it.
 */
function findCommandSubstitutionEnd(source: string, start: number): number {
  const closers = [')']
  for (let offset = start + 2; offset < source.length; offset++) {
    const character = source[offset]
    if (character === '\\') offset++
    else if (character === closers.at(-1)) closers.pop()
    else if (source.startsWith('$(', offset)) {
      closers.push(')')
      offset++
    } else if (closers.at(-1) === '"') continue
    else if (character === '"') closers.push('"')
    else if (character === '(') closers.push(')')
    else offset = skipLiteralOrComment(source, offset)
    if (closers.length === 0) return offset + 1
  }
  return source.length
}

/**
 * Returns the last offset of the single-quoted string or comment that starts at `offset`, or `offset` if there is none.
 */
function skipLiteralOrComment(source: string, offset: number): number {
  if (source[offset] === "'") return indexOrEnd(source, "'", offset + 1)
  const isComment = source[offset] === '#' && ' \t\n'.includes(source[offset - 1]!)
  return isComment ? indexOrEnd(source, '\n', offset) : offset
}

/** Returns the offset after `${…}`, or the end of the source. */
function findParameterExpansionEnd(source: string, start: number): number {
  let depth = 0
  for (let offset = start + 1; offset < source.length; offset++) {
    if (source[offset] === '\\') offset++
    else if (source[offset] === '{') depth++
    else if (source[offset] === '}' && --depth === 0) return offset + 1
  }
  return source.length
}
