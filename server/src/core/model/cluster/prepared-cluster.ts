/** A cluster that can be simulated, and what it has beyond the facts. */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import type { Cluster } from './cluster.ts'

export type TriedLevels = { readonly [K in 'read' | 'write']?: ConsistencyLevel | undefined }

export interface Preparation {
  /** Every replica has a node, known or assumed, and the real nodes may be more. */
  readonly hasAssumedNodes?: true
  /** Absent if the clients are as the files state them. */
  readonly purpose?: 'answer' | 'strict'
  /** Replaces `auth_read_consistency_level` on every node, in the copy that a remedy is tried on. */
  readonly authReadLevel?: ConsistencyLevel
  /** The levels that the panel tries in place of those of the clients, by keyspace. */
  readonly triedLevels?: ReadonlyMap<string, TriedLevels>
  /** Set on a remedy's copy if only its replication or roles differ from this cluster, which has the same clients. */
  readonly sameClientsAs?: Cluster | undefined
}

declare const isPrepared: unique symbol

/** Only `prepareCluster` makes one, so every simulation has to say what it may assume. */
export interface PreparedCluster extends Cluster, Preparation {
  readonly [isPrepared]: true
}

/** For code that serves both kinds of cluster, such as a rule that also runs on assumed nodes. */
export const getPreparation = (cluster: (Cluster & Preparation) | undefined): Preparation => cluster ?? {}

/** Returns the cluster under which the results about a cluster's clients are cached. */
export const getClientSource = (cluster: Cluster): Cluster => getPreparation(cluster).sameClientsAs ?? cluster
