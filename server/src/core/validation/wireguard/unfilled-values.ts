/**
 * Detects values in an example or sanitized WireGuard file that the user still has to fill in: `SERVER_KEY`, `x.x.x.x`,
 * `hostname:port`, or an empty value.
 */

import { memoize } from '../../cache/memoize.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type {
  ParsedWireGuard,
  WireGuardError,
  WireGuardSetting,
  WireGuardSettingName,
} from '../../syntax/wireguard/syntax-tree.ts'

export interface UnfilledWireGuardValue {
  readonly key: string
  readonly span: Span
  readonly empty: boolean
}

/** Keys that users fill in after copying an example. An empty value for any other key is an ordinary mistake. */
const userSuppliedKeys: ReadonlySet<string> = new Set<WireGuardSettingName>([
  'PrivateKey',
  'PublicKey',
  'PresharedKey',
  'Endpoint',
  'AllowedIPs',
])

const uppercaseNamePattern = /^[A-Z][A-Z0-9]*(?:[_-][A-Z0-9]*)+$|^[A-Z]{2,}$/
const maskedAddressPattern = /(?:^|[.:])x{1,4}(?:[.:/]|$)/i
const genericNamePattern = /^(?:your|my|the)[\w.-]*$|^(?:ip|port|host|hostname|address|server|client|peer)$/i

/**
 * Finds the unfilled values, in file order. Only rejected values are considered, because a value that wg accepts is
 * never unfilled.
 */
export function findUnfilledWireGuardValues(
  parsed: ParsedWireGuard,
  filledElsewhere: readonly string[] = [],
): readonly UnfilledWireGuardValue[] {
  const rejected = parsed.errors
    .filter(isUnfilledWireGuardValue)
    .map(({ word, span, kind }) => ({ key: word, span, empty: kind === 'empty-value' }))
  const addresses = parsed.interface.invalidAddresses
    .filter(({ text }) => isUnfilledAddress(text))
    .map(({ span }) => ({ key: 'Address', span, empty: false }))
  const words = findForgottenKeys(parsed, filledElsewhere).map(({ key, valueSpan }) => ({
    key,
    span: valueSpan,
    empty: false,
  }))
  return [...rejected, ...addresses, ...words].sort((a, b) => a.span.start - b.span.start)
}

export const listWithheldKeys = memoize(({ settings }: ParsedWireGuard): readonly WireGuardSetting[] =>
  settings.filter(({ withheld }) => withheld),
)

/**
 * Finds the words in place of keys that no deployment seems to replace. Nobody hides a public key and shows a private
 * one. `filledElsewhere` names the settings for which the other hosts have real keys.
 */
export const findForgottenKeys = (
  parsed: ParsedWireGuard,
  filledElsewhere: readonly string[],
): readonly WireGuardSetting[] =>
  listWithheldKeys(parsed).filter(
    ({ key }) =>
      parsed.isMounted ||
      filledElsewhere.includes(key) ||
      (key === 'PublicKey' && parsed.interface.privateKey.kind === 'known'),
  )

/** Checks for an example or a cleaned copy, whose PrivateKey line has no real key. */
export const isCleanedCopy = ({ interface: { privateKey, settings } }: ParsedWireGuard): boolean =>
  privateKey.kind !== 'known' && settings.some(({ key }) => key === 'PrivateKey')

/** Checks whether wg rejects a line only because its value has not been filled in. */
export function isUnfilledWireGuardValue({ kind, word, span }: WireGuardError): boolean {
  switch (kind) {
    case 'empty-value':
      return userSuppliedKeys.has(word)
    // A truncated or mistyped key is longer than this.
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

/** In `Address = PEER_IP (10.0.0.2/24)`, the example in parentheses belongs to the stand-in. A comma ends it. */
export function isInUnfilledAddress(parsed: ParsedWireGuard, span: Span): boolean {
  const { valueSpan } = parsed.interface.settings.findLast(setting => setting.valueSpan.start <= span.start)!
  // No address is longer, and a list may have thousands.
  const before = span.file.text.slice(Math.max(valueSpan.start, span.start - 300), span.start)
  const after = span.file.text.slice(span.start, Math.min(valueSpan.end, span.end + 300))
  const entry = before.slice(before.lastIndexOf(',') + 1) + after.split(',', 1)[0]
  return entry.split(/\s/).some(isUnfilledAddress)
}

/** Checks whether any part of an address, endpoint or port is a stand-in such as `SERVER_IP` or `x.x.x.x`. */
export function isUnfilledAddress(value: string): boolean {
  // No address is this long. The limit also bounds the cost of a list of only commas, which is checked once per comma.
  if (value.length > 300) return false
  const text = value.trim()
  if (maskedAddressPattern.test(text)) return true
  return text
    .split(/[:/(]/)
    .map(part => part.trim())
    .some(part => uppercaseNamePattern.test(part) || genericNamePattern.test(part))
}
