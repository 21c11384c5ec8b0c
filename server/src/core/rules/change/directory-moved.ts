/** A node finds its files where its settings say, and nowhere else. */
import type { Pair } from '../../changes/pair-up.ts'
import { say, sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { setting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { withoutEnding } from '../../strings/text-ends.ts'
import { rule } from '../rule.ts'
import { nodeFirst, placeOfSetting, restoredSetting } from './change-words.ts'

export default rule({
  id: 'change/directory-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'directory of data, commit log or hints that is another one',
  why: 'Without its data directory a node starts as a new, empty one. Rows that only the old commit log holds are lost after anything but a clean stop, and hints in the old directory are never sent.',
  remedy:
    'Run `nodetool drain`, stop the node, move the files to the new directory, then start it; one node at a time.',
  sources: [
    'cassandra.yaml: data_file_directories, commitlog_directory, hints_directory',
    'Measured: restarts of nodes with data, 3.11.19, 4.1.10 and 5.0.9',
  ],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
commitlog_directory: /var/lib/cassandra/commitlog
#- edit
#- dc1/db3/cassandra.yaml (patch)
commitlog_directory: /mnt/log
#                    ^^^^^^^^ 💡 warning[change/directory-moved]: commitlog
`,
  good: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
data_file_directories: [/srv/a]
#- edit
#- dc1/db3/cassandra.yaml (patch)
data_file_directories: [/srv/a, /srv/b]
`,
  *check({ nodes }) {
    for (const pair of nodes)
      for (const name of Object.keys(effects)) {
        const left = directoriesLeft(pair, name)
        if (left.length === 0) continue
        yield {
          at: placeOfSetting(pair.after, name),
          message: sentences(
            say`${nodeFirst(pair.after)} no longer looks into ${left} (${name}): ${effects[name]!}.`,
            'Run `nodetool drain`, stop it, move the files, then start it.',
          ),
          about: [settingOf(pair.after, name)],
          concerns: [pair.after],
          fixes: () => restoredSetting(pair.before, pair.after, name),
        }
      }
  },
})

const effects: Readonly<Record<string, string>> = {
  data_file_directories: 'unless its data are moved it starts empty, as a new node',
  commitlog_directory: 'after anything but a clean stop, what only the old commit log holds is lost',
  hints_directory: 'hints that it keeps for others there are never sent',
}

/** Directories that both revisions state, without those that are still looked into. */
function directoriesLeft({ before, after }: Pair<Node>, name: string): readonly string[] {
  const [was, is] = [setting(before, name), setting(after, name)]
  if (was.kind !== 'known' || is.kind !== 'known') return []
  const now = new Set([is.value].flat().map(plain))
  return [was.value]
    .flat()
    .map(plain)
    .filter(path => !now.has(path))
}

const plain = (path: unknown) => withoutEnding(String(path), '/')
