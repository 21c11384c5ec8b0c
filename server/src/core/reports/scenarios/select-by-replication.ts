/** Applies `--replication` to the clusters of a workspace. */

import { keepBest, sumBy, unique } from '../../collections/lists.ts'
import type { Result } from '../../control-flow/result.ts'
import { err, ok } from '../../control-flow/result.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import { assumeProduction, isForDevelopment } from '../../model/assembly/assumed-production.ts'
import { type Cluster, hasKnownNodes } from '../../model/cluster/cluster.ts'
import { canSimulate, completeCluster, needsAssumedNodes } from '../../model/cluster/complete-cluster.ts'
import { canAssume } from '../../model/keyspace/map-replicas.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { parseReplicationOption } from '../../project-config/replication-text.ts'
import { countRequestedNodes } from '../../simulation/scenario/replication-option.ts'
import { inputLimits } from '../../source/limits.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/**
 * Selects the running clusters that have, or may have, every datacenter that the replication names. If none has, it
 * describes a partly known cluster, or else the production of an application whose files have only a node for
 * development.
 */
export function selectByReplication(
  declared: readonly Cluster[],
  text: string | undefined,
  workspace: Pick<Snapshot, 'clusters' | 'clients'>,
): Result<readonly Cluster[]> {
  const clusters = declared.map(getRunningCluster)
  if (text === undefined) return ok(clusters.filter(canSimulate))

  const parsed = parseReplicationOption(text)
  if (!parsed.ok) return parsed
  const requested = parsed.value
  const sizes = countRequestedNodes({ datacenters: [] }, requested)
  const names = requested.kind === 'networkTopology' ? [...sizes.keys()] : []

  // A node whose datacenter is unknown could be in any of them, so its cluster lacks none.
  const listMissing = (cluster: Cluster): readonly string[] =>
    names.filter(
      name =>
        cluster.nodesWithoutDatacenter.length === 0 &&
        !completeCluster(cluster).datacenters.some(other => other.name === name),
    )
  const toProduction = (cluster: Cluster): Cluster => assumeProduction(cluster, sizes, workspace)
  const needsSeveralNodes = sumBy(sizes.values(), Number) > 1

  // A replication for several nodes is not meant for a workspace that has only development clusters, even if the names
  // match.
  const matching = clusters.filter(cluster => canSimulate(cluster) && listMissing(cluster).length === 0)
  if (clusters.length === 0 || (matching.length > 0 && !(needsSeveralNodes && clusters.every(isForDevelopment))))
    return ok(matching)

  // A name close to a known one, such as `helsinky` beside `helsinki`, is a typo and not a further datacenter.
  const real = clusters.filter(cluster => !isForDevelopment(cluster))
  const known = real.flatMap(cluster => completeCluster(cluster).datacenters.map(({ name }): string => name))
  const typo = names.find(
    name =>
      !known.includes(name) &&
      findNearMiss(
        name,
        known.filter(other => !names.includes(other)),
      ),
  )
  if (typo !== undefined) return err(formatUnknownName('datacenter', typo, unique(known)))

  // Only a cluster whose nodes are partly unknown can have datacenters that no file shows. Those that have at least one
  // of the named datacenters are preferred.
  const partlyKnown = keepBest(real, cluster => listMissing(cluster).length < names.length).filter(needsAssumedNodes)
  if (real.length > 0 && partlyKnown.length === 0) {
    const largest = real.reduce((a, b) => (b.datacenters.length > a.datacenters.length ? b : a))
    return err(
      formatUnknownName(
        'datacenter',
        listMissing(largest)[0]!,
        largest.datacenters.map(({ name }) => name),
      ),
    )
  }

  if (!canAssume(sizes))
    return err(
      `Foretell assumes at most ${inputLimits.designNodes.max} nodes in ${inputLimits.designDatacenters.max} datacenters.`,
    )
  if (real.length === 0) return ok(keepBest(clusters, ({ keyspaces }) => keyspaces.length > 0).map(toProduction))
  return ok(
    partlyKnown.map(cluster =>
      hasKnownNodes(cluster) || listMissing(cluster).length < names.length ? cluster : toProduction(cluster),
    ),
  )
}
