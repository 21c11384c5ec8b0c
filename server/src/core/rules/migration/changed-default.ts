/** Reports a setting that cassandra.yaml does not set and whose default changes with the planned upgrade. */

import { isBefore, listSeriesSince } from '../../catalog/cassandra-version.ts'
import { findSettingNameInSeries, getLatestSettingName } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { validateNodeSettings } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { getDefaultSetting, type SettingValue } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import { appendLines } from '../line-edits.ts'
import { defineRule, type Violation } from '../rule.ts'

/** Settings whose changed default an operator would notice, with the effect of the new default. */
const notableSettings: { readonly [setting: string]: string } = {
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

export default defineRule({
  id: 'migration/changed-default',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'default that the planned release changes',
  rationale:
    'What the file does not say is decided by the release. After the upgrade the node behaves differently, and nothing in the file has changed.',
  remedy: 'Write the old value into the file before the upgrade, or let the new one come.',
  sources: ['Cassandra: Config of each release', 'Apache Cassandra NEWS'],
  invalid: `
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
  valid: '#- cluster: 1x1',
  *check(cluster) {
    const target = cluster.config.upgradeTo?.series
    if (target === undefined) return
    for (const node of [...cluster.nodes, ...cluster.templates]) {
      const entries = node.yaml?.root?.entries ?? []
      const anchor = entries.find(({ key }) => key.text === 'cluster_name') ?? entries[0]
      if (!validateNodeSettings(node) || !anchor || node.version.series === target || node.yaml?.keysMayBeElsewhere)
        continue
      const explicitSettings = new Set(entries.map(({ key }) => getLatestSettingName(key.text)))
      for (const setting of Object.keys(notableSettings)) {
        const change = explicitSettings.has(setting)
          ? undefined
          : findDefaultChange(setting, node.version.series, target)
        if (change) yield createViolation(node, anchor.key.span, setting, change)
      }
    }
  },
})

interface DefaultChange {
  readonly oldValue: SettingValue
  readonly newValue: SettingValue
  /** The first version series that has a different default. */
  readonly since: VersionSeries
}

function findDefaultChange(setting: string, from: VersionSeries, target: VersionSeries): DefaultChange | undefined {
  const oldValue = knownValue(getDefaultSetting(from, setting))
  const newValue = knownValue(getDefaultSetting(target, setting))
  const differs = (value: SettingValue | undefined) => JSON.stringify(value) !== JSON.stringify(oldValue)
  if (oldValue === undefined || newValue === undefined || !differs(newValue)) return undefined
  const since = listSeriesSince(from).find(series => differs(knownValue(getDefaultSetting(series, setting)))) ?? target
  return { oldValue, newValue, since }
}

function createViolation(
  node: Node,
  span: Span,
  setting: string,
  { oldValue, newValue, since }: DefaultChange,
): Violation {
  const { series } = node.version
  const name = findSettingNameInSeries(series, setting) ?? setting
  const yamlValue = toYamlValue(series, name, oldValue)
  return {
    span,
    message: joinSentences(
      `\`${name}\` is not set, and its default is ${formatValue(setting, newValue)} since ${since},`,
      `no longer ${formatValue(setting, oldValue)}.`,
      notableSettings[setting],
    ),
    entities: [nodeSettingEntity(node, name)],
    fixes: () =>
      yamlValue === undefined
        ? []
        : [
            {
              title: `Keep ${formatValue(setting, oldValue)}`,
              safe: false,
              edits: [appendLines(span, `${name}: ${yamlValue}`)],
            },
          ],
  }
}

function formatValue(setting: string, value: SettingValue): string {
  if (typeof value !== 'number') return String(value)
  if (setting === 'compaction_throughput') return `${value / 1048576} MiB/s`
  return /_(?:period|timeout)$/.test(setting) ? formatDuration(value) : String(value)
}

/** Formats a value in the cassandra.yaml syntax of a version series. Returns undefined if the unit is not obvious. */
function toYamlValue(series: VersionSeries, name: string, value: SettingValue): string | undefined {
  if (typeof value === 'boolean' || typeof value === 'string') return String(value)
  if (typeof value !== 'number') return undefined
  if (/_mb_per_sec$/.test(name)) return String(value / 1048576)
  if (name === 'compaction_throughput') return `${value / 1048576}MiB/s`
  return isBefore(series, '4.1') ? String(value) : undefined
}
