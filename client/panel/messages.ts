/**
 * What the what-if page and its host say to each other; all of it JSON. The page knows no editor: a saved page, and
 * whoever else has the same data, shows the same.
 */
import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import type { ClusterFailure } from '../../server/src/core/reports/failure-report.ts'
import type { OutageAdvice } from '../../server/src/core/reports/outage-advice.ts'
import type { PrecomputedSimulations } from '../../server/src/core/reports/page-answers.ts'
import type { SmallestFailure } from '../../server/src/core/reports/smallest-loss.ts'
import type { SmallestFailureParams } from '../../server/src/lsp/custom-requests.ts'

/** Host → page: what has changed; what is missing is as before. */
export interface HostMessage {
  /** Comes when files have changed, not with every press. */
  readonly clusters?: readonly ClusterMap[]
  readonly now?: WhatIfState
  /** In a page that works alone: it answers itself, with what it was given. */
  readonly answers?: PrecomputedSimulations
}

export interface WhatIfState {
  /** The cluster that is looked at. */
  readonly cluster: string
  readonly lose: readonly string[]
  /** The only keyspace that is shown; all where it is missing. */
  readonly keyspace?: string
  /** A replication that the user is trying instead of the one in the files. */
  readonly replication?: string | undefined
  /** `asking`: the answer is the one before. */
  readonly phase: 'loading' | 'asking' | 'ready' | 'cancelled' | 'failed'
  readonly answer?: WhatIfResult
  /** Why there is no answer. */
  readonly problem?: string
  readonly smallest?: SmallestFailure
  /** Of a page that was saved as a file: nobody answers it. */
  readonly savedOn?: string
}

export interface WhatIfResult {
  /** What was lost in it. */
  readonly lose: readonly string[]
  readonly failure: ClusterFailure
  readonly advice: readonly OutageAdvice[]
  /** While a branch is compared with: how to read the matrix. */
  readonly compared?: string | undefined
}

/** Page → host. */
export type PageMessage =
  | { readonly kind: 'ready' | 'ask' | 'cancel' | 'text' | 'copy' | 'save' }
  | {
      readonly kind: 'lose'
      readonly cluster: string
      readonly lose: readonly string[]
      readonly keyspace?: string
      readonly replication?: string
    }
  | { readonly kind: 'break'; readonly request: SmallestFailureParams }
