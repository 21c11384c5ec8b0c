/** Defaults that change with an upgrade, where the file leaves them to the release. */

import { isBefore, linesSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { nameInLine, newestName } from '../../catalog/settings-catalogue.ts'
import { formatDuration } from '../../format/duration.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { judgementOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { defaultSetting, type SettingValue } from '../../validation/cassandra-yaml/setting/as-started.ts'
import { appendLines } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'

/** Settings whose default an operator would notice, and what the new one does. */
const watched: { readonly [setting: string]: string } = {
  internode_timeout:
    'Nodes then drop late requests by the clock of the sender: keep all clocks in sync, or write the old value.',
  compaction_throughput: 'Compactions may then use more of the disk.',
  materialized_views_enabled: 'New views are then refused; those that exist go on.',
  start_native_transport: 'Clients can then connect as soon as the node is up.',
  disk_access_mode: 'Data files are then read in another way, which changes how memory is used.',
  trickle_fsync: 'Data files are then written to disk in small steps.',
  hints_flush_period: '',
  concurrent_materialized_view_builders: '',
  repair_session_space: '',
  streaming_keep_alive_period: '',
}

export default rule({
  id: 'migration/changed-default',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'default that the planned release changes',
  why: 'What the file does not say is decided by the release. After the upgrade the node behaves differently, and nothing in the file has changed.',
  remedy: 'Write the old value into the file before the upgrade, or let the new one come.',
  sources: ['Cassandra: Config of each release', 'Apache Cassandra NEWS'],
  bad: `
#- foretell.yaml
cassandra: "3.11"
upgradeTo: "4.0"
#- cassandra.yaml
cluster_name: prod
#^^^^^^^^^^^ 💡 info[migration/changed-default]: compaction_throughput_mb_per_sec
#^^^^^^^^^^^ 💡 info[migration/changed-default]: enable_materialized_views
#^^^^^^^^^^^ 💡 info[migration/changed-default]: start_native_transport
#^^^^^^^^^^^ 💡 info[migration/changed-default]: cross_node_timeout
listen_address: 10.0.0.1
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  good: '#- cluster: 1x1',
  *check(cluster) {
    const target = cluster.declared.upgradeTo?.line
    if (target === undefined) return
    for (const node of [...cluster.nodes, ...cluster.templates]) {
      const entries = node.yaml?.root?.entries ?? []
      const first = entries.find(({ key }) => key.text === 'cluster_name') ?? entries[0]
      if (!judgementOf(node) || !first || node.release.line === target || node.yaml?.keysMayBeElsewhere) continue
      const written = new Set(entries.map(({ key }) => newestName(key.text)))
      for (const setting of Object.keys(watched)) {
        const change = written.has(setting) ? undefined : changeOf(setting, node.release.line, target)
        if (change) yield report(node, first.key.span, setting, change)
      }
    }
  },
})

interface Change {
  readonly now: SettingValue
  readonly then: SettingValue
  /** The first release that has another default. */
  readonly since: ReleaseLine
}

function changeOf(setting: string, from: ReleaseLine, target: ReleaseLine): Change | undefined {
  const now = knownValue(defaultSetting(from, setting))
  const then = knownValue(defaultSetting(target, setting))
  const differs = (other: SettingValue | undefined) => JSON.stringify(other) !== JSON.stringify(now)
  if (now === undefined || then === undefined || !differs(then)) return undefined
  const since = linesSince(from).find(line => differs(knownValue(defaultSetting(line, setting)))) ?? target
  return { now, then, since }
}

function report(node: Node, at: Span, setting: string, { now, then, since }: Change): Report {
  const { line } = node.release
  const own = nameInLine(line, setting) ?? setting
  const written = writtenIn(line, own, now)
  return {
    at,
    message: sentences(
      `\`${own}\` is not set, and its default is ${sayValue(setting, then)} since ${since},`,
      `no longer ${sayValue(setting, now)}.`,
      watched[setting],
    ),
    about: [settingOf(node, own)],
    fixes: () =>
      written === undefined
        ? []
        : [{ title: `Keep ${sayValue(setting, now)}`, safe: false, edits: [appendLines(at, `${own}: ${written}`)] }],
  }
}

function sayValue(setting: string, value: SettingValue): string {
  if (typeof value !== 'number') return String(value)
  if (setting === 'compaction_throughput') return `${value / 1048576} MiB/s`
  return /_(?:period|timeout)$/.test(setting) ? formatDuration(value) : String(value)
}

/** The value as this line writes it; undefined where its unit is not plain. */
function writtenIn(line: ReleaseLine, own: string, value: SettingValue): string | undefined {
  if (typeof value === 'boolean' || typeof value === 'string') return String(value)
  if (typeof value !== 'number') return undefined
  if (/_mb_per_sec$/.test(own)) return String(value / 1048576)
  if (own === 'compaction_throughput') return `${value / 1048576}MiB/s`
  return isBefore(line, '4.1') ? String(value) : undefined
}
