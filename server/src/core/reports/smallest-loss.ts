/** The smallest sets of nodes whose failure breaks one request, which the panel shows on the map. */
import { resilienceRows } from '../analysis/cut-sets/smallest-fatal-set.ts'
import type { ClusterShape } from '../analysis/ring/cluster-shape.ts'
import { say } from '../format/say.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { type ScenarioRequest, selectScenarios } from './select-scenarios.ts'

export interface SmallestLoss {
  /** The first ten sets of node names. */
  readonly sets: readonly (readonly string[])[]
  readonly says: string
}

export function smallestLossOf(snapshot: Snapshot, request: ScenarioRequest): SmallestLoss {
  const result = selectScenarios(snapshot, request)
  if (!result.ok) return { sets: [], says: result.error }
  const selection = result.value
  const projection = selection.selected[0] && projectCluster(selection.selected[0].scenario.cluster)
  const [row] = projection ? resilienceRows(projection.view, projection.keyspaces, selection.filter) : []
  const subject = `${request.level} on keyspace ${request.keyspace}`
  if (!projection || !row) return { sets: [], says: `There is no result for ${subject}.` }
  const { size, atLeast, count, sets, basis } = row.smallestFatal.nodes
  if (size === 0)
    return { sets: [], says: `${subject} ${basis === 'exact' ? 'fails' : 'can fail'} even with all nodes up.` }
  if (size === null) {
    if (atLeast === undefined) return { sets: [], says: `${subject} needs only a coordinator.` }
    const bound = atLeast > 1 ? ` It takes at least ${atLeast} nodes.` : ''
    return { sets: [], says: `The smallest failure that breaks ${subject} is unknown.${bound}` }
  }
  const start = say`It takes ${size} [node|nodes] to break ${subject}.`
  if (sets.length === 0) {
    const examples = examplesOf(projection.shape, row.smallestFatal.racks.sets, size)
    return { sets: examples, says: `${start} The tokens decide which nodes share a range, so these are only examples.` }
  }
  if (basis !== 'exact') return { sets, says: `${start} Whether these do depends on the tokens.` }
  if (count === null) return { sets, says: start }
  return {
    sets,
    says: `${start} There ${count === 1 ? 'is one such set' : `are ${count.toLocaleString('en')} such sets`}.`,
  }
}

const mostExamples = 10

/** So many nodes of racks whose loss is fatal for sure, spread over these: without tokens any of them may be. */
function examplesOf(
  { nodes }: ClusterShape,
  fatalRacks: readonly (readonly string[])[],
  size: number,
): SmallestLoss['sets'] {
  const examples: string[][] = []
  for (let first = 0; examples.length < mostExamples && first < nodes.length; first++) {
    for (const set of fatalRacks) {
      const members = set.map(name => nodes.filter(node => `${node.datacenter}/${node.rack}` === name))
      const spread = Array.from(
        { length: size },
        (_, i) => members[i % set.length]?.[first + Math.floor(i / set.length)],
      )
      if (spread.every(node => node !== undefined)) examples.push(spread.map(node => node.name))
    }
  }
  return examples.slice(0, mostExamples)
}
