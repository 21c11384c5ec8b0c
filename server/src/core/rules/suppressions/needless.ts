/**
 * Reports a suppression that hides nothing, because its finding is gone or never existed.
 *
 * The check runs where suppressions are applied (findings/suppressions.ts).
 */

import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'suppressions/needless',
  scope: 'file',
  effects: ['tidies'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'suppression that hides no finding or has an ambiguous name',
  description: joinParagraphs(
    joinSentences(
      'Reports a suppression that hides no finding.',
      'A suppression is a `foretell: ignore` comment or a `suppress` entry in foretell.yaml.',
    ),
    'Also reports a `suppress` entry with an ambiguous name, such as `entity: db1` when two clusters have a node db1.',
  ),
  rationale: 'An unused suppression hides nothing now. If its rule finds a problem here later, you will not see it.',
  remedy: joinParagraphs(
    'If the suppression is unused, delete it.',
    joinSentences(
      'If the name in its `entity` key has several matches, use a full name from the finding.',
      'For example, change `entity: db1` to `entity: node:prod/db1`.',
    ),
  ),
  sources: ['Foretell: suppressions'],
  invalid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment renamed with the next rebuild
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 hint[suppressions/needless]
dc=dc1
rack=r1
`,
  valid: { replace: 'dc=dc1', with: 'dc=dc1 # the first' },
  fixed: { replace: '# foretell: ignore syntax/properties-trailing-comment renamed with the next rebuild\n', with: '' },
  check: () => [],
})

/** Reports a suppression whose entity name matches several entities. */
export function reportAmbiguousSuppression(span: Span, names: readonly string[], coversAll: boolean): Violation {
  return {
    span,
    headline: `This suppression ${coversAll ? 'may hide more than you intend' : 'has no effect'} because its entity name is ambiguous`,
    help: `Set \`entity\` to one of the names that it matches: ${formatList(names, 4)}`,
  }
}

/** Reports an unused suppression. `removal` is the span to delete to remove it, if known. */
export function reportUnusedSuppression(span: Span, ruleId: string, removal: Span | undefined): Violation {
  return {
    span,
    headline: `This suppression is unused because rule ${ruleId} reports nothing here`,
    help: 'Delete the suppression',
    ...(removal
      ? { fixes: () => [{ title: 'Delete the suppression', safe: true, edits: [{ span: removal, newText: '' }] }] }
      : {}),
  }
}

export function reportFormerGroup(span: Span, group: string, ruleId: string): Violation {
  return {
    span,
    headline: `This suppression of ${group} also hides ${ruleId}, which has left that group`,
    help: `If you mean to hide that rule, give it its own suppression`,
  }
}
