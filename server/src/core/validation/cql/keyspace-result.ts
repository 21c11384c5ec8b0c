/** The result of validating CREATE or ALTER KEYSPACE: errors, warnings and the resulting replication. */

import type { Span } from '../../source/span.ts'
import type { CqlReplication } from './replication.ts'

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
  /** The rejected name or value, as written. */
  readonly text: string
  /** The datacenter or option that the value belongs to, or the bound that the value violates. */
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

export interface KeyspaceValidationResult {
  /** All errors, although the server stops at the first. Empty if the statement is accepted as far as is known. */
  readonly errors: readonly KeyspaceError[]
  readonly warnings: readonly KeyspaceWarning[]
  /** The resulting replication, if the statement is accepted and specifies one. */
  readonly replication: CqlReplication | undefined
}
