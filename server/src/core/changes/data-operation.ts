/** What an action of a plan does to the data on the nodes. The data-safety check and operator plans both read it. */

import type { ConsistencyLevel } from '../analysis/requests/consistency-level.ts'

/** A temporary change to the reads of clients. `normal` ends it. */
export type ReadRestriction = ConsistencyLevel | 'paused' | 'normal'

/** A node records the token ranges that it has received, and those that it has sent in a decommission. */
export type RangeRecord = 'received' | 'sent'

/** An empty list of keyspaces stands for all keyspaces, as it does in nodetool. */
export type DataOperation =
  | {
      readonly kind: 'repair'
      readonly keyspaces: readonly string[]
      readonly nodes: readonly string[]
      /** With `-pr`, a repair is complete only after it has run on the nodes of every datacenter with replicas. */
      readonly isPrimaryRangeOnly?: boolean
    }
  | {
      readonly kind: 'rebuild'
      readonly keyspaces: readonly string[]
      readonly nodes: readonly string[]
      readonly sourceDatacenter: string
    }
  | { readonly kind: 'cleanup'; readonly keyspaces: readonly string[]; readonly nodes: readonly string[] }
  /** With `areLogsChecked`, the operator makes sure afterward that the other nodes never forgot the new ones. */
  | { readonly kind: 'bootstrap'; readonly nodes: readonly string[]; readonly areLogsChecked?: boolean }
  | { readonly kind: 'remove-node' | 'replace'; readonly nodes: readonly string[] }
  | { readonly kind: 'decommission'; readonly nodes: readonly string[]; readonly isForced?: boolean }
  /** The operator confirms that the nodes are dead. Whatever only they stored was lost before the plan began. */
  | { readonly kind: 'confirm-dead'; readonly nodes: readonly string[] }
  /** The nodes start with empty data directories. With `isUnlisted`, they do so only if they have left the ring. */
  | { readonly kind: 'start-empty'; readonly nodes: readonly string[]; readonly isUnlisted?: boolean }
  /** Every node forgets which token ranges it has streamed. */
  | { readonly kind: 'forget-ranges'; readonly record: RangeRecord }
  | {
      readonly kind: 'restrict-reads'
      readonly keyspaces: readonly string[]
      readonly to: ReadRestriction
      /** The levels that the clients are asked to replace. */
      readonly from?: readonly ConsistencyLevel[]
    }
