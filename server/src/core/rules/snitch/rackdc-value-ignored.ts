/** Reports lines of cassandra-rackdc.properties that have no effect. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity, settingEntity } from '../../model/entity.ts'
import { locationSources } from '../../model/node/location.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'snitch/rackdc-value-ignored',
  scope: 'node',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  versions: 'all',
  title: 'line of the rackdc file that has no effect',
  rationale: joinSentences(
    'prefer_local counts as true only when it is exactly the word true: yes, 1 or a trailing blank mean false.',
    'Keys that the snitch does not know are skipped without a word.',
  ),
  remedy: 'Write prefer_local=true or prefer_local=false without blanks, and remove keys of other snitches.',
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
  valid: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r3
prefer_local=true
`,
  *check(node) {
    const { rackdc } = node
    const snitch = knownValue(node.snitch)
    if (!rackdc || snitch === undefined || locationSources[snitch] !== 'rackdc') return
    for (const entry of rackdc.entries) {
      if (entry.placeholder || entry.key === 'dc' || entry.key === 'rack') continue
      if (entry.key !== 'prefer_local') {
        if (/^(?:dc|rack)$/i.test(entry.key.replace(/^ï»¿/, '').trim())) continue
        yield {
          span: entry.keySpan,
          effect: 'tidies',
          message: msg`${snitch} does not read \`${entry.key}\`. Delete the line.`,
          entities: [settingEntity(rackdc, entry.key)],
          relatedEntities: [node, fileEntity(rackdc.file)],
        }
      } else if (!/^(?:true|false)$/i.test(entry.value)) {
        const intended = /^(?:true|yes|on|1)$/i.test(entry.value.trim()) ? 'true' : 'false'
        yield {
          span: entry.valueSpan,
          effect: 'breaks-later',
          message: joinSentences(
            msg`\`prefer_local=${entry.value}\` counts as false: only the word true means true.`,
            /\s$/.test(entry.value) && 'There is a blank behind it.',
          ),
          entities: [settingEntity(rackdc, entry.key)],
          relatedEntities: [node, fileEntity(rackdc.file)],
          fixes: () => [
            { title: `Write ${intended}`, safe: false, edits: [{ span: entry.valueSpan, newText: intended }] },
          ],
        }
      }
    }
  },
})
