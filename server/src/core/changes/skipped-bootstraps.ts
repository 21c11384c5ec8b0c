/** Finds the new nodes that take over token ranges without streaming their data, because bootstrapping is off. */

import type { Cluster } from '../model/cluster/cluster.ts'
import { isMarkedDatacenter } from '../model/cluster/marked-new.ts'
import { getReplicationFactors } from '../model/keyspace/replication-factors.ts'
import { getJvmFacts } from '../model/node/jvm-facts.ts'
import { getNodeDatacenter, type Node } from '../model/node/node.ts'
import { getBooleanSetting } from '../model/node/setting.ts'
import type { Span } from '../source/span.ts'
import type { ChangedCluster } from './comparison.ts'
import { listOverriddenNodes } from './deployment/operator-changes.ts'

export interface SkippedBootstrap {
  readonly node: Node
  readonly datacenter: string
  /** The setting or system property that disables the bootstrap. */
  readonly span: Span
}

/** Finds what disables the bootstrap of a node. The system property overrides cassandra.yaml. */
export function findDisabledBootstrap(node: Node): Span | undefined {
  const property = getJvmFacts(node).properties.get('cassandra.auto_bootstrap')
  if (property) return property.value.toLowerCase() === 'false' ? property.span : undefined
  const setting = getBooleanSetting(node, 'auto_bootstrap')
  return setting.kind === 'known' && !setting.value ? (setting.span ?? node.span) : undefined
}

export function listSkippedBootstraps(change: ChangedCluster): readonly SkippedBootstrap[] {
  return change.added.flatMap(node => {
    const span = listOverriddenNodes(change).has(node) ? undefined : findDisabledBootstrap(node)
    const datacenter = getNodeDatacenter(node)
    return span && datacenter !== undefined && mayHoldData(change.before, datacenter) ? { node, datacenter, span } : []
  })
}

/** Without a schema, a datacenter is assumed to hold data, unless foretell.yaml says that it is still being built. */
export function mayHoldData({ datacenters, keyspaces }: Cluster, name: string): boolean {
  const datacenter = datacenters.find(candidate => candidate.name === name)
  if (datacenter && isMarkedDatacenter(datacenter)) return false
  const factors = keyspaces.filter(({ isSystem }) => !isSystem).map(getReplicationFactors)
  if (factors.some(byDatacenter => (byDatacenter?.get(name)?.total ?? 0) > 0)) return true
  return datacenter !== undefined && (factors.length === 0 || factors.includes(undefined))
}
