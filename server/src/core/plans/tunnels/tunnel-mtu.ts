/** The check and the commands that change the MTU of running tunnels. */

import { groupBy } from '../../collections/group-by.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { getTunnelOuterIpVersion } from '../../model/mesh/mesh-queries.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { knownValue } from '../../source/fact.ts'
import type { PlanPrecondition, PlanStepAction } from '../procedure.ts'
import { formatHintCoverage } from '../safety/step-outage.ts'
import { formatHosts } from './sync-tunnels.ts'

export const getMtu = ({ file }: MeshInterface): number | undefined => knownValue(file.interface.mtu)

/** The bytes that WireGuard adds to each packet, by IP version of the underlay. */
const overheadByFamily = { 4: 60, 6: 80 } as const

export const formatMtuCommand = ({ interfaceName }: MeshInterface, mtu: number): string =>
  `ip link set dev ${quoteShellWord(interfaceName)} mtu ${mtu}`

/** `interfaces` are those before the edit. `wg syncconf` does not apply the MTU, because only wg-quick reads it. */
export function listMtuActions(
  interfaces: readonly MeshInterface[],
  newMtu: number,
  total = interfaces.length,
): readonly PlanStepAction[] {
  const affected = interfaces.filter(iface => getMtu(iface) !== newMtu)
  return [...groupBy(affected, iface => `${getMtu(iface)} ${iface.interfaceName}`).values()].map(group => {
    const device = `dev ${quoteShellWord(group[0]!.interfaceName)}`
    const oldMtu = getMtu(group[0]!)
    return {
      kind: 'run',
      on: `${group.length === total ? 'each host' : formatHosts(group)}, one at a time`,
      command: formatMtuCommand(group[0]!, newMtu),
      verify: joinSentences(
        `${code(`ip link show ${device}`)} must show ${code(`mtu ${newMtu}`)}.`,
        describeTunnelPing(group[0]!, newMtu),
      ),
      undo:
        oldMtu === undefined
          ? `Run the command with the MTU that ${code(`ip link show ${device}`)} showed before, and restore the files.`
          : `Run ${code(formatMtuCommand(group[0]!, oldMtu))}, and restore the files.`,
    }
  })
}

/** Hints cannot cross a tunnel that drops large packets, and after the hint window no more are stored. */
export function listMtuRepairActions(
  cluster: Cluster,
  interfaces: readonly MeshInterface[],
  newMtu: number,
): readonly PlanStepAction[] {
  const [node, second] = cluster.nodes
  if (!node || !second || interfaces.every(iface => (getMtu(iface) ?? Infinity) <= newMtu)) return []
  const hintCoverage = formatHintCoverage({ cluster }, [`node:${node.name}`])
  const instruction = joinSentences(
    `If the old MTU lost packets${hintCoverage ? ` for more than ${hintCoverage}` : ''}, replicas lack writes that no hint covers.`,
    'Then run `nodetool repair -full -pr` on each node, one at a time.',
  )
  return [{ kind: 'do', instruction }]
}

/** The bytes of the IP and ICMP headers, which `ping -s` does not count. */
const pingHeaderBytes = { 4: 28, 6: 48 } as const

function describeTunnelPing({ host, peers }: MeshInterface, mtu: number): string | undefined {
  const address = peers.flatMap(({ remote }) => remote?.addresses[0] ?? []).at(-1)?.address
  if (!address) return undefined
  const ping = `ping -c 3 -M do -s ${mtu - pingHeaderBytes[address.family]} ${formatIpAddress(address)}`
  return `Afterward, ${code(ping)} must work on host ${host.name}.`
}

/** Checks the MTU against the smallest underlay MTU in foretell.yaml, minus WireGuard's overhead. */
export function checkUnderlayMtu(
  config: ProjectConfig | undefined,
  interfaces: readonly MeshInterface[],
  newMtu: number,
): PlanPrecondition {
  const underlayMtus = [config?.underlayMtu?.value, ...(config?.links ?? []).map(({ mtu }) => mtu)].filter(
    mtu => mtu !== undefined,
  )
  const isIpv6 = interfaces.some(({ peers }) => peers.some(peer => getTunnelOuterIpVersion(peer) === 6))
  const overhead = overheadByFamily[isIpv6 ? 6 : 4]
  const pingSize = newMtu + overhead - pingHeaderBytes[isIpv6 ? 6 : 4]
  const endpoint = interfaces[0]?.peers.findLast(peer => peer.endpoint)?.endpoint?.host
  const verifyWith = `ping -c 3 -M do -s ${pingSize} ${endpoint === undefined ? 'HOST' : quoteShellWord(endpoint)}`
  const requirement = `Outside the tunnels, every path between hosts must carry packets of ${newMtu + overhead} bytes.`
  if (underlayMtus.length === 0) return { description: requirement, verifyWith }
  const minMtu = Math.min(...underlayMtus)
  const description = `${requirement} The smallest path MTU in foretell.yaml is ${minMtu}.`
  if (minMtu < newMtu + overhead) return { description, isMet: false, verifyWith }
  // The MTU of a link says nothing about the other paths.
  return config?.underlayMtu ? { description, isMet: true, verifyWith } : { description, verifyWith }
}
