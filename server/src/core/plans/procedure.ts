/**
 * A procedure: the steps by which an operator takes a running cluster from one state to another. Each step says what it
 * writes into the files, what must hold before it, what is run, and what goes wrong out of order. What the cluster
 * survives after a step is no part of it: that is simulated (write-plan.ts).
 */
import type { Result } from '../control-flow/result.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** The cluster as it is before a step, or after it. */
export interface ClusterState {
  readonly snapshot: Snapshot
  readonly cluster: Cluster
}

/** Texts by path; a file without one is taken away. */
export type FileContents = ReadonlyMap<string, string | undefined>

/**
 * - `as before`: no request survives less than before the step.
 * - `any one node`: what survived the loss of any one node still does.
 */
export type StepGuarantee = 'as before' | 'any one node'

export interface Precondition {
  readonly description: string
  /** Undefined: no file tells, the running cluster does. */
  readonly isMet?: boolean
  /** How to find out. */
  readonly verifyWith?: string
}

export type StepAction =
  /** A command line; `on` says where, in words: `each of db7 and db8`. */
  | { readonly kind: 'run'; readonly on: string; readonly command: string }
  | { readonly kind: 'cql'; readonly statement: string }
  | { readonly kind: 'do'; readonly instruction: string }
  /** Nodes that may be down together, batch after batch. */
  | { readonly kind: 'restart'; readonly batches: readonly (readonly string[])[]; readonly instruction?: string }

export interface Step {
  /** Imperative; tells the step from all others of its procedure. */
  readonly title: string
  readonly preconditions?: (before: ClusterState) => readonly Precondition[]
  readonly edit?: (before: ClusterState) => FileContents
  /** In order, with the files of the step in place. */
  readonly actions?: (after: ClusterState) => readonly StepAction[]
  readonly guarantee: StepGuarantee
  /** What happens where it is left out, or done before the steps above it. */
  readonly outOfOrder: string
  /** Nodes are restarted in it: what that needs is a condition, too, and worked out for plans alone. */
  readonly restartsNodes?: boolean
  /** It does for some nodes what its neighbours do for others: one edit may hold them all, rolled out one by one. */
  readonly isCombinable?: boolean
}

export interface PlanOutline {
  readonly title: string
  /** What it is for and what it rests on, in a sentence. */
  readonly rationale: string
  readonly steps: readonly Step[]
}

/** A host that is to come. */
export interface NewHost {
  readonly name: string
  readonly address: string
  readonly rack?: string
  /** Where it is dialled outside of the tunnels, without a port. */
  readonly endpoint?: string
}

/** What the operator says of the change. */
export interface PlanRequest {
  readonly to?: string
  readonly datacenter?: string
  readonly node?: string
  readonly keyspace?: string
  readonly hosts: readonly NewHost[]
}

export interface Procedure {
  /** `add-datacenter` */
  readonly name: string
  /** For the list of procedures. */
  readonly summary: string
  /** How it is asked for: `--dc madrid --new db7=10.20.3.11,r1`. */
  readonly usage: string
  readonly plan: (request: PlanRequest, state: ClusterState) => Result<PlanOutline>
}
