/** The commit log writes in sequence; data files do not. */

import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { writtenSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { withoutEnding } from '../../strings/text-ends.ts'
import { entryOf } from '../../syntax/yaml/yaml-tree.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'

export default rule({
  id: 'disk/commitlog-shares-volume',
  scope: 'node',
  effects: ['costs'],
  certainty: 'advice',
  releases: 'all',
  appliesTo: 'production',
  title: 'commit log and data on one volume',
  why: 'A write waits when the last sync of the commit log is late. On a volume that also compacts and reads data files that happens more often, and both fill up together.',
  remedy: 'Put commitlog_directory on a volume of its own; on a fast SSD this matters less.',
  sources: [
    'cassandra.yaml: commitlog_directory (when running on magnetic HDD, this should be a separate spindle)',
    'Apache Cassandra documentation: Hardware choices',
  ],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
data_file_directories: [/data/cassandra]
commitlog_directory: /data/commitlog
#                    ^^^^^^^^^^^^^^^ info[disk/commitlog-shares-volume]: sdb
#- foretell.yaml
nodes:
  db1: { volumes: { /data: sdb } }
`,
  good: '#- cluster: 1x1',
  *check(node) {
    const { volumes } = node.declared
    const log = writtenSetting(node, 'commitlog_directory')
    if (!volumes || log.kind !== 'known') return
    const volume = volumeOf(log.value, volumes)
    if (volume === undefined) return
    const shared = dataDirectories(node).find(directory => volumeOf(directory, volumes) === volume)
    if (shared === undefined) return
    yield {
      at: log.span ?? node.span,
      message: sentences(
        `Commit log and data (${shared}) of ${sayNode(node)} share ${volume}:`,
        'while compactions keep it busy, the log is synced late and writes wait. Give the log a volume of its own.',
      ),
      about: [settingOf(node, 'commitlog_directory')],
      concerns: [node],
    }
  },
})

/** The volume of the longest declared folder above a path. */
function volumeOf(path: string, volumes: Readonly<Record<string, string>>): string | undefined {
  let best: string | undefined
  for (const folder of Object.keys(volumes)) {
    const base = withoutEnding(folder, '/')
    if (
      (path === folder || path === base || path.startsWith(`${base}/`)) &&
      (best === undefined || folder.length > best.length)
    )
      best = folder
  }
  return best === undefined ? undefined : volumes[best]
}

function dataDirectories(node: Node): readonly string[] {
  const value = entryOf(node.yaml?.root, 'data_file_directories')?.value
  if (value?.kind === 'sequence')
    return value.items.flatMap(item => (item?.kind === 'scalar' && !item.placeholder ? [item.text] : []))
  const single = knownValue(writtenSetting(node, 'data_file_directories'))
  return single === undefined ? [] : [single]
}
