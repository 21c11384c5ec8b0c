import { listEditedReplacements } from '../../changes/replacements.ts'
import { text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import { hasAddress } from '../../model/node/replacement.ts'
import { defineRule } from '../rule.ts'
import { getJavaOptionName } from '../shared/java-option-name.ts'
import { deleteLines } from '../shared/line-edits.ts'
import { describeNodeCapitalized } from './change-advice.ts'

export default defineRule({
  id: 'change/replace-flag-left',
  scope: 'change',
  effects: ['refuses'],
  certainty: 'proven',
  title: 'replace option that keeps a node from starting',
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
  *check(change) {
    for (const { node, property, span, target, stopsRestart, stage, obstacle } of listEditedReplacements(change)) {
      // In its own place, the node may be meant to start empty. With an obstacle, it starts in neither case.
      const isRefused = stage === 'done' || (obstacle !== undefined && hasAddress(node, target))
      if (target === undefined || !stopsRestart || !isRefused) continue
      yield {
        span,
        headline: text`${describeNodeCapitalized(node)} will not start, because its JVM options contain -D${property}=${target}`,
        detail: 'A node that has already joined the cluster cannot replace another node.',
        help: 'Remove the option from this file',
        entities: [node],
        relatedEntities: [settingEntity(node, getJavaOptionName(span))],
        fixes: () => [{ title: 'Remove the line with replace_address', safe: false, edits: [deleteLines(span)] }],
      }
    }
  },
})
