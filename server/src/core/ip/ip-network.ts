/**
 * IP addresses and prefixes as numbers: parsing, canonical formatting, containment, longest prefix match and
 * aggregation.
 */
import { parseIpv4, parseIpv6 } from './ip-literal.ts'

export interface IpAddress {
  readonly family: 4 | 6
  /** 32 or 128 bits. */
  readonly bits: bigint
}

/** A network. The host bits, which follow the first `length` bits, are zero. */
export interface IpPrefix extends IpAddress {
  readonly length: number
}

/** Returns the number of bits in an address of the family. */
export const getAddressWidth = (family: 4 | 6) => (family === 4 ? 32 : 128)

/**
 * Parses an address literal, or returns undefined. As in Java, `::ffff:a.b.c.d` is an IPv4 address. A zone after `%` is
 * dropped.
 */
export function parseIpAddress(text: string): IpAddress | undefined {
  const literal = text.trim().replace(/^\[(.*)\]$/, '$1')
  if (literal.length > 80) return undefined
  if (!literal.includes(':')) {
    const bits = parseIpv4(literal, 'java')
    return bits === undefined ? undefined : { family: 4, bits }
  }
  const bits = parseIpv6(literal.replace(/%[\w.-]+$/, ''), 'java')
  if (bits === undefined) return undefined
  return bits >> 32n === 0xffffn ? { family: 4, bits: bits & 0xffffffffn } : { family: 6, bits }
}

/** Formats an address in canonical form: dotted decimal for IPv4, RFC 5952 for IPv6. */
export function formatIpAddress(address: IpAddress): string {
  if (address.family === 4) return [24n, 16n, 8n, 0n].map(shift => (address.bits >> shift) & 0xffn).join('.')
  const groups = Array.from({ length: 8 }, (_, index) => Number((address.bits >> BigInt(112 - 16 * index)) & 0xffffn))
  let zeroRun = { start: 0, length: 1 }
  for (let start = 0; start < 8; start++) {
    let end = start
    while (end < 8 && groups[end] === 0) end++
    if (end - start > zeroRun.length) zeroRun = { start, length: end - start }
  }
  const formatGroups = (part: readonly number[]) => part.map(group => group.toString(16)).join(':')
  if (zeroRun.length === 1) return formatGroups(groups)
  return `${formatGroups(groups.slice(0, zeroRun.start))}::${formatGroups(groups.slice(zeroRun.start + zeroRun.length))}`
}

const canonicalIpv4Pattern = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){3}(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)$/

/** Returns the canonical form of an address literal, or undefined for host names, placeholders and invalid text. */
export function normalizeIpAddress(text: string): string | undefined {
  if (canonicalIpv4Pattern.test(text)) return text
  const address = parseIpAddress(text)
  return address && formatIpAddress(address)
}

/** Parses `address/length` and clears the host bits. Without a length, the prefix is the single address. */
export function parseIpPrefix(text: string): IpPrefix | undefined {
  const match = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text.trim())
  const address = match ? parseIpAddress(match[1]!) : undefined
  if (!address) return undefined
  const length = match![2] === undefined ? getAddressWidth(address.family) : Number(match![2])
  return length > getAddressWidth(address.family) ? undefined : toIpPrefix(address, length)
}

/** Returns the prefix of the given length that contains the address. */
export function toIpPrefix(address: IpAddress, length: number): IpPrefix {
  const hostBits = BigInt(getAddressWidth(address.family) - length)
  return { family: address.family, bits: (address.bits >> hostBits) << hostBits, length }
}

export function formatIpPrefix(prefix: IpPrefix): string {
  return `${formatIpAddress(prefix)}/${prefix.length}`
}

/** Returns a map key that is equal only for equal prefixes. */
export function getIpPrefixMapKey(prefix: IpPrefix): string | number {
  return prefix.family === 4 ? Number(prefix.bits) * 64 + prefix.length : `${prefix.bits.toString(36)}/${prefix.length}`
}

export function isSamePrefix(a: IpPrefix, b: IpPrefix): boolean {
  return a.family === b.family && a.length === b.length && a.bits === b.bits
}

/** Checks whether `outer` contains all of `inner`, which is an address or a prefix. */
export function prefixContains(outer: IpPrefix, inner: IpAddress | IpPrefix): boolean {
  const length = 'length' in inner ? inner.length : getAddressWidth(inner.family)
  if (outer.family !== inner.family || length < outer.length) return false
  const hostBits = BigInt(getAddressWidth(outer.family) - outer.length)
  return outer.bits >> hostBits === inner.bits >> hostBits
}

