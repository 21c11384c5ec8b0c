/** Other seeds: the new ones are named beside the old ones first, so that every start finds somebody. */

import { err, ok } from '../../control-flow/result.ts'
import { list } from '../../format/words.ts'
import { normaliseAddress } from '../../ip/ip-network.ts'
import { draftsOf, whyNotWritten } from '../file-drafts.ts'
import type { ProcedureKind, Step } from '../procedure.ts'
import { takeUpSeeds, writeSeeds } from '../seed-lists.ts'

export const changeSeeds: ProcedureKind = {
  name: 'change-seeds',
  summary: 'name other nodes as seeds',
  usage: '--to 10.20.1.12,10.20.2.12',
  plan({ to }, now) {
    const wanted = (to ?? '').split(',').flatMap(seed => seed.trim() || [])
    if (wanted.length === 0) return err('change-seeds needs --to ADDRESS,ADDRESS')
    const { nodes } = now.cluster
    const stranger = wanted.find(seed => !nodes.some(({ knownAs }) => knownAs.includes(normaliseAddress(seed) ?? seed)))
    if (stranger !== undefined) return err(`no node here has the address ${stranger}`)
    const problem = whyNotWritten(now, nodes)
    if (problem !== undefined) return err(problem)
    const isWanted = (seed: string) => wanted.includes(seed)
    return ok({
      title: `Name ${list(wanted, 6)} as seeds`,
      why: 'A node that starts asks its seeds who else is there. Where none of a new list answers, it does not start.',
      steps: [
        rewrite(
          'Name the new seeds beside the old ones',
          seeds =>
            wanted.every(seed => seeds.includes(seed))
              ? seeds
              : [...seeds, ...wanted.filter(seed => !seeds.includes(seed))],
          'Every seed replaced at once: a node that restarts while the new ones are down is refused.',
        ),
        rewrite(
          'Take the old seeds out',
          seeds => (seeds.every(isWanted) ? seeds : wanted),
          'Nodes that still have the old list alone ask for hosts that may be gone.',
        ),
      ],
    })
  },
}

const rewrite = (
  title: string,
  changed: (seeds: readonly string[]) => readonly string[],
  outOfOrder: string,
): Step => ({
  do: title,
  promise: 'as before',
  edit(now) {
    const drafts = draftsOf(now)
    writeSeeds(drafts, now, changed)
    return drafts.texts
  },
  actions: takeUpSeeds,
  outOfOrder,
})
