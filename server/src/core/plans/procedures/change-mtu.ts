/**
 * Procedure: changes the MTU of the tunnels. It can be lowered at any time, but raised only if every underlay path
 * carries the larger packets.
 */

import { groupBy } from '../../collections/group-by.ts'
import { err, ok } from '../../control-flow/result.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { getTunnelOuterIpVersion } from '../../model/mesh/mesh-queries.ts'
import { knownValue } from '../../source/fact.ts'
import { createPlanFileDrafts } from '../file-drafts.ts'
import { createValueError } from '../plan-error.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction, Procedure } from '../procedure.ts'
import { formatHintCoverage } from '../step-outage.ts'
import { formatHosts, requireWgQuick } from '../sync-tunnels.ts'

export const changeMtuProcedure: Procedure = {
  name: 'change-mtu',
  summary: 'Change the MTU of the WireGuard mesh',
  usage: '--to 1380',
  keywords: 'VPN, tunnel, packet size, fragmentation',
  options: [{ key: 'to', prompt: 'Enter the new MTU in bytes', example: '1380' }],
  needsMesh: true,
  plan({ to = '' }, state) {
    const newMtu = Number(to)
    if (!/^\d{3,5}$/.test(to) || newMtu < 576 || newMtu > 65535)
      return err(createValueError(to, 'Expected an MTU from 576 to 65535 bytes.'))
    const unsupported = requireWgQuick(state.cluster.mesh)
    if (unsupported) return unsupported
    const interfaces = state.cluster.mesh?.interfaces ?? []
    if (interfaces.length === 0) return err('No WireGuard configuration was found for this cluster.')
    if (interfaces.every(iface => getMtu(iface) === newMtu)) return err(`Every interface already has MTU ${to}.`)
    return ok({
      title: `Change the MTU of the WireGuard mesh to ${to}`,
      rationale: joinSentences(
        'Packets that are too large for the network path are fragmented, or silently dropped.',
        'If they are dropped, replication stops while every node is up.',
      ),
      steps: [createMtuStep(interfaces, newMtu)],
    })
  },
}

const getMtu = ({ file }: MeshInterface) => knownValue(file.interface.mtu)

/** The bytes that WireGuard adds to each packet, by IP version of the underlay. */
const overheadByFamily = { 4: 60, 6: 80 } as const

const createMtuStep = (interfaces: readonly MeshInterface[], newMtu: number): PlanStep => ({
  title: `Set the MTU to ${newMtu} on every host`,
  guarantee: 'as before',
  preconditions: state => [checkUnderlayMtu(state, newMtu)],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    for (const iface of state.cluster.mesh?.interfaces ?? []) {
      const { file, interface: section, settings } = iface.file
      const existing = settings.findLast(({ key }) => key === 'MTU')
      const [start, stop] = existing
        ? [existing.valueSpan.start, existing.valueSpan.end]
        : [section.insertAt.end, section.insertAt.end]
      const text = existing ? String(newMtu) : `\nMTU = ${newMtu}`
      if (getMtu(iface) !== newMtu) drafts.write(file.path, file.text.slice(0, start) + text + file.text.slice(stop))
    }
    return drafts.contents
  },
  actions: state => [...listMtuActions(interfaces, newMtu), ...listRepairActions(state, interfaces, newMtu)],
  outOfOrder: joinSentences(
    'Until both ends of a tunnel have the new MTU, Foretell reports the difference.',
    'No packets are lost as long as the larger MTU fits the network path.',
  ),
})

/** `interfaces` are those before the edit. `wg syncconf` does not apply the MTU, because only wg-quick reads it. */
function listMtuActions(interfaces: readonly MeshInterface[], newMtu: number): readonly PlanStepAction[] {
  const affected = interfaces.filter(iface => getMtu(iface) !== newMtu)
  return [...groupBy(affected, iface => `${getMtu(iface)} ${iface.interfaceName}`).values()].map(group => {
    const device = `dev ${quoteShellWord(group[0]!.interfaceName)}`
    const oldMtu = getMtu(group[0]!)
    return {
      kind: 'run',
      on: `${group.length === interfaces.length ? 'each host' : formatHosts(group)}, one at a time`,
      command: `ip link set ${device} mtu ${newMtu}`,
      verify: joinSentences(
        `${code(`ip link show ${device}`)} must show ${code(`mtu ${newMtu}`)}.`,
        describeTunnelPing(group[0]!, newMtu),
      ),
      undo:
        oldMtu === undefined
          ? `Run the command with the MTU that ${code(`ip link show ${device}`)} showed before, and restore the files.`
          : `Run ${code(`ip link set ${device} mtu ${oldMtu}`)}, and restore the files.`,
    }
  })
}

/** Hints cannot cross a tunnel that drops large packets, and after the hint window no more are stored. */
function listRepairActions(
  state: PlanClusterState,
  interfaces: readonly MeshInterface[],
  newMtu: number,
): readonly PlanStepAction[] {
  const [node, second] = state.cluster.nodes
  if (!node || !second || interfaces.every(iface => (getMtu(iface) ?? Infinity) <= newMtu)) return []
  const hintCoverage = formatHintCoverage(state, [`node:${node.name}`])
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
  return `Afterward, full-size packets must pass through the tunnels. For example, run ${code(ping)} on host ${host.name}.`
}

/** Checks the MTU against the smallest underlay MTU in foretell.yaml, minus WireGuard's overhead. */
function checkUnderlayMtu({ cluster: { config, mesh } }: PlanClusterState, newMtu: number): PlanPrecondition {
  const underlayMtus = [config.underlayMtu?.value, ...config.links.map(({ mtu }) => mtu)].filter(
    mtu => mtu !== undefined,
  )
  const isIpv6 = mesh?.interfaces.some(({ peers }) => peers.some(peer => getTunnelOuterIpVersion(peer) === 6))
  const overhead = overheadByFamily[isIpv6 ? 6 : 4]
  const pingSize = newMtu + overhead - pingHeaderBytes[isIpv6 ? 6 : 4]
  const endpoint = mesh?.interfaces[0]?.peers.findLast(peer => peer.endpoint)?.endpoint?.host
  const verifyWith = `ping -c 3 -M do -s ${pingSize} ${endpoint === undefined ? 'HOST' : quoteShellWord(endpoint)}`
  const requirement = `Outside the tunnels, every path between hosts must carry packets of ${newMtu + overhead} bytes.`
  if (underlayMtus.length === 0) return { description: requirement, verifyWith }
  const minMtu = Math.min(...underlayMtus)
  const description = `${requirement} The smallest path MTU in foretell.yaml is ${minMtu}.`
  if (minMtu < newMtu + overhead) return { description, isMet: false, verifyWith }
  // The MTU of a link says nothing about the other paths.
  return config.underlayMtu ? { description, isMet: true, verifyWith } : { description, verifyWith }
}
