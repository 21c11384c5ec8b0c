/**
 * Reports a commit log on the same volume as a data directory. Commit log writes are sequential, but access to data
 * files is not.
 */

import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getRawNodeSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { trimEndChars } from '../../strings/trim.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { defineRule } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

export default defineRule({
  id: 'disk/commitlog-shares-volume',
  scope: 'node',
  effects: ['costs'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'commit log and data on the same volume',
  description: joinSentences(
    'Reports a commitlog_directory on the same volume as a data directory.',
    'Foretell knows the volumes only if you list them under `volumes` for the node in foretell.yaml.',
  ),
  rationale: joinSentences(
    'Writes have to wait more often, because compactions and reads on the same volume delay commit log syncs.',
    'The commit log and the data also run out of space together.',
  ),
  remedy: 'Move commitlog_directory to a separate volume. Sharing a volume is less of a problem on a fast SSD.',
  sources: [
    'cassandra.yaml: commitlog_directory (when running on magnetic HDD, this should be a separate spindle)',
    'Apache Cassandra documentation: Hardware choices',
  ],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
data_file_directories: [/data/cassandra]
commitlog_directory: /data/commitlog
#                    ^^^^^^^^^^^^^^^ info[disk/commitlog-shares-volume]: sdb
#- foretell.yaml
nodes:
  db1: { volumes: { /data: sdb } }
`,
  valid: '#- cluster: 1x1',
  *check(node) {
    const { volumes } = node.config
    const commitLog = getRawNodeSetting(node, 'commitlog_directory')
    if (!volumes || commitLog.kind !== 'known') return
    const volume = findVolume(commitLog.value, volumes)
    if (volume === undefined) return
    const dataDirectory = listDataDirectories(node).find(directory => findVolume(directory, volumes) === volume)
    if (dataDirectory === undefined) return
    yield {
      span: commitLog.span ?? node.span,
      headline: text`The commit log and the data directory ${dataDirectory} share volume ${volume}`,
      detail: text`When compactions keep the volume busy, writes on ${nameNode(node)} will wait for the commit log.`,
      help: 'Move the commit log, with its existing files, to a separate volume while the node is stopped',
      entities: [nodeSettingEntity(node, 'commitlog_directory')],
      relatedEntities: [node],
    }
  },
})

/** Finds the volume of a path, from the longest configured folder that contains it. */
function findVolume(path: string, volumes: Readonly<Record<string, string>>): string | undefined {
  let longestMatch: string | undefined
  for (const folder of Object.keys(volumes)) {
    const base = trimEndChars(folder, '/')
    if (
      (path === folder || path === base || path.startsWith(`${base}/`)) &&
      (longestMatch === undefined || folder.length > longestMatch.length)
    )
      longestMatch = folder
  }
  return longestMatch === undefined ? undefined : volumes[longestMatch]
}

function listDataDirectories(node: Node): readonly string[] {
  const value = findYamlEntry(node.yaml?.root, 'data_file_directories')?.value
  if (value?.kind === 'sequence')
    return value.items.flatMap(item => (item?.kind === 'scalar' && !item.placeholder ? [item.text] : []))
  const single = knownValue(getRawNodeSetting(node, 'data_file_directories'))
  return single === undefined ? [] : [single]
}
