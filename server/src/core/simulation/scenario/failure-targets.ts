/**
 * Parses failure targets as they are written on the command line and in the editor: `node:db1`, `rack:dc1/r1`,
 * `zone:a`, `dc:dc1`, `link:dc1/dc2`, `tunnel:a/b`, `gateway:gw1`.
 */

import { formatLinkName } from '../../analysis/failure/failure-summary.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import {
  type Failure,
  type FailureUnit,
  formatTunnelName,
  getNetworkHostNames,
  listGateways,
  listUsedTunnels,
  resolveFailureUnits,
} from '../../analysis/network/reachability.ts'
import { unique } from '../../collections/lists.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { formatTruncatedList } from '../../format/text-format.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { standsForSeveral } from '../../model/cluster/shared-settings.ts'
import { findNodeByAlias } from '../../model/observed/node-aliases.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { splitList } from '../../strings/split-list.ts'
import { listLinks, listZones } from '../assessment/single-failures.ts'
import { formatFailureTarget } from '../wording/unit-names.ts'
import type { ClusterAnalysisInput } from './cluster-projection.ts'

/** The noun for each prefix of a target. */
export const failureTargetNouns = {
  node: 'node',
  rack: 'rack',
  zone: 'zone',
  dc: 'datacenter',
  link: 'link',
  tunnel: 'tunnel',
  gateway: 'gateway',
} as const satisfies { [K in FailureKind as K extends 'datacenter' ? 'dc' : K]: K }
type TargetKind = keyof typeof failureTargetNouns

export interface FailureWithNames {
  readonly failure: Failure
  /** The sorted names of the failed units. A gateway that is a node is also listed in `nodes`. */
  readonly nodes: readonly string[]
  readonly tunnels: readonly string[]
  readonly gateways: readonly string[]
  readonly links: readonly string[]
  /** The failed tunnels that carry no traffic between nodes. */
  readonly idleTunnels: readonly string[]
}

const hasKind = (text: string): boolean => Object.keys(failureTargetNouns).some(kind => text.startsWith(`${kind}:`))

/** Splits `db1,db2` into its targets, unless something has that very name. */
export function splitFailureTargets(text: string, getKnownTargets: () => readonly string[]): readonly string[] {
  const isTarget = (item: string): boolean =>
    hasKind(item) ? getKnownTargets().includes(item) : resolveFailureTarget(item, getKnownTargets).ok
  return !/,|\S \S/.test(text) || isTarget(text) ? [text] : splitList(text, isTarget)
}

/**
 * Expands a bare name such as `db1` or `east` to a full target, and checks that a target with that name exists.
 * `getKnownTargets` returns the `listFailureTargetNames` of all clusters. A tunnel is left to `parseFailure`, because
 * its ends may be written in either order. `isSuggested` keeps targets out of "Did you mean".
 */
export function resolveFailureTarget(
  text: string,
  getKnownTargets: () => readonly string[],
  isSuggested: (target: string) => boolean = () => true,
): Result<string> {
  if (text.startsWith('rack:') && !text.includes('/'))
    return err(`"${text}" is missing the datacenter. Use rack:DC/RACK.`)
  if (text.startsWith('tunnel:') && !text.includes('/'))
    return err(`"${text}" is missing the other end of the tunnel. Use tunnel:A/B.`)
  if (hasKind(text) && !text.startsWith('node:')) return ok(text)

  const knownTargets = unique(getKnownTargets())
  const matches = findNamedTargets(text, knownTargets)
  if (matches.length > 1) return err(`"${text}" is ambiguous. Use one of ${formatTruncatedList(matches, 10)}.`)
  if (matches.length === 1 || hasKind(text)) return ok(matches[0] ?? text)

  if (isAddressAmongNames(text, knownTargets)) return err(`Unknown node "${text}". ${unresolvedAddressHelp}`)
  const nearest = findClosestName(text, knownTargets.filter(isSuggested).map(getTargetName))
  const help =
    nearest === undefined
      ? 'Use a name, or node:NAME, rack:DC/RACK, zone:NAME, dc:NAME, link:DC/DC, tunnel:A/B or gateway:NAME.'
      : `Did you mean "${nearest}"?`
  return err(`Unknown node, rack or datacenter "${text}". ${help}`)
}

