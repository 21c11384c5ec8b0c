/**
 * Reports a suppression whose expiration date has passed.
 *
 * The check runs where suppressions are applied (findings/suppressions.ts), with the date that the host provides.
 */
import { joinSentences } from '../../format/message-template.ts'
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'suppressions/expired',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'expired suppression',
  description: joinSentences(
    'Reports a suppression whose `until` date has passed.',
    'A suppression is a `foretell: ignore` comment or a `suppress` entry in foretell.yaml.',
  ),
  rationale: joinSentences(
    'The `until` date of the suppression has passed, so its findings are reported again.',
    'The problem should have been fixed by that date.',
  ),
  remedy: 'Fix the reported problems and delete the suppression, or set a later `until` date.',
  sources: ['Foretell: suppressions'],
  invalid: `
#- today: 2027-02-01
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment until 2027-01-31 the node is rebuilt in January
#^^^^^^^^^^^^^^^^^... warning[suppressions/expired]: expired on 2027-01-31
dc=dc1 # the first
rack=r1
`,
  valid: { replace: '#- today: 2027-02-01', with: '#- today: 2027-01-31' },
  check: () => [],
})

/** Reports an expired suppression. `findingCount` is the number of findings that are no longer hidden. */
export function reportExpiredSuppression(span: Span, until: string, findingCount: number): Violation {
  if (findingCount === 0)
    return { span, headline: `This suppression expired on ${until} and matches no findings`, help: 'Delete it' }
  const consequence = findingCount === 1 ? '1 finding is reported again' : `${findingCount} findings are reported again`
  return {
    span,
    headline: `This suppression expired on ${until}, so ${consequence}`,
    help: 'Fix the problem and delete the suppression, or set a later `until` date',
  }
}
