/** The shell lexer: words, operators and redirections. It accepts any text and runs in linear time. */
import { indexOrEnd, type ShellDialect, type ShellSegment, type ShellWord, scanShellWord } from './shell-words.ts'

export interface ShellOperator {
  readonly kind: 'operator'
  /** As written. The end of a line is `\n`. */
  readonly text: string
  readonly end: number
}

export interface ShellRedirection {
  readonly kind: 'redirection'
  /** The redirection operator, such as `<` or `<<-`. */
  readonly text: string
  /** A file, a here-string or a here-document delimiter. Undefined if the command ends after the operator. */
  readonly target: ShellWord | undefined
  /** The lines of a here-document. The lexer sets them when it reaches the end of the command's line. */
  body?: readonly ShellSegment[]
  readonly end: number
}

export type ShellToken = ShellWord | ShellOperator | ShellRedirection

const controlCharacters = '\n;&|()'
const twoCharacterOperators = [';;', '&&', '||', '|&']
const redirectionOperator = /&?[<>]+[&|-]?/y

export function* tokenizeShell(source: string, dialect: Exclude<ShellDialect, 'compose'>): Generator<ShellToken> {
  const hereDocuments: ShellRedirection[] = []
  let offset = skipSpacesAndComment(source, 0)
  while (offset < source.length) {
    const token = scanToken(source, offset, dialect)
    offset = token.end
    if (token.kind === 'redirection' && token.target && (token.text === '<<' || token.text === '<<-'))
      hereDocuments.push(token)
    if (token.kind === 'operator' && token.text === '\n')
      for (const redirection of hereDocuments.splice(0)) offset = scanHereDocument(source, offset, redirection)
    if (!isFileDescriptor(source, token)) yield token
    offset = skipSpacesAndComment(source, offset)
  }
}

function scanToken(source: string, start: number, dialect: ShellDialect): ShellToken {
  const character = source[start]!
  const redirection = dialect === 'template' ? undefined : scanRedirection(source, start)
  if (redirection) return redirection
  if (!controlCharacters.includes(character)) return scanShellWord(source, start, dialect)
  const text = twoCharacterOperators.find(operator => source.startsWith(operator, start)) ?? character
  return { kind: 'operator', text, end: start + text.length }
}

/** In a process substitution such as `<(command)`, the `<` has no target and the parenthesis is the next token. */
function scanRedirection(source: string, start: number): ShellRedirection | undefined {
  redirectionOperator.lastIndex = start
  const text = redirectionOperator.exec(source)?.[0]
  if (text === undefined) return undefined
  const targetStart = skipSpaces(source, start + text.length)
  const hasTarget = targetStart < source.length && !controlCharacters.includes(source[targetStart]!)
  const target = hasTarget ? scanShellWord(source, targetStart, 'shell') : undefined
  return { kind: 'redirection', text, target, end: target?.end ?? targetStart }
}

/** The `2` in `2>`. */
function isFileDescriptor(source: string, token: ShellToken): boolean {
  return token.kind === 'word' && /^\d$/.test(token.text) && /[<>]/.test(source[token.end] ?? '')
}

/** Sets the body of a here-document and returns the offset after its closing delimiter. */
function scanHereDocument(source: string, bodyStart: number, redirection: ShellRedirection): number {
  const lines: ShellSegment[] = []
  redirection.body = lines
  let start = bodyStart
  while (start < source.length) {
    const end = Math.min(indexOrEnd(source, '\n', start) + 1, source.length)
    if (redirection.text === '<<-') while (source[start] === '\t') start++
    if (source.slice(start, end).replace(/\r?\n$/, '') === redirection.target?.text) return end
    lines.push({ start, end })
    start = end
  }
  return start
}

function skipSpacesAndComment(source: string, start: number): number {
  const offset = skipSpaces(source, start)
  return source[offset] === '#' ? indexOrEnd(source, '\n', offset) : offset
}

/** Skips spaces, tabs, carriage returns and line continuations. */
function skipSpaces(source: string, start: number): number {
  let offset = start
  for (;;) {
    const character = source[offset]
    if (character === ' ' || character === '\t' || character === '\r') offset++
    else if (source.startsWith('\\\n', offset)) offset += 2
    else if (source.startsWith('\\\r\n', offset)) offset += 3
    else return offset
  }
}
