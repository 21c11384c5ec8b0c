/**
 * The subnets and WireGuard endpoints of a new cluster. Those that the user did not give come from the ranges for
 * private use (RFC 1918) and documentation (RFC 5737), so that the files reach no stranger's host.
 */

import { err, ok, type Result } from '../control-flow/result.ts'
import { formatUnknownName } from '../help/unknown-name.ts'
import {
  classifyIpAddress,
  formatIpAddress,
  formatIpPrefix,
  type IpAddress,
  type IpPrefix,
  isLoopback,
  parseIpAddress,
  parseIpPrefix,
  prefixContains,
  prefixesOverlap,
} from '../ip/ip-network.ts'
import { parseEndpointHost } from '../model/mesh/entered-endpoint.ts'
import { splitPairList } from '../strings/split-list.ts'

export interface AddressRequest {
  /** Entries such as `east=10.1.0.0/24`. */
  readonly subnets?: readonly string[]
  /** Entries such as `db1=203.0.113.5`. */
  readonly endpoints?: readonly string[]
}

interface AssignedAddresses {
  readonly subnets: ReadonlyMap<string, IpPrefix>
  /** The network of the gateways' tunnel addresses. */
  readonly transit: IpPrefix
  getEndpoint(host: string): { readonly endpoint: string; readonly isEndpointExample: boolean }
}

/** The addresses below this one are left to routers and gateways. */
const firstNodeOffset = 11

export const getHostAddress = ({ family, bits }: IpPrefix, offset: number): string =>
  formatIpAddress({ family, bits: bits + BigInt(offset) })

export const getNodeAddress = (subnet: IpPrefix, index: number): string =>
  getHostAddress(subnet, firstNodeOffset + index)

const listNumbered = (first: number, last: number, format: (number: number) => string): string[] =>
  Array.from({ length: last - first + 1 }, (_, index) => format(first + index))

/** They are examples even if the request names them, as it does when a user accepts the defaults of the editor. */
const exampleEndpoints: readonly string[] = listNumbered(1, 254, number => `198.51.100.${number}`)

const listPrivateSubnets = (first: number): IpPrefix[] =>
  [
    ...listNumbered(first, 255, number => `10.${number}.0.0/24`),
    ...listNumbered(1, 255, number => `172.16.${number}.0/24`),
    ...listNumbered(1, 255, number => `192.168.${number}.0/24`),
  ].map(text => parseIpPrefix(text)!)

const isUsable = (address: IpAddress) => ['private', 'public'].includes(classifyIpAddress(address))

/** `sizes` has the number of nodes in each datacenter, and `hosts` the names of the hosts that run WireGuard. */
export function assignAddresses(
  request: AddressRequest,
  sizes: ReadonlyMap<string, number>,
  hosts: readonly string[],
): Result<AssignedAddresses> {
  if (hosts.length === 0 && request.endpoints?.length) return err('This design has no tunnels, so it has no endpoints.')

  const subnets = parseAssignments(request.subnets, subnetSyntax, [...sizes.keys()], (text, name) =>
    parseSubnet(text, sizes.get(name)!),
  )
  if (!subnets.ok) return subnets
  const given = parseAssignments(request.endpoints, endpointSyntax, hosts, parseEndpoint)
  if (!given.ok) return given

  const examples = exampleEndpoints.filter(address => ![...given.value.values()].includes(address))
  const endpoints = new Map(hosts.map((host, index) => [host, given.value.get(host) ?? examples[index]!]))
  const problem = findOverlap(subnets.value) ?? findEndpointConflict(endpoints, subnets.value)
  if (problem !== undefined) return err(problem)

  const taken = [...subnets.value.values(), ...[...endpoints.values()].flatMap(text => parseIpPrefix(text) ?? [])]
  const takeSubnet = (first: number) => {
    const free = listPrivateSubnets(first).find(subnet => !taken.some(other => prefixesOverlap(subnet, other)))
    if (free) taken.push(free)
    return free
  }
  const noSubnetLeft = err('The given subnets leave no private addresses free. Use smaller subnets.')

  for (const name of sizes.keys()) {
    const subnet = subnets.value.get(name) ?? takeSubnet(1)
    if (!subnet) return noSubnetLeft
    subnets.value.set(name, subnet)
  }
  const transit = takeSubnet(99)
  if (!transit) return noSubnetLeft

  return ok({
    subnets: subnets.value,
    transit,
    getEndpoint(host) {
      const endpoint = endpoints.get(host)!
      return { endpoint, isEndpointExample: exampleEndpoints.includes(endpoint) }
    },
  })
}

