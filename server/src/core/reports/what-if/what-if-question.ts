/** What the what-if panel asks about. */
import type { TriedValues } from './tried-values.ts'

export interface WhatIfQuestion {
  readonly cluster: string
  /** The ids of the failure targets that are down. */
  readonly lose: readonly string[]
  /** A replication to try on all user keyspaces, in the syntax of `foretell simulate --replication`. */
  readonly replication?: string | undefined
  readonly values?: TriedValues | undefined
  readonly trial?: TriedRemedy | undefined
  /** Asks for the single failure that is worst for a keyspace, or for all. `lose` is then the previous such failure. */
  readonly weakest?: { readonly keyspace?: string | undefined } | undefined
  /** Set while the ring is open. */
  readonly ring?: RingQuestion | undefined
}

/** A remedy to apply to the simulation, with the failure and the keyspace for which it was offered. */
export interface TriedRemedy {
  /** Without it, the title identifies the remedy. */
  readonly id?: string | undefined
  readonly title: string
  readonly lose: readonly string[]
  readonly keyspace?: string
  /** Set if it repairs several keyspaces of a service. */
  readonly keyspaces?: readonly string[] | undefined
}

export interface RingQuestion {
  readonly keyspace: string
  /** The index of the selected range, in the order of the tokens. */
  readonly position?: number | undefined
  readonly table?: string | undefined
  /** The values of that table's partition key. Once all are given, they select the range. */
  readonly key?: readonly string[] | undefined
}
