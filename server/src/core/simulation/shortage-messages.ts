/** Messages that explain why a request is unavailable: how many replicas must respond, and how many are left. */
import type { ReplicaShortage } from '../analysis/failure/single-points-of-failure.ts'
import type { RequirementCount } from '../analysis/requests/range-evaluation.ts'
import type { Outcome } from './simulate-failure.ts'

export type OutcomeSummary = Pick<Outcome, 'operation' | 'verdict' | 'required' | 'because'>

/**
 * Finds the requirement with the largest shortfall. Returns undefined if all are met, or if the operation's
 * requirements do not count replicas.
 */
export function findLargestShortfall({
  operation,
  required,
}: Pick<Outcome, 'operation' | 'required'>): RequirementCount | undefined {
  const unmet = required.filter(({ alive, needed }) => alive < needed)
  if (operation === 'batch' || operation === 'truncate' || unmet.length === 0) return undefined
  return unmet.reduce((a, b) => (b.alive - b.needed < a.alive - a.needed ? b : a))
}

export interface ShortageContext {
  /** True if the replicas are up but unreachable. */
  readonly isPartitioned: boolean
  /** A datacenter that the sentence has already named. */
  readonly namedDatacenter?: string
}

/**
 * Explains an outcome by its largest shortfall: the number of replicas required in a datacenter, and the number left.
 */
export function explainUnavailability(
  outcome: OutcomeSummary,
  { isPartitioned, namedDatacenter }: ShortageContext,
): string {
  const shortfall = findLargestShortfall(outcome)
  if (!shortfall) return outcome.because
  const { needed, alive, datacenter, joining } = shortfall
  if (joining) return `${datacenter} is joining and holds no data yet`
  const inDatacenter = datacenter === namedDatacenter ? ' there' : ` in ${datacenter}`
  const location = datacenter === null ? '' : inDatacenter
  const singular = isPartitioned ? 'can be reached' : 'is left'
  if (needed === 1) return `no copy${location} ${singular}`
  const plural = isPartitioned ? 'can be reached' : 'are left'
  return `${needed} copies${location} must answer, and ${formatRemaining(alive, singular, plural)}`
}

function formatRemaining(alive: number, singular: string, plural: string): string {
  if (alive === 0) return `none ${singular}`
  return `only ${alive} ${alive === 1 ? singular : plural}`
}

/** Describes a shortage by the number of replicas required and left, or states that none is left. */
export function describeShortage(
  { needed, remaining, datacenter, joining }: ReplicaShortage,
  isPartitioned = false,
): string {
  if (joining) return `${datacenter} is joining and holds no data yet`
  const location = datacenter === null ? '' : ` in ${datacenter}`
  const singular = isPartitioned ? 'can be reached' : 'is left'
  if (needed === 1) return `no copy${location} ${singular}`
  return `${needed} copies${location} must answer, and ${formatRemaining(remaining, singular, isPartitioned ? singular : 'are left')}`
}