const subnetSyntax = { noun: 'subnet', owner: 'datacenter', example: '10.1.0.0/24' }
const endpointSyntax = { noun: 'endpoint', owner: 'WireGuard host', example: '203.0.113.5' }

/** Parses entries of the form `NAME=VALUE`. One entry may hold several, separated by commas. */
function parseAssignments<T>(
  entries: readonly string[] | undefined,
  { noun, owner, example }: typeof subnetSyntax,
  names: readonly string[],
  parseValue: (text: string, name: string) => Result<T>,
): Result<Map<string, T>> {
  const values = new Map<string, T>()
  for (const entry of entries?.flatMap(text => splitPairList(text, '=')) ?? []) {
    const invalid = (reason: string) => err(`Invalid ${noun} "${entry}". ${reason}`)
    const [name = '', text, extra] = entry.split('=').map(part => part.trim())
    if (text === undefined || extra !== undefined)
      return invalid(`Write the ${owner} and its ${noun}, such as ${names[0]}=${example}.`)
    if (!names.includes(name)) return err(formatUnknownName(owner, name, names))
    if (values.has(name)) return invalid(`${name} already has one.`)
    const value = parseValue(text, name)
    if (!value.ok) return invalid(value.error)
    values.set(name, value.value)
  }
  return ok(values)
}

function parseSubnet(text: string, nodeCount: number): Result<IpPrefix> {
  const subnet = parseIpPrefix(text)
  if (subnet?.family !== 4 || !text.includes('/')) return err(`Use an IPv4 network, such as ${subnetSyntax.example}.`)
  if (formatIpPrefix(subnet) !== text) return err(`Did you mean ${formatIpPrefix(subnet)}?`)
  if (!isUsable(subnet) || subnet.length < 8) return err('It includes addresses that a node cannot have.')
  const longest = 32 - Math.ceil(Math.log2(firstNodeOffset + nodeCount + 1))
  return subnet.length <= longest
    ? ok(subnet)
    : err(`It is too small, because the nodes start at host number ${firstNodeOffset}. Use a /${longest} or larger.`)
}

function parseEndpoint(text: string): Result<string> {
  const host = parseEndpointHost(text)
  if (!host.ok) return host

  const address = parseIpAddress(text)
  if (isLoopback(text) || (address && !isUsable(address))) return err('Other hosts cannot reach this address.')
  return ok(address ? formatIpAddress(address) : text.toLowerCase())
}

function findOverlap(subnets: ReadonlyMap<string, IpPrefix>): string | undefined {
  const describe = ([name, subnet]: readonly [string, IpPrefix]) => `${name} (${formatIpPrefix(subnet)})`
  for (const entry of subnets) {
    const other = [...subnets].find(([name, subnet]) => name !== entry[0] && prefixesOverlap(subnet, entry[1]))
    if (other) return `The subnets of ${describe(entry)} and ${describe(other)} overlap.`
  }
  return undefined
}

function findEndpointConflict(
  endpoints: ReadonlyMap<string, string>,
  subnets: ReadonlyMap<string, IpPrefix>,
): string | undefined {
  for (const [host, endpoint] of endpoints) {
    const twin = [...endpoints].find(([name, other]) => name !== host && other === endpoint)
    if (twin) return `${host} and ${twin[0]} have the same endpoint, ${endpoint}.`
    const address = parseIpAddress(endpoint)
    const datacenter = [...subnets].find(([, subnet]) => address && prefixContains(subnet, address))
    if (datacenter)
      return `The endpoint of ${host}, ${endpoint}, is in the subnet of ${datacenter[0]}, which is routed through the tunnels. An endpoint must be outside them.`
  }
  return undefined
}
