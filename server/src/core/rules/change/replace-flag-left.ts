import { text } from '../../format/text.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { defineRule } from '../rule.ts'
import { deleteLines } from '../shared/line-edits.ts'
import { describeNodeCapitalized } from './change-advice.ts'

const propertyName = 'cassandra.replace_address'

export default defineRule({
  id: 'change/replace-flag-left',
  scope: 'change',
  effects: ['refuses'],
  certainty: 'proven',
  title: 'replace_address on an existing node',
  description:
    'Reports an edit that gives `-Dcassandra.replace_address` to a node that has already joined the cluster.',
  rationale:
    'A node that has already joined the cluster will not start with `-Dcassandra.replace_address`. This option is ' +
    'only for the first start of an empty replacement node.',
  remedy:
    'Remove `-Dcassandra.replace_address`. Or use `-Dcassandra.replace_address_first_boot`, which a node ignores ' +
    'after it has joined.',
  errorMessages: ['Cannot replace address with a node that is already bootstrapped'],
  sources: [
    'Cassandra: StorageService (Cannot replace address with a node that is already bootstrapped)',
    'Measured: restarts of nodes with data, 3.11.19, 4.1.10 and 5.0.9',
  ],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/jvm-server.options
-Dcassandra.replace_address=10.20.1.19
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[change/replace-flag-left]: db3
`,
  valid: {
    replace: '-Dcassandra.replace_address=10.20.1.19',
    with: '-Dcassandra.replace_address_first_boot=10.20.1.19',
  },
  fixed: { replace: '-Dcassandra.replace_address=10.20.1.19\n', with: '' },
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      const property = before === after ? undefined : getJvmFacts(after).properties.get(propertyName)
      if (!property || property.value === '' || property.placeholder) continue
      if (getJvmFacts(before).properties.get(propertyName)?.value === property.value) continue
      yield {
        span: property.span,
        headline: text`${describeNodeCapitalized(after)} will not start, because its JVM options contain -D${propertyName}=${property.value}`,
        detail: 'A node that has already joined the cluster cannot replace another node.',
        help: 'Remove the option from this file',
        entities: [after],
        fixes: () => [
          { title: 'Remove the line with replace_address', safe: false, edits: [deleteLines(property.span)] },
        ],
      }
    }
  },
})
