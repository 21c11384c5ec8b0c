/** Cassandra announces an address at which it does not listen. */

import { say, sentences } from '../../format/say.ts'
import { unheardAddress } from '../../model/mesh/node-faults.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { insertBelow } from '../line-edits.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'reach/nobody-listens',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'broadcast address in the tunnel at which Cassandra does not listen',
  why: sentences(
    'Cassandra listens on listen_address alone, unless listen_on_broadcast_address is true.',
    'The other nodes dial the broadcast address. Where that is the host’s own address in the WireGuard tunnel,',
    'no router in front translates it, and every connection is refused.',
  ),
  remedy: 'Write listen_on_broadcast_address: true, or set listen_address to the address in the tunnel.',
  sources: [
    'Cassandra: InboundSockets.withDefaultBindAddresses',
    'Cassandra: DatabaseDescriptor.shouldListenOnBroadcastAddress',
  ],
  bad: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
listen_address: 172.16.1.11
rpc_address: 172.16.1.11
broadcast_address: 10.20.1.11
#                  ^^^^^^^^^^ 💡 error[reach/nobody-listens]: 172.16.1.11
`,
  good: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
listen_address: 172.16.1.11
rpc_address: 172.16.1.11
broadcast_address: 10.20.1.11
listen_on_broadcast_address: true
`,
  *check(cluster) {
    const nodes = cluster.nodes.filter(node => unheardAddress(node) !== undefined)
    const [first, ...rest] = nodes
    if (!first) return
    const announced = knownValue(first.addresses.broadcast)!
    yield {
      at: placeOf(first.addresses.broadcast) ?? first.span,
      message: sentences(
        say`The other nodes dial ${first} at ${announced},`,
        say`but it listens on ${knownValue(first.addresses.listen)} only: to them it is down.`,
        rest.length > 0 && say`The same holds for ${rest}.`,
        'Add `listen_on_broadcast_address: true`.',
      ),
      see: rest
        .slice(0, 20)
        .map(node => ({ at: placeOf(node.addresses.broadcast) ?? node.span, message: say`${node} too` })),
      about: [cluster],
      concerns: nodes.flatMap(node => [node, settingOf(node, 'listen_on_broadcast_address')]),
      fixes: () => {
        const places = nodes.map(node => placeOf(node.addresses.broadcast))
        const edits = places.flatMap(at => (at ? [insertBelow(at, 'listen_on_broadcast_address: true')] : []))
        return edits.length === nodes.length
          ? [{ title: 'Listen on the broadcast address, too', safe: false, edits }]
          : []
      },
    }
  },
})
