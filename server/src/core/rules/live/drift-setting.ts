import { canChangeAtRuntime, findLiveCommand, formatLiveCommand } from '../../catalog/setting-needs.ts'
import { acceptsSetting, getLatestSettingName } from '../../catalog/settings-catalog.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingName, getRawNodeSetting, getSetting } from '../../model/node/setting.ts'
import { findObservedSetting, findPrintedSetting, listSettingsOutputs } from '../../model/observed/observed-settings.ts'
import { type Known, knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { SettingsOutput } from '../../syntax/saved-output/saved-output.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { SettingValue } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { addSetting, replaceSpan } from '../shared/line-edits.ts'
import { checkNestedSettings, checkSeeds } from './nested-setting-drift.ts'
import { describeSettingDrift } from './setting-drift-messages.ts'

export default defineRule({
  id: 'live/drift-setting',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'setting that differs on the running node',
  description: joinParagraphs(
    joinSentences(
      'Reports a setting that has one value in cassandra.yaml and another on the running node.',
      'Foretell reads the running value from saved output of these kinds:',
    ),
    bulletList(
      'The table `system_views.settings`.',
      'The `Node configuration` line of the Cassandra log.',
      'A command such as `nodetool gettimeout`.',
    ),
    'The rule skips values that Cassandra computes at startup. A different seed list is only informational.',
  ),
  rationale: joinSentences(
    'The next restart will change how the node behaves, possibly during an incident.',
    'Either someone changed the setting with nodetool or JMX, or someone edited cassandra.yaml after the node started.',
  ),
  remedy: joinParagraphs(
    'If the running value is right, copy it into cassandra.yaml.',
    joinSentences(
      'If cassandra.yaml is right, restart the node.',
      'If a nodetool command can apply the value without a restart, the finding names that command.',
    ),
  ),
  sources: ['Measured: system_views.settings after nine changes with nodetool, 4.1.10 and 5.0.9'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
max_hint_window: 3h
#                ^^ 💡 warning[live/drift-setting]: 600000ms
#- dc1/db1/settings.txt
 name            | value
-----------------+----------
 max_hint_window | 600000ms

(1 rows)
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11"
#               ^^^^^^^^^^ 💡 info[live/drift-setting]: 10.20.1.12
#- dc1/db1/settings.txt
 name                     | value
--------------------------+-------------------------------
 seed_provider.parameters | {seeds=10.20.1.11,10.20.1.12}

(1 rows)
`,
  ],
  valid: {
    replace: '-----------------+----------\n max_hint_window | 600000ms',
    with: '-----------------+------------\n max_hint_window | 10800000ms',
  },
  fixed: { replace: 'max_hint_window: 3h', with: 'max_hint_window: 600000ms' },
  *check({ nodes }) {
    for (const node of nodes) {
      const outputs = listSettingsOutputs(node.observed)
      if (!node.yaml?.root) continue
      const printedNames = outputs.flatMap(({ settings }) => settings.map(({ name }) => name.value))
      const names = printedNames.filter(name => !name.includes('.') && acceptsSetting(node.version.series, name))
      for (const name of new Set(names.map(getLatestSettingName))) yield* checkSetting(node, name)
      yield* checkNestedSettings(node, hasReliableDefaults(node))
      yield* checkSeeds(node, outputs)
    }
  },
})

/** Another rule compares the node's identity. Addresses are resolved at startup, or written by a container's script. */
const skippedSettingPattern = /^(?:cluster_name|partitioner|num_tokens|initial_token)$|_address$|_options$/

interface Drift {
  /** The output that shows the other value. */
  readonly output: SettingsOutput
  /** Which side changed. It is known only if the log shows the value at startup. */
  readonly cause: keyof typeof consequences
}

const consequences = {
  'node-changed': 'The value was changed on the running node, and the next restart will undo that.',
  'file-changed': 'The file changed after the node started, and the next restart will apply the new value.',
  unknown: 'The next restart will change the value.',
}

/** The log has the values as they were loaded. The table has the current ones, including those computed at startup. */
function findDrift(node: Node, name: string, { value, span }: Known<SettingValue>): Drift | undefined {
  const { tableSettings: table, logSettings: log } = node.observed!
  const differsIn = (output: SettingsOutput | undefined) => {
    const running = output && findObservedSetting([output], name)?.value
    return running === undefined || !isComparable(running) ? undefined : !isSameValue(name, running, value)
  }

  const [differsNow, differedAtStart] = [differsIn(table), differsIn(log)]
  if (!(differsNow ?? differedAtStart)) return undefined

  const output = (differsNow ? table : log)!
  const isExplicit = span !== undefined && !isDeploymentDefault(span)
  // The node started with another value, so the file has changed since. If the file does not set the value, the
  // difference may instead come from a default that Foretell has wrong.
  if (differedAtStart) return isExplicit || hasReliableDefaults(node) ? { output, cause: 'file-changed' } : undefined
  if (isComputedAtStartup(name, value)) return undefined

  // If the file matched at startup, someone changed the running node, which only a live setting allows. Without a log
  // (`differedAtStart` is undefined), either side may have changed.
  const isLive = canChangeAtRuntime(node.version.series, name) || name === 'hinted_handoff_disabled_datacenters'
  if (differedAtStart === false) return isLive ? { output, cause: 'node-changed' } : undefined
  return isExplicit || (isLive && hasReliableDefaults(node)) ? { output, cause: 'unknown' } : undefined
}

function* checkSetting(node: Node, name: string): Iterable<Violation> {
  const configured = getSetting(node, name)
  if (skippedSettingPattern.test(name) || configured.kind !== 'known' || !isComparable(configured.value)) return
  const drift = findDrift(node, name, configured)
  if (!drift) return

  const { output, cause } = drift
  const live = findLiveCommand(node.version.series, name)
  const command =
    name === 'hinted_handoff_disabled_datacenters' && String(configured.value) === ''
      ? 'nodetool enablehintsfordc'
      : live && formatLiveCommand(live, configured.value)

  const printed = findPrintedSetting(output, name)!
  const fileName = getNodeSettingName(node, name)
  const fileText = knownValue(getRawNodeSetting(node, name))
  const runningText = output.settings.find(setting => setting.name.value === fileName)?.value.value
  const shownName = runningText === undefined ? printed.name : fileName
  const application = command ? code(command) : 'a restart'

  yield {
    span: configured.span ?? node.span,
    ...describeSettingDrift(node, {
      name: shownName,
      running: runningText ?? printed.value.value,
      configured: formatFileValue(configured.value, fileText),
      isDefault: !configured.span,
      isFromLog: output.kind === 'log-settings',
      consequence: consequences[cause],
    }),
    help: `Copy the running value into the file, or apply the file's value with ${application}`,
    effect: 'breaks-later',
    related: [{ span: printed.value.span, message: 'value on the running node' }],
    entities: [nodeSettingEntity(node, name)],
    relatedEntities: [node],
    fixes: () => (runningText === undefined ? [] : createFixes(node, fileName, runningText)),
  }
}

function formatFileValue(value: SettingValue, rawText: string | undefined): string {
  return Array.isArray(value) ? `[${value.join(', ')}]` : (rawText ?? String(value))
}

/** Outputs print nested settings and classes with parameters in forms that differ by version. */
function isComparable(value: SettingValue): boolean {
  return typeof value !== 'object' || (Array.isArray(value) && value.every(item => typeof item === 'string'))
}

function isSameValue(name: string, a: SettingValue, b: SettingValue): boolean {
  // Rates are rounded when Cassandra converts between megabits and mebibytes.
  const tolerance = name.includes('throughput') ? 0.01 : 0
  if (typeof a === 'number' && typeof b === 'number')
    return Object.is(a, b) || Math.abs(a - b) <= Math.abs(a) * tolerance
  const normalize = (value: SettingValue) =>
    (Array.isArray(value) ? value.toSorted().join() : String(value))
      .replace(/^org\.apache\.cassandra\.\w+\./, '')
      .toLowerCase()
  return normalize(a) === normalize(b)
}

/** Startup replaces `auto`, and most values of zero or less. A guardrail's -1 means that it is disabled. */
function isComputedAtStartup(name: string, value: SettingValue): boolean {
  if (typeof value === 'number') return value <= 0 && !/_(?:warn|fail)_threshold$|throughput/.test(name)
  return value === 'auto' || name.endsWith('disk_access_mode')
}

/** An image may write settings that its files do not show, and another version has other defaults. */
function hasReliableDefaults({ deployed, yaml, observed, version }: Node): boolean {
  const running = observed?.version?.value ?? observed?.logSettings?.version?.value
  return !deployed && !yaml?.isFragment && (running?.startsWith(version.series) ?? true)
}

function createFixes({ yaml }: Node, key: string, text: string): readonly Fix[] {
  if (!yaml?.root || !/^(?:[\w./-]{1,200}|\[[\w ,./-]{0,500}\])$/.test(text)) return []
  const entry = findYamlEntry(yaml.root, key)
  // A block sequence starts on the next line, and would need another layout.
  if (entry && entry.value?.kind !== 'scalar') return []
  const edit = entry?.value ? replaceSpan(entry.value.span, text) : addSetting(yaml.root.span, `${key}: ${text}`)
  return [{ title: `Set ${key} to ${text}`, safe: false, edits: [edit] }]
}
