/** Number parsers that accept the same text as Java's standard library, and therefore as programs written in Java. */
import { trimLikeJava } from './trim.ts'

/**
 * Parses like `Double.valueOf`: decimal or hexadecimal, with an optional type suffix and surrounding whitespace.
 * Returns undefined if Java rejects the text.
 */
export function parseJavaDouble(text: string): number | undefined {
  const trimmed = trimLikeJava(text)
  const match =
    /^([-+]?)(?:(NaN)|(Infinity)|((?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:[eE][-+]?[0-9]+)?)[fFdD]?|0[xX]([0-9a-fA-F]*)(?:\.([0-9a-fA-F]*))?[pP]([-+]?[0-9]+)[fFdD]?)$/.exec(
      trimmed,
    )
  if (!match) return undefined
  const sign = match[1] === '-' ? -1 : 1
  if (match[2]) return Number.NaN
  if (match[3]) return sign * Number.POSITIVE_INFINITY
  if (match[4] !== undefined) return sign * Number(match[4])
  const digits = (match[5] ?? '') + (match[6] ?? '')
  if (digits === '') return undefined
  return sign * Number(BigInt(`0x${digits}`)) * 2 ** (Number(match[7]) - 4 * (match[6] ?? '').length)
}

/**
 * Parses like `Integer.parseInt` (32 bits) or `Long.parseLong` (64 bits): an optional sign, then digits. Returns
 * undefined if Java rejects the text. A long is rounded to the nearest JavaScript number.
 */
export function parseJavaInteger(text: string, bits: 32 | 64): number | undefined {
  if (!/^[+-]?\d+$/.test(text)) return undefined
  const value = BigInt(text)
  return BigInt.asIntN(bits, value) === value ? Number(value) : undefined
}
