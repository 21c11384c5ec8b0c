/** Tunnel MTU of an end, and the underlay that its packets need, from foretell.yaml where it says so. */

import {
  computeAutomaticMtu,
  getTunnelOverhead,
  loopbackDeviceMtu,
  type OuterIpVersion,
} from '../../analysis/network/tunnel-mtu.ts'
import { classifyIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { isWgToolsAtLeast } from '../../validation/wireguard/wg-setconf.ts'
import type { ProjectConfig } from '../project-config/declared.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { getOuterFamily, isSameAddress } from './mesh-facts.ts'

/** The MTU of the internet's links, where nobody says another. */
export const defaultUnderlayMtu = 1500

/** What foretell.yaml says of the path: the link between the two datacenters, else the network. */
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

/** The MTU that the file sets; undefined when it does not or when it is no number. */
export function findExplicitMtu(iface: MeshInterface): number | undefined {
  return knownValue(iface.file.interface.mtu)
}

/** Whether wg-quick takes the smallest link (since 1.0.20260223) or the largest. */
export function usesSmallestLinkMtu(mesh: Mesh, iface: MeshInterface): boolean {
  return isWgToolsAtLeast(iface.node?.config.wireguardTools ?? mesh.config.wireguardTools, '1.0.20260223')
}

/** What wg-quick would set by itself, if every link that foretell.yaml does not name has 1500 bytes. */
export function computeInterfaceAutoMtu(mesh: Mesh, iface: MeshInterface): number {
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

/** The MTU that the end works with. */
export function getEffectiveMtu(mesh: Mesh, iface: MeshInterface): number {
  return findExplicitMtu(iface) ?? computeInterfaceAutoMtu(mesh, iface)
}

export interface MtuBudget {
  readonly peer: MeshPeer
  readonly outerFamily: OuterIpVersion
  /** The underlay, declared or the internet's. */
  readonly underlayMtu: number
  readonly isConfigured: boolean
  /** The largest MTU without outer fragments. */
  readonly maxMtu: number
}

/** The budget of the tightest path of an end; undefined without peers. */
export function findTightestMtuBudget(mesh: Mesh, iface: MeshInterface): MtuBudget | undefined {
  let tightest: MtuBudget | undefined
  for (const peer of iface.peers) {
    const outerFamily = getOuterFamily(peer)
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
