/** Messages between the extension and the page that shows a plan. */
import type { PlanParams, PlanResponse } from '../../server/src/lsp/custom-requests.ts'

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
  | { readonly kind: 'preview'; readonly step: number }

export type MessageToPlanPage =
  | { readonly kind: 'plan'; readonly plan: SavedPlan }
  | { readonly kind: 'outcome'; readonly step: number; readonly outcome: string }
