/** Both names of one setting. */

import { parseQuantity, quantityType } from '../../catalog/quantity.ts'
import { isBetween, linesSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { findProperty, topClass } from '../../catalog/settings-catalogue.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { judgementOf, loadRefusalsOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import { deleteEntry, replace } from '../line-edits.ts'
import { type Fix, rule } from '../rule.ts'
import { entriesWithOldNames, entryAt } from './entry-words.ts'
import { meantAmount } from './meant-amount-words.ts'

export default rule({
  id: 'settings/old-and-new-name',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  releases: linesSince('4.0'),
  title: 'old and new name of one setting together',
  why: 'From 4.1 on Cassandra does not start when one setting stands under both names. In 4.0 the later line counts.',
  remedy: 'Keep the new name only.',
  sources: ['Cassandra: YamlConfigurationLoader.verifyReplacements'],
  bad: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
read_request_timeout_in_ms: 5000
#^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/old-and-new-name]: one setting
read_request_timeout: 5s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  alsoBad: [
    `
#- cassandra: 4.0
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
internode_send_buff_size_in_bytes: 65536
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[settings/old-and-new-name]: the later line counts
internode_socket_send_buffer_size_in_bytes: 65536
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  ],
  good: '#- cluster: 1x1',
  *check(node) {
    for (const refusal of loadRefusalsOf(node)) {
      if (refusal.kind !== 'old-and-new-name' || !refusal.other) continue
      const { name, span } = refusal.other
      yield {
        at: refusal.at,
        effect: 'refuses',
        message: sentences(
          `\`${refusal.path}\` and \`${name}\` are one setting; Cassandra refuses to start with both.`,
          `Keep \`${name}\`.${refusal.suffix}`,
        ),
        see: [{ at: span, message: `the new name: ${name}` }],
        about: [settingOf(node, refusal.path), settingOf(node, name)],
        fixes: () => withoutOldName(node, refusal.path, name),
      }
    }
    if (!node.release.candidates.every(keepsBothNames) || !judgementOf(node)) return
    for (const entry of entriesWithOldNames(node.yaml?.root, node.release.line)) {
      const found = findProperty(node.release.line, topClass, entry.key.text)
      const other = found?.renamed ? node.yaml?.root?.entries.find(one => one.key.text === found.name) : undefined
      if (!found || !other) continue
      yield {
        at: entry.key.span,
        effect: 'breaks-later',
        message: sentences(
          `\`${entry.key.text}\` and \`${found.name}\` are one setting: the later line counts,`,
          'and Cassandra 4.1 refuses both together.',
        ),
        see: [{ at: other.key.span, message: `the new name: ${found.name}` }],
        about: [settingOf(node, entry.key.text), settingOf(node, found.name)],
        fixes: () => withoutOldName(node, entry.key.text, found.name),
      }
    }
  },
})

/** Both names may stand together: the last one counts. From 4.1 on they are refused. */
const keepsBothNames = (line: ReleaseLine): boolean => isBetween(line, '4.0', '4.1')

/** The old line goes. A value that the new name does not take either is written as it does. */
function withoutOldName({ yaml, release }: Node, old: string, name: string): readonly Fix[] {
  const entry = entryAt(yaml?.root, old)?.entry
  const value = entryAt(yaml?.root, name)?.entry.value
  if (!entry) return []
  const type = quantityType(findProperty(release.line, topClass, name)?.type ?? '')
  const parsed = type && value?.kind === 'scalar' && !value.placeholder ? parseQuantity(value.text, type) : undefined
  const edits = [deleteEntry(entry)]
  if (type && value?.kind === 'scalar' && parsed?.ok === false) {
    const amount = meantAmount(value.text, type, name, parsed.error)
    if (amount === undefined) return []
    edits.push(replace(value.span, amount))
  }
  return [{ title: `Keep ${name}`, safe: false, edits }]
}
