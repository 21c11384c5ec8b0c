/** Remedies as programs get them, in the JSON of `check`, `simulate` and `resilience`. */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { lazy } from '../cache/memoize.ts'
import { sanitizeMessage } from '../findings/sanitize-message.ts'
import { describePlanOffer, listPlanArguments } from '../format/plan-link.ts'
import { renderText, text } from '../format/text.ts'
import { isSketch } from '../model/cluster/cluster.ts'
import type { Remedy } from './describe-remedy.ts'
import type { KeyspaceRemedies } from './failure-remedies.ts'
import { describeConditionsAndCost } from './finding-remedies.ts'
import type { RemedyChange } from './remedy-change.ts'

export interface ReportedRemedy {
  readonly title: string
  /** What makes it safe, and what it costs. */
  readonly cost: string
  readonly change: RemedyChange
  /** The arguments of `foretell plan` for its first plan. */
  readonly plan?: readonly string[]
}

export const reportRemedy = ({ title, change, plan, ...remedy }: Remedy): ReportedRemedy => ({
  title: sanitizeMessage(title),
  cost: sanitizeMessage(describeConditionsAndCost(remedy)),
  change,
  ...(plan && { plan: [...listPlanArguments(plan), ...(plan.cluster ? ['--cluster', plan.cluster] : [])] }),
})

export interface Subject {
  readonly keyspace: string
  /** The row of the scorecard that it is for. */
  readonly failure?: FailureKind
}

type Search = KeyspaceRemedies & { readonly kind?: FailureKind }

export interface FailureRemedy extends ReportedRemedy, Subject {
  /** The commands of all its plans, in order. Words in capitals are placeholders. */
  readonly commands: readonly string[]
}

/** The advice on a failure. */
export interface FailureAdvice {
  /** For each keyspace, the recommended remedy comes first. */
  readonly remedies: readonly FailureRemedy[]
  /** For the keyspaces without a remedy: what to correct first, or why there is none. */
  readonly remedyLimits: readonly (Subject & { readonly says: string })[]
}

/** The search takes time, so it waits until a program reads one of the added fields. */
export function addFailureAdvice<R extends object>(report: R, search: () => readonly Search[]): R & FailureAdvice {
  const getAdvice = lazy(() => reportAdvice(search()))
  return Object.defineProperties(report, {
    remedies: { enumerable: true, get: () => getAdvice().remedies },
    remedyLimits: { enumerable: true, get: () => getAdvice().remedyLimits },
  }) as R & FailureAdvice
}

const toSubject = ({ keyspace, kind }: Search): Subject => ({ ...(kind && { failure: kind }), keyspace })

const reportAdvice = (searches: readonly Search[]): FailureAdvice => ({
  remedies: searches.flatMap(search =>
    search.remedies.map(remedy => ({ ...toSubject(search), ...reportRemedy(remedy), commands: listCommands(remedy) })),
  ),
  remedyLimits: searches.flatMap(search => {
    const { remedies, firstStep, obstacle } = search
    const says = firstStep ? text`${firstStep}.` : remedies.length === 0 && obstacle
    return says ? { ...toSubject(search), says: sanitizeMessage(renderText(says)) } : []
  }),
})

const listCommands = ({ plans, target }: Remedy): readonly string[] =>
  plans ? describePlanOffer(plans, isSketch(target.keyspace.cluster!)).commands : []
