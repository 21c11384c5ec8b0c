import { isSeriesBefore, listSeriesSince } from '../../catalog/cassandra-version.ts'
import { findSettingNameInSeries, getLatestSettingName } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { validateNodeSettings } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import { type Span, toAnchorSpan } from '../../source/span.ts'
import { getDefaultSetting, type SettingValue } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import { defineRule, type Violation } from '../rule.ts'
import { addSetting } from '../shared/line-edits.ts'

/** Settings whose changed default an operator would notice, with the effect of the new default. */
const notableSettings: { readonly [setting: string]: string } = {
  internode_timeout: "Nodes will then use the sender's timestamp to drop requests that have timed out.",
  compaction_throughput: 'Compaction may then use more disk bandwidth.',
  materialized_views_enabled: 'Cassandra will then reject new materialized views. Existing views keep working.',
  start_native_transport: 'Clients will then be able to connect as soon as the node is up.',
  disk_access_mode: 'Cassandra will then read data files differently, which changes its memory usage.',
  trickle_fsync: 'Cassandra will then sync data files to disk in small increments.',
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
  title: 'setting whose default changes in the planned upgrade',
  description: joinSentences(
    'Reports an important setting whose default changes in the upgrade, unless cassandra.yaml sets it.',
    'The target version is `upgradeTo` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'The node will behave differently after the upgrade, even with the same cassandra.yaml.',
    'Settings that are not in that file get the defaults of the new version.',
  ),
  remedy: joinSentences(
    'To keep the current behavior, add the setting with its old default to cassandra.yaml before the upgrade.',
    'Otherwise, accept the new default.',
  ),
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
  fixed: {
    replace: 'seeds: 10.0.0.1\n',
    with: 'seeds: 10.0.0.1\ncross_node_timeout: false\ncompaction_throughput_mb_per_sec: 16\nenable_materialized_views: true\nstart_native_transport: false\n',
  },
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
        if (change) yield createViolation(node, toAnchorSpan(anchor.key.span), setting, change)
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
    headline: `${name} is not set, and its default changes from ${formatValue(setting, oldValue)} to ${formatValue(setting, newValue)} in Cassandra ${since}`,
    detail: notableSettings[setting],
    help:
      setting === 'internode_timeout'
        ? 'Keep all clocks in sync, or set the old default in cassandra.yaml'
        : 'If you need the current behavior, set the old default in cassandra.yaml before the upgrade',
    entities: [nodeSettingEntity(node, name)],
    fixes: () =>
      yamlValue === undefined
        ? []
        : [
            {
              title: `Set ${name} to its old default, ${formatValue(setting, oldValue)}`,
              safe: false,
              edits: [addSetting(span, `${name}: ${yamlValue}`)],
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
  return isSeriesBefore(series, '4.1') ? String(value) : undefined
}
