import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { defineRule } from '../rule.ts'
import { dangerousJvmProperties } from './dangerous-properties-table.ts'

export default defineRule({
  id: 'jvm/dangerous-property-left',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'production',
  title: 'system property that disables a safety check',
  description: joinSentences(
    'Reports a system property for emergencies, such as `-Dcassandra.ignore_rack=true`, in a configuration file.',
    'Also reports a property that keeps the node offline, such as `-Dcassandra.join_ring=false`.',
  ),
  rationale: joinSentences(
    'With a property such as ignore_rack, the node skips a safety check at every start, even when the check would',
    'prevent data loss.',
    'Use such a property only in an emergency, for a single start that you supervise.',
  ),
  remedy: 'Remove the property from the configuration file. If you need it for one start, pass it on the command line.',
  sources: ['Cassandra: StartupChecks', 'Cassandra: StorageService', 'Cassandra: CassandraRelevantProperties'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Dcassandra.ignore_rack=true
#^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[jvm/dangerous-property-left]: rack
`,
  valid: { replace: '-Dcassandra.ignore_rack=true', with: '#-Dcassandra.ignore_rack=true\n-Dcassandra.join_ring=true' },
  fixed: { replace: '-Dcassandra.ignore_rack=true', with: '#-Dcassandra.ignore_rack=true' },
  *check(node) {
    const { properties } = getJvmFacts(node)
    for (const { name, unsafeValue, consequence, keepsNodeOffline } of dangerousJvmProperties) {
      const flag = properties.get(`cassandra.${name}`)
      if (!flag || flag.placeholder || !unsafeValue.test(flag.value)) continue

      yield {
        span: flag.span,
        ...(keepsNodeOffline ? { appliesTo: 'all', warnsOfOutage: true, atFirstStart: 'stops' } : {}),
        headline: `${flag.text} ${keepsNodeOffline ? 'keeps the node out of service' : 'disables a safety check'} at every start`,
        detail: consequence,
        help: 'Remove this option once the operation that needs it is over',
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
                  title: 'Comment out the system property',
                  safe: false,
                  edits: [{ span: { file, start, end: start }, newText: '#' }],
                },
              ]
        },
      }
    }
  },
})
