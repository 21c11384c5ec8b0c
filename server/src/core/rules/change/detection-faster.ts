import { computeConvictionSeconds } from '../../analysis/failure/failure-detection.ts'
import { text } from '../../format/text.ts'
import { formatDecimal } from '../../format/text-format.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-advice.ts'

const settingName = 'phi_convict_threshold'

export default defineRule({
  id: 'change/detection-faster',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  title: 'lowered failure detection threshold (phi_convict_threshold)',
  description: 'Reports an edit that lowers phi_convict_threshold, in a cluster of two or more nodes.',
  rationale:
    'A short network interruption may make a whole datacenter look down. With a lower phi_convict_threshold, a node ' +
    'marks an unresponsive node down sooner.',
  remedy:
    'Restore the old phi_convict_threshold, unless you need to detect failures sooner. If your datacenters are far ' +
    'apart, set it to 12.',
  sources: ['Cassandra: FailureDetector', 'cassandra.yaml: phi_convict_threshold'],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
phi_convict_threshold: 6
#                      ^ info[change/detection-faster]: 13.8 s
`,
  valid: { replace: 'phi_convict_threshold: 6', with: 'phi_convict_threshold: 8' },
  *check({ before: cluster, nodes }) {
    if (cluster.nodes.length < 2) return
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [oldPhi, newPhi] = [before, after].map(node => knownValue(getNumberSetting(node, settingName)))
      if (oldPhi === undefined || newPhi === undefined || newPhi >= oldPhi) continue
      const formatDelay = (phi: number) => `${formatDecimal(computeConvictionSeconds(phi))} s`
      yield {
        span: getSettingSpan(after, settingName),
        headline: text`${describeNodeCapitalized(after)} will mark other nodes down after ${formatDelay(newPhi)} instead of ${formatDelay(oldPhi)}`,
        detail: 'That is the time without a heartbeat. A short network problem may then make healthy nodes look down.',
        help: `Restore the old ${settingName}, unless you need to detect failures sooner`,
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, settingName),
      }
    }
  },
})
