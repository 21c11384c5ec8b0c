/**
 * Reports a suppression or severity override for a rule that does not exist.
 *
 * The check runs where suppressions are applied (findings/suppressions.ts).
 */
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'suppressions/unknown-rule',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'unknown rule id in an ignore comment or in foretell.yaml',
  description: joinParagraphs(
    'Reports an unknown rule id in a `foretell: ignore` comment, or under `suppress` or `rules` in foretell.yaml.',
    'Also reports an attempt to hide an error with a wildcard, such as `seeds/*`.',
  ),
  rationale: joinSentences(
    'If the rule id is unknown, the finding that you wanted to hide is still reported.',
    'A wildcard such as `seeds/*` never hides findings with severity `error`.',
  ),
  remedy: 'Copy the exact rule id from the finding that you want to hide.',
  sources: ['Foretell: suppressions'],
  invalid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-coment the node is rebuilt in January
#                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[suppressions/unknown-rule]: properties-trailing-comment
dc=dc1
rack=r1
`,
  valid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment the node is rebuilt in January
dc=dc1 # the first
rack=r1
`,
  fixed: { replace: 'syntax/properties-trailing-coment', with: 'syntax/properties-trailing-comment' },
  check: () => [],
})

/** Reports an unknown rule id. `idSpan` is the span of the id itself, if a fix may replace it. */
export function reportUnknownRule(
  span: Span,
  id: string,
  suggestion: string | undefined,
  idSpan: Span | undefined,
): Violation {
  return {
    span,
    headline: `Unknown rule "${id}", so this entry has no effect`,
    help: suggestion ? `If you meant ${code(suggestion)}, correct the id` : 'Copy the exact rule id from the finding',
    ...(suggestion && idSpan
      ? {
          fixes: () => [
            {
              title: `Change the rule id to ${suggestion}`,
              safe: false,
              edits: [{ span: idSpan, newText: suggestion }],
            },
          ],
        }
      : {}),
  }
}

/** Reports a rule pattern that would suppress an error. An error can be suppressed only by its exact rule id. */
export function reportWildcardErrorSuppression(span: Span, pattern: string, ruleId: string): Violation {
  return {
    span,
    headline: `The pattern "${pattern}" cannot suppress errors, because it could hide other errors too`,
    help: `Use the exact rule id ${code(ruleId)}`,
  }
}
