/**
 * Code lenses for edited lines during a comparison with a base revision. Each shows the effect of the edit on running
 * nodes and offers fixes that revert it.
 */

import type { Finding } from '../findings/finding.ts'
import { msg } from '../format/message-template.ts'
import type { Fix } from '../rules/rule.ts'
import type { Span } from '../source/span.ts'
import { type ChangeGroup, listAffectedNodes } from './change-groups.ts'

export interface ChangeLens {
  readonly span: Span
  /** For example, `Node db1 will not start`. */
  readonly title: string
  readonly rule: string
  readonly finding: Finding
  readonly fixes: readonly Fix[]
}

/**
 * Builds one lens for each occurrence of a finding from a change rule. Findings about the current files already have
 * their own diagnostics.
 */
export function buildChangeLenses(groups: readonly ChangeGroup[]): readonly ChangeLens[] {
  return groups.flatMap(({ kind, title, rows }) =>
    rows
      .flatMap(({ finding }) =>
        finding?.rule.startsWith('change/') ? finding.occurrences.map(occurrence => ({ finding, occurrence })) : [],
      )
      .map(({ finding, occurrence }) => {
        const nodes = kind === 'refused' ? listAffectedNodes([occurrence]) : []
        return {
          span: occurrence.span,
          title: nodes.length > 0 ? msg`[Node|Nodes] ${nodes} will not start` : title,
          rule: occurrence.rule,
          finding,
          fixes: occurrence.fixes(),
        }
      }),
  )
}
