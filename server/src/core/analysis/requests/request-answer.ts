/** What the server answers to a request for one range, given how many of its replicas the coordinator sees alive. */
import type { ReplicaRequirement, Requirement } from './request-checks.ts'

/** What one coordinator sees of one range, and of the cluster. */
export interface CoordinatorView {
  /** Live replicas of the range that the coordinator reaches, in a datacenter or (null) anywhere. */
  alive(datacenter: string | null): number
  /** Those of them that take a write which others pass on; missing where all do. */
  receiving?(datacenter: string | null): number
  /** Natural replicas of the range, alive or not. */
  placed(datacenter: string | null): number
  /** As `alive`, full replicas only. Same as `alive` when nothing is transient. */
  fullAlive(datacenter: string | null): number
  /** Token owners of the coordinator's datacenter, and how many of them it sees alive, itself included. */
  readonly localNodes: number
  readonly localAlive: number
  /** Whether it reaches every node of the cluster. */
  readonly reachesAllNodes: boolean
}

export type RequestResult =
  | { readonly kind: 'ok' }
  | {
      readonly kind: 'unavailable' | 'timeout'
      readonly level: string
      readonly required: number
      /** As the error gives it: EACH_QUORUM gives 0 since 4.0. */
      readonly alive: number
      /**
       * Of EACH_QUORUM: which of several short datacenters is named is arbitrary in the server; here the first of the
       * map.
       */
      readonly datacenter: string | null
    }
  | { readonly kind: 'truncate error' }

/** The first check that fails decides. */
export function evaluateRequirements(requirements: readonly Requirement[], view: CoordinatorView): RequestResult {
  for (const requirement of requirements) {
    const error = checkRequirement(requirement, view)
    if (error) return error
  }
  return { kind: 'ok' }
}

function checkRequirement(requirement: Requirement, view: CoordinatorView): RequestResult | undefined {
  switch (requirement.kind) {
    case 'every node':
      return view.reachesAllNodes ? undefined : { kind: 'truncate error' }
    case 'batchlog':
      // The batchlog goes to two nodes of the datacenter, or to the only one there is.
      if (view.localAlive >= Math.min(2, view.localNodes)) return undefined
      return {
        kind: 'unavailable',
        level: requirement.level,
        required: requirement.required,
        alive: requirement.alive,
        datacenter: null,
      }
    case 'replicas':
      return checkReplicas(requirement, view)
  }
}

function checkReplicas(requirement: ReplicaRequirement, view: CoordinatorView): RequestResult | undefined {
  if (requirement.counterBlockFor && view.alive(null) === 0) {
    return {
      kind: 'unavailable',
      level: requirement.level,
      required: requirement.counterBlockFor,
      alive: 0,
      datacenter: null,
    }
  }
  for (const clause of requirement.clauses) {
    const required = countNeededReplicas(clause.needed, view.placed(clause.datacenter))
    const responding = countRespondingReplicas(requirement, view, clause.datacenter)
    if (responding < required)
      return {
        // Those that get nothing count as alive: the coordinator waits for them.
        kind: view.alive(clause.datacenter) < required ? requirement.errorKind : 'timeout',
        level: requirement.level,
        required,
        alive: requirement.reportsAlive ? responding : 0,
        datacenter: clause.datacenter,
      }
  }
  const scope = requirement.clauses.length === 1 ? requirement.clauses[0]!.datacenter : null
  if (requirement.needsFull && countNonEmptyReplicas(requirement, view.fullAlive, scope) === 0) {
    return { kind: 'unavailable', level: requirement.level, required: 1, alive: 0, datacenter: null }
  }
  return undefined
}

/** Live replicas that the request gets to, and that count for it. */
export function countRespondingReplicas(
  requirement: ReplicaRequirement,
  view: CoordinatorView,
  datacenter: string | null,
): number {
  return countNonEmptyReplicas(
    requirement,
    requirement.forwarded && view.receiving ? view.receiving : view.alive,
    datacenter,
  )
}

/** Replicas in a datacenter or (null) anywhere, without those that hold nothing yet. */
export function countNonEmptyReplicas(
  { emptyDatacenters = [] }: Pick<ReplicaRequirement, 'emptyDatacenters'>,
  count: (datacenter: string | null) => number,
  datacenter: string | null,
): number {
  if (datacenter !== null) return emptyDatacenters.includes(datacenter) ? 0 : count(datacenter)
  return emptyDatacenters.reduce((sum, name) => sum - count(name), count(null))
}

/** The number that a clause asks for, of so many placed replicas. */
export function countNeededReplicas(needed: number | 'majority of placed', placed: number): number {
  return needed === 'majority of placed' ? Math.floor(placed / 2) + 1 : needed
}
