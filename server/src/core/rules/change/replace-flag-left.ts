import { listEditedReplacements } from '../../changes/replacements.ts'
import { text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { getJavaOptionName } from '../shared/java-option-name.ts'
import { deleteLines } from '../shared/line-edits.ts'
import { describeReplacementObstacle } from '../shared/replacement-obstacles.ts'
import { describeNodeCapitalized } from './change-advice.ts'

export default defineRule({
  id: 'change/replace-flag-left',
  scope: 'change',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  title: 'replace option that keeps a node from starting',
  description:
    'Reports an edit that gives `-Dcassandra.replace_address` to a node that has already joined the cluster, ' +
    'or that adds a replacement which Cassandra will refuse, such as one that is its own seed.',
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
  moreInvalid: [
    `
#- cluster: 1x3
#- edit
#- dc1/db1/jvm-server.options
-Dcassandra.replace_address_first_boot=10.20.1.11
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[change/replace-flag-left]: own seed list
`,
  ],
  supersededBy: [{ rule: 'jvm/startup-refused', sharing: 'setting' }],
  valid: {
    replace: '-Dcassandra.replace_address=10.20.1.19',
    with: '-Dcassandra.replace_address_first_boot=10.20.1.19',
  },
  fixed: { replace: '-Dcassandra.replace_address=10.20.1.19\n', with: '' },
  *check(change) {
    for (const replacement of listEditedReplacements(change)) {
      const { node, property, span, target, stopsRestart, stage } = replacement
      if (target === undefined) continue
      const common = { span, entities: [node], relatedEntities: [settingEntity(node, getJavaOptionName(span))] }

      const refusal = stage === 'pending' && describeReplacementObstacle(replacement)
      if (refusal)
        yield {
          ...common,
          effect: 'breaks-later',
          headline: text`${describeNodeCapitalized(node)} will not start with -D${property}, because ${refusal.reason}`,
          help: refusal.help,
        }
      else if (stage === 'done' && stopsRestart)
        yield {
          ...common,
          effect: 'refuses',
          headline: text`${describeNodeCapitalized(node)} will not start, because its JVM options contain -D${property}=${target}`,
          detail: 'A node that has already joined the cluster cannot replace another node.',
          help: 'Remove the option from this file',
          fixes: () => [{ title: 'Remove the line with replace_address', safe: false, edits: [deleteLines(span)] }],
        }
    }
  },
})
