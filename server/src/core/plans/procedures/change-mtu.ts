/** Another MTU of the tunnels: a smaller one at any time, a greater one only where every path carries it. */

import { err, ok } from '../../control-flow/result.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { outerFamilyOf } from '../../model/mesh/mesh-facts.ts'
import { knownValue } from '../../source/fact.ts'
import { draftsOf } from '../file-drafts.ts'
import { shellWord } from '../operator-commands.ts'
import type { Condition, ProcedureKind, Situation, Step } from '../procedure.ts'

export const changeMtu: ProcedureKind = {
  name: 'change-mtu',
  summary: 'change the MTU of the mesh',
  usage: '--to 1380',
  plan({ to = '' }, now) {
    const wanted = Number(to)
    if (!/^\d{3,5}$/.test(to) || wanted < 576 || wanted > 65535) return err(`--to takes an MTU in bytes, not "${to}"`)
    const ends = now.cluster.mesh?.ends ?? []
    if (ends.length === 0) return err('no file of WireGuard is here')
    if (ends.every(end => mtuOf(end) === wanted)) return err(`every interface has an MTU of ${to} already`)
    return ok({
      title: `Change the MTU of the mesh to ${to}`,
      why: 'A packet that is too big for the way is dropped in silence: small ones pass, and streams hang.',
      steps: [write(wanted)],
    })
  },
}

const mtuOf = ({ file }: MeshEnd) => knownValue(file.interface.mtu)

/** Bytes that WireGuard adds around a packet, by the family of the addresses outside. */
const overhead = { 4: 60, 6: 80 } as const

const write = (wanted: number): Step => ({
  do: `Write MTU = ${wanted} on every host`,
  promise: 'as before',
  holds: now => [fits(now, wanted)],
  edit(now) {
    const drafts = draftsOf(now)
    for (const end of now.cluster.mesh?.ends ?? []) {
      const { file, interface: section, settings } = end.file
      const written = settings.findLast(({ key }) => key === 'MTU')
      const [start, stop] = written
        ? [written.valueSpan.start, written.valueSpan.end]
        : [section.insertAt.end, section.insertAt.end]
      const text = written ? String(wanted) : `\nMTU = ${wanted}`
      if (mtuOf(end) !== wanted) drafts.write(file.path, file.text.slice(0, start) + text + file.text.slice(stop))
    }
    return drafts.texts
  },
  actions: ({ cluster }) =>
    [...new Set(cluster.mesh?.ends.map(end => end.interfaceName))].map(name => ({
      kind: 'run',
      on: 'each host, one after another',
      command: `ip link set dev ${shellWord(name)} mtu ${wanted}`,
    })),
  outOfOrder:
    'Until both ends have it, foretell check tells them apart; as long as the greater one fits the way, nothing is lost.',
})

/** The narrowest way that foretell.yaml tells of, less what WireGuard adds. */
function fits({ cluster: { declared, mesh } }: Situation, wanted: number): Condition {
  const ways = [declared.underlayMtu?.value, ...declared.links.map(({ mtu }) => mtu)].filter(mtu => mtu !== undefined)
  const isSix = mesh?.ends.some(({ peers }) => peers.some(peer => outerFamilyOf(peer) === 6))
  const added = overhead[isSix ? 6 : 4]
  const probe = wanted + added - (isSix ? 48 : 28)
  const ask = `ping -M do -s ${probe} HOST, between all hosts, outside of the tunnels`
  if (ways.length === 0) return { says: `every way carries packets of ${wanted + added} bytes`, ask }
  const narrowest = Math.min(...ways)
  const says = `every way carries packets of ${wanted + added} bytes: the narrowest one has ${narrowest}`
  return { says, holds: narrowest >= wanted + added, ask }
}
