/** The design of a new cluster: validates what the user asked for, and decides on its hosts, racks and replicas. */

import type { RingReplication } from '../analysis/ring/cluster-topology.ts'
import { parseCassandraVersion } from '../catalog/cassandra-version.ts'
import { maxKeyspaceNameLength } from '../catalog/cql-replication.ts'
import { allVersionSeries, latestStableSeries, type VersionSeries } from '../catalog/versions/version-series.ts'
import { sumBy } from '../collections/lists.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { formatUnknownName } from '../help/unknown-name.ts'
import type { IpPrefix } from '../ip/ip-network.ts'
import { formatIpPrefix } from '../ip/ip-network.ts'
import { toRingReplication } from '../model/keyspace/plain-factors.ts'
import type { NewNode } from '../plans/edits/new-node-files.ts'
import type { NewHost } from '../plans/procedure.ts'
import { parseReplicationOption } from '../project-config/replication-text.ts'
import { recommendedRf } from '../rules/shared/factor-plan.ts'
import { formatReplication } from '../simulation/scenario/replication-option.ts'
import { describeLimit, inputLimits } from '../source/limits.ts'
import { splitPairList } from '../strings/split-list.ts'
import { type AddressRequest, assignAddresses, getHostAddress, getNodeAddress } from './addresses.ts'

/** The first kind is the default. */
export const networkKinds = ['mesh', 'gateways', 'none'] as const
export type NetworkKind = (typeof networkKinds)[number]

export const defaultNames = { cluster: 'main', keyspace: 'app' } as const

export interface DesignRequest extends AddressRequest {
  /** The number of nodes in each datacenter: `east:3,west:3`. */
  readonly datacenters: string
  readonly network: NetworkKind
  readonly cassandra?: string | undefined
  readonly cluster?: string | undefined
  readonly keyspace?: string | undefined
  /** The replication of the keyspace, in the syntax of `--replication`. */
  readonly replication?: string | undefined
}

export interface DatacenterDesign {
  readonly name: string
  readonly subnet: IpPrefix
  /** Each node is in the rack after that of the node before it. */
  readonly nodes: readonly NewNode[]
  readonly rackCount: number
  readonly seeds: readonly NewNode[]
}

/** A host that runs WireGuard. */
export interface TunnelHost extends NewHost {
  readonly endpoint: string
  readonly isEndpointExample: boolean
  /** The network of `address`. */
  readonly network: IpPrefix
  /** The networks behind a gateway. */
  readonly routes: readonly IpPrefix[]
}

export interface ClusterDesign {
  readonly cluster: string
  readonly keyspace: string
  /** As foretell.yaml states it: a series, or a patch release. */
  readonly version: string
  readonly series: VersionSeries
  /** `none` also if there is nothing for a tunnel to connect. */
  readonly network: NetworkKind
  readonly datacenters: readonly DatacenterDesign[]
  readonly tunnelHosts: readonly TunnelHost[]
  readonly replication: RingReplication
}

const seedsPerDatacenter = 2

export const getGatewayName = (datacenter: string): string => `gw-${datacenter}`

export function resolveDesign(request: DesignRequest): Result<ClusterDesign> {
  const { cluster = defaultNames.cluster, keyspace = defaultNames.keyspace, cassandra = latestStableSeries } = request
  const version = parseCassandraVersion(cassandra)
  if (!version || version.isVersion30)
    return err(`Cannot write files for Cassandra ${cassandra}. Use one of ${allVersionSeries.join(', ')}.`)
  const problem = validateClusterName(cluster) ?? validateKeyspaceName(keyspace)
  if (problem !== undefined) return err(problem)

  const sizes = parseDatacenters(request.datacenters)
  if (!sizes.ok) return sizes
  const replication = resolveReplication(request.replication, sizes.value)
  if (!replication.ok) return replication

  const nodeNames = Array.from({ length: sumBy(sizes.value.values(), size => size) }, (_, index) => `db${index + 1}`)
  const candidates = { mesh: nodeNames, gateways: [...sizes.value.keys()].map(getGatewayName), none: [] }
  const network = candidates[request.network].length > 1 ? request.network : 'none'
  const addresses = assignAddresses(request, sizes.value, candidates[network])
  if (!addresses.ok) return addresses
  const { subnets, transit, getEndpoint } = addresses.value

  const unplaced = [...nodeNames]
  const datacenters = [...sizes.value].map(([name, size]) =>
    createDatacenter(name, subnets.get(name)!, unplaced.splice(0, size)),
  )
  const tunnelHosts = datacenters.flatMap(({ name, subnet, nodes }, index) => {
    const gateway = { name: getGatewayName(name), address: getHostAddress(transit, index + 1) }
    return {
      mesh: nodes.map(node => ({ ...node, network: subnet, routes: [] })),
      gateways: [{ ...gateway, network: transit, routes: [subnet] }],
      none: [],
    }[network].map((host): TunnelHost => ({ ...host, ...getEndpoint(host.name) }))
  })

  return ok({
    cluster,
    keyspace,
    version: [version.series, version.patch].filter(part => part !== undefined).join('.'),
    series: version.series,
    network,
    datacenters,
    tunnelHosts,
    replication: replication.value,
  })
}

