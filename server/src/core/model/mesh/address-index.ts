/**
 * A sorted index of a few thousand addresses, in which every prefix is a contiguous range.
 *
 * A host's whole routing table can then be computed by filling ranges, instead of testing every prefix against every
 * address.
 */

import { countLeading, unique } from '../../collections/lists.ts'
import { getAddressWidth, getIpPrefixMapKey, type IpAddress, type IpPrefix, toIpPrefix } from '../../ip/ip-network.ts'
import { compareAscending } from '../../strings/compare-strings.ts'

export interface SortedAddressIndex {
  /** The number of distinct addresses. */
  readonly size: number
  /** Returns the index of an address, or -1 if it is not included. */
  indexOf(address: IpAddress | undefined): number
  /** Writes `value` into `row` at the index of every address that the prefix contains. */
  fill(row: Int32Array, prefix: IpPrefix, value: number): void
}

export function createAddressIndex(addresses: readonly (IpAddress | undefined)[]): SortedAddressIndex {
  const indexByKey = new Map<string | number, number>()
  const sorted = { 4: [] as bigint[], 6: [] as bigint[] }
  const defined = addresses.filter(address => address !== undefined)
  for (const family of [4, 6] as const)
    sorted[family] = unique(defined.filter(address => address.family === family).map(({ bits }) => bits)).sort(
      compareAscending,
    )

  const familyOffset = { 4: 0, 6: sorted[4].length }
  const toKey = (address: IpAddress) => getIpPrefixMapKey(toIpPrefix(address, getAddressWidth(address.family)))
  for (const family of [4, 6] as const)
    for (const [index, bits] of sorted[family].entries())
      indexByKey.set(toKey({ family, bits }), familyOffset[family] + index)

  return {
    size: indexByKey.size,
    indexOf: address => (address && indexByKey.get(toKey(address))) ?? -1,
    fill(row, prefix, value) {
      const { family, bits, length } = prefix
      const width = getAddressWidth(family)
      if (length === width) {
        const index = indexByKey.get(getIpPrefixMapKey(prefix))
        if (index !== undefined) row[index] = value
        return
      }

      const limit = bits + (1n << BigInt(width - length))
      const start = countLeading(sorted[family], address => address < bits)
      const end = countLeading(sorted[family], address => address < limit)
      row.fill(value, familyOffset[family] + start, familyOffset[family] + end)
    },
  }
}
