/** Reports a changed data, commit log or hints directory. The node no longer finds the files in the old directory. */

import { findStorageChange } from '../../changes/deployment/storage-changes.ts'
import { listAbandonedDirectories } from '../../changes/setting-actions.ts'
import { isWithheld } from '../../changes/setting-changes.ts'
import { bulletList, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-advice.ts'

export default defineRule({
  id: 'change/directory-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'changed data, commit log or hints directory',
  description:
    'Reports an edit that replaces or removes a path in data_file_directories, commitlog_directory or ' +
    'hints_directory.',
  rationale: joinParagraphs(
    'The node will not find its files, because Cassandra does not move them. The effect depends on the directory:',
    bulletList(
      'Data directory: the node behaves like a new, empty node. It will not start if another running node already ' +
        'knows its address. If no running node knows the address, it may start without its data.',
      'Commit log directory: writes that were not flushed are lost, unless the node was shut down cleanly.',
      'Hints directory: the stored hints are never delivered.',
    ),
  ),
  remedy: joinParagraphs(
    'Work on one node at a time:',
    numberedList('Run `nodetool drain`.', 'Stop the node.', 'Move the files to the new directory.', 'Start the node.'),
  ),
  errorMessages: ['A node with address … already exists, cancelling join'],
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
  fixed: { replace: '/mnt/log', with: '/var/lib/cassandra/commitlog' },
  *check({ nodes }) {
    for (const pair of nodes)
      for (const name of Object.keys(consequences)) {
        const abandoned = listAbandonedDirectories(pair, name)
        // `change/storage-replaced` reports a new volume.
        if (abandoned.length === 0 || findStorageChange(pair)) continue

        const place = isWithheld(pair, name) ? 'its old directory' : abandoned
        yield {
          span: getSettingSpan(pair.after, name),
          headline: text`${describeNodeCapitalized(pair.after)} will no longer use the files in ${place} (${name})`,
          detail: consequences[name],
          help: 'Run `nodetool drain`, stop the node, and move the files to the new directory before you start it',
          entities: [nodeSettingEntity(pair.after, name)],
          relatedEntities: [pair.after],
          fixes: () => createSettingRevertFixes(pair.before, pair.after, name),
        }
      }
  },
})

const consequences: Readonly<Record<string, string>> = {
  data_file_directories: joinSentences(
    'The data there will be missing.',
    'If no data remains, the node will not start when a running node knows its address.',
  ),
  commitlog_directory: 'Without a clean shutdown, writes that are only in the old commit log will be lost.',
  hints_directory: 'The hints stored there will never be delivered.',
}
