/**
 * Parsers for the values in a WireGuard file that match the behavior of wg.
 *
 * wg parses ports and hosts with glibc's getaddrinfo, addresses with inet_pton and inet_aton, and keys, marks and
 * intervals with its own checks. No parser throws: each returns either a value or a rejection.
 */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { parseIpv4, parseIpv6 } from '../../ip/ip-literal.ts'
import type { IpAddress } from '../../ip/ip-network.ts'
import { wireguardKeyPattern } from '../../source/redact-secrets.ts'
import { udpServices } from './services-table.ts'
import type { WireGuardErrorKind } from './syntax-tree.ts'

const digitsPattern = /^[0-9]+$/

/**
 * Parses an address like inet_aton: one to four parts, each decimal, octal (`010`) or hexadecimal (`0x0a`). The last
 * part fills the remaining bytes.
 */
function parseInetAton(text: string): bigint | undefined {
  const parts = text.split('.')
  if (parts.length > 4) return undefined
  const values: number[] = []
  for (const part of parts) {
    let value: number
    if (/^0[xX][0-9a-fA-F]{1,16}$/.test(part)) value = Number.parseInt(part.slice(2), 16)
    else if (/^0[0-7]{0,24}$/.test(part)) value = Number.parseInt(part, 8)
    else if (/^[1-9][0-9]{0,11}$/.test(part)) value = Number(part)
    else return undefined
    values.push(value)
  }
  const last = values.pop()!
  if (values.some(value => value > 255) || last >= 2 ** (32 - 8 * values.length)) return undefined
  let bits = 0n
  for (const value of values) bits = bits * 256n + BigInt(value)
  return (bits << BigInt(32 - 8 * values.length)) + BigInt(last)
}

/** Parses the address of an AllowedIPs entry. An address with a colon is IPv6. */
function parseIpLiteral(text: string): IpAddress | undefined {
  const family = text.includes(':') ? 6 : 4
  const bits = family === 6 ? parseIpv6(text, 'inet_pton') : parseIpv4(text, 'inet_pton')
  return bits === undefined ? undefined : { family, bits }
}

/**
 * Returns whether a text is a key in canonical form: 43 base64 characters whose last two bits are zero, followed by
 * `=`.
 */
export function isWireGuardKey(text: string): boolean {
  return text.length === 44 && wireguardKeyPattern.test(text)
}

/**
 * Parses a port like getaddrinfo. A number is read with strtoul into an int and truncated to 16 bits. Anything else
 * must be a UDP service name in /etc/services.
 */
export function parsePortOrServiceName(
  text: string,
): { readonly port: number; readonly kind: 'number' | 'service' } | undefined {
  const match = /^([+-]?)([0-9]+)$/.exec(text)
  if (match) {
    const magnitude = BigInt(match[2]!.slice(0, 25))
    const wrapped =
      magnitude > 0xffffffffffffffffn
        ? 0xffffffffffffffffn
        : BigInt.asUintN(64, match[1] === '-' ? -magnitude : magnitude)
    const int = BigInt.asIntN(32, wrapped)
    if (int >= 0n) return { port: Number(int & 0xffffn), kind: 'number' }
  }
  const port = udpServices.get(text)
  return port === undefined ? undefined : { port, kind: 'service' }
}

export function parseFwMark(text: string): number | undefined {
  if (/^off$/i.test(text)) return 0
  const hexadecimal = /^0x0*([0-9a-fA-F]{1,8})$/.exec(text)
  if (hexadecimal) return Number.parseInt(hexadecimal[1]!, 16)
  const decimal = /^0*([0-9]{1,10})$/.exec(text)
  const value = decimal ? Number(decimal[1]) : -1
  return value >= 0 && value <= 0xffffffff ? value : undefined
}

export function parseKeepalive(text: string): number | undefined {
  if (/^off$/i.test(text)) return 0
  if (!digitsPattern.test(text)) return undefined
  const value = Number(text)
  return value <= 65535 ? value : undefined
}

export interface WireGuardHostAndPort {
  readonly host: string
  readonly hostStart: number
  readonly portText: string
  readonly portStart: number
  readonly address: IpAddress | undefined
  readonly form: 'ipv4' | 'short-ipv4' | 'ipv6' | 'bare-ipv6' | 'name' | 'any'
  readonly port: number
  readonly portKind: 'number' | 'service' | 'any'
}

/**
 * Parses an Endpoint value without whitespace, or returns the reason why wg rejects it. Any host name that could exist
 * is accepted, because only the machine can tell whether it resolves.
 */
export function parseWireGuardEndpoint(text: string): Result<WireGuardHostAndPort, WireGuardErrorKind> {
  let host: string
  let portStart: number
  const bracketed = text.startsWith('[')
  if (bracketed) {
    const close = text.indexOf(']')
    if (close < 0) return err('endpoint-without-bracket')
    if (text[close + 1] !== ':' || close + 2 >= text.length) return err('endpoint-without-port')
    host = text.slice(1, close)
    portStart = close + 2
  } else {
    const colon = text.lastIndexOf(':')
    if (colon < 0 || colon + 1 >= text.length) return err('endpoint-without-port')
    host = text.slice(0, colon)
    portStart = colon + 1
  }

  const portText = text.slice(portStart)
  const service = portText === '*' ? { port: 0, kind: 'any' as const } : parsePortOrServiceName(portText)
  if (!service) return err('endpoint-port')

  const parsedHost = parseHost(host, bracketed)
  if (!parsedHost) return err('endpoint-host')
  const { address, form } = parsedHost

  return ok({
    host,
    hostStart: bracketed ? 1 : 0,
    portText,
    portStart,
    address,
    form,
    port: service.port,
    portKind: service.kind,
  })
}

