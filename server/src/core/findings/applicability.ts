/** Drops advice that does not apply to the cluster it is about. See `Rule.appliesTo`. */

import { isDevelopmentCluster, isSingleNodeCluster } from '../model/cluster/single-node.ts'
import type { UnnamedFinding } from './finding.ts'
import type { ThingNames } from './thing-names.ts'

export function isApplicable({ appliesTo, severity, about, concerns }: UnnamedFinding, names: ThingNames): boolean {
  if (appliesTo === undefined || appliesTo === 'all' || severity === 'error') return true
  const isExempt = appliesTo === 'multi-node' ? isSingleNodeCluster : isDevelopmentCluster
  // A node comes first because its cassandra.yaml may be shared with nodes of another cluster.
  const subject = [...about, ...concerns].find(({ kind }) => kind === 'node') ?? about[0]
  const cluster = subject && names.clusterOf(subject)
  return !cluster || !isExempt(cluster)
}
