/** Above an edited line, while a revision is compared with: what running nodes make of it, and the way back. */

import { msg } from '../format/say.ts'
import type { Fix } from '../rules/rule.ts'
import type { Span } from '../source/span.ts'
import { type ChangeGroup, listAffectedNodes } from './change-rows.ts'

export interface ChangeLens {
  readonly span: Span
  /** `Refused at the next start of db1`. */
  readonly title: string
  readonly rule: string
  readonly fixes: readonly Fix[]
}

/** One for each place of what rules about changes say; findings of the files as they are have their own marks. */
export function buildChangeLenses(groups: readonly ChangeGroup[]): readonly ChangeLens[] {
  return groups.flatMap(({ kind, title, rows }) =>
    rows
      .flatMap(({ finding }) => (finding?.rule.startsWith('change/') ? finding.occurrences : []))
      .map(occurrence => {
        const nodes = kind === 'refused' ? listAffectedNodes([occurrence]) : []
        return {
          span: occurrence.span,
          title: nodes.length > 0 ? msg`${title} of ${nodes}` : title,
          rule: occurrence.rule,
          fixes: occurrence.fixes(),
        }
      }),
  )
}
