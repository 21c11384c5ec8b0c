/** Reports an `auto_repair` block that Cassandra 5.0 ignores, because its Java property is not set. */

import { listSeriesBetween } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { autoRepairProperty, findAutoRepairSwitch } from '../../model/repair/auto-repair.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'repair/auto-repair-not-started',
  scope: 'node',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  versions: listSeriesBetween('5.0', '6.0'),
  title: 'auto_repair without its Java property',
  description: joinSentences(
    `Reports \`auto_repair\` that is enabled on Cassandra 5.0 without \`-D${autoRepairProperty}=true\`.`,
    'It is an info if the JVM options of the node are not in the workspace.',
  ),
  rationale: 'The node starts and logs one line, but schedules no repair. Without repairs, deleted rows can come back.',
  remedy: joinSentences(
    `Add \`-D${autoRepairProperty}=true\` to the JVM options of every node, and restart one node at a time.`,
    'The property changes the schema, so all nodes must first run a release that supports it.',
  ),
  errorMessages: ['Auto-repair service is disabled via JVM property'],
  sources: ['Measured: a node of Cassandra 5.0.9 without the property logs that the service is disabled'],
  supersededBy: [{ rule: 'settings/*', sharing: 'setting', minSeverity: 'error' }],
  invalid: `
#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_repair:
  enabled: true
#          ^^^^ warning[repair/auto-repair-not-started]: cassandra.autorepair.enable
#- dc1/db1/jvm-server.options
-Xss256k
`,
  moreInvalid: [
    `
#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_repair:
  enabled: true
#          ^^^^ info[repair/auto-repair-not-started]: unless
`,
  ],
  valid: `
#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_repair:
  enabled: true
#- dc1/db1/jvm-server.options
-Dcassandra.autorepair.enable=true
`,
  *check(node) {
    const { state, span } = findAutoRepairSwitch(node) ?? {}
    if (!span || (state !== 'lacks-property' && state !== 'may-lack-property')) return
    const isCertain = state === 'lacks-property'
    yield {
      span,
      effect: isCertain ? 'breaks-later' : 'informs',
      headline: `auto_repair will repair nothing ${isCertain ? 'because Java does not get' : 'unless Java gets'} -D${autoRepairProperty}=true`,
      detail: 'Cassandra 5.0 starts its repair scheduler only with that property.',
      help: 'Add it to the JVM options of every node, once all of them run a release with `auto_repair`',
      entities: [nodeSettingEntity(node, 'auto_repair')],
    }
  },
})
