/** Prints the answer of alternative manifests once, if only the names of their nodes differ. */

import { groupBy } from '../../collections/group-by.ts'
import { formatList } from '../../format/text-format.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import { knownValue } from '../../source/fact.ts'
import { trimChars } from '../../strings/trim.ts'
import type { ReportBlock } from '../document.ts'

export interface ClusterAnswer {
  readonly scenario: Scenario
  readonly blocks: readonly ReportBlock[]
}

export function mergeEqualAnswers(answers: readonly ClusterAnswer[]): readonly ReportBlock[] {
  const groups = groupBy(answers, answer => (answers.length > 1 && identifyAnswer(answer)) || answer)

  return [...groups.values()].flatMap(([first, ...others]): readonly ReportBlock[] => {
    if (others.length === 0) return first!.blocks
    const names = others.map(({ scenario }) => scenario.cluster.name)
    const subject = names.length === 1 ? `Cluster ${names[0]} has` : `Clusters ${formatList(names, names.length)} have`
    const text = `${subject} the same results as ${first!.scenario.cluster.name}. Add \`--verbose\` to see each.`
    return [...first!.blocks, { kind: 'paragraph', text }]
  })
}

/** Returns a key that equal answers share. A running cluster, or one with its own name and schema, has none. */
function identifyAnswer({ scenario, blocks: [title, ...rest] }: ClusterAnswer): string | undefined {
  const { cluster, savedState, assumedKeyspaces } = scenario
  const { nodes, datacenters } = cluster
  if (savedState || title?.kind !== 'title' || !nodes.some(({ deployed }) => deployed)) return undefined

  // The places of the nodes in the list stand for their names, which may have the path of the manifest.
  const places = new Map(nodes.map(({ name }, index) => [name as string, `\0${index}`]))
  const text = JSON.stringify([title.note, rest]).replace(/[\w./-]+/g, word => places.get(trimChars(word, '.')) ?? word)
  const clusterName = assumedKeyspaces.size === 0 && knownValue(nodes[0]!.clusterName)
  return JSON.stringify([clusterName, nodes.length, datacenters.length, text])
}