function parseHost(host: string, bracketed: boolean): Pick<WireGuardHostAndPort, 'address' | 'form'> | undefined {
  if (host === '*') return { address: { family: 6, bits: 1n }, form: 'any' }
  const ipv4 = parseIpv4(host, 'inet_pton')
  if (ipv4 !== undefined) return { address: { family: 4, bits: ipv4 }, form: 'ipv4' }
  const shortIpv4 = parseInetAton(host)
  if (shortIpv4 !== undefined) return { address: { family: 4, bits: shortIpv4 }, form: 'short-ipv4' }
  if (host.includes(':')) {
    const percent = host.indexOf('%')
    const bits = parseIpv6(percent < 0 ? host : host.slice(0, percent), 'inet_pton')
    if (bits === undefined) return undefined
    if (percent >= 0 && !isPossibleZone(host.slice(percent + 1), bits)) return undefined
    return { address: { family: 6, bits }, form: bracketed ? 'ipv6' : 'bare-ipv6' }
  }
  return isPossibleHostName(host) ? { address: undefined, form: 'name' } : undefined
}

/** Returns whether an IPv6 zone may be valid: a number or, for a link-local address, an interface name. */
function isPossibleZone(zone: string, bits: bigint): boolean {
  if (digitsPattern.test(zone)) return Number(zone) <= 0xffffffff
  const linkLocal = bits >> 118n === 0x3fan || (bits >> 120n === 0xffn && [1n, 2n].includes((bits >> 112n) & 0xfn))
  return linkLocal && zone !== ''
}

/**
 * Returns whether the resolver would look up a name, and whether the name can be registered. No name ends in a numeric
 * label, and a name with two numeric labels and no alphabetic last label was meant as an IPv4 address.
 */
function isPossibleHostName(name: string): boolean {
  if (name.length > 253 || !/^[A-Za-z0-9_.][A-Za-z0-9_.-]*$/.test(name)) return false
  const labels = (name.endsWith('.') ? name.slice(0, -1) : name).split('.')
  if (labels.some(label => label === '' || label.length > 63)) return false
  const last = labels[labels.length - 1]!
  if (/^(?:[0-9]+|0[xX][0-9a-fA-F]*)$/.test(last)) return false
  return labels.filter(label => digitsPattern.test(label)).length < 2 || /^(?:[A-Za-z]{2,}|xn--.*)$/i.test(last)
}

export interface ParsedIpPrefix extends IpAddress {
  readonly length: number
  readonly hasLength: boolean
  readonly sign: '+' | '-' | undefined
}

/** Parses one AllowedIPs entry, or returns the reason why wg rejects it. The address keeps its host bits. */
export function parseAllowedIp(text: string): Result<ParsedIpPrefix, WireGuardErrorKind> {
  const sign = text[0] === '+' || text[0] === '-' ? text[0] : undefined
  const entry = sign ? text.slice(1) : text
  const slash = entry.indexOf('/')
  const address = parseIpLiteral(slash < 0 ? entry : entry.slice(0, slash))
  if (!address) return err('allowed-address')
  const maxLength = address.family === 4 ? 32 : 128
  const { bits } = address
  if (slash < 0) return ok({ family: address.family, bits, length: maxLength, hasLength: false, sign })
  const mask = entry.slice(slash + 1)
  if (!digitsPattern.test(mask) || Number(mask) > maxLength) return err('allowed-length')
  return ok({ family: address.family, bits, length: Number(mask), hasLength: true, sign })
}

/**
 * Parses one Address entry like ip(8): missing octets are filled with zeros, and the mask may be dotted. Returns
 * undefined if ip(8) rejects it.
 */
export function parseInterfaceAddress(text: string): ParsedIpPrefix | undefined {
  const slash = text.indexOf('/')
  const addressText = slash < 0 ? text : text.slice(0, slash)
  const mask = slash < 0 ? undefined : text.slice(slash + 1)
  const family = text.includes(':') ? 6 : 4
  const bits = family === 6 ? parseIpv6(addressText, 'inet_pton') : parseLeftAlignedIpv4(addressText)
  if (bits === undefined) return undefined
  const maxLength = family === 4 ? 32 : 128
  if (mask === undefined) return { family, bits, length: maxLength, hasLength: false, sign: undefined }
  const length = parseMaskLength(mask, family)
  return length === undefined || length > maxLength
    ? undefined
    : { family, bits, length, hasLength: true, sign: undefined }
}

/** Parses a prefix length, which for IPv4 may also be a dotted netmask. */
function parseMaskLength(mask: string, family: 4 | 6): number | undefined {
  if (digitsPattern.test(mask)) return Number(mask)
  return family === 4 ? parseDottedMask(mask) : undefined
}

function parseLeftAlignedIpv4(text: string): bigint | undefined {
  const parts = text.split('.')
  if (parts.length > 4) return undefined
  let value = 0
  for (const part of parts) {
    const octet = parseInetAton(part)
    if (octet === undefined || octet > 255n) return undefined
    value = value * 256 + Number(octet)
  }
  return BigInt(value * 256 ** (4 - parts.length))
}

function parseDottedMask(text: string): number | undefined {
  const bits = parseIpv4(text, 'inet_pton')
  if (bits === undefined) return undefined
  const hostMask = 0xffffffffn - bits
  return (hostMask & (hostMask + 1n)) === 0n ? 32 - hostMask.toString(2).replace(/^0$/, '').length : undefined
}
