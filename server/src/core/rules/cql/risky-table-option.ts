import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { createSchemaChecks } from './schema-advice.ts'
import { readOptionValue, tableOptionRisks } from './table-option-risks.ts'

export default defineRule({
  id: 'cql/risky-table-option',
  scope: 'keyspace',
  effects: ['costs'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'table option that is rarely a good choice',
  description: joinParagraphs(
    'Reports table options that make a table slow or unsafe:',
    bulletList(
      'Compaction: disabled, or LeveledCompactionStrategy with SSTables of 16 MiB or less.',
      'TimeWindowCompactionStrategy: more than 100 windows, or no default TTL.',
      'Caching: a row cache for whole partitions, or a disabled key cache.',
      'Compression: disabled, chunks above 64 KiB, or `crc_check_chance = 0`.',
      "Reads: `speculative_retry = 'ALWAYS'`, or `read_repair_chance` above 0.",
      'Bloom filters: `bloom_filter_fp_chance` below 0.001 or above 0.1.',
    ),
  ),
  rationale: joinSentences(
    'The table may become slow or unsafe, usually only after it has grown.',
    'These option values suit only rare workloads.',
    'They often come from another table or an old experiment.',
  ),
  remedy: joinParagraphs(
    'Change the option as the finding describes. Use ALTER TABLE, or ALTER MATERIALIZED VIEW for a view.',
    'If your measurements show that the value suits the table, suppress the finding.',
  ),
  sources: [
    'Cassandra: TimeWindowCompactionStrategy, CachingParams, CompressionParams, TableParams',
    'Cassandra: AbstractReadExecutor.AlwaysSpeculatingReadExecutor',
    'DataStax Montecristo: Compaction, Caches, Compression, ReadRepair',
    'AxonOps cassandra-analyzer: table_analyzer.py',
  ],
  invalid: `
#- schema.cql
CREATE KEYSPACE metrics WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE metrics.readings (sensor uuid, at timestamp, PRIMARY KEY (sensor, at))
  WITH default_time_to_live = 31536000
  AND compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'HOURS'};
--    ^^^^^^^^^^ info[cql/risky-table-option]: about 8,760 SSTables
`,
  valid: { replace: "'compaction_window_unit': 'HOURS'", with: "'compaction_window_size': 14" },
  ...createSchemaChecks(function* ({ tables }, { version, cluster }) {
    const target = cluster?.config.upgradeTo?.series
    const versions = target === undefined ? version.candidates : [...version.candidates, target]
    for (const [name, table] of tables)
      for (const { cause, option, describe } of tableOptionRisks) {
        const property = table.options.get(option)
        if (!property?.value) continue
        const { value } = property
        const label = `${table.isView ? 'materialized view' : 'table'} ${name}`
        const wording = describe({ label, table, versions, read: key => readOptionValue(value, key) })
        if (wording) yield { creation: table.creation, cause, span: property.name.span, ...wording }
      }
  }),
})
