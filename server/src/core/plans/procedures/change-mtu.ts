/**
 * Procedure: changes the MTU of the tunnels. It can be lowered at any time, but raised only if every underlay path
 * carries the larger packets.
 */

import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { getTunnelOuterIpVersion } from '../../model/mesh/mesh-queries.ts'
import { knownValue } from '../../source/fact.ts'
import { createPlanFileDrafts } from '../file-drafts.ts'
import { quoteShellWord } from '../operator-commands.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, Procedure } from '../procedure.ts'

export const changeMtuProcedure: Procedure = {
  name: 'change-mtu',
  summary: 'Change the MTU of the WireGuard mesh',
  usage: '--to 1380',
  plan({ to = '' }, state) {
    const newMtu = Number(to)
    if (!/^\d{3,5}$/.test(to) || newMtu < 576 || newMtu > 65535)
      return err(`Invalid --to "${to}". Expected an MTU from 576 to 65535 bytes.`)
    const interfaces = state.cluster.mesh?.interfaces ?? []
    if (interfaces.length === 0) return err('No WireGuard configuration was found for this cluster.')
    if (interfaces.every(iface => getMtu(iface) === newMtu)) return err(`Every interface already has MTU ${to}.`)
    return ok({
      title: `Change the MTU of the WireGuard mesh to ${to}`,
      rationale: joinSentences(
        'Packets that are too large for the network path are silently dropped.',
        'Small requests then succeed while streaming hangs.',
      ),
      steps: [createMtuStep(newMtu)],
    })
  },
}

const getMtu = ({ file }: MeshInterface) => knownValue(file.interface.mtu)

/** The bytes that WireGuard adds to each packet, by IP version of the underlay. */
const overheadByFamily = { 4: 60, 6: 80 } as const

const createMtuStep = (newMtu: number): PlanStep => ({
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
  actions: ({ cluster }) =>
    [...new Set(cluster.mesh?.interfaces.map(iface => iface.interfaceName))].map(name => ({
      kind: 'run',
      on: 'each host, one at a time',
      command: `ip link set dev ${quoteShellWord(name)} mtu ${newMtu}`,
    })),
  outOfOrder: joinSentences(
    'Until both ends of a tunnel have the new MTU, `foretell check` reports the difference.',
    'No packets are lost as long as the larger MTU fits the network path.',
  ),
})

/** Checks the MTU against the smallest underlay MTU in foretell.yaml, minus WireGuard's overhead. */
function checkUnderlayMtu({ cluster: { config, mesh } }: PlanClusterState, newMtu: number): PlanPrecondition {
  const underlayMtus = [config.underlayMtu?.value, ...config.links.map(({ mtu }) => mtu)].filter(
    mtu => mtu !== undefined,
  )
  const isIpv6 = mesh?.interfaces.some(({ peers }) => peers.some(peer => getTunnelOuterIpVersion(peer) === 6))
  const overhead = overheadByFamily[isIpv6 ? 6 : 4]
  const pingSize = newMtu + overhead - (isIpv6 ? 48 : 28)
  const verifyWith = `ping -M do -s ${pingSize} HOST`
  const requirement = `Outside the tunnels, every path between hosts must carry packets of ${newMtu + overhead} bytes.`
  if (underlayMtus.length === 0) return { description: requirement, verifyWith }
  const minMtu = Math.min(...underlayMtus)
  const description = `${requirement} The smallest path MTU in foretell.yaml is ${minMtu}.`
  return { description, isMet: minMtu >= newMtu + overhead, verifyWith }
}
