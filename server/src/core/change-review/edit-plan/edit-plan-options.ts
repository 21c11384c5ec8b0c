/** What a front end says about the plan of an edit. */

import type { Surface } from '../../format/text.ts'
import type { NamedPlanRequest } from '../../plans/named-plan.ts'
import type { ComparisonFacts } from '../coverage/unreadable-bases.ts'

export interface EditPlanOptions {
  /** Without it, the edit decides which procedures are needed. */
  readonly named?: NamedPlanRequest | undefined
  readonly cluster?: string | undefined
  readonly surface?: Surface
  /** A `YYYY-MM-DD` date, which decides whether a suppression has expired. */
  readonly today?: string | undefined
  readonly facts?: ComparisonFacts | undefined
  /** As the user knows it, such as `HEAD`. */
  readonly baseName?: string | undefined
  /** The ids of the differences that were deployed since the base. */
  readonly settled?: ReadonlySet<string>
  /** The arguments that select the same files, and the same base, in a later `foretell plan`. */
  readonly again?: { readonly files: readonly string[]; readonly base: string; readonly isBaseGiven: boolean }
}
