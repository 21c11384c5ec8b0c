/** What the release that an upgrade is planned to will refuse, seen before the upgrade. */
import { isBefore } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { findProperty, newestName, topClass } from '../../catalog/settings-catalogue.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { setting } from '../../model/node/setting.ts'
import { judgementIn, judgementOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { LoadRefusalKind } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { defaultSetting } from '../../validation/cassandra-yaml/setting/as-started.ts'
import type { StartRefusal } from '../../validation/cassandra-yaml/start/start-refusal.ts'
import { wantedWords } from '../../validation/cassandra-yaml/start/start-words.ts'
import { type Report, rule } from '../rule.ts'
import { conflictWords } from '../settings/conflict-words.ts'
import { renameEdits } from '../settings/setting-words.ts'
import { optionsRefusedBy, schemaRefusedBy } from './schema-of-target-table.ts'

export default rule({
  id: 'migration/refused-after-upgrade',
  scope: 'cluster',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  releases: 'all',
  title: 'setting, table or Java option that the planned release refuses',
  why: 'An upgraded node starts with the old files and the old schema. What the new release refuses keeps the first node of the upgrade down.',
  remedy: 'Change it before the upgrade where both releases take the new way, else with it.',
  sources: [
    'Cassandra: SchemaKeyspace.createTableParamsFromRow, CompactionParams.classFromName',
    'Cassandra: UDFunction.assertUdfsEnabled',
    'Cassandra: Config of each release',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  bad: `
#- foretell.yaml
cassandra: "4.0"
upgradeTo: "5.0"
#- cassandra.yaml
cluster_name: prod
listen_address: 10.0.0.1
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
#^^^^^^^^^^^^^^^^^^^^^^^^^^ hint[migration/refused-after-upgrade]: commitlog_sync_period
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
enable_scripted_user_defined_functions: true
#                                       ^^^^ warning[migration/refused-after-upgrade]: JavaScript
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint[migration/refused-after-upgrade]: scripted_user_defined_functions_enabled
enable_user_defined_functions_threads: true
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint[migration/refused-after-upgrade]: user_defined_functions_threads_enabled
`,
  alsoBad: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
user_defined_functions_enabled: true
#- foretell.yaml
cassandra: "4.1"
upgradeTo: "5.0"
java: 8
#- dc1/db1/jvm-server.options
-XX:+PrintGCDateStamps
#^^^^^^^^^^^^^^^^^^^^^ warning[migration/refused-after-upgrade]: -Xlog:gc*
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};
CREATE TABLE shop.visits (page text PRIMARY KEY)
  WITH compaction = {'class': 'DateTieredCompactionStrategy'};
--                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[migration/refused-after-upgrade]: alter the table
CREATE FUNCTION shop.gross (net double) CALLED ON NULL INPUT RETURNS double LANGUAGE javascript AS 'net * 1.2';
--              ^^^^^^^^^^ warning[migration/refused-after-upgrade]: in Java alone
`,
  ],
  good: '#- cluster: 1x1',
  *check(cluster) {
    const target = cluster.declared.upgradeTo?.line
    if (target === undefined) return
    for (const node of [...cluster.nodes, ...cluster.templates]) {
      const now = judgementOf(node)
      const then = judgementIn(node, target)
      if (!now || !then || node.release.line === target) continue
      const known = new Set([...now.loading, ...now.start].map(({ at }) => at.start))
      const isNew = ({ at }: { readonly at: Span }) => !known.has(at.start)
      for (const refusal of then.loading.filter(isNew))
        yield {
          at: refusal.at,
          message: sentences(
            `Cassandra ${target} refuses \`${refusal.path}\`: ${reasons[refusal.kind] ?? 'the value is not of its type'}.`,
            refusal.kind === 'unknown-key' && whenToRemove(node, refusal.path),
          ),
          about: [settingOf(node, refusal.path)],
        }
      for (const refusal of then.start.filter(isNew))
        yield {
          at: refusal.at,
          message: `Cassandra ${target} refuses this: ${reasonOf(refusal)}`,
          about: refusal.settings.map(name => settingOf(node, name)),
        }
      yield* renamedKeys(node, target)
      yield* optionsRefusedBy(target, node)
    }
    for (const keyspace of cluster.keyspaces)
      if (isBefore(keyspace.release.line, target)) yield* schemaRefusedBy(target, keyspace)
  },
})

/** A line that says what the release does without it can go first. */
function whenToRemove(node: Node, name: string): string {
  const { line } = node.release
  const written = knownValue(setting(node, newestName(name)))
  const isDefault = written !== undefined && written === knownValue(defaultSetting(line, newestName(name)))
  return isDefault ? `Take the line out now: ${line} does the same without it.` : 'Take the line out with the upgrade.'
}

const reasons: { readonly [K in LoadRefusalKind]?: string } = {
  'unknown-key': 'it has no such setting',
  'null-value': 'the value is missing',
  'wrong-unit': 'the value wants a unit',
  'old-and-new-name': 'old and new name stand together',
}

function reasonOf(refusal: StartRefusal): string {
  if (refusal.kind === 'conflict') return conflictWords(refusal)
  return `\`${refusal.settings[0]}\` ${refusal.wanted ? `must be ${wantedWords(refusal.wanted)}` : 'is not taken'}.`
}

/** Names that the target has new ones for. */
function* renamedKeys(node: Node, target: ReleaseLine): Iterable<Report> {
  const { line } = node.release
  for (const entry of node.yaml?.root?.entries ?? []) {
    const found = findProperty(target, topClass, entry.key.text)
    const isRenamed = found?.renamed !== undefined && found.name !== entry.key.text
    if (!isRenamed || findProperty(line, topClass, entry.key.text)?.renamed) continue
    const edits = () => (findProperty(line, topClass, found.name) ? renameEdits(entry, found) : undefined) ?? []
    yield {
      at: entry.key.span,
      effect: 'tidies',
      message: `In ${target} this is \`${found.name}\`. The old name still works there, with a warning at every start.`,
      about: [settingOf(node, entry.key.text)],
      fixes: () => [{ title: `Write ${found.name}`, safe: false, edits: edits() }].filter(fix => fix.edits.length > 0),
    }
  }
}
