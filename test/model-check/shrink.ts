/** Shrinks a failing test case for as long as it still shows a difference of the same kind. */

import type { ClusterSpec, NodeSpec } from './cluster-spec.ts'
import type { Difference } from './difference.ts'
import { findDifferences, type Queries } from './find-differences.ts'
import { buildReferenceModel } from './model-failure.ts'

export interface ShrunkCase {
  readonly cluster: ClusterSpec
  readonly differences: readonly Difference[]
}

export function shrinkTestCase(kind: string, cluster: ClusterSpec, queries: Queries): ShrunkCase {
  const reproduce = (candidate: ClusterSpec, candidateQueries: Queries): readonly Difference[] => {
    try {
      return findDifferences(candidate, candidateQueries).filter(difference => difference.kind === kind)
    } catch {
      // The generator never produces such a cluster, so results for it do not count.
      return []
    }
  }
  let narrowed = narrowQueries(kind, queries)
  const singleFailure = narrowed.failures.find(
    failedUnits => reproduce(cluster, { ...narrowed, failures: [failedUnits] }).length > 0,
  )
  if (singleFailure) narrowed = { ...narrowed, failures: [singleFailure] }
  let smallest: ShrunkCase = { cluster, differences: reproduce(cluster, narrowed) }
  for (let isSmaller = true; isSmaller; ) {
    isSmaller = false
    for (const candidate of generateSmallerClusters(smallest.cluster)) {
      if (!isValidTestCase(candidate, narrowed)) continue
      const differences = reproduce(candidate, narrowed)
      if (differences.length === 0) continue
      smallest = { cluster: candidate, differences }
      isSmaller = true
      break
    }
  }
  return smallest
}

/** Keeps only the queries that can produce this kind of difference. */
function narrowQueries(kind: string, queries: Queries): Queries {
  const none: Queries = { failures: [], operations: [], resilienceOperations: [], checksAssertions: false }
  const operation = queries.operations.find(candidate => kind.startsWith(`simulate ${candidate}:`))
  if (operation) return { ...none, failures: queries.failures, operations: [operation] }
  if (kind.startsWith('simulate')) return { ...none, failures: queries.failures, operations: ['read'] }
  if (kind.startsWith('promise')) return { ...none, checksAssertions: true }
  const resilienceOperation = queries.resilienceOperations.find(candidate =>
    kind.startsWith(`resilience ${candidate} `),
  )
  return { ...none, resilienceOperations: [resilienceOperation ?? 'read'] }
}

/** Checks that the failed units still exist, and that a new node or a joining datacenter is not the only one. */
function isValidTestCase(cluster: ClusterSpec, { failures }: Queries): boolean {
  const { units } = buildReferenceModel(cluster)
  if (cluster.joiningDatacenter && units.datacenter.length < 2) return false
  if (cluster.workloads.some(({ clients }) => clients.length === 0)) return false
  for (const { datacenter, state } of cluster.nodes)
    if (state === 'new' && !cluster.nodes.some(other => other.datacenter === datacenter && other.state !== 'new'))
      return false
  return failures.every(failedUnits => failedUnits.every(({ unit, name }) => units[unit].includes(name)))
}

function* generateSmallerClusters(cluster: ClusterSpec): Generator<ClusterSpec> {
  const { nodes, keyspaces, interfaces, assertions } = cluster
  if (interfaces.length > 0) yield { ...cluster, interfaces: [] }
  if (cluster.joiningDatacenter) {
    const { joiningDatacenter: _, ...settled } = cluster
    yield settled
  }
  if (nodes.some(({ state }) => state === 'new'))
    yield { ...cluster, nodes: nodes.map(({ state: _, ...node }) => node) }
  for (const keyspace of keyspaces)
    if (keyspaces.length > 1)
      yield {
        ...cluster,
        keyspaces: keyspaces.filter(other => other !== keyspace),
        assertions: assertions.filter(other => other.keyspace !== keyspace.name),
        workloads: cluster.workloads.filter(other => other.keyspace !== keyspace.name),
      }
  for (const assertion of assertions) yield { ...cluster, assertions: assertions.filter(other => other !== assertion) }
  if (cluster.workloads.length > 0 && assertions.every(({ client }) => client)) yield { ...cluster, workloads: [] }
  for (const node of nodes) if (nodes.length > 1) yield removeNode(cluster, node)
  for (const iface of interfaces)
    for (const peer of iface.peers)
      yield {
        ...cluster,
        interfaces: interfaces.map(current =>
          current === iface ? { ...iface, peers: iface.peers.filter(otherPeer => otherPeer !== peer) } : current,
        ),
      }
  if (nodes.some(({ tokens }) => tokens.length > 1))
    yield { ...cluster, nodes: nodes.map(node => ({ ...node, tokens: node.tokens.slice(0, 1) })) }
  if (cluster.version !== '5.0') yield { ...cluster, version: '5.0' }
}

function removeNode(cluster: ClusterSpec, node: NodeSpec): ClusterSpec {
  const nodes = cluster.nodes.filter(other => other !== node)
  const isLast = nodes.every(({ datacenter }) => datacenter !== node.datacenter)
  return {
    ...cluster,
    nodes,
    keyspaces: cluster.keyspaces.map(keyspace => ({
      ...keyspace,
      options: isLast
        ? Object.fromEntries(Object.entries(keyspace.options).filter(([name]) => name !== node.datacenter))
        : keyspace.options,
    })),
    assertions: cluster.assertions.filter(({ client }) => !isLast || client?.clientDatacenter !== node.datacenter),
    workloads: cluster.workloads.map(workload => ({
      ...workload,
      clients: workload.clients.filter(name => !isLast || name !== node.datacenter),
      failover: workload.failover.filter(name => !isLast || name !== node.datacenter),
    })),
    interfaces: cluster.interfaces
      .filter(({ host }) => host !== node.name)
      .map(iface => ({ ...iface, peers: iface.peers.filter(({ host }) => host !== node.name) })),
  }
}
