/** A setting that the release marks for removal. */

import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { findProperty, topClass } from '../../catalog/settings-catalogue.ts'
import { sentences } from '../../format/say.ts'
import { judgementOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { entrySearch } from '../../syntax/yaml/yaml-tree.ts'
import { deleteEntry } from '../line-edits.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'settings/deprecated-key',
  scope: 'node',
  effects: ['tidies'],
  certainty: 'proven',
  releases: 'all',
  title: 'setting that is marked for removal',
  why: 'The release marks the setting as deprecated: it does nothing any more, or a later release will refuse it.',
  remedy: 'Take the line out.',
  sources: ['Cassandra: Config (@Deprecated)'],
  bad: `
#- cassandra: 5.0
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
otc_coalescing_strategy: DISABLED
#^^^^^^^^^^^^^^^^^^^^^^ 💡 hint[settings/deprecated-key]: removal
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  good: '#- cluster: 1x1',
  *check(node) {
    const { yaml, release } = node
    if (!yaml?.root || !judgementOf(node)) return
    for (const entry of markedEntries(yaml.root, release.line)) {
      if (!release.candidates.every(line => isMarked(entry, line))) continue
      yield {
        at: entry.key.span,
        message: sentences(
          `\`${entry.key.text}\` is marked for removal:`,
          `Cassandra ${release.line} ignores it or a later release will refuse it.`,
        ),
        about: [settingOf(node, entry.key.text)],
        fixes: () => [{ title: `Remove ${entry.key.text}`, safe: false, edits: [deleteEntry(entry)] }],
      }
    }
  },
})

function isMarked({ key }: YamlEntry, line: ReleaseLine): boolean {
  const found = key.placeholder ? undefined : findProperty(line, topClass, key.text)
  return found !== undefined && found.renamed === undefined && found.property.deprecated !== undefined
}

const markedEntries = entrySearch(isMarked)
