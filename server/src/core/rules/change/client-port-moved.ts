/** Clients dial the port that they have been told. */

import { sentences } from '../../format/say.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'
import { placeOfSetting, restoredSetting } from './change-words.ts'

const name = 'native_transport_port'

export default rule({
  id: 'change/client-port-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'another port for clients',
  why: 'Contact points of clients, firewalls and load balancers have the old port. Drivers that learned the ports of nodes lose each one as it restarts.',
  remedy: 'Open the new port everywhere and tell the clients both, then restart one node after another.',
  sources: ['cassandra.yaml: native_transport_port', 'Measured: restarts of nodes, 3.11.19, 4.1.10 and 5.0.9'],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
native_transport_port: 9142
#                      ^^^^ warning[change/client-port-moved]: 9042
`,
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
native_transport_port: 9042
`,
  *check({ nodes }) {
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [was, is] = [before, after].map(node => knownValue(numberSetting(node, name)))
      if (was === undefined || is === undefined || was === is) continue
      yield {
        at: placeOfSetting(after, name),
        message: sentences(
          `Clients find ${sayNode(after)} at port ${is} instead of ${was} from its restart on.`,
          'Change their contact points, firewalls and load balancers first.',
        ),
        about: [settingOf(after, name)],
        concerns: [after],
        fixes: () => restoredSetting(before, after, name),
      }
    }
  },
})
