/**
 * Reports a suppression whose expiration date has passed.
 *
 * The check runs where suppressions are applied (findings/suppressions.ts), with the date that the host provides.
 */
import type { Span } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'suppressions/expired',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'suppression whose date is past',
  rationale: 'Somebody promised that the reason would be gone by then. What it hid shows again.',
  remedy: 'Mend what it hid and delete the suppression, or agree on a new date.',
  sources: ['Foretell: suppressions'],
  invalid: `
#- today: 2027-02-01
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment until 2027-01-31 the node is rebuilt in January
#^^^^^^^^^^^^^^^^^... warning[suppressions/expired]: Expired on 2027-01-31
dc=dc1 # the first
rack=r1
`,
  valid: `
#- today: 2027-01-31
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment until 2027-01-31 the node is rebuilt in January
dc=dc1 # the first
rack=r1
`,
  check: () => [],
})

/** Reports an expired suppression. `findingCount` is the number of findings that are no longer hidden. */
export function reportExpiredSuppression(span: Span, until: string, findingCount: number): Violation {
  if (findingCount === 0) return { span, message: `Expired on ${until}; and nothing is left to suppress: delete it.` }
  const consequence = findingCount === 1 ? '1 finding shows again' : `${findingCount} findings show again`
  return { span, message: `Expired on ${until}; ${consequence}.` }
}
