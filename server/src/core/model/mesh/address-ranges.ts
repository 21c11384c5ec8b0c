/**
 * A few thousand addresses in order, so that a prefix is a range of them: a host's whole routing is then worked out by
 * filling ranges, not by asking every prefix for every address.
 */

import { type IpAddress, type IpPrefix, prefixKey, prefixOf, widthOf } from '../../ip/ip-network.ts'

export interface AddressRanges {
  /** Number of different addresses. */
  readonly size: number
  /** The number of an address; -1 when it is none of these. */
  numberOf(address: IpAddress | undefined): number
  /** Writes a value at every address that the prefix holds. */
  fill(row: Int32Array, prefix: IpPrefix, value: number): void
}

export function addressRanges(addresses: readonly (IpAddress | undefined)[]): AddressRanges {
  const numbers = new Map<string | number, number>()
  const sorted = { 4: [] as bigint[], 6: [] as bigint[] }
  const known = addresses.filter(address => address !== undefined)
  for (const family of [4, 6] as const)
    sorted[family] = [...new Set(known.filter(each => each.family === family).map(({ bits }) => bits))].sort(ascending)
  const first = { 4: 0, 6: sorted[4].length }
  const keyOf = (address: IpAddress) => prefixKey(prefixOf(address, widthOf(address.family)))
  for (const family of [4, 6] as const)
    for (const [index, bits] of sorted[family].entries()) numbers.set(keyOf({ family, bits }), first[family] + index)
  return {
    size: numbers.size,
    numberOf: address => (address && numbers.get(keyOf(address))) ?? -1,
    fill(row, prefix, value) {
      const { family, bits, length } = prefix
      const width = widthOf(family)
      if (length === width) {
        const at = numbers.get(prefixKey(prefix))
        if (at !== undefined) row[at] = value
        return
      }
      const from = firstFrom(sorted[family], bits)
      const until = firstFrom(sorted[family], bits + (1n << BigInt(width - length)))
      row.fill(value, first[family] + from, first[family] + until)
    },
  }
}

function ascending(a: bigint, b: bigint): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}

/** The place of the first number that is not below a limit. */
function firstFrom(sorted: readonly bigint[], limit: bigint): number {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (sorted[middle]! < limit) low = middle + 1
    else high = middle
  }
  return low
}
