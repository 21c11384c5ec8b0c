/**
 * The server's answer to CREATE and ALTER KEYSPACE: reasons to refuse, warnings, and the replication that it leaves.
 */

import type { Span } from '../../source/span.ts'
import type { Replication } from './replication.ts'

export type KeyspaceErrorKind =
  | 'no-replication'
  | 'replication-not-a-map'
  | 'no-class'
  | 'strategy'
  | 'bad-factor'
  | 'simple-without-factor'
  | 'simple-with-option'
  | 'factor-option-in-network-topology'
  | 'no-datacenter'
  | 'transient-off'
  | 'transient-with-vnodes'
  | 'unknown-property'
  | 'bad-durable-writes'
  | 'bad-fast-path'
  | 'bad-name'
  | 'system-keyspace'
  | 'already-exists'
  | 'does-not-exist'
  | 'unknown-datacenter'
  | 'system-auth-without-datacenter'
  | 'below-minimum-factor'
  | 'above-maximum-factor'
  | 'simple-strategy-off'

export interface KeyspaceError {
  readonly kind: KeyspaceErrorKind
  readonly span: Span
  /** The name or value that is refused, as written. */
  readonly text: string
  /** The datacenter or option it belongs to; the bound that it breaks. */
  readonly detail?: string
}

export type KeyspaceWarning =
  | {
      readonly kind: 'factor-exceeds-nodes'
      readonly datacenter: string | undefined
      readonly rf: number
      readonly nodes: number
    }
  | { readonly kind: 'full-repair-needed' }

export interface KeyspaceResult {
  /** Why the server refuses; it stops at its first reason, all are listed. Empty: accepted, as far as is known. */
  readonly errors: readonly KeyspaceError[]
  readonly warnings: readonly KeyspaceWarning[]
  /** What it leaves when it is accepted and states a replication. */
  readonly replication: Replication | undefined
}
