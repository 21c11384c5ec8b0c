/** The environment of a cluster, which decides whether a script such as `staging/replication.cql` runs on it. */

import { detectEnvironment, type Environment, isStageWord, listOtherEnvironments } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'
import { getNodeCassandraYamlPath } from '../node/node-layout.ts'
import { isStatedNode } from './cluster.ts'

/** Once the cluster is built, read `Cluster.environment` instead. */
export function detectClusterEnvironment(name: string, nodes: readonly Node[]): Environment | undefined {
  const [first] = nodes
  if (!first) return undefined

  // A foretell.yaml in `production/` may still describe a cluster that it calls `staging`.
  const isNamedByUser = nodes.some(node => node.config.cluster) || isStatedNode(first)
  const named = isNamedByUser ? detectNamedEnvironment(name) : undefined
  return named ?? detectEnvironment(`${getNodeCassandraYamlPath(first)} ${knownValue(first.clusterName) ?? ''}`)
}

/** A cluster that its owner calls `qa` or `uat` is not production either. "Test Cluster" is only the default name. */
function detectNamedEnvironment(name: string): Environment | undefined {
  const isStage = listOtherEnvironments(name).some(word => word !== 'test' && isStageWord(word))
  return detectEnvironment(name) ?? (isStage ? 'staging' : undefined)
}
