/** Ties clients to sketches by their keyspace and local datacenter. Contact points have no hosts to match there. */

import { unique } from '../../collections/lists.ts'
import { knownValue, unknown } from '../../source/fact.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import { toAssumedClient } from '../client/assumed-cluster.ts'
import type { Client, ExecutionProfile } from '../client/client.ts'
import { isDevelopmentClient } from '../client/client-gaps.ts'
import { listStatementKeyspaces } from '../client/client-statements.ts'
import { type Cluster, unnamedDatacenter } from '../cluster/cluster.ts'
import { isDevelopmentCluster } from '../cluster/single-node.ts'

const listNames = ({ datacenters }: Cluster): readonly string[] => datacenters.map(({ name }) => name)

/** Checks whether a client has its local datacenter, or a near miss of it, among those of a sketch. */
function namesDatacenter({ profiles }: Client, sketch: Cluster): boolean {
  const names = listNames(sketch)
  return profiles.some(({ loadBalancing }) => {
    const name = knownValue(loadBalancing.localDatacenter)
    return name !== undefined && (names.includes(name) || findNearMiss(name, names) !== undefined)
  })
}

/** Any name fits the unnamed datacenter, and production replaces a default, as in `${DC:datacenter1}`. */
function isReplaceable({ loadBalancing: { localDatacenter } }: ExecutionProfile, sketch: Cluster): boolean {
  if (localDatacenter.kind !== 'known') return false
  const names = listNames(sketch)
  if (names.includes(unnamedDatacenter)) return true
  const { value, unlessVariable } = localDatacenter
  return unlessVariable !== undefined && !names.includes(value) && findNearMiss(value, names) === undefined
}

/** The first test that some candidate passes decides. */
function selectByDatacenter(client: Client, candidates: readonly Cluster[]): readonly Cluster[] {
  const isOpen = (sketch: Cluster): boolean =>
    client.profiles.some(
      profile => profile.loadBalancing.localDatacenter.kind !== 'known' || isReplaceable(profile, sketch),
    )
  // A client in a datacenter that no map has keeps the verdicts unknown, unless it is only for a developer's machine.
  const tests = [(sketch: Cluster) => namesDatacenter(client, sketch), isOpen, () => !isDevelopmentClient(client)]
  return tests.map(test => candidates.filter(test)).find(({ length }) => length > 0) ?? []
}

/**
 * Finds the sketches of a client. One without a known keyspace belongs to a sketch only if there is no real
 * cluster that it could use.
 */
export function findClientSketches(
  client: Client,
  sketches: readonly Cluster[],
  clusters: readonly Cluster[],
): readonly Cluster[] {
  const keyspaces = unique([
    ...[knownValue(client.keyspace) ?? []].flat(),
    ...sketches.flatMap(sketch => listStatementKeyspaces(sketch, client)),
  ])
  const chosen = keyspaces.flatMap(name =>
    selectByDatacenter(
      client,
      sketches.filter(sketch => hasKeyspace(sketch, name)),
    ),
  )
  const isKnown = keyspaces.some(name => [...sketches, ...clusters].some(cluster => hasKeyspace(cluster, name)))
  return isKnown || !clusters.every(isDevelopmentCluster) ? chosen : selectByDatacenter(client, sketches)
}

const hasKeyspace = ({ keyspaces }: Cluster, name: string): boolean =>
  keyspaces.some(keyspace => keyspace.name === name)

/** Returns the client as a sketch has it. One for a developer's machine may add requests, but replaces none. */
export function toSketchClient(client: Client, sketch: Cluster): Client {
  const localDatacenter = unknown('the replication map does not name it')
  const profiles = client.profiles.map(profile =>
    isReplaceable(profile, sketch)
      ? { ...profile, loadBalancing: { ...profile.loadBalancing, localDatacenter } }
      : profile,
  ) as unknown as Client['profiles']
  const placed = { ...client, profiles }
  return isDevelopmentClient(client) ? toAssumedClient(placed) : placed
}
