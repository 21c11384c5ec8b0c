/** The requests for plans, and for the values that a plan's page asks for. */

import type { EnteredValue, FilledField, Refusal } from '../../core/editor/fill-field.ts'
import type { PlanField, PlanFields } from '../../core/editor/plan-fields.ts'
import type { PlanToOpen } from '../../core/editor/remedy-actions.ts'
import type { FilledValues } from '../../core/format/fill-values.ts'
import type { StartTopic } from '../../core/new-cluster/first-start-steps.ts'
import type { WatchedValue, WatchedValues } from '../../core/new-cluster/first-start-watch.ts'
import type { PlanLine, PlanPage, PlanStepPage } from '../../core/plans/output/plan-page.ts'
import type { PlanRequest } from '../../core/plans/procedure.ts'
import type { PlanQuestion } from '../../core/plans/requests/plan-questions.ts'
import type { Coverage } from '../../core/source/not-analyzed.ts'
import type { ComputedEdit } from '../edits/compute-edit.ts'
import type { WorkspaceParams } from './custom-requests.ts'

export const planRequest = 'foretell/plan'
export const fillValueRequest = 'foretell/fillValue'

export type { PlanField, PlanQuestion, PlanToOpen, StartTopic, WatchedValue }

export interface PlanParams extends WorkspaceParams {
  /**
   * The procedure's name, `edit` for the edits since the base of the comparison, or `first-start` for a cluster that
   * has never run. Without it, the response only lists the procedures.
   */
  readonly name?: string | undefined
  /** The options in command line syntax: `--dc madrid --new db7=10.20.3.11,r1`. */
  readonly options?: string | undefined
  /** Replaces `options`: the answers so far, by question id. The response has a `question` until all are given. */
  readonly answers?: Readonly<Record<string, string>> | undefined
  /** The values that `foretell/fillValue` has accepted. They take the place of their placeholders. */
  readonly values?: FilledValues | undefined
  readonly cluster?: string | undefined

  // A client takes the others from the `params` of a response.
  readonly request?: PlanRequest | undefined
  /** The procedure that an edit consists of. */
  readonly procedure?: string | undefined
  /** The hash of the commit at which the plan starts. */
  readonly since?: string | undefined
  /** A checksum of the files on which the plan was opened. */
  readonly files?: string | undefined
}

export interface ProcedureItem {
  readonly name: string
  readonly summary: string
  readonly usage: string
  /** The summary without remarks about flags. */
  readonly title: string
  readonly keywords: string
  /** The ids of the questions that select one thing that the cluster has, such as `node`, `dc` or `keyspace`. */
  readonly selects: readonly string[]
  /** False for a WireGuard procedure if the cluster has no mesh. */
  readonly isApplicable: boolean
}

/** The plan of a procedure for the workspace. The request changes no files. */
export interface PlanResponse {
  /** Tells the user why there is no plan, or what is missing. */
  readonly problem?: string
  readonly procedures: readonly ProcedureItem[]
  readonly clusters: readonly string[]
  /** The checklist for display. */
  readonly markdown: string
  /** The next question. If `problem` is set too, the question confirms that the user wants the plan anyway. */
  readonly question?: PlanQuestion
  readonly page?: PlanView
  /** Set without `page` if the files have an error that a field may correct. */
  readonly fields?: PlanView['fields']
  /** Set without `page` too, because an edit that matters may be an error. */
  readonly watched?: PlanView['watched']
  /** Gives the same plan for later files, also after its steps were committed. It comes with `page`. */
  readonly params?: PlanParams
  /** The first step whose file changes have not been applied yet. */
  readonly next?: {
    readonly number: number
    readonly title: string
    readonly files: number
    readonly edit: ComputedEdit
  }
  /** Says why there is no `next`. */
  readonly noEdit?: string
}

/** The checklist as data. It has no secret. */
export interface PlanView extends PlanPage, PlanFields {
  /** The title of its tab. */
  readonly name: string
  /** Its title then tells it from every other plan, which "Apply your edit" does not. */
  readonly isProcedure: boolean
  readonly steps: readonly StepView[]
  readonly coverage: Coverage
  /** The number of files that the page describes with edits that the disk does not have yet. */
  readonly unsaved?: number
  /** Set if it starts at an earlier commit: the `since` of a new plan that starts now. */
  readonly newStart?: string
  /** For a first start: what the work of each topic rests on. */
  readonly watched?: WatchedValues | undefined
}

export interface StepView extends PlanStepPage {
  /** The tick of a line with a `key` holds as long as that stays, whatever its words are. */
  readonly lines: readonly (PlanLine & { readonly topic?: StartTopic; readonly key?: string })[]
  /** Stays the same as long as the ticks of the step hold. */
  readonly key: string
  /** Foretell can apply its edits, and the files do not have them yet. */
  readonly isEditable: boolean
  /** What goes wrong if it is done out of order, unless its lines say so. */
  readonly reason: string
}

export interface FillValueParams extends EnteredValue, WorkspaceParams {
  /** The plan that has the field, with the values of its other fields. */
  readonly plan: PlanParams
}

/** The request does not apply the edit, which is missing if no file has a place for the value yet. */
export interface FillValueResponse extends Partial<Refusal>, Partial<Omit<FilledField, 'edits'>> {
  readonly edit?: ComputedEdit
}
