import { isCertainlyBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'seeds/empty-entry',
  scope: 'node',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'empty entry in a seed list',
  description: joinSentences(
    'Reports an empty entry in a seed list, such as the one after the comma in `"10.20.1.11,"`.',
    'A list that is completely empty is not reported by this rule.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Cassandra 3.11 and earlier read an empty entry as 127.0.0.1, so the node tries to use its own host as a seed.',
      'If its broadcast address is 127.0.0.1, the node may start a separate cluster.',
    ),
    'Cassandra 4.0 and later skip the empty entry.',
  ),
  remedy: 'Remove the extra comma from the seed list.',
  sources: ['Cassandra: SimpleSeedProvider', 'Java: InetAddress.getByName("")'],
  supersededBy: [supersededByLoopback, { rule: 'seeds/wrong-separator', sharing: 'setting' }],
  invalid: `
#- cluster: 1x3
#- cassandra: 3.11
#- dc1/*/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,"
#              ^^^^^^^^^^^^^ 💡 warning[seeds/empty-entry]
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,"
#              ^^^^^^^^^^^^^^^^^^^^^^^^ 💡 hint[seeds/empty-entry]: skips
`,
  ],
  valid: '#- cluster: 1x3',
  fixed: { replace: 'seeds: "10.20.1.11,"', with: 'seeds: "10.20.1.11"' },
  *check(node) {
    const { seeds } = node
    if (seeds.kind !== 'known' || !seeds.span) return
    const nonEmpty = seeds.value.filter(seed => seed.value.text !== '')
    if (nonEmpty.length === seeds.value.length || nonEmpty.length === 0) return
    const isBefore40 = isCertainlyBefore(node.version, '4.0')
    if (!isBefore40 && !isVersionCertainlySince(node.version, '4.0')) return
    const span = seeds.span
    yield {
      span,
      effect: isBefore40 ? 'breaks-later' : 'tidies',
      headline: isBefore40
        ? 'Cassandra 3.x resolves the empty entry in the seed list to 127.0.0.1'
        : 'The seed list has an empty entry, which Cassandra skips',
      detail: isBefore40 ? text`As a result, ${nameNode(node)} will try to use its own host as a seed.` : undefined,
      help: 'Remove the empty entry',
      entities: [nodeSettingEntity(node, 'seed_provider')],
      relatedEntities: [node],
      fixes: () => [
        {
          title: 'Remove the empty entry from the seed list',
          safe: true,
          edits: [{ span, newText: `"${nonEmpty.map(seed => seed.value.text).join(',')}"` }],
        },
      ],
    }
  },
})
