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
import { classifyIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { isWgToolsAtLeast } from '../../validation/wireguard/wg-setconf.ts'
import type { ProjectConfig } from '../project-config/project-config.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { getTunnelOuterIpVersion, isSameAddress } from './mesh-queries.ts'

/** The MTU of internet links, assumed unless foretell.yaml sets another. */
export const defaultUnderlayMtu = 1500

/** The MTU of a new WireGuard interface, which systemd-networkd and netplan keep. */
const kernelDefaultMtu = 1420

/**
 * Returns the underlay MTU that foretell.yaml sets for a peer: that of the link between the two datacenters, or else
 * that of the network.
 */
export function findConfiguredUnderlayMtu(config: ProjectConfig, peer: MeshPeer): number | undefined {
  const [localDc, remoteDc] = [peer.iface, peer.remote].map(
    iface => iface?.node && knownValue(iface.node.location.datacenter),
  )
  const link =
    localDc === undefined || remoteDc === undefined
      ? undefined
      : config.links.find(
          ({ between: [a, b], mtu }) =>
            mtu !== undefined && ((a === localDc && b === remoteDc) || (a === remoteDc && b === localDc)),
        )
  return link?.mtu ?? config.underlayMtu?.value
}

/** Returns the MTU that the file sets, or undefined if it is absent or not a number. */
export function findExplicitMtu(iface: MeshInterface): number | undefined {
  return knownValue(iface.file.interface.mtu)
}

/** Checks whether wg-quick derives the MTU from the smallest link (since 1.0.20260223) rather than the largest. */
export function usesSmallestLinkMtu(mesh: Mesh, iface: MeshInterface): boolean {
  return isWgToolsAtLeast(iface.node?.config.wireguardTools ?? mesh.config.wireguardTools, '1.0.20260223')
}

/**
 * Computes the MTU that wg-quick would choose, assuming 1500 bytes for every link that foretell.yaml does not describe.
 */
export function computeInterfaceAutoMtu(mesh: Mesh, iface: MeshInterface): number {
  if (iface.file.managed) return kernelDefaultMtu
  const endpoints = iface.peers.flatMap(peer => {
    const address = peer.endpoint?.address
    if (!address) return []
    const isLocal =
      classifyIpAddress(address) === 'loopback' ||
      classifyIpAddress(address) === 'unspecified' ||
      iface.addresses.some(assigned => isSameAddress(assigned.address, address))
    return [isLocal ? loopbackDeviceMtu : (mesh.config.underlayMtu?.value ?? defaultUnderlayMtu)]
  })
  return computeAutomaticMtu(
    { endpoints, defaultRoute: mesh.config.underlayMtu?.value },
    usesSmallestLinkMtu(mesh, iface),
  )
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

/** Finds the budget of the interface's peer with the lowest `maxMtu`. Returns undefined if there are no peers. */
export function findTightestMtuBudget(mesh: Mesh, iface: MeshInterface): MtuBudget | undefined {
  let tightest: MtuBudget | undefined
  for (const peer of iface.peers) {
    const outerFamily = getTunnelOuterIpVersion(peer)
    const configuredMtu = findConfiguredUnderlayMtu(mesh.config, peer)
    const underlayMtu = configuredMtu ?? defaultUnderlayMtu
    const budget = {
      peer,
      outerFamily,
      underlayMtu,
      isConfigured: configuredMtu !== undefined,
      maxMtu: underlayMtu - getTunnelOverhead(outerFamily),
    }
    if (!tightest || budget.maxMtu < tightest.maxMtu) tightest = budget
  }
  return tightest
}
