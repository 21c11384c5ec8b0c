/** Procedure: changes the seeds. They must be members, and a running node needs no seeds, so one step will do. */

import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getSeedHost } from '../../model/node/loopback-seeds.ts'
import { describeNodeLocation } from '../../reports/scenarios/failure-target-list.ts'
import { splitList } from '../../strings/split-list.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import { createPlanFileDrafts, validateNodesEditable } from '../edits/file-drafts.ts'
import { buildSeedReloadActions, listSeedNames, writeSeeds } from '../edits/seed-lists.ts'
import type { OptionChoice, PlanStep, Procedure } from '../procedure.ts'

export const changeSeedsProcedure: Procedure = {
  name: 'change-seeds',
  summary: 'Replace the seed nodes',
  usage: '--to 10.20.1.12,10.20.2.12',
  keywords: 'seed list, seed_provider, gossip',
  options: [
    {
      key: 'to',
      prompt: 'Select the nodes that will be the seeds',
      isMultiple: true,
      listChoices: listSeedChoices,
      withoutChoices: 'Foretell cannot find the address of any node in your files.',
    },
  ],
  changedKeys: ['seed_provider'],
  operatorLimit: 'chooses the seeds itself, and overwrites any seed list in the resource. No change is needed.',
  plan({ to }, state) {
    const newSeeds = splitList(to ?? '').filter(Boolean)
    if (newSeeds.length === 0) return err('change-seeds needs --to ADDRESS,ADDRESS.')

    const { nodes } = state.cluster
    const unknownSeed = newSeeds.find(
      seed => !nodes.some(node => listSeedNames(node).includes(normalizeIpAddress(seed) ?? seed)),
    )
    if (unknownSeed !== undefined) return err(`No node in this cluster has the address ${unknownSeed}.`)
    const problem = validateNodesEditable(state, nodes)
    if (problem !== undefined) return err(problem)

    return ok({
      title: `Change the seeds to ${formatList(newSeeds, 6)}`,
      isRationaleBackground: true,
      rationale:
        'A starting node finds the other nodes through its seeds. If no seed responds, the node may fail to start.',
      steps: [createSeedStep(newSeeds)],
    })
  },
}

const createSeedStep = (newSeeds: readonly string[]): PlanStep => ({
  title: 'Deploy the new seed list',
  guarantee: 'as before',
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeSeeds(drafts, state, seeds => (seeds.toSorted().join() === newSeeds.toSorted().join() ? seeds : newSeeds))
    return drafts.contents
  },
  preconditions: () => [
    {
      description: joinSentences(
        'The new seeds have finished joining and are up (UN).',
        'If you make a node a seed before it joins, it joins without data.',
      ),
      verifyWith: nodetoolCommands.status,
    },
  ],
  actions: state =>
    buildSeedReloadActions(state).map(action =>
      action.kind === 'run'
        ? {
            ...action,
            verify: '`nodetool getseeds` lists the same seeds as the file, without the node itself.',
            undo: 'Restore the previous seed list, and run the command again.',
          }
        : action,
    ),
  outOfOrder: 'Do not replace or remove the old seed nodes before this step is done.',
  hasCaution: true,
})

/** Lists each node by the name that the seed lists already use for it, or else by its address. */
function listSeedChoices({ nodes }: Cluster): readonly OptionChoice[] {
  const seeds = new Set(
    nodes.flatMap(({ seeds }) => (seeds.kind === 'known' ? seeds.value.map(({ value }) => getSeedHost(value)) : [])),
  )
  return nodes.flatMap(node => {
    const names = listSeedNames(node)
    const value = names.find(name => seeds.has(name)) ?? names[0]
    if (value === undefined) return []
    return { value, label: node.name, description: describeNodeLocation(node), isSelected: seeds.has(value) }
  })
}
