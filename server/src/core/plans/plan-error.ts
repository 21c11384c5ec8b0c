/** Why a request gets no plan. An error that refers to options is worded for the front end in which they were given. */

import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatPlanCommand, type PlanLink } from '../format/plan-link.ts'
import { renderOn, type Wording } from '../format/text.ts'

export type PlanError =
  | Wording
  /** `expected` is a sentence that says which values `--to` takes. */
  | { readonly kind: 'invalid-value'; readonly value: string; readonly expected: string }
  /** The plan is printed once the operator accepts the loss. `afterward` says how to recover from it. */
  | { readonly kind: 'data-loss'; readonly reason: string; readonly afterward: string }
  | { readonly kind: 'other-node'; readonly reason: string; readonly node: string; readonly alternative: Wording }
  | { readonly kind: 'no-keyspace'; readonly datacenter: string; readonly choices: readonly string[] }
  | {
      readonly kind: 'other-plan'
      readonly reason: string
      readonly plan: PlanLink
      readonly isDead?: boolean
      readonly when: 'first' | 'instead'
    }

export const createValueError = (value: string, expected: string): PlanError => ({
  kind: 'invalid-value',
  value,
  expected,
})

/** `input` is how the user gave the options: as flags of `foretell plan`, or as answers to the editor's questions. */
export function describePlanError(error: PlanError, input: 'flags' | 'answers'): string {
  const hasFlags = input === 'flags'
  const render = (wording: Wording): string => renderOn(hasFlags ? 'terminal' : 'editor', wording)
  if (typeof error === 'string' || !('kind' in error)) return render(error)

  switch (error.kind) {
    case 'invalid-value':
      return `Invalid ${hasFlags ? '--to' : 'value'} "${error.value}". ${error.expected}`
    case 'data-loss':
      return joinSentences(
        error.reason,
        `Otherwise, ${hasFlags ? 'add --accept-data-loss' : 'accept the data loss'} to get the plan.`,
        error.afterward,
      )
    case 'other-node':
      return `${error.reason} ${hasFlags ? 'Use --node' : 'Select node'} ${error.node}. ${render(error.alternative)}`
    case 'no-keyspace':
      return joinSentences(
        'No keyspace is in every datacenter,',
        `so choose the keyspaces for ${error.datacenter}${hasFlags ? ' with --keyspace NAME,NAME' : ''}.`,
        msg`The files define ${error.choices.map(code)}.`,
      )
    case 'other-plan': {
      const command = code(`${formatPlanCommand(error.plan)}${error.isDead ? ' --dead' : ''}`)
      return `${error.reason} Use ${hasFlags ? command : `the plan ${error.plan.procedure}`} ${error.when}.`
    }
  }
}
