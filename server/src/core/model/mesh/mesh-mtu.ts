/**
 * Computes the tunnel MTU of an interface and the underlay MTU that its packets need, using foretell.yaml where it sets
 * one.
 */

import {
  computeAutomaticMtu,
  getTunnelOverhead,
  loopbackDeviceMtu,
  type OuterIpVersion,
} from '../../analysis/network/tunnel-mtu.ts'
import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { classifyIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { isWgToolsAtLeast } from '../../validation/wireguard/wg-setconf.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { findInternodeAddress } from './forwarding-tables.ts'
import { findAllowedRoute, getPeerHost } from './host-graph.ts'
import type { Mesh, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'
import { getTunnelOuterIpVersion, isSameAddress } from './mesh-queries.ts'
import { locateSiteGateways } from './site-gateways.ts'
import { listSectionsFor } from './site-links.ts'

/** The MTU of internet links, assumed unless foretell.yaml sets another. */
export const defaultUnderlayMtu = 1500

/** The MTU of a new WireGuard interface, which systemd-networkd and netplan keep. */
const kernelDefaultMtu = 1420

/**
 * Returns the underlay MTU that foretell.yaml sets for a peer: that of the link between the two datacenters, or else
 * that of the network.
 */
export function findConfiguredUnderlayMtu(mesh: Mesh, peer: MeshPeer): number | undefined {
  const { links, underlayMtu } = mesh.config
  const mtus = links.flatMap(({ between: [a, b], mtu }) => {
    if (mtu === undefined) return []
    const [local, remote] = [peer.iface.host, getPeerHost(mesh, peer)].map(host => listHostDatacenters(mesh, host))
    return (local!.has(a) && remote!.has(b)) || (local!.has(b) && remote!.has(a)) ? mtu : []
  })
  return mtus.length > 0 ? Math.min(...mtus) : underlayMtu?.value
}

/** Lists the datacenters that a host is in, or is the gateway of. A hub has those of its peers. */
const listHostDatacenters = memoizeWithKey(
  (mesh: Mesh, host: MeshHost): ReadonlySet<string | undefined> => {
    const listNodes = (other: MeshHost): readonly Node[] =>
      other.node
        ? [other.node]
        : (indexNodesByGateway(mesh).get(mesh.standbys.get(other.interfaces[0]!)?.host ?? other) ?? [])
    const own = listNodes(host)
    if (own.length > 0) return new Set(own.map(getNodeDatacenter))
    const spokes = unique(listSectionsFor(mesh, host).map(({ iface }) => iface.host))
    const forwards = (spoke: MeshHost): boolean =>
      spokes.some(
        other =>
          other !== spoke &&
          listNodes(other)
            .slice(0, 1)
            .some(node => isRoutedTo(spoke, node)),
      )
    const isRoutedTo = (spoke: MeshHost, node: Node): boolean => {
      const address = findInternodeAddress(node)
      const route = address && findAllowedRoute(spoke, address)
      return route !== undefined && getPeerHost(mesh, route.peer) === host
    }
    return new Set(spokes.filter(forwards).flatMap(listNodes).map(getNodeDatacenter))
  },
  (mesh, host) => [mesh, host],
)

const indexNodesByGateway = memoize((mesh: Mesh): ReadonlyMap<MeshHost, readonly Node[]> => {
  const index = new Map<MeshHost, Node[]>()
  for (const [node, { gateways }] of locateSiteGateways(mesh, mesh.nodes))
    for (const gateway of gateways) addToGroup(index, gateway, node)
  return index
})

/** Returns the MTU that the file sets, or undefined if it is absent or not a number. */
export function findExplicitMtu(iface: MeshInterface): number | undefined {
  return knownValue(iface.file.interface.mtu)
}

/** Checks whether wg-quick derives the MTU from the smallest link (since 1.0.20260223) rather than the largest. */
export function usesSmallestLinkMtu(mesh: Mesh, iface: MeshInterface): boolean {
  return isWgToolsAtLeast(iface.node?.config.wireguardTools ?? mesh.config.wireguardTools, '1.0.20260223')
}

/**
 * Computes the MTU that wg-quick would choose. It reads the network card and never probes the path, so a network below
 * 1500 bytes, as behind a PPPoE router, changes nothing. A larger one needs a card that is as large.
 */
export function computeInterfaceAutoMtu(mesh: Mesh, iface: MeshInterface): number {
  if (iface.file.managed) return kernelDefaultMtu
  const cardMtu = Math.max(mesh.config.underlayMtu?.value ?? 0, defaultUnderlayMtu)
  const endpoints = iface.peers.flatMap(peer => {
    const address = peer.endpoint?.address
    if (!address) return []
    const isLocal =
      classifyIpAddress(address) === 'loopback' ||
      classifyIpAddress(address) === 'unspecified' ||
      iface.addresses.some(assigned => isSameAddress(assigned.address, address))
    return [isLocal ? loopbackDeviceMtu : cardMtu]
  })
  return computeAutomaticMtu({ endpoints, defaultRoute: cardMtu }, usesSmallestLinkMtu(mesh, iface))
}

/** Returns the MTU that the interface runs with. */
export function getEffectiveMtu(mesh: Mesh, iface: MeshInterface): number {
  return findExplicitMtu(iface) ?? computeInterfaceAutoMtu(mesh, iface)
}

export interface MtuBudget {
  readonly peer: MeshPeer
  readonly outerFamily: OuterIpVersion
  /** The underlay MTU, from foretell.yaml or the default. */
  readonly underlayMtu: number
  readonly isConfigured: boolean
  /** The largest tunnel MTU at which outer packets are not fragmented. */
  readonly maxMtu: number
}

function computeMtuBudget(mesh: Mesh, peer: MeshPeer): MtuBudget {
  const outerFamily = getTunnelOuterIpVersion(peer)
  const configuredMtu = findConfiguredUnderlayMtu(mesh, peer)
  const underlayMtu = configuredMtu ?? defaultUnderlayMtu
  const maxMtu = underlayMtu - getTunnelOverhead(outerFamily)
  return { peer, outerFamily, underlayMtu, isConfigured: configuredMtu !== undefined, maxMtu }
}

/** Finds the budget of the interface's peer with the lowest `maxMtu`. Returns undefined if there are no peers. */
export function findTightestMtuBudget(mesh: Mesh, iface: MeshInterface): MtuBudget | undefined {
  const budgets = iface.peers.map(peer => computeMtuBudget(mesh, peer))
  return keepBest(budgets, ({ maxMtu }) => -maxMtu)[0]
}

/** Checks whether nothing in the files sets the MTU of an interface, so that it gets the default. */
export function hasDefaultMtu({ file }: MeshInterface): boolean {
  const { mtu, headers, settings, hooks } = file.interface
  if (mtu.kind !== 'absent' || file.linesMayBeElsewhere || !headers[0]) return false
  return !settings.some(({ key }) => key === 'MTU') && !hooks.some(({ fullCommand }) => /\bmtu\b/.test(fullCommand))
}

/** Returns the MTU with which an interface sends to a peer, if that is too large for the network between them. */
export function findOversizedMtu(mesh: Mesh, peer: MeshPeer): (MtuBudget & { readonly mtu: number }) | undefined {
  const { iface } = peer
  const budget = computeMtuBudget(mesh, peer)
  const mtu = findExplicitMtu(iface) ?? (budget.isConfigured && hasDefaultMtu(iface) ? getAutoMtu(mesh, iface) : 0)
  return mtu > budget.maxMtu ? { ...budget, mtu } : undefined
}

const getAutoMtu = memoizeWithKey(computeInterfaceAutoMtu, (mesh, iface) => [mesh, iface])
