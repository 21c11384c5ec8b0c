/** The requests for plans, and for the values that a plan's page asks for. */

import type { WorkspaceEdit } from 'vscode-languageserver'
import type { EnteredValue, MissingValue } from '../core/editor/missing-values.ts'
import type { PlanToOpen } from '../core/editor/remedy-actions.ts'
import type { FilledValues } from '../core/format/fill-values.ts'
import type { PlanPage } from '../core/plans/plan-page.ts'
import type { PlanQuestion } from '../core/plans/plan-questions.ts'
import type { Coverage } from '../core/source/not-analyzed.ts'
import type { WorkspaceParams } from './custom-requests.ts'

export const planRequest = 'foretell/plan'
/** Takes an `EnteredValue`. */
export const fillValueRequest = 'foretell/fillValue'

export type { EnteredValue, MissingValue, PlanPage, PlanQuestion, PlanToOpen }

export interface PlanParams extends WorkspaceParams {
  /**
   * The procedure's name, `edit` for the edits since the base of the comparison, or `first-start` for a cluster that
   * has never run. Without it, the response only lists the procedures.
   */
  readonly name?: string
  /** The options in command line syntax: `--dc madrid --new db7=10.20.3.11,r1`. */
  readonly options?: string
  /** Replaces `options`: the answers so far, by question id. The response has a `question` until all are given. */
  readonly answers?: Readonly<Record<string, string>>
  /**
   * The title of a step in the plan that an earlier request with these answers returned. If the files are ready for
   * that step, the response has only its edit, in `next`. Otherwise the plan is generated again from the current files.
   */
  readonly step?: string
  /** The values that `foretell/fillValue` has accepted. The edit in `next` has them in place of their placeholders. */
  readonly values?: FilledValues
  readonly cluster?: string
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
  /** The checklist as data. */
  readonly page?: PlanPage & {
    /** The numbers of the steps whose edits Foretell can apply. */
    readonly editableSteps: readonly number[]
    /** The numbers of the steps whose edits the files have. */
    readonly madeSteps?: readonly number[]
    readonly fields?: readonly MissingValue[]
    readonly coverage: Coverage
  }
  /** The first step whose file changes have not been applied yet. */
  readonly next?: {
    readonly number: number
    readonly title: string
    readonly files: number
    readonly edit: WorkspaceEdit
  }
}

/** The request does not apply the edit, which is missing if no file has the placeholder yet. */
export interface FillValueResponse {
  readonly problem?: string
  readonly value?: string
  readonly edit?: WorkspaceEdit
}
