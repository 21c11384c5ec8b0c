/** Formats Jinja values like Python's `str()` and `repr()`. */
import { createJinjaString, type JinjaStringValue, type JinjaValue } from './value.ts'

/** Formats a value like `str()`, which is what a template outputs. Returns undefined if the value is unknown. */
export function formatPythonStr(value: JinjaValue): string | undefined {
  if (value.kind === 'text') return value.text
  return formatPythonRepr(value)
}

/** Converts a value to a string value like `str()`, keeping its span. */
export function toJinjaString(value: JinjaValue): JinjaStringValue | undefined {
  if (value.kind === 'text') return value
  const repr = formatPythonRepr(value)
  return repr === undefined ? undefined : createJinjaString(repr, value.span)
}

/** Formats a value like `repr()`, with strings in quotes. */
export function formatPythonRepr(value: JinjaValue, depth = 0): string | undefined {
  if (depth > 50) return undefined
  switch (value.kind) {
    case 'text':
      return quoteString(value.text)
    case 'whole':
      return String(value.value)
    case 'fraction':
      return formatPythonFloat(value.value)
    case 'truth':
      return value.value ? 'True' : 'False'
    case 'nothing':
      return 'None'
    case 'list':
      return formatCollection(
        '[',
        ']',
        value.items.map(item => formatPythonRepr(item, depth + 1)),
      )
    case 'dictionary':
      return formatCollection(
        '{',
        '}',
        [...value.entries].map(([key, item]) => {
          const name = formatPythonRepr(value.keys?.get(key) ?? { kind: 'text', text: key }, depth + 1)
          const repr = formatPythonRepr(item, depth + 1)
          return name === undefined || repr === undefined ? undefined : `${name}: ${repr}`
        }),
      )
    default:
      return undefined
  }
}

function formatCollection(open: string, close: string, items: readonly (string | undefined)[]): string | undefined {
  return items.includes(undefined) ? undefined : `${open}${items.join(', ')}${close}`
}

function quoteString(value: string): string {
  const quote = value.includes("'") && !value.includes('"') ? '"' : "'"
  const escaped = value.replace(/[\\'"\n\r\t\0-\x1f\x7f]/g, character => {
    if (character === quote || character === '\\') return `\\${character}`
    if (character === "'" || character === '"') return character
    const shortEscape = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }[character]
    return shortEscape ?? `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`
  })
  return quote + escaped + quote
}

/** Formats a float with the fewest digits that round-trip, using an exponent from 1e16 upward and below 0.0001. */
export function formatPythonFloat(value: number): string {
  if (Number.isNaN(value)) return 'nan'
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf'
  const magnitude = Math.abs(value)
  if (magnitude !== 0 && (magnitude >= 1e16 || magnitude < 1e-4)) {
    const [digits, exponent] = value.toExponential().split('e')
    return `${digits}e${exponent![0]}${exponent!.slice(1).padStart(2, '0')}`
  }
  const plain = String(value)
  return /[.e]/.test(plain) ? plain : `${plain}.0`
}
