import { listSeriesBetween } from '../../catalog/cassandra-version.ts'
import { acceptsTableOption } from '../../catalog/cql-table-options.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity, tableEntity } from '../../model/entity.ts'
import {
  autoRepairProperty,
  findAutoRepairSwitch,
  judgeAutoRepairProperty,
  lacksAutoRepair,
} from '../../model/repair/auto-repair.ts'
import { findCqlProperty } from '../../validation/cql/replication-map.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'repair/auto-repair-not-started',
  scope: 'node',
  effects: ['breaks-later', 'informs', 'refuses'],
  certainty: 'proven',
  affects: 'nothing',
  versions: listSeriesBetween('5.0', '6.0'),
  title: 'auto_repair without its Java property',
  description: joinSentences(
    `Reports \`auto_repair\` that is enabled on Cassandra 5.0 without \`-D${autoRepairProperty}=true\`.`,
    'Also reports the table option `auto_repair`, which Cassandra 5.0 rejects without that property.',
    'Each is an info if the JVM options of the node are not in the workspace.',
  ),
  rationale:
    'With the setting, the node starts and logs one line, but schedules no repair. Without repairs, deleted rows can come back.',
  remedy: joinSentences(
    `Add \`-D${autoRepairProperty}=true\` to the JVM options of every node, and restart one node at a time.`,
    'The property changes the schema, so all nodes must first run a release that supports it.',
  ),
  errorMessages: ['Auto-repair service is disabled via JVM property'],
  sources: [
    'Measured: a node of Cassandra 5.0.9 without the property logs that the service is disabled, and rejects the table option',
  ],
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
#- compose.yaml
services:
  db:
    image: cassandra:5.0.9
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1};
CREATE TABLE shop.carts (id int PRIMARY KEY)
  WITH auto_repair = {'full_enabled': 'true'};
--     ^^^^^^^^^^^ error[repair/auto-repair-not-started]: cassandra.autorepair.enable
`,
    `
#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
auto_repair:
  enabled: true
#          ^^^^ info[repair/auto-repair-not-started]: unless
`,
  ],
  valid: { replace: '-Xss256k', with: '-Dcassandra.autorepair.enable=true' },
  *check(node) {
    const { state, span } = findAutoRepairSwitch(node) ?? {}
    if (!span || (state !== 'lacks-property' && state !== 'may-lack-property')) return
    const isCertain = state === 'lacks-property'
    yield {
      span,
      effect: isCertain ? 'breaks-later' : 'informs',
      headline: `auto_repair will repair nothing ${describeProperty(isCertain)}`,
      detail: 'Cassandra 5.0 starts its repair scheduler only with that property.',
      help: `Add it ${whereToAdd}`,
      entities: [nodeSettingEntity(node, 'auto_repair')],
    }
  },
  *checkCluster({ nodes, keyspaces }) {
    const uses = keyspaces.flatMap(keyspace =>
      keyspace.tables.flatMap(table =>
        table.statements.flatMap(({ properties }) => {
          const property = findCqlProperty(properties, 'auto_repair')
          return property ? { keyspace, table, span: property.name.span } : []
        }),
      ),
    )
    if (uses.length === 0) return

    // cql/table-option-rejected reports a release that lacks the option.
    const states = nodes
      .filter(({ version }) => acceptsTableOption('auto_repair', version.series) && !lacksAutoRepair(version))
      .map(judgeAutoRepairProperty)
    if (states.length === 0 || states.some(state => state === 'runs' || state === 'unknown')) return

    const isCertain = states.every(state => state === 'lacks-property')
    for (const { keyspace, table, span } of uses)
      yield {
        span,
        effect: isCertain ? 'refuses' : 'informs',
        headline: `Cassandra 5.0 rejects the table option auto_repair ${describeProperty(isCertain)}`,
        help: `Remove the option, or add the property ${whereToAdd}`,
        entities: [tableEntity(keyspace, table)],
      }
  },
})

const whereToAdd = 'to the JVM options of every node, once all of them run a release with `auto_repair`'

const describeProperty = (isMissing: boolean): string =>
  `${isMissing ? 'because Java does not get' : 'unless Java gets'} -D${autoRepairProperty}=true`
