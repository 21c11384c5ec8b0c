/**
 * Procedure: changes the seeds. The new seeds are first added next to the old ones, so that a starting node can always
 * reach a seed.
 */

import { err, ok } from '../../control-flow/result.ts'
import { formatList } from '../../format/text-format.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { createFileDrafts, validateNodesEditable } from '../file-drafts.ts'
import type { Procedure, Step } from '../procedure.ts'
import { buildSeedReloadActions, writeSeeds } from '../seed-lists.ts'

export const changeSeeds: Procedure = {
  name: 'change-seeds',
  summary: 'name other nodes as seeds',
  usage: '--to 10.20.1.12,10.20.2.12',
  plan({ to }, state) {
    const newSeeds = (to ?? '').split(',').flatMap(seed => seed.trim() || [])
    if (newSeeds.length === 0) return err('change-seeds needs --to ADDRESS,ADDRESS')
    const { nodes } = state.cluster
    const unknownSeed = newSeeds.find(
      seed => !nodes.some(({ knownAddresses }) => knownAddresses.includes(normalizeIpAddress(seed) ?? seed)),
    )
    if (unknownSeed !== undefined) return err(`no node here has the address ${unknownSeed}`)
    const problem = validateNodesEditable(state, nodes)
    if (problem !== undefined) return err(problem)
    const isNewSeed = (seed: string) => newSeeds.includes(seed)
    return ok({
      title: `Name ${formatList(newSeeds, 6)} as seeds`,
      rationale:
        'A node that starts asks its seeds who else is there. Where none of a new list answers, it does not start.',
      steps: [
        createSeedStep(
          'Name the new seeds beside the old ones',
          seeds =>
            newSeeds.every(seed => seeds.includes(seed))
              ? seeds
              : [...seeds, ...newSeeds.filter(seed => !seeds.includes(seed))],
          'Every seed replaced at once: a node that restarts while the new ones are down is refused.',
        ),
        createSeedStep(
          'Take the old seeds out',
          seeds => (seeds.every(isNewSeed) ? seeds : newSeeds),
          'Nodes that still have the old list alone ask for hosts that may be gone.',
        ),
      ],
    })
  },
}

const createSeedStep = (
  title: string,
  update: (seeds: readonly string[]) => readonly string[],
  outOfOrder: string,
): Step => ({
  title,
  guarantee: 'as before',
  edit(state) {
    const drafts = createFileDrafts(state)
    writeSeeds(drafts, state, update)
    return drafts.contents
  },
  actions: buildSeedReloadActions,
  outOfOrder,
})
