/** What deploying an edit can harm, as data. `workspace/fix-harms` derives it from the edit, and words it. */

import type { ReplicationChange } from '../changes/safe-replication.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { ResidencyBreach } from '../model/keyspace/residency.ts'
import type { Node } from '../model/node/node.ts'
import type { StoredProperty } from '../model/node/stored-values.ts'

/** A value that a node keeps with its data, and that an edit changes. */
export interface StoredValueChange {
  readonly nodes: readonly Node[]
  readonly property: StoredProperty
  /** Undefined if the user has to choose it. */
  readonly value?: string | undefined
}

interface NodeHarm {
  readonly nodes: readonly Node[]
  /** Undefined for a template. */
  readonly cluster: Cluster | undefined
}

export type FixHarm = (
  | (NodeHarm &
      StoredValueChange & {
        readonly kind: 'changes-stored-value'
        /** What the nodes have stored if they ran before the edit. Undefined if that is unknown or impossible. */
        readonly stored: string | undefined
      })
  /** The nodes may have a ring of their own, and would enter that of `member` without their share of its data. */
  | (NodeHarm & {
      readonly kind: 'joins-rings'
      readonly member: Node
      readonly staysSeed: boolean
      /** The evidence shows that the ring of `member` is the one to keep. */
      readonly isDecided: boolean
    })
  /** A seed that has not joined yet joins without its data. */
  | (NodeHarm & { readonly kind: 'makes-seed' })
  | { readonly kind: 'skips-bootstrap' }
  /** The edit lets the nodes bootstrap, which is too late for one that has joined without its data. */
  | (NodeHarm & { readonly kind: 'bootstraps-late' })
  /** The edit may change what a node stores or which ring it joins, but was not examined. */
  | { readonly kind: 'may-change-identity' }
  | {
      readonly kind: 'moves-replicas'
      readonly change: ReplicationChange
      readonly changesStrategy: boolean
      readonly hasPlan: boolean
      /** The first datacenter whose RF changes, and its new RF. */
      readonly datacenter: string | undefined
      readonly rf: number | undefined
    }
  | (ResidencyBreach & { readonly kind: 'breaks-residency' })
  | { readonly kind: 'edits-migration'; readonly path: string }
  /** `objects` are worded to follow "deletes": `keyspace shop`. */
  | { readonly kind: 'deletes-data'; readonly objects: readonly string[] }
  | { readonly kind: 'copies-error' }
  /** The edit deletes the only copy of a key or a password. */
  | { readonly kind: 'loses-secret' }
) & {
  /** The harm does not depend on anything unknown, so the fix is not offered. */
  readonly isCertain?: boolean
}

export const isCertainHarm = (harms: readonly FixHarm[] = []): boolean => harms.some(({ isCertain }) => isCertain)
