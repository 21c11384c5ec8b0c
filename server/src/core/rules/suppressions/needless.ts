/**
 * Reports a suppression that hides nothing, because its finding is gone or never existed.
 *
 * The check runs where suppressions are applied (findings/suppressions.ts).
 */

import { formatList } from '../../format/text-format.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'suppressions/needless',
  scope: 'file',
  effects: ['tidies'],
  certainty: 'proven',
  versions: 'all',
  title: 'suppression that hides nothing',
  rationale:
    'What it hid is gone. Left behind, it will hide the next finding of the same rule here, which nobody has judged.',
  remedy: 'Delete the suppression.',
  sources: ['Foretell: suppressions'],
  invalid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment renamed with the next rebuild
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 hint[suppressions/needless]
dc=dc1
rack=r1
`,
  valid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment renamed with the next rebuild
dc=dc1 # the first
rack=r1
`,
  check: () => [],
})

/** Reports a suppression whose entity name matches several entities. */
export function reportAmbiguousSuppression(span: Span, names: readonly string[]): Violation {
  return { span, message: `Nothing is suppressed: the entity may be ${formatList(names, 4)}. Write one of them.` }
}

/** Reports an unused suppression. `removal` is the span to delete to remove it, if known. */
export function reportUnusedSuppression(span: Span, ruleId: string, removal: Span | undefined): Violation {
  return {
    span,
    message: `Nothing to suppress: there is no finding of ${ruleId} here.`,
    ...(removal
      ? { fixes: () => [{ title: 'Delete the suppression', safe: true, edits: [{ span: removal, newText: '' }] }] }
      : {}),
  }
}
