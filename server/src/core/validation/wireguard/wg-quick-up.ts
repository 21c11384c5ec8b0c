/**
 * Finds the values that ip(8) rejects when wg-quick brings up an interface. After such an error, wg-quick deletes the
 * whole interface.
 */

import { memoize } from '../../cache/memoize.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'

export interface WgQuickUpError {
  readonly kind: 'address' | 'repeated-address' | 'mtu' | 'table'
  readonly span: Span
  readonly value: string
  /** The name of the routing table in the correct letter case. */
  readonly suggestion?: string
}

export const findWgQuickUpErrors: (parsed: ParsedWireGuard) => readonly WgQuickUpError[] = memoize(parsed => {
  if (parsed.managed) return []
  const { addresses, invalidAddresses, settings } = parsed.interface
  const errors: WgQuickUpError[] = invalidAddresses.map(({ text, span }) => ({ kind: 'address', span, value: text }))
  const seen = new Set<string>()
  for (const address of addresses) {
    const value = `${formatIpAddress(address)}/${address.length}`
    if (seen.has(value)) errors.push({ kind: 'repeated-address', span: address.span, value })
    seen.add(value)
  }
  for (const setting of settings) {
    if (setting.empty || setting.placeholder) continue
    if (setting.key === 'MTU') errors.push(...validateMtu(setting))
    else if (setting.key === 'Table') errors.push(...validateTable(setting))
  }
  return errors
})

function validateMtu({ value, valueSpan: span }: WireGuardSetting): readonly WgQuickUpError[] {
  const mtu = /^(?:0x[0-9a-f]+|\d+)$/i.test(value) ? Number(value) : Number.NaN
  return mtu >= 68 && mtu <= 65535 ? [] : [{ kind: 'mtu', span, value }]
}

const builtInTables = new Set(['off', 'auto', 'main', 'default', 'local'])
const invalidTables = new Set(['none', 'no', 'false', 'true', 'yes', 'on'])

/** Validates `Table`. Table names are case-sensitive, and a custom name may be defined in rt_tables. */
function validateTable({ value, valueSpan: span }: WireGuardSetting): readonly WgQuickUpError[] {
  const lower = value.toLowerCase()
  if (value !== lower && builtInTables.has(lower)) return [{ kind: 'table', span, value, suggestion: lower }]
  return invalidTables.has(lower) || /^-\d+$/.test(value) ? [{ kind: 'table', span, value }] : []
}
