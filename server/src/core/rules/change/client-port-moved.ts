/** Reports a change of `native_transport_port`, after which clients that use the old port cannot connect. */

import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { describeNode } from '../node-messages.ts'
import { defineRule } from '../rule.ts'
import { createSettingRevertFixes, getSettingSpan } from './change-messages.ts'

const settingName = 'native_transport_port'

export default defineRule({
  id: 'change/client-port-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'another port for clients',
  rationale:
    'Contact points of clients, firewalls and load balancers have the old port. Drivers that learned the ports of nodes lose each one as it restarts.',
  remedy: 'Open the new port everywhere and tell the clients both, then restart one node after another.',
  sources: ['cassandra.yaml: native_transport_port', 'Measured: restarts of nodes, 3.11.19, 4.1.10 and 5.0.9'],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
native_transport_port: 9142
#                      ^^^^ warning[change/client-port-moved]: 9042
`,
  valid: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
native_transport_port: 9042
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [oldPort, newPort] = [before, after].map(node => knownValue(getNumberSetting(node, settingName)))
      if (oldPort === undefined || newPort === undefined || oldPort === newPort) continue
      yield {
        span: getSettingSpan(after, settingName),
        message: joinSentences(
          `Clients find ${describeNode(after)} at port ${newPort} instead of ${oldPort} from its restart on.`,
          'Change their contact points, firewalls and load balancers first.',
        ),
        entities: [nodeSettingEntity(after, settingName)],
        relatedEntities: [after],
        fixes: () => createSettingRevertFixes(before, after, settingName),
      }
    }
  },
})
