/** A key that no release has: Cassandra refuses the whole file. */

import { parseQuantity, quantityType } from '../../catalog/quantity.ts'
import { isSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { acceptsKey, findProperty, topClass } from '../../catalog/settings-catalogue.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { loadRefusalsOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { LoadRefusal } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { productOfKey } from '../../validation/cassandra-yaml/other-products.ts'
import { deleteEntry, replace } from '../line-edits.ts'
import { type Fix, rule } from '../rule.ts'
import { entryAt } from './entry-words.ts'
import { type Impostor, impostorOf } from './impostors-table.ts'
import { meantAmount } from './meant-amount-words.ts'
import { isKeyOfSomeRelease, type MeantKeys, meantKeys, refusedKey } from './meant-key-words.ts'

export default rule({
  id: 'settings/unknown-key',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'key that no release of Cassandra knows',
  why: 'Cassandra does not start when cassandra.yaml has a key that it does not know. One misspelt letter keeps a node down.',
  remedy: 'Write the key as the release has it, or take the line out.',
  sources: [
    'Cassandra: YamlConfigurationLoader.PropertiesChecker',
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  bad: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
concurent_reads: 64
#^^^^^^^^^^^^^^ 💡 error[settings/unknown-key]: concurrent_reads
gossip_interval_ms: 500
#^^^^^^^^^^^^^^^^^ 💡 error[settings/unknown-key]: every second
inter_dc_stream_throughput: 200Mb/s
#^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/unknown-key]: inter_dc_stream_throughput_outbound
nodesync: { enabled: false }
#^^^^^^^ 💡 error[settings/unknown-key]: DataStax Enterprise
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
server_encryption_options:
  internode_encription: none
# ^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/unknown-key]: internode_encryption
`,
  good: '#- cluster: 1x1',
  *check(node) {
    if (node.yaml?.isFragment) return
    const { line } = node.release
    for (const refusal of loadRefusalsOf(node)) {
      if (refusal.kind !== 'unknown-key' || isKeyOfSomeRelease(refusal)) continue
      const impostor = refusal.owner === topClass ? impostorOf(refusedKey(refusal)) : undefined
      const meant = meantKeys(refusal, line)
      yield {
        at: refusal.at,
        message: sentences(
          `Cassandra refuses to start: there is no setting \`${refusal.path}\`.`,
          impostor?.advice ?? adviceOf(refusal, meant, line),
        ),
        about: [settingOf(node, refusal.path)],
        concerns: meant.names.map(name => settingOf(node, name)),
        fixes: () => fixesOf(node, refusal, meant, impostor),
      }
    }
  },
})

function adviceOf(refusal: LoadRefusal, { names }: MeantKeys, line: ReleaseLine): string {
  if (names.length > 0) return `Did you mean \`${names.join('` or `')}\`?`
  const product = refusal.owner === topClass ? productOfKey(refusal.path) : undefined
  if (product) return `It is a setting of ${product}. Remove it.`
  const isDotted = refusal.owner === topClass && refusal.path.includes('.') && !isSince(line, '4.1')
  return isDotted ? 'Remove it, or write it as a block: dotted keys are read from 4.1 on.' : 'Remove it.'
}

function fixesOf(node: Node, refusal: LoadRefusal, meant: MeantKeys, impostor?: Impostor): readonly Fix[] {
  const found = entryAt(node.yaml?.root, refusal.path, refusal.keySpan)
  if (!found) return []
  const { line } = node.release
  const names = impostor?.setting === undefined ? meant.names : [impostor.setting]
  const free = names.filter(name => !found.siblings.includes(name))
  const fixes = free.flatMap((name): Fix[] => {
    const edits = refusal.owner === topClass ? renamed(found.entry, name, line) : [replace(refusal.keySpan, name)]
    return edits ? [{ title: `Write ${name}`, safe: meant.isCertain && edits.length === 1, edits }] : []
  })
  const isWanted = free.length > 0 || (impostor !== undefined && !impostor.remove)
  if (!isWanted) fixes.push({ title: `Remove ${refusal.path}`, safe: false, edits: [deleteEntry(found.entry)] })
  return fixes
}

/** The entry under another name, with a value that this one takes; undefined where there is none. */
function renamed({ key, value }: YamlEntry, name: string, line: ReleaseLine): readonly TextEdit[] | undefined {
  if (!acceptsKey(line, name)) return undefined
  const edit = replace(key.span, name)
  const type = quantityType(findProperty(line, topClass, name)?.type ?? '')
  if (!type || value?.kind !== 'scalar' || value.placeholder) return [edit]
  const parsed = parseQuantity(value.text, type)
  if (parsed.ok) return [edit]
  const amount = meantAmount(value.text, type, name, parsed.error)
  return amount === undefined ? undefined : [edit, replace(value.span, amount)]
}
