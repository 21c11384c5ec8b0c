import { joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { datacenterEntity, nodeSettingEntity } from '../../model/entity.ts'
import { getHintDisabledDatacenters } from '../../model/node/hint-settings.ts'
import { findIntendedName } from '../../strings/closest-name.ts'
import { defineRule } from '../rule.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'

export default defineRule({
  id: 'hints/unknown-datacenter',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'hints disabled for an unknown datacenter',
  description: 'Reports a name in hinted_handoff_disabled_datacenters that matches no datacenter of the cluster.',
  rationale: joinSentences(
    'If the name of a datacenter is misspelled, hints stay enabled for that datacenter.',
    'Cassandra does not check the names in hinted_handoff_disabled_datacenters.',
  ),
  remedy: 'Use the exact name of the datacenter. Names are case-sensitive.',
  sources: ['Cassandra: StorageProxy.shouldHint', 'Cassandra: DatabaseDescriptor.hintedHandoffDisabledDCs'],
  supersededBy: supersededByLocationName,
  invalid: `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
hinted_handoff_disabled_datacenters:
  - DC2
#   ^^^ 💡 warning[hints/unknown-datacenter]: dc2
`,
  valid: '#- cluster: 2x2',
  fixed: { replace: '- DC2', with: '- dc2' },
  *check(cluster) {
    if (!isClusterComplete(cluster)) return
    const datacenterNames = new Set<string>(cluster.datacenters.map(datacenter => datacenter.name))
    const checkedFiles = new Set<unknown>()
    for (const node of cluster.nodes) {
      if (checkedFiles.has(node.yaml)) continue
      checkedFiles.add(node.yaml)
      for (const { value, span } of getHintDisabledDatacenters(node)) {
        if (datacenterNames.has(value)) continue
        const suggestion = findIntendedName(value, [...datacenterNames])
        yield {
          span,
          headline: `There is no datacenter "${value}", so this entry in hinted_handoff_disabled_datacenters has no effect`,
          help: `Correct the name or remove it (known datacenters: ${formatList([...datacenterNames], 5)})`,
          entities: [datacenterEntity(cluster, value)],
          relatedEntities: [nodeSettingEntity(node, 'hinted_handoff_disabled_datacenters')],
          fixes: () =>
            suggestion === undefined
              ? []
              : [{ title: `Replace with ${suggestion}`, safe: false, edits: [{ span, newText: suggestion }] }],
        }
      }
    }
  },
})
