/** Values that an example or a cleaned file leaves to its reader: `SERVER_KEY`, `x.x.x.x`, `hostname:port`, nothing. */

import { getSpanText, type Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardError, WireGuardKey } from '../../syntax/wireguard/file.ts'

export interface UnfilledValue {
  readonly key: string
  readonly span: Span
  readonly empty: boolean
}

/** Whoever copies a file fills these in; other empty values are mistakes of their own. */
const userSuppliedKeys: ReadonlySet<string> = new Set<WireGuardKey>([
  'PrivateKey',
  'PublicKey',
  'PresharedKey',
  'Endpoint',
  'AllowedIPs',
])

const uppercaseNamePattern = /^[A-Z][A-Z0-9]*(?:[_-][A-Z0-9]*)+$|^[A-Z]{2,}$/
const maskedAddressPattern = /(?:^|[.:])x{1,4}(?:[.:/]|$)/i
const genericNamePattern = /^(?:your|my|the)[\w.-]*$|^(?:ip|port|host|hostname|address|server|client|peer)$/i

/** In file order. All of them are refused: what wg takes is no such value. */
export function findUnfilledValues(parsed: ParsedWireGuard): readonly UnfilledValue[] {
  const rejected = parsed.errors
    .filter(isUnfilledValue)
    .map(({ word, span, kind }) => ({ key: word, span, empty: kind === 'empty-value' }))
  const addresses = parsed.interface.invalidAddresses
    .filter(({ text }) => isUnfilledAddress(text))
    .map(({ span }) => ({ key: 'Address', span, empty: false }))
  return [...rejected, ...addresses].sort((a, b) => a.span.start - b.span.start)
}

/** Whether wg refuses a line only because nobody has filled it in yet. */
export function isUnfilledValue({ kind, word, span }: WireGuardError): boolean {
  switch (kind) {
    case 'empty-value':
      return userSuppliedKeys.has(word)
    // A key that was cut short or mistyped is longer.
    case 'key-format':
      return getSpanText(span).trim().length <= 30
    case 'listen-port':
    case 'endpoint-host':
    case 'endpoint-port':
    case 'endpoint-without-port':
    case 'allowed-address':
      return isUnfilledAddress(getSpanText(span))
    default:
      return false
  }
}

/** An address, an endpoint or a port of which some part is a word that stands for it. */
export function isUnfilledAddress(value: string): boolean {
  // No address is longer; a list of nothing but commas is looked at for each of them.
  if (value.length > 300) return false
  const text = value.trim()
  if (maskedAddressPattern.test(text)) return true
  return text.split(/[:/]/).some(part => uppercaseNamePattern.test(part) || genericNamePattern.test(part))
}
