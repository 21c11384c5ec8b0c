/**
 * Reports a suppression or severity override for a rule that does not exist.
 *
 * The check runs where suppressions are applied (findings/suppressions.ts).
 */
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'suppressions/unknown-rule',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'suppression of a rule that does not exist',
  rationale:
    'It hides nothing, so what was to be hidden shows. A pattern that hides errors of rules nobody named is not accepted either.',
  remedy: 'Write the id of the rule as the finding shows it.',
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
    message: `${id} is no rule, so nothing is suppressed.${suggestion ? ` ${suggestion} is meant?` : ''}`,
    ...(suggestion && idSpan
      ? { fixes: () => [{ title: `Write ${suggestion}`, safe: false, edits: [{ span: idSpan, newText: suggestion }] }] }
      : {}),
  }
}

/** Reports a rule pattern that would suppress an error. An error can be suppressed only by its exact rule id. */
export function reportPatternMatchingError(span: Span, pattern: string, ruleId: string): Violation {
  return {
    span,
    message: `${pattern} does not hide errors: name the rule, ${ruleId}, so that no other error vanishes with it.`,
  }
}
