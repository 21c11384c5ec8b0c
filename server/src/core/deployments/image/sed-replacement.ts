/**
 * Simulates how GNU sed interprets a value that a script pastes into `s/…/VALUE/`. `&` and `\1` expand to the matched
 * text, and a slash ends the value early.
 */
import {
  concatMappedText,
  createComputedMappedText,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'

/**
 * The expanded value. `stops` means that sed rejects the script; `unknown` covers case conversion and numeric escapes.
 */
export type SedReplacement = MappedText | 'stops' | 'unknown'

export interface SedScriptSyntax {
  /** The script uses slashes as delimiters. */
  readonly isSlashDelimited: boolean
  /** The script has a quote after the value. */
  readonly isQuoted: boolean
}

const namedCharacters: Readonly<Record<string, string>> = { n: '\n', t: '\t', a: '\x07', f: '\f', v: '\v', r: '\r' }

/** Expands a replacement. `groups` holds the whole match, followed by its capture groups. */
export function expandSedReplacement(
  value: MappedText,
  groups: readonly string[],
  script: SedScriptSyntax,
): SedReplacement {
  const { text } = value
  const parts: MappedText[] = []
  let offset = 0
  for (const { 0: token, index } of text.matchAll(/\\[\s\S]?|[&/\n]/g)) {
    if (token === '/' && !script.isSlashDelimited) continue
    // After a slash, sed expects flags or a comment. No real value consists of flags.
    if (token === '/' && /^[gIi]*\s*#/.test(text.slice(index + 1)))
      return concatMappedText([...parts, sliceMappedText(value, offset, index)])
    const replacement = expandToken(token, groups, script.isQuoted)
    if (replacement === 'stops' || replacement === 'unknown') return replacement
    const end = index + token.length
    parts.push(
      sliceMappedText(value, offset, index),
      createComputedMappedText(replacement.text, findMappedSpan(sliceMappedText(value, index, end))!),
    )
    offset = end
  }
  return concatMappedText([...parts, sliceMappedText(value, offset)])
}

function expandToken(token: string, groups: readonly string[], isQuoted: boolean) {
  if (token === '/' || token === '\n') return 'stops'
  if (token === '&') return { text: groups[0]! }
  const escaped = token[1]
  if (escaped === undefined) return isQuoted ? { text: '' } : 'stops'
  if (/\d/.test(escaped)) return escaped in groups ? { text: groups[Number(escaped)]! } : 'stops'
  return /[LUluEcdox]/.test(escaped) ? 'unknown' : { text: namedCharacters[escaped] ?? escaped }
}
