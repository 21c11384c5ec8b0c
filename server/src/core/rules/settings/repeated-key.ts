/** One key twice in one block: the last counts, silently. */

import { say, sentences } from '../../format/say.ts'
import { judgementOf, refusesRepeatedKeys } from '../../model/node/settings-verdict.ts'
import { fileThing, settingOf } from '../../model/thing.ts'
import type { YamlEntry, YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import { entrySearch, tableOf } from '../../syntax/yaml/yaml-tree.ts'
import { deleteEntry } from '../line-edits.ts'
import { rule } from '../rule.ts'
import { allMappings } from './entry-words.ts'
import { quoted } from './setting-words.ts'

/** So many are no slips: a file was appended to itself or to another one. */
const manyKeys = 10

export default rule({
  id: 'settings/repeated-key',
  scope: 'node',
  effects: ['breaks-later', 'refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'key that is set twice in one block',
  why: 'Cassandra takes the last value and says nothing. Who edits the first one changes nothing.',
  remedy: 'Delete the line that does not count.',
  sources: [
    'SnakeYAML: SafeConstructor.processDuplicateKeys',
    'Cassandra: CassandraRelevantProperties (cassandra.allow_duplicate_config_keys)',
  ],
  bad: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
concurrent_reads: 32
#^^^^^^^^^^^^^^^ 💡 warning[settings/repeated-key]: 64
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
concurrent_reads: 64
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  alsoBad: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
concurrent_reads: 32
#^^^^^^^^^^^^^^^ 💡 error[settings/repeated-key]: refuses to start
concurrent_reads: 64
#- dc1/db1/jvm-server.options
-Dcassandra.allow_duplicate_config_keys=false
`,
  ],
  good: '#- cluster: 1x1',
  *check(node) {
    const { yaml } = node
    if (!yaml?.root || yaml.template || !judgementOf(node) || !repeatsKeys(yaml.root)) return
    const isRefused = refusesRepeatedKeys(node)
    const repeated = repeatedIn(yaml.root)
    if (repeated.length >= manyKeys) {
      const counts = isRefused ? 'With these options Cassandra refuses to start.' : 'The last of each counts.'
      yield {
        at: repeated[0]!.entry.key.span,
        effect: isRefused ? 'refuses' : 'breaks-later',
        message: sentences(say`${repeated.length} keys are set twice, as if the file stood here twice.`, counts),
        see: [{ at: repeated.at(-1)!.entry.key.span, message: 'up to here' }],
        about: [fileThing(yaml.file)],
      }
      return
    }
    for (const { entry, counting } of allMappings(yaml.root).flatMap(repeatedIn)) {
      const key = entry.key.text
      yield {
        at: entry.key.span,
        effect: isRefused ? 'refuses' : 'breaks-later',
        message: isRefused
          ? `\`${key}\` is set twice, and with -Dcassandra.allow_duplicate_config_keys=false Cassandra refuses to start.`
          : `\`${key}\` is set twice; the last one${shownValue(counting)} counts. Delete this one.`,
        see: [{ at: counting.key.span, message: 'this one counts' }],
        about: [settingOf(node, key)],
        fixes: () => [{ title: 'Delete the line that does not count', safe: false, edits: [deleteEntry(entry)] }],
      }
    }
  },
})

const repeatingBlocks = entrySearch(
  ({ value }) => value !== undefined && allMappings(value).some(one => repeatedIn(one).length > 0),
)

function repeatsKeys(root: YamlMapping): boolean {
  const { texts, last } = tableOf(root).keys
  return last.size < texts.length || repeatingBlocks(root).length > 0
}

interface Repeated {
  readonly entry: YamlEntry
  /** The last one of the key. */
  readonly counting: YamlEntry
}

function repeatedIn({ entries }: YamlMapping): readonly Repeated[] {
  if (new Set(entries.map(({ key }) => key.text)).size === entries.length) return []
  const last = new Map(entries.map(entry => [entry.key.text, entry]))
  return entries.flatMap(entry => {
    const counting = last.get(entry.key.text)!
    // Keys of a merged block stand in one place for all who merge it.
    const isOther = counting !== entry && !entry.key.placeholder && entry.key.span.start !== counting.key.span.start
    return isOther ? [{ entry, counting }] : []
  })
}

function shownValue({ key, value }: YamlEntry): string {
  return value?.kind === 'scalar' && !value.placeholder ? `, ${quoted(key.text, value.text)},` : ''
}
