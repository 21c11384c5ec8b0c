/**
 * Runs the same queries against Foretell and the reference model for one cluster spec, and collects the differences.
 */

import type { ClusterSpec, Operation } from './cluster-spec.ts'
import { compareAssertion } from './compare-assertions.ts'
import { compareHover, compareResilience, compareRestartBatches } from './compare-resilience.ts'
import { type ComparisonContext, compareSimulation } from './compare-simulation.ts'
import type { Difference } from './difference.ts'
import { buildReferenceModel, type FailedUnit } from './model-failure.ts'
import { createSnapshot, queryAssertion, queryHoverTable, queryResilience, querySimulation } from './query-foretell.ts'
import { generateTokens } from './random-cluster.ts'
import { formatAssertion, renderClusterFiles } from './render-files.ts'
import { createSeededRandom } from './seeded-random.ts'

/** The queries to run on a workspace. Each part adds to the run time. */
export interface Queries {
  readonly failures: readonly (readonly FailedUnit[])[]
  readonly operations: readonly Operation[]
  readonly resilienceOperations: readonly Operation[]
  readonly checksAssertions: boolean
}

/** The number of sampled rings against which every result for unknown tokens is checked. */
const sampledRingCount = 12

function createComparisonContext(cluster: ClusterSpec): ComparisonContext {
  if (cluster.tokensKnown) return { cluster, models: [buildReferenceModel(cluster)] }
  const random = createSeededRandom(4)
  const resampleTokens = () => ({
    ...cluster,
    nodes: cluster.nodes.map(node => ({
      ...node,
      tokens: generateTokens(random, node.tokens.length, cluster.partitioner),
    })),
  })
  return { cluster, models: Array.from({ length: sampledRingCount }, () => buildReferenceModel(resampleTokens())) }
}

export function findDifferences(cluster: ClusterSpec, queries: Queries): readonly Difference[] {
  const snapshot = createSnapshot(renderClusterFiles(cluster))
  const context = createComparisonContext(cluster)
  const differences: Difference[] = []
  for (const failedUnits of queries.failures)
    for (const operation of queries.operations)
      differences.push(
        ...compareSimulation(context, querySimulation(snapshot, failedUnits, operation), operation, failedUnits),
      )
  for (const operation of queries.resilienceOperations) {
    const resilience = queryResilience(snapshot, operation)
    differences.push(...compareResilience(context, resilience, operation))
    if (operation === 'read') differences.push(...compareRestartBatches(context, resilience))
  }
  if (queries.resilienceOperations.includes('read'))
    for (const keyspace of cluster.keyspaces)
      differences.push(...compareHover(context, queryHoverTable(snapshot, keyspace.name), keyspace))
  if (queries.checksAssertions)
    for (const assertion of cluster.assertions)
      differences.push(...compareAssertion(context, queryAssertion(snapshot, formatAssertion(assertion)), assertion))
  return differences
}
