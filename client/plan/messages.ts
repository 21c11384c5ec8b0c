/** Messages between the extension and the page that shows a plan. */
import type { FilledValues } from '../../server/src/core/format/fill-values.ts'
import type { EnteredValue, PlanParams, PlanResponse } from '../../server/src/lsp/plan-requests.ts'

/** A plan with the request that generated it. The page stores it, so that it survives a reload of the window. */
export interface SavedPlan {
  readonly params: PlanParams
  readonly page: NonNullable<PlanResponse['page']>
  readonly markdown: string
}

/** Steps are numbered from 1. */
export type MessageFromPlanPage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'copy'; readonly text: string }
  | { readonly kind: 'preview'; readonly step: number; readonly values: FilledValues }
  | { readonly kind: 'fill'; readonly entered: EnteredValue }

/** Either why a value was refused, or the value with the number of files that it was written to. */
export interface FillResult {
  readonly problem?: string | undefined
  readonly value?: string
  readonly files?: number
}

export type MessageToPlanPage =
  | { readonly kind: 'plan'; readonly plan: SavedPlan }
  | { readonly kind: 'outcome'; readonly step: number; readonly outcome: string; readonly isApplied: boolean }
  | ({ readonly kind: 'filled'; readonly placeholder: string } & FillResult)
