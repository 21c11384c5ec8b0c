import { listNewDeletions } from '../../changes/job-changes.ts'
import { mentionPlan } from '../../format/commands.ts'
import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import { fileEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/data-files-deleted',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'new task that deletes the files of a node',
  description: joinSentences(
    'Reports a new Ansible task or container command that deletes a data directory or a commit log,',
    'with `rm` or with `state: absent`. Snapshots and backups are ignored, and conditions are not evaluated.',
  ),
  rationale: joinSentences(
    'A node without its files loses its data and its identity.',
    'A task runs on every host of its play, so it can delete all replicas at once.',
  ),
  remedy: joinTexts(
    text`Remove the task. To empty one node, follow ${mentionPlan('replace-node', '--node NODE')}.`,
    'If the task runs only on new hosts, confirm it with the comment `# foretell: ignore change/data-files-deleted REASON`.',
  ),
  sources: ['cassandra.yaml: data_file_directories, commitlog_directory'],
  invalid: `
#- cluster: 1x3
#- site.yml
- hosts: cassandra
  tasks:
    - ping:
#- edit
#- site.yml
- hosts: cassandra
  tasks:
    - file: { path: /var/lib/cassandra/data, state: absent }
#                   ^^^^^^^^^^^^^^^^^^^^^^^ warning[change/data-files-deleted]: every node
`,
  valid: { replace: '/var/lib/cassandra/data', with: '/var/log/cassandra/old' },
  check: () => [],
  *checkRevisions(comparison) {
    if (listClustersWithNodes(comparison.before).every(isDevelopmentCluster)) return
    for (const span of listNewDeletions(comparison))
      yield {
        span,
        headline: 'This deletes the data files or the commit log of every node that it runs on',
        detail: 'Deleting a data directory also deletes the snapshots in it.',
        help: 'Remove it, or make sure that it never runs on a node that has joined the cluster',
        entities: [fileEntity(span.file)],
      }
  },
})
