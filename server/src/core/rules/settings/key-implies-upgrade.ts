import { isSeriesBefore } from '../../catalog/cassandra-version.ts'
import { acceptsSetting } from '../../catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { validateNodeSettings } from '../../model/node/settings-validation.ts'
import { baseName } from '../../source/source-file.ts'
import { findYamlEntry, getYamlEntryTable } from '../../syntax/yaml/yaml-tree.ts'
import { countOutdatedKeys, inferVersion } from '../../validation/cassandra-yaml/infer-version.ts'
import { isInTemplateBranch } from '../../validation/cassandra-yaml/template-branches.ts'
import { defineRule } from '../rule.ts'
import { findEquivalentKey, offerEquivalentKey } from './key-from-another-version.ts'

/** More keys than this were not pasted by mistake. */
const maxKeys = 2

export default defineRule({
  id: 'settings/key-implies-upgrade',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'setting that needs a newer version than the rest of the file',
  description: joinParagraphs(
    joinSentences(
      'Reports one or two keys in cassandra.yaml that rule out the Cassandra version which all other names fit.',
      'An example is `max_hint_window` among names of 4.0, such as `read_request_timeout_in_ms`.',
    ),
    'The rule applies only if nothing else shows the version.',
  ),
  rationale: joinSentences(
    'Current documentation has only the new names, and an older Cassandra will not start with one of them.',
    'An upgraded cluster may keep its old names, so the files cannot tell which version runs.',
  ),
  remedy: joinSentences(
    'Give your version in foretell.yaml, as in `cassandra: "4.0"`.',
    'If it is the older one, use its name for the setting, or remove the line.',
  ),
  errorMessages: ['Invalid yaml. Please remove properties […] from your cassandra.yaml'],
  sources: ['Cassandra: Config of each release, YamlConfigurationLoader'],
  invalid: `
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
read_request_timeout_in_ms: 5000
write_request_timeout_in_ms: 2000
max_hint_window: 6h
#^^^^^^^^^^^^^^ 💡 warning[settings/key-implies-upgrade]: 4.0
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: { replace: 'max_hint_window: 6h', with: 'max_hint_window_in_ms: 21600000' },
  *check({ nodes, templates }) {
    const all = [...nodes, ...templates]
    if (all.length === 0 || all.some(({ version }) => version.stated || version.pathHint)) return
    const readable = all.filter(validateNodeSettings)
    const found = findExcludedSeries(readable)
    if (!found) return

    const { series, keys } = found
    for (const node of readable)
      for (const entry of keys.flatMap(key => findYamlEntry(node.yaml?.root, key) ?? [])) {
        if (isInTemplateBranch(entry.key.span)) continue
        const key = entry.key.text
        const equivalent = findEquivalentKey(series, key)
        yield {
          span: entry.key.span,
          headline: `Cassandra ${series} will not start with ${key}, but the other settings have its names`,
          detail: 'No file says which version runs. A newer one accepts both the old and the new names.',
          help: joinSentences(
            `Give your version in foretell.yaml, as in ${code(`cassandra: "${series}"`)}.`,
            `If you run ${series}, ${equivalent ? `use the name ${equivalent}` : 'remove the line'}`,
          ),
          helpVersusFix: 'harmless',
          cause: series,
          entities: [nodeSettingEntity(node, key)],
          relatedEntities: all,
          fixes: () =>
            equivalent && !findYamlEntry(node.yaml?.root, equivalent) ? offerEquivalentKey(equivalent, entry) : [],
        }
      }
  },
})

/** Finds the newest series that only a few keys rule out, and in which many more names are current. */
function findExcludedSeries(nodes: readonly Node[]): { series: VersionSeries; keys: readonly string[] } | undefined {
  const [first] = nodes
  if (!first) return undefined
  const oldest = first.version.candidates[0]!
  const tables = unique(nodes.map(({ yaml }) => getYamlEntryTable(yaml?.root).keys))
  const names = unique(tables.flatMap(({ texts }) => texts)).filter(key => acceptsSetting(oldest, key))
  const paths = unique(nodes.flatMap(({ jvmOptions }) => jvmOptions.map(({ file }) => baseName(file.path))))
  const possible = inferVersion(undefined, paths).candidates

  return allVersionSeries
    .filter(series => isSeriesBefore(series, oldest) && possible.includes(series))
    .map(series => ({ series, keys: names.filter(key => !acceptsSetting(series, key)) }))
    .findLast(
      ({ series, keys }) =>
        keys.length > 0 &&
        keys.length <= maxKeys &&
        countOutdatedKeys(oldest, names) - countOutdatedKeys(series, names) > keys.length,
    )
}
