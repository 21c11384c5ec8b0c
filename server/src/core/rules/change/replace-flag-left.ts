/** A node that has joined cannot replace another one any more. */

import { sentences } from '../../format/say.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import { deleteLines } from '../line-edits.ts'
import { rule } from '../rule.ts'
import { nodeFirst } from './change-words.ts'

const property = 'cassandra.replace_address'

export default rule({
  id: 'change/replace-flag-left',
  scope: 'change',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'replace_address on a node that has joined',
  why: 'The property is for the first start of an empty node. One that has data refuses to start with it.',
  remedy: 'Remove the line, or write replace_address_first_boot, which later starts ignore.',
  sources: [
    'Cassandra: StorageService (Cannot replace address with a node that is already bootstrapped)',
    'Measured: restarts of nodes with data, 3.11.19, 4.1.10 and 5.0.9',
  ],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db3/jvm-server.options
-Dcassandra.replace_address=10.20.1.19
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[change/replace-flag-left]: db3
`,
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/jvm-server.options
-Dcassandra.replace_address_first_boot=10.20.1.19
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      const found = before === after ? undefined : jvmFacts(after).properties.get(property)
      if (!found || found.value === '' || found.placeholder) continue
      yield {
        at: found.span,
        message: sentences(
          `${nodeFirst(after)} refuses to start: it has joined already, and cannot replace ${found.value}.`,
          'Remove the line.',
        ),
        about: [after],
        fixes: () => [{ title: 'Remove the line', safe: false, edits: [deleteLines(found.span)] }],
      }
    }
  },
})