/** `text` is a bare name, or `node:NAME`. */
function findNamedTargets(text: string, knownTargets: readonly string[]): readonly string[] {
  const name = hasKind(text) ? getTargetName(text) : text
  const isNode = (target: string): boolean => getTargetKind(target) === 'node'
  const endsWithName = (target: string): boolean => target.endsWith(`/${name}`)

  const matches = (hasKind(text) ? knownTargets.filter(isNode) : knownTargets).filter(
    target => getTargetName(target) === name || (getTargetKind(target) === 'rack' && endsWithName(target)),
  )
  // Hosts that share a name are told apart by their folders, as in `prod/db1` and `staging/db1`.
  if (matches.length === 0) return knownTargets.filter(isNode).filter(endsWithName)

  // Every node is also a host that can fail as a gateway, with the same effect.
  const hosts = matches.filter(target => target !== `gateway:${name}` || !matches.includes(`node:${name}`))
  // Racks are often named after their zones. A link or a zone is meant only if nothing else has the name.
  const preferred = hosts.filter(target => getTargetKind(target) !== 'zone' && getTargetKind(target) !== 'link')
  return preferred.length > 0 ? preferred : hosts
}

/** Replaces the address, host name or host ID of a node by its name, unless something else has that name. */
export function resolveNodeAlias(text: string, clusters: readonly Cluster[]): string {
  if (hasKind(text) && !text.startsWith('node:')) return text
  const name = hasKind(text) ? getTargetName(text) : text
  const isSharedFolder = ({ nodes, datacenters }: Cluster): boolean =>
    datacenters.some(other => other.name === text) &&
    nodes.some(node => node.name === text && standsForSeveral(node, nodes))
  if (clusters.some(isSharedFolder)) return `dc:${text}`
  const isTaken = clusters.some(({ nodes, datacenters }) =>
    [...nodes, ...datacenters].some(other => other.name === name),
  )
  const node = isTaken
    ? undefined
    : findNodeByAlias(
        clusters.flatMap(({ nodes }) => nodes),
        name,
      )
  return node ? `node:${node.name}` : text
}

const isAddress = (text: string): boolean => normalizeIpAddress(text) !== undefined

const isAddressAmongNames = (text: string, knownTargets: readonly string[]): boolean =>
  isAddress(text) && !knownTargets.map(getTargetName).some(isAddress)

const unresolvedAddressHelp =
  'No node is known to have this address. Use its name, or add the output of `nodetool status` without `-r`.'

const getTargetName = (target: string): string => target.slice(target.indexOf(':') + 1)

export const getTargetKind = (target: string): TargetKind => target.slice(0, target.indexOf(':')) as TargetKind

/** Lists the full name of every failure target in a cluster. */
export function listFailureTargetNames({ topology, network }: ClusterAnalysisInput): string[] {
  const targets = new Set<string>()
  for (const name of topology.datacenters) targets.add(`dc:${name}`)
  for (const rack of topology.racks)
    if (rack.name !== '') targets.add(`rack:${topology.datacenters[rack.datacenter]}/${rack.name}`)
  for (const unit of [...listZones(topology), ...listLinks(topology)]) targets.add(formatFailureTarget(unit))
  for (const node of topology.nodes) targets.add(`node:${node.name}`)
  // Any host can fail as a gateway, but those that forward traffic are listed first.
  const hosts = getNetworkHostNames(topology, network)
  const gateways = network ? listGateways(network).map(host => hosts[host]!) : []
  for (const host of [...gateways, ...hosts.slice(topology.nodes.length), ...hosts]) targets.add(`gateway:${host}`)
  if (network) for (const key of listUsedTunnels(network)) targets.add(`tunnel:${formatTunnelName(network.hosts, key)}`)
  return [...targets]
}

