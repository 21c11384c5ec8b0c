import { joinParagraphs, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, describeNodeCapitalized, getSettingSpan } from './change-advice.ts'

const settingName = 'native_transport_port'

export default defineRule({
  id: 'change/client-port-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'changed client port (native_transport_port)',
  description: 'Reports a node whose native_transport_port changes.',
  rationale:
    'Clients lose their connection to each node that restarts with the new port. Drivers, firewalls and load ' +
    'balancers still use the old port.',
  remedy: joinParagraphs(
    numberedList(
      'Open the new port in firewalls and load balancers.',
      'Configure the clients for both ports.',
      'Restart the nodes one at a time.',
    ),
  ),
  sources: ['cassandra.yaml: native_transport_port', 'Measured: restarts of nodes, 3.11.19, 4.1.10 and 5.0.9'],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
native_transport_port: 9142
#                      ^^^^ warning[change/client-port-moved]: 9042
`,
  valid: { replace: 'native_transport_port: 9142', with: 'native_transport_port: 9042' },
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [oldPort, newPort] = [before, after].map(node => knownValue(getNumberSetting(node, settingName)))
      if (oldPort === undefined || newPort === undefined || oldPort === newPort) continue
      yield {
        span: getSettingSpan(after, settingName),
        headline: text`${describeNodeCapitalized(after)} will accept clients on port ${newPort} instead of ${oldPort} after its restart`,
        help: 'First open the new port in firewalls and load balancers, and configure the clients for both ports',
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, settingName),
      }
    }
  },
})
