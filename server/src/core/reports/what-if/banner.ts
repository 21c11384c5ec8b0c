/**
 * The verdict at the top of the what-if panel, and the remarks below its map, in parts that the panel only arranges.
 */

import type { ReportStatus } from '../../simulation/wording/summary-lines.ts'
import type { VerdictAssumption } from '../../simulation/wording/verdict-assumptions.ts'

export interface Banner {
  /** AT RISK if nothing fails now, but a single failure would break a request. */
  readonly status: ReportStatus | 'AT RISK'
  readonly headline: string
  /** The most important sentence is first. The panel counts those that do not fit, and opens them on request. */
  readonly sentences: readonly (readonly Phrase[])[]
}

/** A piece of a sentence, with its spaces and punctuation. */
export interface Phrase {
  readonly text: string
  /** A `question` is what an unknown result depends on. */
  readonly style?: 'stressed' | 'assumed' | 'question'
  /** What the user could state instead. A click on the phrase leads to the control for it. */
  readonly subject?: VerdictAssumption['kind']
  readonly datacenter?: string
}

/** Something to know about a result that is no remedy, such as "hub is a single point of failure". */
export interface Remark {
  readonly kind: 'info' | 'warning' | 'question'
  readonly title: string
  readonly note?: string
  /** The failure that shows it. */
  readonly target?: string
  /** The facts about logins are all that the answer lacks. */
  readonly asksForLogins?: true
  /** Only the output of `nodetool ring` would decide. */
  readonly asksForTokens?: true
  /** The tab Estimates has its numbers. */
  readonly hasEstimates?: true
}
