/** Reports a system property that is meant for a single emergency start but remains in a configuration file. */

import { settingEntity } from '../../model/entity.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { defineRule } from '../rule.ts'
import { dangerousProperties } from './dangerous-properties-table.ts'

export default defineRule({
  id: 'jvm/dangerous-property-left',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  appliesTo: 'production',
  title: 'system property that switches off a safety check',
  rationale:
    'Such a property is meant for one start under supervision. In a file it acts at every start, also at the one where the check would have saved the data.',
  remedy: 'Remove the line; give the property on the command line of the one start that needs it.',
  sources: ['Cassandra: StartupChecks', 'Cassandra: StorageService', 'Cassandra: CassandraRelevantProperties'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Dcassandra.ignore_rack=true
#^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[jvm/dangerous-property-left]: rack
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
#-Dcassandra.ignore_rack=true
-Dcassandra.join_ring=true
`,
  *check(node) {
    const { properties } = getJvmFacts(node)
    for (const { name, unsafeValue, consequence, keepsNodeOffline } of dangerousProperties) {
      const flag = properties.get(`cassandra.${name}`)
      if (!flag || flag.placeholder || !unsafeValue.test(flag.value)) continue
      yield {
        span: flag.span,
        ...(keepsNodeOffline ? { appliesTo: 'all' } : {}),
        message: `\`${flag.text}\` switches off a safety check at every start: ${consequence}. Remove it.`,
        entities: [settingEntity(node, name)],
        relatedEntities: [node],
        fixes: () => {
          const { file, start, end } = flag.span
          const isWholeLine =
            (start === 0 || file.text[start - 1] === '\n') && (file.text[end] === '\n' || end === file.text.length)
          return flag.fromScript || !isWholeLine
            ? []
            : [
                {
                  title: 'Comment the line out',
                  safe: false,
                  edits: [{ span: { file, start, end: start }, newText: '#' }],
                },
              ]
        },
      }
    }
  },
})
