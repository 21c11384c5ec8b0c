/** A tunnel between gateways that cannot be spared. */

import { say, sentences } from '../../format/say.ts'
import { usesOf } from '../../simulation/workload-losses.ts'
import { rule } from '../rule.ts'
import { aboutLosses, assumedNote, bySmallest, placeOfUse, sayFrom, sayUse } from '../workload-words.ts'
import { unlessPromised, untilNamesAreRight } from '../yields.ts'
import { sayCutOff } from './loss-words.ts'

/** Example files: one tunnel that carries all traffic between dc1 and dc2. */
const twoGateways = `
#- gw1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.99.0.1/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.2/32, 10.20.2.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- gw2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.99.0.2/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.99.0.1/32, 10.20.1.0/24
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25`

export default rule({
  id: 'failure/lost-with-one-tunnel',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'workload that stops with one tunnel',
  why: 'Between two gateways there is one tunnel, and WireGuard knows no other way: while it is down the datacenters do not reach each other, and levels that need copies on the other side fail although every node is up.',
  remedy: 'Use a level that stays in the datacenter, or give the nodes tunnels of their own (any to any).',
  sources: ['WireGuard: AllowedIPs (cryptokey routing)', 'Cassandra: ConsistencyLevel.blockFor'],
  yieldsTo: [
    ...untilNamesAreRight,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'failure/lost-with-one-node', sharing: 'use' },
    unlessPromised,
  ],
  bad: `
#- cluster: 2x3
${twoGateways}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [dc1] }
#                                                ^^^^^^^^^^^ warning[failure/lost-with-one-tunnel]: gw1/gw2
`,
  alsoBad: [
    // One datacenter on both sides of the tunnel.
    `
#- cluster: 2x3
${twoGateways}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 6};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc1] }
#               ^^^^ info[failure/lost-with-one-tunnel]: LOCAL_QUORUM is assumed
#- dc2/db4/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc2/db5/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc2/db6/cassandra-rackdc.properties
dc=dc1
rack=r3
`,
  ],
  good: `
#- cluster: 2x3
${twoGateways}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
  *check(keyspace) {
    if (!keyspace.cluster?.mesh) return
    for (const uses of bySmallest(usesOf(keyspace), 'tunnel')) {
      const { workload, use, losses: all } = uses[0]!
      const losses = uses.flatMap(each => each.losses[0]!.fatal)
      const tunnels = [...new Set(losses.flatMap(({ units }) => units))]
      const gateways = [
        ...new Set(
          all.filter(({ kind }) => kind === 'gateway').flatMap(({ fatal }) => fatal.flatMap(({ units }) => units)),
        ),
      ]
      yield {
        ...placeOfUse(uses[0]!),
        effect: workload.levelsAssumed ? 'informs' : 'breaks-later',
        message: sentences(
          say`While the tunnel ${tunnels} is down, ${sayUse(keyspace, use)}${sayFrom(uses)} ${sayCutOff(losses[0]!)}`,
          gateways.length > 0 && say`The same happens while ${gateways} [is|are] down.`,
          workload.levelsAssumed ? assumedNote : 'WireGuard does not look for another way.',
        ),
        ...aboutLosses(keyspace, uses, losses),
      }
    }
  },
})
