/** Leaves the local datacenter of a client undecided where the replication maps cannot confirm or refute it. */

import { unknown } from '../../source/fact.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import { unnamedDatacenter } from '../cluster/cluster.ts'
import type { Client, ExecutionProfile } from './client.ts'

/** Any name fits the unnamed datacenter, and production replaces a default, as in `${DC:datacenter1}`. */
export function hasReplaceableDatacenter({ loadBalancing }: ExecutionProfile, names: readonly string[]): boolean {
  const { localDatacenter } = loadBalancing
  if (localDatacenter.kind !== 'known') return false
  if (names.includes(unnamedDatacenter)) return true
  return localDatacenter.unlessVariable !== undefined && findNearMiss(localDatacenter.value, names) === undefined
}

export const fitClientToMaps = (client: Client, names: readonly string[]): Client =>
  forgetLocalDatacenter(client, profile => hasReplaceableDatacenter(profile, names))

/** The requests of such a profile are tried in each datacenter. */
export function forgetLocalDatacenter(client: Client, isAffected: (profile: ExecutionProfile) => boolean): Client {
  if (!client.profiles.some(isAffected)) return client
  const localDatacenter = unknown('the replication map does not name it')
  const forget = (profile: ExecutionProfile): ExecutionProfile =>
    isAffected(profile) ? { ...profile, loadBalancing: { ...profile.loadBalancing, localDatacenter } } : profile
  const [first, ...others] = client.profiles
  return { ...client, profiles: [forget(first), ...others.map(forget)] }
}
