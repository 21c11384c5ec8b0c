/**
 * Ties clients to clusters without nodes, by their keyspace and local datacenter. Contact points match nothing there.
 */

import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { Client } from '../client/client.ts'
import { isDevelopmentClient } from '../client/client-gaps.ts'
import { listStatementKeyspaces } from '../client/client-statements.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { completeCluster } from '../cluster/complete-cluster.ts'
import { isDevelopmentCluster } from '../cluster/single-node.ts'
import { hasReplaceableDatacenter } from './undecided-datacenter.ts'

const listNames = (cluster: Cluster): readonly string[] => completeCluster(cluster).datacenters.map(({ name }) => name)

/** Checks whether a client has its local datacenter, or a near miss of it, among those of a cluster. */
function namesDatacenter({ profiles }: Client, cluster: Cluster): boolean {
  const names = listNames(cluster)
  return profiles.some(({ loadBalancing }) => {
    const name = knownValue(loadBalancing.localDatacenter)
    return name !== undefined && (names.includes(name) || findNearMiss(name, names) !== undefined)
  })
}

/** The first test that some candidate passes decides. */
function selectByDatacenter(client: Client, candidates: readonly Cluster[]): readonly Cluster[] {
  const isUndecided = (cluster: Cluster): boolean =>
    client.profiles.some(
      profile =>
        profile.loadBalancing.localDatacenter.kind !== 'known' || hasReplaceableDatacenter(profile, listNames(cluster)),
    )
  // A client in a datacenter that no map has keeps the verdicts unknown, unless it is only for a developer's machine.
  const tests = [
    (cluster: Cluster) => namesDatacenter(client, cluster),
    isUndecided,
    () => !isDevelopmentClient(client),
  ]
  return tests.map(test => candidates.filter(test)).find(({ length }) => length > 0) ?? []
}

/**
 * Finds the `candidates` that a client uses. One without a known keyspace belongs to them only if it could use none of
 * the `clusters` that have nodes.
 */
export function findSchemaClusters(
  client: Client,
  candidates: readonly Cluster[],
  clusters: readonly Cluster[],
): readonly Cluster[] {
  const keyspaces = unique([
    ...[knownValue(client.keyspace) ?? []].flat(),
    ...candidates.flatMap(cluster => listStatementKeyspaces(cluster, client)),
  ])
  const chosen = keyspaces.flatMap(name =>
    selectByDatacenter(
      client,
      candidates.filter(cluster => hasKeyspace(cluster, name)),
    ),
  )
  const isKnown = keyspaces.some(name => [...candidates, ...clusters].some(cluster => hasKeyspace(cluster, name)))
  return isKnown || !clusters.every(isDevelopmentCluster) ? chosen : selectByDatacenter(client, candidates)
}

const hasKeyspace = ({ keyspaces }: Cluster, name: string): boolean =>
  keyspaces.some(keyspace => keyspace.name === name)
