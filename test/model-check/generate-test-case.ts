/**
 * Generates the cluster and the queries for a seed. Each seed runs only some of the queries, and a few consecutive
 * seeds cover all of them.
 */

import type { ClusterSpec, Operation } from './cluster-spec.ts'
import type { Queries } from './find-differences.ts'
import { generateClusterSpec, generateFailures } from './random-cluster.ts'

const operations: readonly Operation[] = ['read', 'write', 'lwt', 'counter', 'batch', 'scan']
/** The exhaustive search takes too long on larger clusters. */
const maxNodesForCutSets = 7

export function generateTestCase(seed: number): { readonly cluster: ClusterSpec; readonly queries: Queries } {
  const cluster = generateClusterSpec(seed)
  const isSmall = cluster.nodes.length <= maxNodesForCutSets
  return {
    cluster,
    queries: {
      failures: generateFailures(seed, cluster),
      operations: [operations[seed % 6]!, operations[(seed + 1) % 6]!],
      resilienceOperations: isSmall ? [...new Set<Operation>(['read', operations[(seed + 2) % 6]!])] : [],
      checksAssertions: seed % 3 === 0,
    },
  }
}
