/**
 * Reports tables whose gc_grace_seconds is too short for the repair interval plus the duration of a repair.
 *
 * The duration counts because a deletion can be written just after its range was repaired.
 */

import {
  computeRepairMargin,
  computeRepairValidationRate,
  estimateRepairCycleSeconds,
} from '../../analysis/estimates/repair-cycle.ts'
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimate } from '../../format/estimate.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { tableEntity } from '../../model/entity.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { findRepairInterval } from '../../model/repair/repair-schedule.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'repair/cycle-beyond-gc-grace',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  warnsInLabs: true,
  title: 'repair cycle that exceeds gc_grace_seconds',
  description: joinParagraphs(
    joinSentences(
      'Reports tables whose gc_grace_seconds is shorter than one repair cycle.',
      'A cycle is the time between repairs plus the duration of one repair.',
      'Tables with `gc_grace_seconds = 0` are skipped.',
    ),
    'The rule needs two values in foretell.yaml:',
    bulletList(
      '`repair.interval`: the time between repairs, unless Foretell finds the repair schedule.',
      joinSentences(
        '`load` of the datacenter: the data size per node.',
        'Foretell uses it to estimate the shortest possible duration of a repair.',
      ),
    ),
  ),
  rationale: joinParagraphs(
    'Deleted rows can come back if their tombstones are purged before a repair reaches them.',
    joinSentences(
      'Suppose that a row is deleted just after it was repaired.',
      'The next repair may reach its tombstone only after the repair interval plus the repair duration.',
      'But the tombstone may be purged after gc_grace_seconds.',
    ),
  ),
  remedy: joinSentences(
    'Repair more often, or raise gc_grace_seconds.',
    'That value must be longer than the time between repairs plus the duration of one repair.',
  ),
  sources: ['Cassandra: TableParams.gcGraceSeconds', 'Apache Cassandra documentation: Repair, and Tombstones'],
  supersededBy: [{ rule: 'repair/interval-beyond-gc-grace', sharing: 'keyspace' }],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.cart (id uuid PRIMARY KEY)
  WITH gc_grace_seconds = 691200;
--                        ^^^^^^ warning[repair/cycle-beyond-gc-grace]: at least 9.3 days
#- foretell.yaml
cassandra: "5.0"
datacenters: { dc1: { load: 2TB } }
repair: { interval: 7d, throughput: 10MB/s }
`,
  valid: { replace: 'throughput: 10MB/s', with: 'throughput: 100MB/s' },
  *check(keyspace) {
    const { cluster } = keyspace
    const interval = findRepairInterval(keyspace)
    if (!cluster || !interval || keyspace.isSystem) return
    const repairSeconds = estimateLongestCycle(cluster, keyspace)
    if (repairSeconds === undefined) return

    const tablesAtRisk = keyspace.tables.flatMap(table => {
      const graceSeconds = knownValue(table.gcGraceSeconds) ?? defaultGcGraceSeconds
      const { verdict, maxWaitSeconds } = computeRepairMargin(interval.value / 1000, graceSeconds, repairSeconds)
      return graceSeconds > 0 && verdict === 'fails'
        ? [{ table, grace: graceSeconds, longestSeconds: maxWaitSeconds }]
        : []
    })
    const [first] = tablesAtRisk.sort((a, b) => a.grace - b.grace)
    if (!first) return

    const { table, grace: graceSeconds, longestSeconds } = first
    const tableNames = tablesAtRisk.map(entry => `${keyspace.name}.${entry.table.name.value}`)
    const formatLowerBound = (value: number) => formatEstimate({ value, unit: 's', relation: 'atLeast' })
    yield {
      span: (table.gcGraceSeconds.kind === 'known' && table.gcGraceSeconds.span) || table.name.span,
      headline: msg`Deleted rows can come back in [table|tables] ${tableNames}, because a repair cycle outlasts gc_grace_seconds`,
      detail: joinSentences(
        msg`A repair cycle takes ${formatLowerBound(longestSeconds)}`,
        msg`(${formatDuration(interval.value)} between repairs,`,
        msg`plus ${formatLowerBound(repairSeconds)} for the repair),`,
        msg`but gc_grace_seconds is ${formatDuration(graceSeconds * 1000)}.`,
      ),
      help: 'Repair more often, or raise gc_grace_seconds',
      related: [{ span: interval.span, message: 'the repair interval' }],
      entities: [keyspace],
      relatedEntities: tablesAtRisk.map(entry => tableEntity(keyspace, entry.table)),
    }
  },
})

/**
 * Estimates the longest repair cycle of any datacenter, in seconds. Assumes that nodes repair their primary ranges one
 * at a time, so one replica of all the data is validated serially.
 */
function estimateLongestCycle(cluster: Cluster, keyspace: Keyspace): number | undefined {
  const configuredRate = cluster.config.validationBytesPerSecond
  const cycles = cluster.datacenters.flatMap(datacenter => {
    const bytesPerNode = datacenter.config?.loadBytes
    const rf = getReplicationFactors(keyspace)?.get(datacenter.name)?.total ?? 0
    const throttles = datacenter.nodes.map(node => knownValue(getNumberSetting(node, 'compaction_throughput')))
    if (bytesPerNode === undefined || rf === 0 || throttles.includes(undefined)) return []
    const throttle = throttles.includes(0) ? 0 : Math.max(...(throttles as number[]))
    const seconds = estimateRepairCycleSeconds({
      nodes: datacenter.nodes.length,
      rf: Math.min(rf, datacenter.nodes.length),
      bytesPerNode,
      validationRate: computeRepairValidationRate(cluster.version.series, configuredRate, throttle),
      isSequential: false,
      primaryRange: true,
    })
    return seconds === undefined ? [] : [seconds]
  })
  return cycles.length > 0 ? Math.max(...cycles) : undefined
}