function createDatacenter(name: string, subnet: IpPrefix, nodeNames: readonly string[]): DatacenterDesign {
  const rackCount = Math.min(recommendedRf, nodeNames.length)
  const nodes = nodeNames.map((nodeName, index) => ({
    name: nodeName,
    address: getNodeAddress(subnet, index),
    datacenter: name,
    rack: `r${(index % rackCount) + 1}`,
    bootstraps: true,
  }))
  return { name, subnet, nodes, rackCount, seeds: nodes.slice(0, seedsPerDatacenter) }
}

function parseDatacenters(text: string): Result<ReadonlyMap<string, number>> {
  const invalid = (reason: string) => err(`Invalid datacenters "${text}". ${reason}`)
  const sizes = new Map<string, number>()
  for (const entry of splitPairList(text, ':')) {
    const [name = '', size = '', extra] = entry.split(':').map(part => part.trim())
    if (extra !== undefined || !/^\d+$/.test(size))
      return invalid('Give each datacenter as NAME:NODES, such as east:3,west:3.')
    if (!/^[A-Za-z0-9][\w-]{0,47}$/.test(name))
      return invalid('A name has up to 48 ASCII letters, digits, "-" and "_", and starts with a letter or digit.')
    if (name === 'class' || name === 'replication_factor')
      return invalid(`The name ${name} has another meaning in the replication of a keyspace.`)
    if ([...sizes.keys()].some(other => other.toLowerCase() === name.toLowerCase()))
      return invalid(`Datacenter ${name} is listed twice.`)
    if (Number(size) === 0) return invalid(`Datacenter ${name} needs at least one node.`)
    sizes.set(name, Number(size))
    const counts = [
      [inputLimits.designDatacenters, sizes.size],
      [inputLimits.designNodes, sumBy(sizes.values(), count => count)],
    ] as const
    const exceeded = counts.find(([limit, count]) => count > limit.max)
    if (exceeded) return invalid(`Foretell does not support ${describeLimit(exceeded[0])}.`)
  }
  return ok(sizes)
}

function validateClusterName(name: string): string | undefined {
  if (/^[A-Za-z0-9][\w .-]{0,63}$/.test(name) && !name.endsWith(' ')) return undefined
  return `Invalid cluster name "${name}". Use up to 64 ASCII letters, digits, spaces, ".", "-" and "_", and start with a letter or digit.`
}

export const isSystemKeyspaceName = (name: string): boolean => /^system(?:_|$)/i.test(name)

function validateKeyspaceName(name: string): string | undefined {
  const invalid = `Invalid keyspace name "${name}".`
  if (!/^[A-Za-z]\w*$/.test(name) || name.length > maxKeyspaceNameLength)
    return `${invalid} Use up to ${maxKeyspaceNameLength} ASCII letters, digits and "_", and start with a letter.`
  return isSystemKeyspaceName(name) ? `${invalid} Cassandra uses such names for its own keyspaces.` : undefined
}

function resolveReplication(text: string | undefined, sizes: ReadonlyMap<string, number>): Result<RingReplication> {
  const inEachDatacenter = (getRf: (size: number) => number) =>
    ok(toRingReplication(new Map([...sizes].map(([name, size]) => [name, getRf(size)]))))
  if (text === undefined) return inEachDatacenter(size => Math.min(recommendedRf, size))
  const parsed = parseReplicationOption(text)
  if (!parsed.ok) return parsed
  const replication = parsed.value
  if (replication.kind === 'uniform') return inEachDatacenter(() => replication.factor)
  const named = replication.kind === 'simple' ? [] : [...replication.rfByDatacenter.keys()]
  const unknown = named.find(name => !sizes.has(name))
  return unknown === undefined ? ok(replication) : err(formatUnknownName('datacenter', unknown, sizes.keys()))
}

/** The lists have the syntax of a `DesignRequest`, with the defaults filled in. */
export interface DesignOutline extends Required<AddressRequest> {
  /** The nodes and the replication, for the user. */
  readonly summary: string
}

export const outlineDesign = ({ datacenters, replication, tunnelHosts }: ClusterDesign): DesignOutline => ({
  summary: `${datacenters.map(({ name, nodes }) => `${name}:${nodes.length}`).join()} with ${formatReplication(replication)}`,
  subnets: datacenters.map(({ name, subnet }) => `${name}=${formatIpPrefix(subnet)}`),
  endpoints: tunnelHosts.map(({ name, endpoint }) => `${name}=${endpoint}`),
})