export function prefixesOverlap(a: IpPrefix, b: IpPrefix): boolean {
  return prefixContains(a, b) || prefixContains(b, a)
}

export type IpAddressKind = 'unspecified' | 'loopback' | 'multicast' | 'broadcast' | 'link-local' | 'private' | 'public'

const specialRanges: readonly (readonly [string, IpAddressKind])[] = [
  ['0.0.0.0/32', 'unspecified'],
  ['255.255.255.255/32', 'broadcast'],
  ['127.0.0.0/8', 'loopback'],
  ['224.0.0.0/4', 'multicast'],
  ['169.254.0.0/16', 'link-local'],
  ['10.0.0.0/8', 'private'],
  ['172.16.0.0/12', 'private'],
  ['192.168.0.0/16', 'private'],
  ['100.64.0.0/10', 'private'],
  ['::/128', 'unspecified'],
  ['::1/128', 'loopback'],
  ['ff00::/8', 'multicast'],
  ['fe80::/10', 'link-local'],
  ['fc00::/7', 'private'],
]
const specialPrefixes = specialRanges.map(([text, kind]) => ({ prefix: parseIpPrefix(text)!, kind }))

/**
 * Classifies an address according to the special-purpose address registries. `private` includes carrier-grade NAT and
 * unique local addresses.
 */
export function classifyIpAddress(address: IpAddress): IpAddressKind {
  return specialPrefixes.find(({ prefix }) => prefixContains(prefix, address))?.kind ?? 'public'
}

/** Checks whether the text is a loopback address or `localhost`. */
export function isLoopback(text: string): boolean {
  if (/^(?!127)\d{1,3}\./.test(text)) return false
  const address = parseIpAddress(text)
  return address ? classifyIpAddress(address) === 'loopback' : text === 'localhost'
}

/**
 * A map from prefixes to values, with lookup by longest prefix match. Among equal prefixes the last one added wins, as
 * in WireGuard.
 */
export class PrefixTable<T> {
  readonly #tables = new Map<number, Map<bigint, T>>()
  #lengths: number[] = []

  add(prefix: IpPrefix, value: T): void {
    const key = prefix.family * 1000 + prefix.length
    let table = this.#tables.get(key)
    if (!table) {
      table = new Map()
      this.#tables.set(key, table)
      this.#lengths = [...this.#tables.keys()].sort((a, b) => b - a)
    }
    table.set(prefix.bits, value)
  }

  /** Returns the value of the longest prefix that contains the address. */
  find(address: IpAddress): T | undefined {
    const width = getAddressWidth(address.family)
    for (const key of this.#lengths) {
      if (key - (key % 1000) !== address.family * 1000) continue
      const hostBits = BigInt(width - (key % 1000))
      const value = this.#tables.get(key)!.get((address.bits >> hostBits) << hostBits)
      if (value !== undefined) return value
    }
    return undefined
  }
}

/** Returns the smallest list of prefixes that covers exactly the same addresses (CIDR aggregation). */
export function aggregatePrefixes(prefixes: readonly IpPrefix[]): IpPrefix[] {
  const sorted = [...prefixes].sort((a, b) => a.family - b.family || Number(a.bits - b.bits) || a.length - b.length)
  const stack: IpPrefix[] = []
  for (const prefix of sorted) {
    const top = stack[stack.length - 1]
    if (top && prefixContains(top, prefix)) continue
    stack.push(prefix)
    for (
      let b = stack[stack.length - 1]!, a = stack[stack.length - 2];
      a && b;
      b = stack[stack.length - 1]!, a = stack[stack.length - 2]
    ) {
      if (a.family !== b.family || a.length !== b.length || a.length === 0) break
      const merged = toIpPrefix(a, a.length - 1)
      if (!prefixContains(merged, b) || !isSamePrefix(merged, { ...a, length: a.length - 1 })) break
      stack.splice(-2, 2, merged)
    }
  }
  return stack
}

/** Checks whether an address with a prefix length has host bits set, as in `10.0.0.5/24`. */
export function hasHostBits({ family, bits, length }: IpAddress & { readonly length: number }): boolean {
  const width = getAddressWidth(family)
  return length < width && BigInt.asUintN(width - length, bits) !== 0n
}
