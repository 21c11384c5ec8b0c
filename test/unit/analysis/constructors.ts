/** Builds the inputs of the analysis directly, and runs it in one call. */

import { type NetworkModel, routeCodes } from '../../../server/src/core/analysis/network/reachability.ts'
import {
  createRouteTableFromNodeGroups,
  type NodeRouteTable,
} from '../../../server/src/core/analysis/network/route-table.ts'
import type { ClusterTopology } from '../../../server/src/core/analysis/ring/cluster-topology.ts'
import { computeMurmur3Token } from '../../../server/src/core/analysis/ring/murmur3.ts'
import { type PartitionKeyColumn, serializePartitionKey } from '../../../server/src/core/analysis/ring/partition-key.ts'
import { computeRandomPartitionerToken } from '../../../server/src/core/analysis/ring/random-partitioner-token.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { simulateFailureTask } from '../../../server/src/core/simulation/assessment/simulate-failure.ts'

/** Creates a network in which every pair of nodes has a direct tunnel. */
export function createFullMesh(topology: ClusterTopology): NetworkModel {
  return {
    hosts: topology.nodes.map(node => node.name),
    routes: createRouteTableFromNodeGroups([topology.nodes.map((_, node) => node)], () => routeCodes.tunnel),
    chains: [],
    assumptions: [],
  }
}

/** Creates a table in which every node is its own group, from a `nodes × nodes` matrix. */
export function createPairwiseRoutes(matrix: Int32Array): NodeRouteTable {
  const size = Math.round(Math.sqrt(matrix.length))
  return {
    groupByNode: Int32Array.from({ length: size }, (_, node) => node),
    groups: createSingletonGroups(size),
    matrix,
  }
}

const createSingletonGroups = (size: number) => Array.from({ length: size }, (_, node) => [node])

/** Returns the token of a partition key, or the reason why a value is invalid for its type. */
export function computePartitionKeyToken(
  columns: readonly PartitionKeyColumn[],
  partitioner: 'murmur3' | 'random' = 'murmur3',
): { readonly kind: 'token'; readonly token: bigint } | { readonly kind: 'refused'; readonly reason: string } {
  const key = serializePartitionKey(columns)
  if (key.kind === 'refused') return key
  return {
    kind: 'token',
    token: partitioner === 'murmur3' ? computeMurmur3Token(key.bytes) : computeRandomPartitionerToken(key.bytes),
  }
}

type TaskArguments = Parameters<typeof simulateFailureTask>
type SimulationArguments = [TaskArguments[0], TaskArguments[1], TaskArguments[2], TaskArguments[3]?]

export const simulateFailure = (...[cluster, keyspaces, failure, filter = {}]: SimulationArguments) =>
  runToCompletion(simulateFailureTask(cluster, keyspaces, failure, filter))
