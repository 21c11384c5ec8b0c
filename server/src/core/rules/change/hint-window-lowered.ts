import { formatDuration } from '../../format/duration.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-advice.ts'

const settingName = 'max_hint_window'

export default defineRule({
  id: 'change/hint-window-lowered',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  appliesTo: 'multi-node',
  title: 'shortened hint window (max_hint_window)',
  description: 'Reports a node whose max_hint_window is lowered.',
  rationale:
    'If a node is down for longer than max_hint_window, it misses writes and needs a repair. With a lower value, ' +
    'this happens sooner.',
  remedy:
    `Keep the old max_hint_window, or run ${formatRepair({ on: 'any node that was down for longer than the new value', isOneNode: true })}. ` +
    'Since Cassandra 4.0, `nodetool setmaxhintwindow` changes the value without a restart.',
  sources: ['Cassandra: StorageProxy.shouldHint', 'cassandra.yaml: max_hint_window'],
  supersededBy: [
    { rule: 'hints/outlived-by-outage', sharing: 'setting' },
    { rule: 'settings/duration-too-short', sharing: 'setting' },
  ],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
max_hint_window: 30m
#                ^^^ info[change/hint-window-lowered]: 3 hours
`,
  valid: { replace: 'max_hint_window: 30m', with: 'max_hint_window: 180m' },
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [oldWindow, newWindow] = [before, after].map(node => knownValue(getNumberSetting(node, settingName)))
      if (oldWindow === undefined || newWindow === undefined || newWindow >= oldWindow) continue
      yield {
        span: getSettingSpan(after, settingName),
        headline: text`${describeNodeCapitalized(after)} will store hints for ${formatDuration(newWindow)} instead of ${formatDuration(oldWindow)}`,
        help: `Keep the old window, or run ${formatRepair({ on: `any node that was down for longer than ${formatDuration(newWindow)}`, isOneNode: true })}`,
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, settingName),
      }
    }
  },
})
