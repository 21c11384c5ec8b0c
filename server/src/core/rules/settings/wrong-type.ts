/** A value that is not of the setting's type. */
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { enumOf } from '../../catalog/settings-catalogue.ts'
import { sentences } from '../../format/say.ts'
import { loadRefusalsOf, startRefusalsOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import { textAt } from '../../source/span.ts'
import { editDistance } from '../../strings/nearest-name.ts'
import type { LoadRefusal } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import type { StartRefusal } from '../../validation/cassandra-yaml/start/start-refusal.ts'
import { wantedWords } from '../../validation/cassandra-yaml/start/start-words.ts'
import { replace } from '../line-edits.ts'
import { type Fix, rule } from '../rule.ts'
import { quoted, wantedType } from './setting-words.ts'

export default rule({
  id: 'settings/wrong-type',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'value that is not of the type of its setting',
  why: 'Cassandra reads every value into a typed field: a word where a number must be, an unknown word of a fixed list or a class that it does not have keeps the node down.',
  remedy: 'Write a value of the type that the message names.',
  sources: [
    'Cassandra: Config, YamlConfigurationLoader, FBUtilities',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  yieldsTo: [{ rule: 'seeds/wrong-separator', sharing: 'setting' }],
  bad: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: GossipingPropertyFilesnitch
#                ^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/wrong-type]: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: Periodic
#               ^^^^^^^^ 💡 error[settings/wrong-type]: periodic
commitlog_sync_period: 10s
auto_snapshot: 1
#              ^ error[settings/wrong-type]: true or false
data_file_directories: /var/lib/cassandra/data
#                      ^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/wrong-type]: a list
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  alsoBad: [
    `
#- cluster: 1x1
#- cassandra: 5.0
#- dc1/db1/cassandra.yaml (patch)
sstable:
  selected_format: btree
#                  ^^^^^ error[settings/wrong-type]: refuses to start
`,
  ],
  good: '#- cluster: 1x1',
  *check(node) {
    for (const refusal of loadRefusalsOf(node)) {
      const message = sayLoadRefusal(refusal, node.release.line)
      if (message !== undefined)
        yield {
          at: refusal.at,
          message: message + refusal.suffix,
          about: [settingOf(node, refusal.path)],
          fixes: () => fixesOf(refusal, node.release.line),
        }
    }
    for (const refusal of startRefusalsOf(node)) {
      if (refusal.kind !== 'unknown-class' && refusal.kind !== 'bad-value') continue
      const near = nearestTaken(refusal)
      yield {
        at: refusal.at,
        message: sayStartRefusal(refusal) + refusal.suffix,
        about: [settingOf(node, refusal.settings[0]!)],
        fixes: () =>
          near && textAt(refusal.at) === refusal.found
            ? [{ title: `Write ${near}`, safe: false, edits: [replace(refusal.at, near)] }]
            : [],
      }
    }
  },
})

function sayLoadRefusal(refusal: LoadRefusal, line: ReleaseLine): string | undefined {
  const { kind, path, type, of } = refusal
  if (kind === 'never-converted')
    return sentences(
      `Cassandra ${line} fails on \`${path}\` whatever its value, since it cannot convert the old name.`,
      'Use the new guardrail instead.',
    )
  if (kind !== 'wrong-type' && kind !== 'wrong-word') return undefined
  return `\`${path}\` must be ${wantedType(line, type, of)}, ${sayFound(refusal)}; Cassandra refuses to start.`
}

function sayFound({ path, text, node }: LoadRefusal): string {
  if (text !== undefined) return `found ${quoted(path, text)}`
  if (node?.kind === 'sequence') return 'found a list'
  return node?.kind === 'mapping' ? 'found a block' : 'found nothing that it can read'
}

function sayStartRefusal({ kind, settings: [name = ''], found, wanted }: StartRefusal): string {
  return sentences(
    `\`${name}\` ${kind === 'unknown-class' ? 'must name a class that the release has' : 'cannot have this value'}` +
      (wanted === undefined ? '' : `: ${wantedWords(wanted)}`) +
      (found === undefined ? '.' : `, found ${quoted(name, found)}.`),
    'Cassandra refuses to start.',
  )
}

function nearestTaken({ nearest, found = '', wanted }: StartRefusal): string | undefined {
  return nearest ?? nearestOf(found, wanted?.kind === 'names' ? wanted.names : [])
}

function fixesOf(refusal: LoadRefusal, line: ReleaseLine): readonly Fix[] {
  const { text, type, at, kind } = refusal
  if (kind === 'never-converted') return []
  if (text === undefined || type === undefined)
    return type === 'String' && refusal.node?.kind === 'sequence' ? joined(refusal) : []
  if (type === 'String[]' || type === 'List' || type === 'Set')
    return [{ title: 'Write it as a list', safe: false, edits: [replace(at, `[${textAt(at)}]`)] }]
  const words = enumOf(line, type) ?? []
  const same = words.find(word => word.toLowerCase() === text.toLowerCase())
  if (same) return [{ title: `Write ${same}`, safe: true, edits: [replace(at, same)] }]
  const near = nearestOf(text, words)
  return near ? [{ title: `Write ${near}`, safe: false, edits: [replace(at, near)] }] : []
}

/** A list of texts where one text is wanted: joined by commas, as seeds are. */
function joined(refusal: LoadRefusal): readonly Fix[] {
  if (refusal.node?.kind !== 'sequence') return []
  const texts = refusal.node.items.flatMap(item => (item?.kind === 'scalar' && !item.placeholder ? [item.text] : []))
  if (texts.length !== refusal.node.items.length || texts.length === 0 || !refusal.node.flow) return []
  return [{ title: 'Write it as one text', safe: true, edits: [replace(refusal.at, JSON.stringify(texts.join(',')))] }]
}

function nearestOf(text: string, words: readonly string[]): string | undefined {
  if (text.length > 100) return undefined
  const simple = text.slice(text.lastIndexOf('.') + 1).toLowerCase()
  return words.find(word => editDistance(simple, word.slice(word.lastIndexOf('.') + 1).toLowerCase(), 3) <= 2)
}
