/**
 * Procedure: changes the MTU of the tunnels. It can be lowered at any time, but raised only if every underlay path
 * carries the larger packets.
 */

import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { createPlanFileDrafts } from '../edits/file-drafts.ts'
import { createValueError } from '../plan-error.ts'
import type { PlanStep, Procedure } from '../procedure.ts'
import { requireWgQuick } from '../tunnels/sync-tunnels.ts'
import { checkUnderlayMtu, getMtu, listMtuActions, listMtuRepairActions } from '../tunnels/tunnel-mtu.ts'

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

const createMtuStep = (interfaces: readonly MeshInterface[], newMtu: number): PlanStep => ({
  title: `Set the MTU to ${newMtu} on every host`,
  guarantee: 'as before',
  preconditions: ({ cluster }) => [checkUnderlayMtu(cluster.config, interfaces, newMtu)],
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
  actions: ({ cluster }) => [
    ...listMtuActions(interfaces, newMtu),
    ...listMtuRepairActions(cluster, interfaces, newMtu),
  ],
  outOfOrder: joinSentences(
    'Until both ends of a tunnel have the new MTU, Foretell reports the difference.',
    'No packets are lost as long as the larger MTU fits the network path.',
  ),
})
