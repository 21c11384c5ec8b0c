/**
 * What GNU sed makes of a value that a script pastes between the slashes of `s/…/VALUE/`: `&` and `\1` stand for what
 * was matched, a slash ends the value too early.
 */
import { cut, joined, made, type PlacedText, placeOf } from '../../source/placed-text.ts'

/** `stops`: sed refuses the script. `unknown`: changes of case, and characters by number. */
export type SedReplacement = PlacedText | 'stops' | 'unknown'

export interface SedScript {
  /** The script's parts are divided by slashes. */
  readonly slashEnds: boolean
  /** It has a quote behind the value. */
  readonly isQuoted: boolean
}

const namedCharacters: Readonly<Record<string, string>> = { n: '\n', t: '\t', a: '\x07', f: '\f', v: '\v', r: '\r' }

/** `groups`: what was matched as a whole, then its groups. */
export function sedReplacement(value: PlacedText, groups: readonly string[], script: SedScript): SedReplacement {
  const { text } = value
  const parts: PlacedText[] = []
  let from = 0
  for (const { 0: sign, index } of text.matchAll(/\\[\s\S]?|[&/\n]/g)) {
    if (sign === '/' && !script.slashEnds) continue
    // What follows a slash are options of sed, which no value is; or a comment.
    if (sign === '/' && /^[gIi]*\s*#/.test(text.slice(index + 1))) return joined([...parts, cut(value, from, index)])
    const replacement = replacementOf(sign, groups, script.isQuoted)
    if (replacement === 'stops' || replacement === 'unknown') return replacement
    const end = index + sign.length
    parts.push(cut(value, from, index), made(replacement.text, placeOf(cut(value, index, end))!))
    from = end
  }
  return joined([...parts, cut(value, from)])
}

function replacementOf(sign: string, groups: readonly string[], isQuoted: boolean) {
  if (sign === '/' || sign === '\n') return 'stops'
  if (sign === '&') return { text: groups[0]! }
  const escaped = sign[1]
  if (escaped === undefined) return isQuoted ? { text: '' } : 'stops'
  if (/\d/.test(escaped)) return escaped in groups ? { text: groups[Number(escaped)]! } : 'stops'
  return /[LUluEcdox]/.test(escaped) ? 'unknown' : { text: namedCharacters[escaped] ?? escaped }
}
