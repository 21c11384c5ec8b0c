/** The time that a repair takes counts as well: a deletion may just have missed one. */

import { cycleSeconds, repairMargin, validationRate } from '../../analysis/time/repair-cycle.ts'
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { say, sentences } from '../../format/say.ts'
import { sayTold } from '../../format/told-number.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { tableOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'repair/cycle-beyond-gc-grace',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'repairs that come round too late, for they take so long',
  why: 'A deletion that is written just after its range was validated is carried by the next repair of that range: after the interval and the time that a whole repair takes. Beyond gc_grace_seconds the tombstone is gone by then, and the deleted row returns.',
  remedy:
    'Repair more often or in smaller parts, or raise gc_grace_seconds above the interval and the length of a repair together.',
  sources: ['Cassandra: TableParams.gcGraceSeconds', 'Apache Cassandra documentation: Repair, and Tombstones'],
  yieldsTo: [{ rule: 'repair/interval-beyond-gc-grace', sharing: 'keyspace' }],
  bad: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.cart (id uuid PRIMARY KEY)
  WITH gc_grace_seconds = 691200;
--                        ^^^^^^ warning[repair/cycle-beyond-gc-grace]: at least 9.3 d
#- foretell.yaml
cassandra: "5.0"
datacenters: { dc1: { load: 2TB } }
repair: { interval: 7d, throughput: 10MB/s }
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.cart (id uuid PRIMARY KEY)
  WITH gc_grace_seconds = 691200;
#- foretell.yaml
cassandra: "5.0"
datacenters: { dc1: { load: 2TB } }
repair: { interval: 7d, throughput: 100MB/s }
`,
  *check(keyspace) {
    const { cluster } = keyspace
    const interval = cluster?.declared.repairIntervalMillis
    if (!cluster || !interval || keyspace.isSystem) return
    const cycle = longestCycle(cluster, keyspace)
    if (cycle === undefined) return
    const late = keyspace.tables.flatMap(table => {
      const grace = knownValue(table.gcGraceSeconds) ?? defaultGcGraceSeconds
      const { verdict, longestSeconds } = repairMargin(interval.value / 1000, grace, cycle)
      return grace > 0 && verdict === 'fails' ? [{ table, grace, longestSeconds }] : []
    })
    const [first] = late.sort((a, b) => a.grace - b.grace)
    if (!first) return
    const { table, grace, longestSeconds } = first
    const atLeast = (value: number) => sayTold({ value, unit: 's', relation: 'atLeast' })
    yield {
      at: (table.gcGraceSeconds.kind === 'known' && table.gcGraceSeconds.span) || table.name.span,
      message: sentences(
        say`A deletion in ${late.map(each => `${keyspace.name}.${each.table.name.value}`)} may wait`,
        `${atLeast(longestSeconds)} for its repair:`,
        `${formatDuration(interval.value)} between repairs, and ${atLeast(cycle)} for one.`,
        `It is forgotten after ${formatDuration(grace * 1000)} (gc_grace_seconds): repair more often, or raise that.`,
      ),
      see: [{ at: interval.span, message: 'the interval' }],
      about: [keyspace],
      concerns: late.map(each => tableOf(keyspace, each.table)),
    }
  },
})

/** Node after node, each its own range: what all of them hold once is validated one after another. */
function longestCycle(cluster: Cluster, keyspace: Keyspace): number | undefined {
  const declared = cluster.declared.validationBytesPerSecond
  const cycles = cluster.datacenters.flatMap(datacenter => {
    const bytesPerNode = datacenter.declared?.loadBytes
    const factor = factorsOf(keyspace)?.get(datacenter.name)?.total ?? 0
    const throttles = datacenter.nodes.map(node => knownValue(numberSetting(node, 'compaction_throughput')))
    if (bytesPerNode === undefined || factor === 0 || throttles.includes(undefined)) return []
    const throttle = throttles.includes(0) ? 0 : Math.max(...(throttles as number[]))
    const seconds = cycleSeconds({
      nodes: datacenter.nodes.length,
      factor: Math.min(factor, datacenter.nodes.length),
      bytesPerNode,
      validationRate: validationRate(cluster.release.line, declared, throttle),
      sequential: false,
      primaryRange: true,
    })
    return seconds === undefined ? [] : [seconds]
  })
  return cycles.length > 0 ? Math.max(...cycles) : undefined
}
