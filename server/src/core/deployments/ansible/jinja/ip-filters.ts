/** The address filters of the ansible.utils collection, with which playbooks compute tunnel addresses. */

import { formatIpAddress, getAddressWidth, type IpAddress, parseIpAddress, toIpPrefix } from '../../../ip/ip-network.ts'
import { defineJinjaFilter, type JinjaFilter } from './evaluation-context.ts'
import {
  createJinjaInteger,
  createJinjaString,
  type JinjaStringValue,
  type JinjaValue,
  jinjaBooleanValue,
  jinjaUnknownValue,
} from './value.ts'

interface Cidr {
  readonly value: JinjaStringValue
  readonly address: IpAddress
  readonly network: IpAddress
  readonly length: number
  /** The number of addresses in the network. */
  readonly size: bigint
}

/** Parses an address with an optional prefix length. Only the normal form is accepted, which the filters keep. */
function parseCidr(value: JinjaValue): Cidr | undefined {
  if (value.kind !== 'text') return undefined
  const [, text = '', lengthText] = /^([\da-f.:]{2,45})(?:\/([1-9]\d{0,2}))?$/.exec(value.text) ?? []
  const address = parseIpAddress(text)
  if (!address || formatIpAddress(address) !== text) return undefined
  const width = getAddressWidth(address.family)
  const length = Number(lengthText ?? width)
  if (length > width) return undefined
  return { value, address, network: toIpPrefix(address, length), length, size: 1n << BigInt(width - length) }
}

/** Wraps a filter that takes an address and at most one argument. An undefined result is unknown. */
const defineIpFilter = (filter: (cidr: Cidr, argument: JinjaValue | undefined) => JinjaValue | undefined) =>
  defineJinjaFilter((value, { positional, named }) => {
    const cidr = positional.length <= 1 && named.size === 0 ? parseCidr(value) : undefined
    return (cidr && filter(cidr, positional[0])) ?? jinjaUnknownValue
  })

function formatSum({ family, bits }: IpAddress, offset: bigint, { value }: Cidr, suffix = ''): JinjaValue | undefined {
  const sum = bits + offset
  const isInRange = sum >> BigInt(getAddressWidth(family)) === 0n
  return isInRange ? createJinjaString(formatIpAddress({ family, bits: sum }) + suffix, value.span) : undefined
}

function findNthHost(cidr: Cidr, index: JinjaValue | undefined, suffix = ''): JinjaValue | undefined {
  if (index?.kind !== 'whole' || cidr.size === 1n || index.value < 0n || index.value >= cidr.size) return undefined
  return formatSum(cidr.network, index.value, cidr, suffix)
}

function evaluateQuery(cidr: Cidr, query: JinjaValue | undefined): JinjaValue | undefined {
  const { value, address, network, length, size } = cidr
  if (!query) return value
  if (query.kind !== 'text') return findNthHost(cidr, query, `/${length}`)
  switch (query.text) {
    case 'address':
      // The result for the address of a network differs between versions of the collection.
      return size > 1n && address.bits === network.bits ? undefined : formatSum(address, 0n, cidr)
    case 'prefix':
      return createJinjaInteger(length, value.span)
    case 'network':
      return formatSum(network, 0n, cidr)
    case 'subnet':
      return formatSum(network, 0n, cidr, `/${length}`)
    default:
      return undefined
  }
}

const createFamilyFilter = (family: 4 | 6): JinjaFilter =>
  defineIpFilter((cidr, query) => {
    if (cidr.address.family === family) return evaluateQuery(cidr, query)
    return query ? undefined : jinjaBooleanValue(false)
  })

const filters: { readonly [name: string]: JinjaFilter } = {
  ipaddr: defineIpFilter(evaluateQuery),
  ipv4: createFamilyFilter(4),
  ipv6: createFamilyFilter(6),
  ipmath: defineIpFilter((cidr, offset) =>
    offset?.kind === 'whole' ? formatSum(cidr.address, offset.value, cidr) : undefined,
  ),
  nthhost: defineIpFilter(findNthHost),
}

export const ipFilters: { readonly [name: string]: JinjaFilter } = Object.fromEntries(
  ['', 'ansible.utils.', 'ansible.netcommon.'].flatMap(prefix =>
    Object.entries(filters).map(([name, filter]) => [prefix + name, filter]),
  ),
)
