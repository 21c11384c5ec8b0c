/** Reports a suppression without a reason, which later readers need to decide whether it still applies. */

import { fileEntity } from '../../model/entity.ts'
import { getProjectConfig } from '../../model/project-config/foretell-yaml.ts'
import { getSuppressionComments } from '../../model/project-config/suppression-comment.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'suppressions/without-reason',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'suppression without a reason',
  rationale:
    'A finding that is switched off without a word cannot be judged again: nobody knows whether the reason still holds.',
  remedy: 'Write the reason after the rule, or after the date.',
  sources: ['Foretell: suppressions'],
  invalid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[suppressions/without-reason]
dc=dc1 # the first
rack=r1
`,
  valid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment renamed with the next rebuild
dc=dc1 # the first
rack=r1
`,
  *check({ parsed }) {
    if (parsed.kind === 'unrecognised') return
    for (const comment of getSuppressionComments(parsed.file))
      if (comment.reason === '')
        yield {
          span: comment.span,
          message:
            comment.rule === ''
              ? 'This names no rule: write the rule that is off here, and why.'
              : `Say why ${comment.rule} is off here: without a reason nobody can tell when it may go.`,
          entities: [fileEntity(parsed.file)],
        }
    if (parsed.kind !== 'foretell-yaml') return
    for (const suppression of getProjectConfig(parsed).suppress)
      if (!suppression.reason?.trim())
        yield {
          span: suppression.span,
          message: `Say why ${suppression.rule} is off here: without a reason nobody can tell when it may go.`,
        }
  },
})
