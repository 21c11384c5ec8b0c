/** Explains why a question names something that cannot be simulated, and asks for what would make it known. */

import type { Err } from '../../control-flow/result.ts'
import { err } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Surface } from '../../format/text.ts'
import { formatAlternatives } from '../../format/text-format.ts'
import { isForDevelopment } from '../../model/assembly/assumed-production.ts'
import { isOnlyListed } from '../../model/node/node-draft.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { describeUnpairedNodes } from '../../simulation/scenario/saved-state.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { describeMissingCluster } from '../coverage-text.ts'
import type { FactBlock } from './fact-request.ts'
import { askAboutWorkspace, askForFacts, requestFacts } from './fact-request.ts'
import { productionOffer, unknownReplicationText } from './production-layouts.ts'
import type { SelectedScenario } from './select-scenarios.ts'

const refuse = (problem: string, block: FactBlock | undefined): Err => ({
  ...err(problem),
  ...(block && { details: ['', block.text, '', ...block.lines.map(line => `  ${line}`)] }),
})

export function refuseSimulation(snapshot: Snapshot, surface: Surface): Err {
  const { clusters, coverage } = snapshot
  return refuse(
    clusters.length > 0 && coverage.complete ? unknownReplicationText : describeMissingCluster(coverage, surface),
    askAboutWorkspace(snapshot, true),
  )
}

/** Returns a test for the failure targets that are no assumed node, and so may be what the user meant to type. */
export function createRealTargetTest(selected: readonly AssessedCluster[]): (target: string) => boolean {
  const assumed = selected.flatMap(({ scenario }) => scenario.cluster.nodes.filter(({ isAssumed }) => isAssumed))
  const targets = new Set(assumed.flatMap(({ name }) => [`node:${name}`, `gateway:${name}`]))
  return target => !targets.has(target)
}

/** The user knows the names of the real nodes and racks, and not those of assumed or counted ones. */
export function refuseTarget(
  problem: string,
  selected: readonly SelectedScenario[],
  snapshot: Snapshot,
  surface: Surface,
): Err {
  const option = surface === 'editor' ? '' : '--lose '
  const clusters = selected.map(({ scenario }) => scenario.cluster)
  const [advice] = clusters.flatMap(({ datacenters }) => {
    const examples = datacenters.flatMap(({ name, nodes }) => {
      const node = nodes.find(({ isAssumed, draft }) => isAssumed || (draft.listed?.isCounted && isOnlyListed(draft)))
      return node ? `\`${option}${node.name}\`${datacenters.length > 1 ? ` for ${name}` : ''}` : []
    })
    return examples.length > 0
      ? `Your files do not name all nodes. To lose any one node, use ${formatAlternatives(examples)}.`
      : []
  })
  const requests = selected
    .map(subject => requestFacts(snapshot, subject.original, subject))
    .filter(({ facts }) => facts.some(({ fact }) => fact === 'nodes'))
  return refuse(
    joinSentences(problem, clusters.length > 0 && clusters.every(isForDevelopment) ? productionOffer : advice),
    askForFacts(requests, true),
  )
}

/** Explains a target that names a node which is declared, but is not part of any running cluster. */
export function describeNonMemberTarget(
  { clusters }: Snapshot,
  lose: readonly string[],
  surface: Surface,
): string | undefined {
  const running = clusters.map(getRunningCluster)
  const isNamed = (name: string) => (node: { readonly name: string }) => node.name === name
  const name = lose
    .map(text => text.replace(/^node:/, ''))
    .find(
      target =>
        clusters.some(({ nodes }) => nodes.some(isNamed(target))) &&
        !running.some(({ nodes }) => nodes.some(isNamed(target))),
    )
  if (name === undefined) return undefined

  const action = surface === 'editor' ? 'click' : 'give `--lose`'
  return running.some(({ unpairedNodes }) => unpairedNodes?.some(isNamed(name)))
    ? `${describeUnpairedNodes([name])} Or ${action} the address that the node has now.`
    : `Node ${name} has files, but the saved nodetool output does not list it as a member of the cluster.`
}
