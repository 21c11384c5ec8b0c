/** A step of the plan of an edit, with the user's edits that it puts into effect. */

import type { ChangeAction } from '../../changes/change-action.ts'
import type { PrintableStep } from '../../plans/plan.ts'
import type { TypedDifference } from '../steps/differences.ts'
import type { ChainedPart } from './chain-procedures.ts'

export interface OrderedStep {
  readonly step: PrintableStep
  /** The user's edits that take effect in this step. */
  readonly applies: readonly TypedDifference[]
  /** Set for a step of a procedure, with its index there. */
  readonly origin?: { readonly part: ChainedPart; readonly index: number }
}

/** The action of an edit that no step of a procedure makes. */
export const getOwnAction = ({ change: { action } }: TypedDifference): ChangeAction =>
  action.kind === 'procedure' ? action.otherwise : action

/** Creates a step that is not simulated, and so promises nothing. */
export function createPlainStep(
  step: Pick<PrintableStep, 'title' | 'actions'> & Partial<Pick<PrintableStep, 'purpose' | 'preconditions'>>,
  applies: readonly TypedDifference[],
): OrderedStep {
  const guarantee = { isMet: undefined, reasons: [] }
  const result = { rows: [], tolerance: [], isUnchanged: true, guarantee, findings: [], dataRisks: [] }
  const empty = { purpose: 'typed-edit', preconditions: [], files: [], pendingEdits: [] } as const
  return { step: { ...empty, guarantee: 'as before', outOfOrder: '', hasCaution: false, result, ...step }, applies }
}
