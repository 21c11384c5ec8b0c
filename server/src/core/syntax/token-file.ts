/**
 * Parser for files of ring tokens: a plain list, or the output of `nodetool ring` or `nodetool info -T`. It accepts any
 * text and runs in linear time.
 */
import { memoize } from '../cache/memoize.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan, type Located, located } from '../source/span.ts'

export interface NodetoolRingRow {
  /** The address as printed. It includes the port with `-pp`, and is a host name with `-r`. */
  readonly address: string
  readonly token: Located<bigint>
}

export type TokenFile =
  /** The tokens of one node, in file order. Never empty. */
  | { readonly kind: 'tokens'; readonly tokens: readonly Located<bigint>[] }
  /** The ring as one node sees it. Never empty. */
  | { readonly kind: 'ring'; readonly rows: readonly NodetoolRingRow[] }
  /**
   * `reason` is a message for users that does not quote the file. `invalidLine` is the line number and span of the
   * first word that is not a token.
   */
  | { readonly kind: 'unreadable'; readonly reason: string; readonly invalidLine?: Located<number> }

const tokenPattern = /^[+-]?\d{1,40}$/
const nodeStatuses = new Set(['Up', 'Down', '?'])
const nodeStates = new Set(['Normal', 'Joining', 'Leaving', 'Moving'])

interface Line {
  readonly text: string
  readonly start: number
}

/**
 * Parses a token file. The formats come from Cassandra's nodetool (Ring: address, rack, status, state, load, owns,
 * token; Info: `Token : n`).
 */
export const parseTokenFile: (file: SourceFile) => TokenFile = memoize(file => {
  const lines = splitLines(file.text)
  const rows = lines.flatMap(line => parseRingRow(file, line) ?? [])
  if (rows.length > 0) return { kind: 'ring', rows }
  const infoLines = lines.filter(({ text }) => /^\s{0,40}Token\s{0,80}:/.test(text))
  return infoLines.length > 0 ? parseInfoTokens(file, infoLines) : parseTokenList(file, lines)
})

function splitLines(text: string): Line[] {
  const lines: Line[] = []
  for (let start = text.startsWith('\uFEFF') ? 1 : 0; start <= text.length; ) {
    const end = text.indexOf('\n', start)
    const lineEnd = end < 0 ? text.length : end
    lines.push({ text: text.slice(start, lineEnd), start })
    start = lineEnd + 1
  }
  return lines
}

function parseRingRow(file: SourceFile, { text, start }: Line): NodetoolRingRow | undefined {
  const words = text.trim().split(/\s+/)
  // The rack and load columns can contain spaces, so the row is recognized by the status and state between them.
  const statusIndex = words.findIndex(
    (word, i) => i >= 1 && nodeStatuses.has(word) && nodeStates.has(words[i + 1] ?? ''),
  )
  const last = words.at(-1)!
  if (statusIndex < 0 || words.length < statusIndex + 3 || !tokenPattern.test(last)) return undefined
  const tokenStart = start + text.trimEnd().length - last.length
  return { address: words[0]!, token: located(toBigInt(last), createSpan(file, tokenStart, tokenStart + last.length)) }
}

function parseInfoTokens(file: SourceFile, lines: readonly Line[]): TokenFile {
  const tokens: Located<bigint>[] = []
  for (const { text, start } of lines) {
    const word = text.slice(text.indexOf(':') + 1).trim()
    if (!tokenPattern.test(word))
      return { kind: 'unreadable', reason: 'contains no tokens because `nodetool info` was run without `-T`' }
    const tokenStart = start + text.trimEnd().length - word.length
    tokens.push(located(toBigInt(word), createSpan(file, tokenStart, tokenStart + word.length)))
  }
  return { kind: 'tokens', tokens }
}

/**
 * Parses tokens separated by spaces, commas or line breaks. `#` starts a comment. The `initial_token:` line of a
 * cassandra.yaml is also accepted.
 */
function parseTokenList(file: SourceFile, lines: readonly Line[]): TokenFile {
  const tokens: Located<bigint>[] = []
  for (const [index, { text, start }] of lines.entries()) {
    const comment = text.indexOf('#')
    const prefixLength = /^\s{0,40}initial_token\s{0,40}:/.exec(text)?.[0].length ?? 0
    const content = text.slice(prefixLength, comment < 0 ? text.length : Math.max(prefixLength, comment))
    for (const { 0: word, index: column } of content.matchAll(/[^\s,'"]+/g)) {
      const span = createSpan(file, start + prefixLength + column, start + prefixLength + column + word.length)
      if (!tokenPattern.test(word)) {
        const reason = `has text on line ${index + 1} that is neither a token nor output of \`nodetool ring\``
        return { kind: 'unreadable', reason, invalidLine: located(index + 1, span) }
      }
      tokens.push(located(toBigInt(word), span))
    }
  }
  return tokens.length > 0 ? { kind: 'tokens', tokens } : { kind: 'unreadable', reason: 'contains no tokens' }
}

function toBigInt(text: string): bigint {
  return BigInt(text.replace(/^\+/, ''))
}