/** Resolves targets to a failure in one cluster, and lists the targets that do not exist in that cluster. */
export function parseFailure(
  targets: readonly string[],
  projection: ClusterAnalysisInput,
): { readonly named: FailureWithNames; readonly unknownTargets: readonly string[] } {
  const { topology, network } = projection
  const units: FailureUnit[] = []
  const unknownTargets: string[] = []
  for (const target of targets) {
    const unit = parseUnit(target, projection)
    if (unit && resolveFailureUnits(topology, network, [unit]).unknownUnits.length === 0) units.push(unit)
    else unknownTargets.push(target)
  }
  const { failure, idleTunnels } = resolveFailureUnits(topology, network, units)
  const names = getNetworkHostNames(topology, network)
  const idle = idleTunnels.map(key => formatTunnelName(names, key))
  const sortUnique = (list: readonly string[]) => unique(list).sort()
  return {
    named: {
      failure,
      nodes: sortUnique([...failure.hosts].filter(host => host < topology.nodes.length).map(host => names[host]!)),
      tunnels: sortUnique([...[...failure.tunnels].map(key => formatTunnelName(names, key)), ...idle]),
      gateways: sortUnique(units.flatMap(unit => (unit.kind === 'gateway' ? [unit.name] : []))),
      links: sortUnique((failure.links ?? []).map(pair => formatLinkName(topology, pair))),
      idleTunnels: sortUnique(idle),
    },
    unknownTargets,
  }
}

export function parseUnit(target: string, { topology, network }: ClusterAnalysisInput): FailureUnit | undefined {
  const name = getTargetName(target)
  switch (getTargetKind(target)) {
    case 'node':
      return { kind: 'node', name }
    case 'gateway':
      return { kind: 'gateway', name }
    case 'zone':
      return { kind: 'zone', name }
    case 'link':
      return [[name] as const, ...listSlashSplits(name)]
        .map((between): FailureUnit => ({ kind: 'link', between }))
        .find(unit => resolveFailureUnits(topology, network, [unit]).unknownUnits.length === 0)
    case 'dc':
      return { kind: 'datacenter', name }
    case 'rack':
      // Both names may contain a slash, so use the split that names an existing rack.
      return listSlashSplits(name)
        .map(([datacenter, rack]): FailureUnit => ({ kind: 'rack', datacenter, rack }))
        .find(unit => resolveFailureUnits(topology, network, [unit]).unknownUnits.length === 0)
    case 'tunnel':
      return listSlashSplits(name)
        .map((between): FailureUnit => ({ kind: 'tunnel', between }))
        .find(unit => resolveFailureUnits(topology, network, [unit]).unknownUnits.length === 0)
  }
}

function listSlashSplits(text: string): [string, string][] {
  const pairs: [string, string][] = []
  for (let slash = text.indexOf('/'); slash >= 0; slash = text.indexOf('/', slash + 1))
    pairs.push([text.slice(0, slash), text.slice(slash + 1)])
  return pairs
}

/** Returns a message such as `Unknown node "db9". Did you mean "db1"?` */
export function describeUnknownFailureTarget(target: string, knownTargets: readonly string[]): string {
  const noun = failureTargetNouns[getTargetKind(target)]
  const names = knownTargets.filter(candidate => getTargetKind(candidate) === getTargetKind(target)).map(getTargetName)
  const nearest = findClosestName(getTargetName(target), names)
  const start = `Unknown ${noun} "${getTargetName(target)}".`
  if (noun === 'node' && isAddressAmongNames(getTargetName(target), knownTargets))
    return `${start} ${unresolvedAddressHelp}`
  if (noun === 'tunnel' && knownTargets.includes(`link:${getTargetName(target).split('/').sort().join('/')}`))
    return `${start} For the connection between two datacenters, use link:${getTargetName(target)}.`
  if (noun === 'zone' && names.length === 0)
    return `${start} No node has a zone. Set \`nodes.NAME.zone\` in foretell.yaml.`
  if (nearest !== undefined) return `${start} Did you mean "${nearest}"?`
  if (names.length > 0) return `${start} Known ${noun}s: ${formatTruncatedList(unique(names), 10)}.`
  return noun === 'node' ? start : `${start} No ${noun} was found.`
}
