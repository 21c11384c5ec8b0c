/**
 * Judges a host that is given to Java's `InetAddress.getByName`. Java looks up any text that is no IP address as a host
 * name, but some texts cannot be one.
 */

import { formatIpAddress, normalizeIpAddress } from './ip-network.ts'

/** Java reads no longer text as an IPv4 address. */
const maxIpv4Length = 15

/**
 * Reads one to four decimal numbers as Java does. The last one fills the remaining bytes, so `10.2.12` is 10.2.0.12.
 */
export function expandIpv4(text: string): string | undefined {
  if (text.length > maxIpv4Length || !/^\d{1,15}(?:\.\d{1,15}){0,3}$/.test(text)) return undefined
  const octets = text.split('.').map(Number)
  const rest = octets.pop()!
  if (octets.some(octet => octet > 255) || rest >= 256 ** (4 - octets.length)) return undefined
  const bits = octets.reduce((sum, octet, index) => sum + octet * 256 ** (3 - index), rest)
  return formatIpAddress({ family: 4, bits: BigInt(bits) })
}

/** Brackets are allowed only around an IPv6 address. */
const isLiteral = (text: string): boolean =>
  (text.includes(':') ? normalizeIpAddress(text) : expandIpv4(text)) !== undefined

/** Matches numbers and dots, with at most one letter that is stray or stands for a digit, as in `10.2.O.12`. */
const numericPattern = /^[\d.]{0,40}(?:\d[a-z]|[a-z]\d|[lo]|\d)[\d.]{0,40}$/i

function isHostName(text: string): boolean {
  const labels = text.replace(/\.$/, '').split('.')
  const isNumeric = numericPattern.test(text) && (labels.length >= 4 || !/[a-z]/i.test(text))
  return !isNumeric && labels.every(label => /^[\w-]+$/.test(label))
}

/**
 * Checks for a text that is meant as an address or a host name, and cannot resolve on any machine. A marker that a
 * script may replace, such as `<ip>`, `@HOST@` or `your address`, is not judged.
 */
export function isMalformedHost(host: string): boolean {
  const text = host.trim()
  const isJudged = !/[^\w.:/,;#'"[\] -]/.test(text) && /\d[.:,/]|[.:/]\d|:\/\/|\.\.|::|^\d+$/.test(text)
  return isJudged && !isLiteral(text) && !isHostName(text)
}

export type HostSurplus = 'port' | 'prefix-length' | 'scheme' | 'quote'

/** Each finds a part that other programs accept around a host. */
const surplusPatterns: readonly (readonly [HostSurplus, RegExp])[] = [
  ['scheme', /^[a-z]{1,20}:\/\/([^/:]{1,253})(?::\d{1,9})?\/?$/],
  ['prefix-length', /^([^/]{1,253})\/[\d.]{1,15}$/],
  ['port', /^\[([^\]]{1,60})\]:\d{1,9}$/],
  ['port', /^([^:]{1,253}):\w{0,9}$/],
  ['quote', /^['"]([^'"]{1,253})['"]?$/],
  ['quote', /^([^'"]{1,253})['"]$/],
]

export interface HostCorrection {
  readonly host: string
  /** What was removed, unless it was a typo. */
  readonly surplus?: HostSurplus
}

/** Corrects a malformed host, if its own text shows what was meant. */
export function correctHost(host: string): HostCorrection | undefined {
  const text = host.trim()
  for (const [surplus, pattern] of surplusPatterns) {
    const inner = pattern.exec(text)?.[1]
    if (inner === undefined) continue
    // `fd00:12` is more likely a broken IPv6 address than a host with a port.
    const isName = isHostName(inner) && !/^[\da-f]{4}$/i.test(inner)
    return isName || (isLiteral(inner) && normalizeIpAddress(inner)) ? { host: inner, surplus } : undefined
  }
  const groups = text
    .replace(/o/gi, '0')
    .replace(/l/g, '1')
    .split(/[.,;:/[\] ]/)
    .filter(group => group !== '')
  const address = groups.join('.')
  return normalizeIpAddress(address) === undefined ? undefined : { host: address }
}
