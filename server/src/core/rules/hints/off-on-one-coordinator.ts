import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { datacenterEntity, nodeSettingEntity } from '../../model/entity.ts'
import { getHintDisabledDatacenters } from '../../model/node/hint-settings.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/off-on-one-coordinator',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'only some nodes store hints for a datacenter',
  description: joinSentences(
    'Reports a datacenter that is in hinted_handoff_disabled_datacenters on some nodes but not on others.',
    'Nodes inside that datacenter are not compared.',
  ),
  rationale: joinSentences(
    'Some coordinators store no hints for the datacenter.',
    'After an outage, the datacenter lacks their writes until you run a repair.',
    'This is hard to notice, because the other coordinators deliver their hints.',
  ),
  remedy: 'List the same datacenters in hinted_handoff_disabled_datacenters on every node.',
  sources: ['Cassandra: StorageProxy.shouldHint', 'cassandra.yaml: hinted_handoff_disabled_datacenters'],
  invalid: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
hinted_handoff_disabled_datacenters: [dc2]
#                                     ^^^ warning[hints/off-on-one-coordinator]: db1
`,
  valid: {
    replace: '#- cluster: 2x3\n#- dc1/db1/cassandra.yaml (patch)',
    with: '#- cluster: 2x1\n#- */*/cassandra.yaml (patch)',
  },
  *check(cluster) {
    for (const { name } of cluster.datacenters) {
      // The datacenter's own nodes may legitimately keep hints enabled for it.
      const coordinators = cluster.nodes.filter(
        ({ yaml, location }) => yaml && location.datacenter.kind === 'known' && location.datacenter.value !== name,
      )
      const disabledOn = coordinators.filter(node =>
        getHintDisabledDatacenters(node).some(({ value }) => value === name),
      )
      const [first] = disabledOn
      if (!first || disabledOn.length === coordinators.length) continue
      const span = getHintDisabledDatacenters(first).find(({ value }) => value === name)!.span
      yield {
        span,
        headline: text`[Node|Nodes] ${disabledOn} [stores|store] no hints for datacenter ${name}, but the other coordinators do`,
        detail: `After an outage, ${name} will need a repair to get the writes that went through ${disabledOn.length === 1 ? 'this node' : 'these nodes'}.`,
        help: 'Use the same hinted_handoff_disabled_datacenters on every node',
        entities: [datacenterEntity(cluster, name)],
        relatedEntities: disabledOn
          .slice(0, 50)
          .flatMap(node => [node, nodeSettingEntity(node, 'hinted_handoff_disabled_datacenters')]),
      }
    }
  },
})
