/** Rewrites the placeholders of format strings as `${name}`, which the CQL parser reads as an unknown value. */
import { cut, joined, made, noText, type PlacedText, placeOf } from '../../source/placed-text.ts'
import type { Span } from '../../source/span.ts'

/** Only a plain variable name is repeated in the output. Any other expression could contain a secret. */
export function makePlaceholder(expression: string, span: Span): PlacedText {
  const name = /^(?:%\(|[$#{\s]{0,9})([A-Za-z_][\w.]{0,60})(?:\(\))?(?:[)}\s]{1,9}[a-z]?)?$/.exec(expression)?.[1]
  return made(`\${${name?.split('.').at(-1) || 'value'}}`, span)
}

type Replacer = (match: PlacedText) => PlacedText

/** `pattern` must be global and must not match the empty string. */
export function replaceMatches(text: PlacedText, pattern: RegExp, replace: Replacer): PlacedText {
  const parts: PlacedText[] = []
  let offset = 0
  for (const { 0: match, index } of text.text.matchAll(pattern)) {
    parts.push(cut(text, offset, index), replace(cut(text, index, index + match.length)))
    offset = index + match.length
  }
  return joined([...parts, cut(text, offset)])
}

export const toPlaceholder: Replacer = match => makePlaceholder(match.text, placeOf(match)!)

/** Scala's `stripMargin` and Kotlin's `trimMargin`. */
const margin = /^[ \t]{0,200}[|#]/gm
/** `%s`, `%(name)s`, `%1$s`, `%[1]v`, `#{name}` and `$1`. */
const printfField = /%(?:\(\w{1,60}\)|\d{1,2}\$|\[\d{1,2}\])?[-+#0-9.]{0,6}[A-Za-z]|#\{\w{1,60}\}|\$\d{1,2}/g
/** `{}`, `{0}` and `{name!s}`, but not `${name}` or `{{name}}`. */
const braceField = /(?<![${])\{[\w.[\]]{0,60}(?:![rsa])?(?::\w{0,9})?\}/g
/** In a template for `str.format` or `string.Format`, the braces of the replication map are doubled. */
const hasEscapedBraces = /\{\{(?:\s{0,200}['{])/
const escapedBraceOrField = /\$\{[^{}]{0,99}\}|\{\{|\}\}|\{[^{}']{0,99}\}/g

export function normalizeFormatString(text: PlacedText): PlacedText {
  const withoutMargin = replaceMatches(text, margin, () => noText)
  const withBraceFields = hasEscapedBraces.test(text.text)
    ? replaceMatches(withoutMargin, escapedBraceOrField, unescapeBraces)
    : replaceMatches(withoutMargin, braceField, toPlaceholder)
  return replaceMatches(withBraceFields, printfField, match =>
    match.text === '%n' ? made('\n', placeOf(match)!) : toPlaceholder(match),
  )
}

function unescapeBraces(match: PlacedText): PlacedText {
  if (match.text === '{{') return cut(match, 1)
  if (match.text === '}}') return cut(match, 0, 1)
  return match.text.startsWith('$') ? match : toPlaceholder(match)
}

const replaceCall = /\breplace\w{0,9}\(\s{0,40}(?:[\w.]{1,60},\s{0,40})?["'/]([^"'/\n]{2,60})["'/]/gi
const maxMarkers = 50

/** The search strings of a file's `replace` calls, such as `DC_NAME` in `template.replace("DC_NAME", dc)`. */
export function findReplacedMarkers(source: string): readonly string[] {
  const markers = new Set(Array.from(source.matchAll(replaceCall), match => match[1]!))
  return [...markers].filter(marker => /[A-Za-z]{2}/.test(marker) && !/\s/.test(marker)).slice(0, maxMarkers)
}

export function replaceMarkers(text: PlacedText, markers: readonly string[]): PlacedText {
  return markers.reduce((result, marker) => {
    const parts: PlacedText[] = []
    let offset = 0
    for (let at = result.text.indexOf(marker); at >= 0; at = result.text.indexOf(marker, at + marker.length)) {
      const end = at + marker.length
      // A marker is a whole word, and not the name inside a placeholder.
      const isInWord = /^\w/.test(marker) && /[\w$]$|\$\{$/.test(result.text.slice(Math.max(0, at - 2), at))
      if (isInWord || (/\w$/.test(marker) && /\w/.test(result.text.charAt(end)))) continue
      parts.push(cut(result, offset, at), toPlaceholder(cut(result, at, end)))
      offset = end
    }
    return joined([...parts, cut(result, offset)])
  }, text)
}
