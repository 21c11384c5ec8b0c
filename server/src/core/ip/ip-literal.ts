/**
 * Parser for IPv4 and IPv6 literals.
 *
 * The C library's `inet_pton`, which wg and ip use, and Java, which runs Cassandra, differ in only two respects. One
 * parser therefore serves both, and a parameter selects the dialect.
 */

/**
 * The implementation to reproduce. `java` accepts octets with leading zeros (`010` is ten) and an IPv4 address before a
 * `::`. `inet_pton` rejects both.
 */
export type IpDialect = 'inet_pton' | 'java'

/** Parses four decimal octets. Returns undefined for any other text. */
export function parseIpv4(text: string, dialect: IpDialect): bigint | undefined {
  let value = 0
  let octets = 0
  let octet = 0
  let digits = 0
  for (let i = 0; i <= text.length; i++) {
    const code = i < text.length ? text.charCodeAt(i) : 46
    if (code >= 48 && code <= 57) {
      const hasLeadingZero = digits > 0 && octet === 0
      octet = octet * 10 + code - 48
      digits++
      if (octet > 255 || digits > 3 || (hasLeadingZero && dialect === 'inet_pton')) return undefined
    } else if (code === 46 && digits > 0 && octets < 4) {
      value = value * 256 + octet
      octets++
      octet = 0
      digits = 0
    } else return undefined
  }
  return octets === 4 ? BigInt(value) : undefined
}

/** Neither dialect accepts an IPv6 address with more characters. */
const maxIpv6Length = 47

/**
 * Parses groups of hexadecimal digits, with at most one `::` and an optional trailing IPv4 address. Zones and brackets
 * are not accepted.
 */
export function parseIpv6(text: string, dialect: IpDialect): bigint | undefined {
  if (text.length > maxIpv6Length) return undefined
  const gap = text.indexOf('::')
  if (gap !== text.lastIndexOf('::')) return undefined
  const before = parseGroups(gap < 0 ? text : text.slice(0, gap), dialect, gap < 0 || dialect === 'java')
  const after = gap < 0 ? [] : parseGroups(text.slice(gap + 2), dialect, true)
  if (!before || !after) return undefined
  const missing = 8 - before.length - after.length
  if (gap < 0 ? missing !== 0 : missing < 1) return undefined
  let bits = 0n
  for (const group of before) bits = (bits << 16n) | BigInt(group)
  bits <<= BigInt(16 * missing)
  for (const group of after) bits = (bits << 16n) | BigInt(group)
  return bits
}

/** Parses colon-separated 16-bit groups. */
function parseGroups(text: string, dialect: IpDialect, mayEndInIpv4: boolean): number[] | undefined {
  if (text === '') return []
  const groups: number[] = []
  const parts = text.split(':')
  for (const [index, part] of parts.entries()) {
    if (/^[0-9a-f]{1,4}$/i.test(part)) groups.push(Number.parseInt(part, 16))
    else {
      const ipv4 = mayEndInIpv4 && index === parts.length - 1 ? parseIpv4(part, dialect) : undefined
      if (ipv4 === undefined) return undefined
      groups.push(Number(ipv4 >> 16n), Number(ipv4 & 0xffffn))
    }
  }
  return groups
}
