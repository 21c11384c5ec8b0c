/** Messages between the extension and the page that shows a plan. The extension keeps the plan and its ticks. */

import type { PlanField, PlanView } from '../../server/src/lsp/protocol/plan-requests.ts'

/** Steps are numbered from 1. */
export type MessageFromPlanPage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'copy'; readonly text: string }
  | { readonly kind: 'copy-plan' }
  | { readonly kind: 'tick'; readonly id: string; readonly isTicked: boolean }
  | { readonly kind: 'preview'; readonly step: number }
  | { readonly kind: 'fill'; readonly field: PlanField; readonly value: string }
  | { readonly kind: 'start-anew' }

export interface FieldRefusal {
  readonly problem: string
  /** Tells it from an earlier refusal with the same words. */
  readonly number: number
  /** The field must be emptied. */
  readonly mayBeSecret?: true | undefined
}

/** All that the page shows. */
export interface ShownPlan {
  /** The page stores only this, and so finds its plan again after a reload of the window. */
  readonly id: string
  readonly page: PlanView
  /** The ids of the ticked items. */
  readonly ticked: readonly string[]
  /** Says why the steps are those of earlier files. */
  readonly problem?: string | undefined
  /** By placeholder. */
  readonly refusals: Readonly<Record<string, FieldRefusal | undefined>>
  /** What the last preview has done. */
  readonly outcome?: { readonly step: number; readonly text: string } | undefined
}

export interface MessageToPlanPage {
  readonly kind: 'plan'
  readonly plan: ShownPlan
}
