/** What ip(8) refuses when wg-quick brings an interface up: wg-quick then takes the whole interface away again. */

import { memo } from '../../cache/memo.ts'
import { showAddress } from '../../ip/ip-network.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/file.ts'

export interface RefusedAtUp {
  readonly kind: 'address' | 'repeated-address' | 'mtu' | 'table'
  readonly span: Span
  readonly value: string
  /** The name of the table in its right case. */
  readonly meant?: string
}

export const refusedAtUp: (parsed: ParsedWireGuard) => readonly RefusedAtUp[] = memo(parsed => {
  const { addresses, refusedAddresses, settings } = parsed.interface
  const found: RefusedAtUp[] = refusedAddresses.map(({ text, span }) => ({ kind: 'address', span, value: text }))
  const seen = new Set<string>()
  for (const address of addresses) {
    const value = `${showAddress(address)}/${address.length}`
    if (seen.has(value)) found.push({ kind: 'repeated-address', span: address.span, value })
    seen.add(value)
  }
  for (const setting of settings) {
    if (setting.empty || setting.placeholder) continue
    if (setting.key === 'MTU') found.push(...refusedMtu(setting))
    else if (setting.key === 'Table') found.push(...refusedTable(setting))
  }
  return found
})

function refusedMtu({ value, valueSpan: span }: WireGuardSetting): readonly RefusedAtUp[] {
  const size = /^(?:0x[0-9a-f]+|\d+)$/i.test(value) ? Number(value) : Number.NaN
  return size >= 68 && size <= 65535 ? [] : [{ kind: 'mtu', span, value }]
}

const tables = new Set(['off', 'auto', 'main', 'default', 'local'])
const noTables = new Set(['none', 'no', 'false', 'true', 'yes', 'on'])

/** Names of tables are case-sensitive; a name of its own may stand in rt_tables. */
function refusedTable({ value, valueSpan: span }: WireGuardSetting): readonly RefusedAtUp[] {
  const lower = value.toLowerCase()
  if (value !== lower && tables.has(lower)) return [{ kind: 'table', span, value, meant: lower }]
  return noTables.has(lower) || /^-\d+$/.test(value) ? [{ kind: 'table', span, value }] : []
}
