/** Drops advice that does not apply to the cluster it is about. See `Rule.appliesTo`. */

import { isDevelopmentCluster, isSingleNodeCluster } from '../model/cluster/single-node.ts'
import type { EntityResolver } from './entity-names.ts'
import type { RawFinding } from './finding.ts'

export function isFindingApplicable(
  { appliesTo, severity, entities, relatedEntities }: RawFinding,
  resolver: EntityResolver,
): boolean {
  if (appliesTo === undefined || appliesTo === 'all' || severity === 'error') return true
  const isExempt = appliesTo === 'multi-node' ? isSingleNodeCluster : isDevelopmentCluster
  // A node comes first because its cassandra.yaml may be shared with nodes of another cluster.
  const subject = [...entities, ...relatedEntities].find(({ kind }) => kind === 'node') ?? entities[0]
  const cluster = subject && resolver.findCluster(subject)
  return !cluster || !isExempt(cluster)
}
