/** Reports a lowered `phi_convict_threshold`, which makes a node mark unresponsive nodes down sooner. */
import { computeConvictionSeconds } from '../../analysis/failure/failure-detection.ts'
import { joinSentences } from '../../format/message-template.ts'
import { formatDecimal } from '../../format/text-format.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-messages.ts'

const settingName = 'phi_convict_threshold'

export default defineRule({
  id: 'change/detection-faster',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'nodes that are held for dead sooner',
  rationale:
    'A lower phi_convict_threshold shortens the silence after which others mark a node down. Short losses of a link then take a whole datacenter down and up again.',
  remedy: 'Keep 12 where datacenters are far apart.',
  sources: ['Cassandra: FailureDetector', 'cassandra.yaml: phi_convict_threshold'],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
phi_convict_threshold: 6
#                      ^ info[change/detection-faster]: 13.8 s
`,
  valid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
phi_convict_threshold: 8
`,
  *check({ before: cluster, nodes }) {
    if (cluster.nodes.length < 2) return
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [oldPhi, newPhi] = [before, after].map(node => knownValue(getNumberSetting(node, settingName)))
      if (oldPhi === undefined || newPhi === undefined || newPhi >= oldPhi) continue
      const formatDelay = (phi: number) => `${formatDecimal(computeConvictionSeconds(phi))} s`
      yield {
        span: getSettingSpan(after, settingName),
        message: joinSentences(
          `${describeNodeCapitalized(after)} marks others down after ${formatDelay(newPhi)} of silence instead of ${formatDelay(oldPhi)}.`,
          'A short loss of a link between datacenters may be enough.',
        ),
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, settingName),
      }
    }
  },
})
