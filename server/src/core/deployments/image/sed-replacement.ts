/**
 * What GNU sed makes of a value that a script pastes between the slashes of `s/…/VALUE/`: `&` and `\1` stand for what
 * was matched, a slash ends the value too early.
 */
import { computedText, concatMapped, findMappedSpan, type MappedText, sliceMapped } from '../../source/placed-text.ts'

/** `stops`: sed refuses the script. `unknown`: changes of case, and characters by number. */
export type SedReplacement = MappedText | 'stops' | 'unknown'

export interface SedScript {
  /** The script's parts are divided by slashes. */
  readonly isSlashDelimited: boolean
  /** It has a quote behind the value. */
  readonly isQuoted: boolean
}

const namedCharacters: Readonly<Record<string, string>> = { n: '\n', t: '\t', a: '\x07', f: '\f', v: '\v', r: '\r' }

/** `groups`: what was matched as a whole, then its groups. */
export function expandSedReplacement(value: MappedText, groups: readonly string[], script: SedScript): SedReplacement {
  const { text } = value
  const parts: MappedText[] = []
  let offset = 0
  for (const { 0: token, index } of text.matchAll(/\\[\s\S]?|[&/\n]/g)) {
    if (token === '/' && !script.isSlashDelimited) continue
    // What follows a slash are options of sed, which no value is; or a comment.
    if (token === '/' && /^[gIi]*\s*#/.test(text.slice(index + 1)))
      return concatMapped([...parts, sliceMapped(value, offset, index)])
    const replacement = expandToken(token, groups, script.isQuoted)
    if (replacement === 'stops' || replacement === 'unknown') return replacement
    const end = index + token.length
    parts.push(
      sliceMapped(value, offset, index),
      computedText(replacement.text, findMappedSpan(sliceMapped(value, index, end))!),
    )
    offset = end
  }
  return concatMapped([...parts, sliceMapped(value, offset)])
}

function expandToken(token: string, groups: readonly string[], isQuoted: boolean) {
  if (token === '/' || token === '\n') return 'stops'
  if (token === '&') return { text: groups[0]! }
  const escaped = token[1]
  if (escaped === undefined) return isQuoted ? { text: '' } : 'stops'
  if (/\d/.test(escaped)) return escaped in groups ? { text: groups[Number(escaped)]! } : 'stops'
  return /[LUluEcdox]/.test(escaped) ? 'unknown' : { text: namedCharacters[escaped] ?? escaped }
}
