import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { extendedExpirationSince, legacyMaxExpirationSeconds } from '../../catalog/cql-schema-errors.ts'
import { nameRulePage } from '../../format/commands.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { readNumberOption } from '../../validation/cql/schema/schema-state.ts'
import { defineRule } from '../rule.ts'
import { createSchemaChecks, type SchemaContext } from './schema-advice.ts'

/** Rules have no clock. An overflow before this year has begun already, whenever Foretell runs. */
const firstFutureYear = 2026
/** An overflow from this year on is too far away to report. */
const firstDistantYear = 2030
/** Cassandra rejects the table itself if its TTL is longer than 20 years. */
const maxTtlSeconds = 630_720_000
const secondsPerYear = 365.25 * 86_400
const months = 'January February March April May June July August September October November December'.split(' ')

const formatMonth = (year: number): string => `${months[Math.floor((year % 1) * 12)]} ${Math.floor(year)}`

export default defineRule({
  id: 'cql/ttl-overflow',
  scope: 'keyspace',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  affects: 'nothing',
  title: 'default TTL beyond the maximum expiration date',
  description: joinParagraphs(
    `Reports a \`default_time_to_live\` that is so long that writes will start to fail before ${firstDistantYear}.`,
    joinSentences(
      'In versions before 5.0, and in `CASSANDRA_4` compatibility mode, data cannot expire after 2038-01-19.',
      'With a TTL of 10 years, writes therefore start to fail in January 2028.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Writes that work today will start to fail on a fixed date.',
      'Cassandra creates the table, but rejects every write that would expire after 2038-01-19.',
    ),
    'This limit applies before Cassandra 5.0, and in later versions with `storage_compatibility_mode: CASSANDRA_4`.',
  ),
  remedy: joinParagraphs(
    'Lower the TTL, or set it to 0 if the data does not need to expire.',
    'From Cassandra 5.0, you can instead allow expiration dates up to the year 2106:',
    numberedList(
      'Finish the upgrade on all nodes.',
      'Set `storage_compatibility_mode: UPGRADING` in every cassandra.yaml, and do a rolling restart.',
      'Change that setting to `NONE`, and do another rolling restart.',
    ),
    joinSentences(
      'If neither fix is possible, add the JVM option `-Dcassandra.expiration_date_overflow_policy=CAP`.',
      'The writes then succeed, but their data expires early, on 2038-01-19.',
    ),
  ),
  errorMessages: ['Request on table … with default ttl of … seconds exceeds maximum supported expiration date of …'],
  sources: [
    'CASSANDRA-14092',
    'Cassandra: ExpirationDateOverflowHandling.maybeApplyExpirationDateOverflowPolicy',
    'Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- cluster: 1x3
#- cassandra: 4.1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.invoices (id uuid PRIMARY KEY)
  WITH default_time_to_live = 630720000;
--                            ^^^^^^^^^ error[cql/ttl-overflow]: 2038-01-19
CREATE TABLE shop.orders (id uuid PRIMARY KEY)
  WITH default_time_to_live = 315360000;
--                            ^^^^^^^^^ warning[cql/ttl-overflow]: January 2028
`,
  valid: `
#- cluster: 1x3
#- cassandra: 5.0
#- dc1/*/cassandra.yaml (patch)
storage_compatibility_mode: NONE
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.invoices (id uuid PRIMARY KEY) WITH default_time_to_live = 630720000;
`,
  ...createSchemaChecks(function* ({ tables }, context) {
    for (const [name, table] of tables) {
      const option = table.options.get('default_time_to_live')
      const ttl = readNumberOption(option) ?? 0
      if (ttl <= 0 || ttl > maxTtlSeconds || table.isView || table.hasCounters) continue
      const firstFailureYear = 1970 + (legacyMaxExpirationSeconds - ttl) / secondsPerYear
      if (firstFailureYear >= firstDistantYear || !rejectsLateExpiration(context)) continue
      const hasBegun = firstFailureYear < firstFutureYear
      const isOldVersion = isCertainlyBefore(context.version, extendedExpirationSince)
      yield {
        span: option!.value!.span,
        creation: table.creation,
        cause: `default_time_to_live ${ttl}`,
        effect: hasBegun ? 'never-works' : 'breaks-later',
        headline: joinSentences(
          !hasBegun && `From about ${formatMonth(firstFailureYear)} on,`,
          `Cassandra will reject every write to table ${name} that uses the default TTL`,
        ),
        detail: joinSentences(
          `That TTL is ${formatDuration(ttl * 1000)}.`,
          isOldVersion ? 'Before Cassandra 5.0,' : 'With `storage_compatibility_mode: CASSANDRA_4`,',
          'data cannot expire later than 2038-01-19.',
          !isOldVersion &&
            'To lift the limit, change that setting to `UPGRADING` and then to `NONE`, each with a rolling restart.',
        ),
        help: text`Lower the TTL if the data may expire before 2038, or see ${nameRulePage('cql/ttl-overflow')}`,
      }
    }
  }),
})

function rejectsLateExpiration({ version, cluster }: SchemaContext): boolean {
  const nodes = cluster?.nodes ?? []
  if (nodes.some(hasOverflowPolicy)) return false
  if (isCertainlyBefore(version, extendedExpirationSince)) return true
  return nodes.length > 0 && nodes.every(usesLegacyFormat)
}

function hasOverflowPolicy(node: Node): boolean {
  const policy = getJvmFacts(node).properties.get('cassandra.expiration_date_overflow_policy')
  return policy !== undefined && policy.value.toUpperCase() !== 'REJECT'
}

function usesLegacyFormat(node: Node): boolean {
  const mode = getStringSetting(node, 'storage_compatibility_mode', 'CASSANDRA_4')
  return node.yaml?.root !== undefined && knownValue(mode) === 'CASSANDRA_4'
}
