/** Above an edited line, while a revision is compared with: what running nodes make of it, and the way back. */

import { say } from '../format/say.ts'
import type { Fix } from '../rules/rule.ts'
import type { Span } from '../source/span.ts'
import { type ChangeGroup, nodesAt } from './change-rows.ts'

export interface ChangeLens {
  readonly span: Span
  /** `Refused at the next start of db1`. */
  readonly title: string
  readonly rule: string
  readonly fixes: readonly Fix[]
}

/** One for each place of what rules about changes say; findings of the files as they are have their own marks. */
export function changeLenses(groups: readonly ChangeGroup[]): readonly ChangeLens[] {
  return groups.flatMap(({ kind, title, rows }) =>
    rows
      .flatMap(({ finding }) => (finding?.rule.startsWith('change/') ? finding.places : []))
      .map(place => {
        const nodes = kind === 'refused' ? nodesAt([place]) : []
        return {
          span: place.span,
          title: nodes.length > 0 ? say`${title} of ${nodes}` : title,
          rule: place.rule,
          fixes: place.fixes(),
        }
      }),
  )
}
