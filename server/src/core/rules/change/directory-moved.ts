/** Reports a changed data, commit log or hints directory. The node no longer finds the files in the old directory. */
import type { Pair } from '../../changes/match-by-keys.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { trimEndChars } from '../../strings/trim.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-messages.ts'

export default defineRule({
  id: 'change/directory-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'directory of data, commit log or hints that is another one',
  rationale:
    'Without its data directory a node starts as a new, empty one. Rows that only the old commit log holds are lost after anything but a clean stop, and hints in the old directory are never sent.',
  remedy:
    'Run `nodetool drain`, stop the node, move the files to the new directory, then start it; one node at a time.',
  sources: [
    'cassandra.yaml: data_file_directories, commitlog_directory, hints_directory',
    'Measured: restarts of nodes with data, 3.11.19, 4.1.10 and 5.0.9',
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
commitlog_directory: /var/lib/cassandra/commitlog
#- edit
#- dc1/db3/cassandra.yaml (patch)
commitlog_directory: /mnt/log
#                    ^^^^^^^^ 💡 warning[change/directory-moved]: commitlog
`,
  valid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
data_file_directories: [/srv/a]
#- edit
#- dc1/db3/cassandra.yaml (patch)
data_file_directories: [/srv/a, /srv/b]
`,
  *check({ nodes }) {
    for (const pair of nodes)
      for (const name of Object.keys(consequences)) {
        const abandoned = listAbandonedDirectories(pair, name)
        if (abandoned.length === 0) continue
        yield {
          span: getSettingSpan(pair.after, name),
          message: joinSentences(
            msg`${describeNodeCapitalized(pair.after)} no longer looks into ${abandoned} (${name}): ${consequences[name]!}.`,
            'Run `nodetool drain`, stop it, move the files, then start it.',
          ),
          entities: [nodeSettingEntity(pair.after, name)],
          relatedEntities: [pair.after],
          fixes: () => createSettingRevertFixes(pair.before, pair.after, name),
        }
      }
  },
})

const consequences: Readonly<Record<string, string>> = {
  data_file_directories: 'unless its data are moved it starts empty, as a new node',
  commitlog_directory: 'after anything but a clean stop, what only the old commit log holds is lost',
  hints_directory: 'hints that it keeps for others there are never sent',
}

/**
 * Lists the directories of the old revision that the new revision no longer uses. Empty unless the setting is known in
 * both.
 */
function listAbandonedDirectories({ before, after }: Pair<Node>, name: string): readonly string[] {
  const [oldFact, newFact] = [getSetting(before, name), getSetting(after, name)]
  if (oldFact.kind !== 'known' || newFact.kind !== 'known') return []
  const newPaths = new Set([newFact.value].flat().map(normalizePath))
  return [oldFact.value]
    .flat()
    .map(normalizePath)
    .filter(path => !newPaths.has(path))
}

const normalizePath = (path: unknown) => trimEndChars(String(path), '/')
