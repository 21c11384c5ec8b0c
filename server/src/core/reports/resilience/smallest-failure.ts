/** The smallest sets of nodes whose failure breaks one request, which the panel shows on the map. */

import type { ClusterTopology } from '../../analysis/ring/cluster-topology.ts'
import { runToCompletion } from '../../control-flow/task.ts'
import { msg } from '../../format/message-template.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type ScenarioRequest, selectScenarios } from '../scenarios/select-scenarios.ts'
import { applyTrial } from '../what-if/apply-trial.ts'
import type { WhatIfQuestion } from '../what-if/what-if-question.ts'
import { computeScenarioTable } from './resilience-report.ts'

export interface SmallestFailure {
  /** The first ten sets of node names. */
  readonly sets: readonly (readonly string[])[]
  readonly says: string
}

export function findSmallestFailure(
  snapshot: Snapshot,
  request: ScenarioRequest & Pick<WhatIfQuestion, 'values' | 'trial'>,
): SmallestFailure {
  const tried = runToCompletion(applyTrial(snapshot, { ...request, cluster: request.cluster ?? '' }))
  if (!tried.ok) return { sets: [], says: tried.error }
  return findFailingSets(tried.value.snapshot, { ...request, cluster: request.cluster && tried.value.cluster })
}

function findFailingSets(snapshot: Snapshot, request: ScenarioRequest): SmallestFailure {
  const result = selectScenarios(snapshot, request)
  if (!result.ok) return { sets: [], says: result.error }

  const [selected] = result.value
  const scenario = selected?.scenario
  const projection = scenario && getClusterAnalysisInput(scenario.cluster)
  const [row] = projection
    ? runToCompletion(computeScenarioTable(selected, projection.keyspaces, selected.selection)).rows
    : []
  const hasDownNodes = Boolean(scenario?.savedState?.down.length)
  const subject = `${request.level} on keyspace ${request.keyspace}`
  if (!projection || !row) return { sets: [], says: `There is no result for ${subject}.` }

  // A size of 0 means that the request fails without any further failure. Null means that no set of nodes breaks it,
  // or, with `atLeast`, that the search stopped before it found one.
  const { size, atLeast, count, sets, basis } = row.smallestFatal.nodes
  if (size === 0)
    return {
      sets: [],
      says: `${subject} ${basis === 'exact' ? 'fails' : 'can fail'} ${hasDownNodes ? 'already' : 'even with all nodes up'}.`,
    }
  if (size === null) {
    if (atLeast === undefined) return { sets: [], says: `${subject} needs only a coordinator.` }
    const bound = atLeast > 1 ? ` At least ${atLeast} nodes must be down.` : ''
    return { sets: [], says: `The smallest failure that breaks ${subject} is unknown.${bound}` }
  }

  // Without the tokens, the size can be known although the sets are not. Failing racks then supply examples.
  const intro = msg`It takes ${size} ${hasDownNodes && 'more '}[node|nodes] to break ${subject}.`
  if (sets.length === 0) {
    const examples = buildExampleSets(projection.topology, row.smallestFatal.racks.sets, size)
    return { sets: examples, says: `${intro} The tokens decide which nodes share a range, so these are only examples.` }
  }
  if (basis !== 'exact')
    return { sets, says: `${intro} Whether the nodes shown break it depends on the tokens, which are unknown.` }
  if (count === null) return { sets, says: intro }
  return {
    sets,
    says: `${intro} There ${count === 1 ? 'is one such set' : `are ${count.toLocaleString('en')} such sets`}.`,
  }
}

const maxExamples = 10

/**
 * Builds example sets of `size` nodes, spread over racks whose failure is certain to break the request. Without tokens,
 * any such set may be a cut set.
 */
function buildExampleSets(
  { nodes }: ClusterTopology,
  rackCutSets: readonly (readonly string[])[],
  size: number,
): SmallestFailure['sets'] {
  const examples: string[][] = []
  for (let offset = 0; examples.length < maxExamples && offset < nodes.length; offset++) {
    for (const set of rackCutSets) {
      const members = set.map(name => nodes.filter(node => `${node.datacenter}/${node.rack}` === name))
      const spread = Array.from(
        { length: size },
        (_, i) => members[i % set.length]?.[offset + Math.floor(i / set.length)],
      )
      if (spread.every(node => node !== undefined)) examples.push(spread.map(node => node.name))
    }
  }
  return examples.slice(0, maxExamples)
}
