import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { fileEntity, settingEntity } from '../../model/entity.ts'
import { locationSourceBySnitch } from '../../model/node/location.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'snitch/rackdc-value-ignored',
  scope: 'node',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'line in cassandra-rackdc.properties that has no effect',
  description: joinSentences(
    'Reports a key in cassandra-rackdc.properties that the snitch does not read.',
    'Also reports a prefer_local value that is neither `true` nor `false`.',
  ),
  rationale: joinParagraphs(
    'Cassandra ignores these mistakes without a warning:',
    bulletList(
      'Only `true` enables prefer_local. It stays disabled with `yes`, `1`, or a space after `true`.',
      'A key that the snitch does not know has no effect.',
    ),
  ),
  remedy: joinSentences(
    'Set `prefer_local=true` or `prefer_local=false`, without trailing spaces. Remove keys that belong to other',
    'snitches.',
  ),
  sources: ['Cassandra: SnitchProperties', 'Java: Boolean.parseBoolean'],
  supersededBy: [{ rule: 'snitch/missing-dc-or-rack', sharing: 'file' }],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r3
prefer_local=yes
#            ^^^ 💡 warning[snitch/rackdc-value-ignored]: false
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r3
zone=a
#^^^ hint[snitch/rackdc-value-ignored]: does not read
`,
  ],
  valid: { replace: 'prefer_local=yes', with: 'prefer_local=true' },
  *check(node) {
    const { rackdc } = node
    const snitch = knownValue(node.snitch)
    if (!rackdc || snitch === undefined || locationSourceBySnitch[snitch] !== 'rackdc') return

    for (const entry of rackdc.entries) {
      if (entry.placeholder || entry.key === 'dc' || entry.key === 'rack') continue
      if (entry.key !== 'prefer_local') {
        if (/^(?:dc|rack)$/i.test(entry.key.replace(/^ï»¿/, '').trim())) continue
        yield {
          span: entry.keySpan,
          effect: 'tidies',
          headline: text`${snitch} does not read the key "${entry.key}"`,
          help: 'Remove the line',
          entities: [settingEntity(rackdc, entry.key)],
          relatedEntities: [node, fileEntity(rackdc.file)],
        }
      } else if (!/^(?:true|false)$/i.test(entry.value)) {
        const intended = /^(?:true|yes|on|1)$/i.test(entry.value.trim()) ? 'true' : 'false'
        yield {
          span: entry.valueSpan,
          effect: 'breaks-later',
          headline: `Cassandra reads "prefer_local=${entry.value}" as false`,
          detail: joinSentences(
            'Only `true` enables the setting.',
            /\s$/.test(entry.value) && 'The value has trailing whitespace.',
          ),
          help: 'Write exactly `true` or `false`, with nothing after it',
          entities: [settingEntity(rackdc, entry.key)],
          relatedEntities: [node, fileEntity(rackdc.file)],
          fixes: () => [
            {
              title: `Set prefer_local to ${intended}`,
              safe: false,
              edits: [{ span: entry.valueSpan, newText: intended }],
            },
          ],
        }
      }
    }
  },
})
