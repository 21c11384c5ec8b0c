/** The check needs all other findings of the edit, so it runs after them (change-review/ways-back). */

import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/new-difference',
  scope: 'change',
  effects: ['informs'],
  certainty: 'advice',
  title: 'new value of a line on which the nodes differ',
  description: joinParagraphs(
    'Reports an edit that gives some nodes a value that no node of their datacenter had, in one of these lines:',
    bulletList('a setting, a JVM option or the WireGuard MTU, if the nodes differed in it already', 'the heap size'),
    joinSentences(
      'It leaves out lines that must differ between nodes, such as addresses and tokens, and values that may be secret.',
      'An edit that has another finding does not get this one too.',
    ),
  ),
  rationale: joinSentences(
    'Where machines differ on purpose, the other nodes do not show that 256 has become 25.',
    'Only the committed value does.',
  ),
  remedy: 'Commit the new value if it is intended. Otherwise, restore the old one.',
  sources: ['Foretell: causes'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
concurrent_writes: 256
#- edit
#- dc1/db3/cassandra.yaml (patch)
concurrent_writes: 25
#                  ^^ 💡 info[change/new-difference]: 256
`,
  valid: { replace: 'concurrent_writes: 25\n', with: 'concurrent_writes: 256\n' },
  check: () => [],
})
