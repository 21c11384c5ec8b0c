/** Hints are kept for a shorter time: repairs are owed earlier. */

import { formatDuration } from '../../format/duration.ts'
import { sentences } from '../../format/say.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { nodeFirst, placeOfSetting, restoredSetting } from './change-words.ts'

const name = 'max_hint_window'

export default rule({
  id: 'change/hint-window-lowered',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'hints that are kept for a shorter time',
  why: 'A node that is down for longer than max_hint_window misses writes until it is repaired.',
  remedy:
    'Repair nodes after shorter outages than before, or keep the longer window. `nodetool setmaxhintwindow` changes it without a restart.',
  sources: ['Cassandra: StorageProxy.shouldHint', 'cassandra.yaml: max_hint_window'],
  yieldsTo: [{ rule: 'hints/outlived-by-outage', sharing: 'setting' }],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
max_hint_window: 30m
#                ^^^ info[change/hint-window-lowered]: 3 h
`,
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
max_hint_window: 180m
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [was, is] = [before, after].map(node => knownValue(numberSetting(node, name)))
      if (was === undefined || is === undefined || is >= was) continue
      yield {
        at: placeOfSetting(after, name),
        message: sentences(
          `${nodeFirst(after)} keeps hints for ${formatDuration(is)} instead of ${formatDuration(was)}:`,
          'nodes that were down for longer have to be repaired.',
        ),
        about: [settingOf(after, name)],
        concerns: [after],
        fixes: () => restoredSetting(before, after, name),
      }
    }
  },
})
