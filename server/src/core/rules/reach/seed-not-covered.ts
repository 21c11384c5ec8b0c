import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { listUncoveredSeeds } from '../../model/cluster/uncovered-seeds.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeInterfaces } from '../../model/mesh/mesh-queries.ts'
import { defineRule } from '../rule.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'reach/seed-not-covered',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  title: 'seed or ring member that is unreachable through the tunnel',
  description: joinParagraphs(
    joinSentences(
      'Reports a seed that a node cannot reach through WireGuard.',
      'For example, db1 uses the tunnel address of db2 as a seed, but no [Peer] section on db1 has that address in',
      'AllowedIPs.',
    ),
    'A seed outside the network of the tunnel is a warning, if the node listens on its tunnel address and no hook adds a route.',
    'A member of the ring in saved `nodetool status` output gets a warning too.',
    'This rule is only for hosts that have no files here. For the others, see reach/missing-path.',
  ),
  rationale: joinSentences(
    'A node may fail to start if it cannot reach any seed.',
    'WireGuard sends packets to a seed only if a peer has the seed address in AllowedIPs.',
  ),
  remedy: joinSentences(
    'Add the seed address to AllowedIPs in the [Peer] section that leads to the seed.',
    'Alternatively, remove the address from the seed list.',
  ),
  errorMessages: ['Unable to gossip with any peers'],
  sources: ['Cassandra: SimpleSeedProvider, Gossiper', 'Measured with three nodes: an address outside all AllowedIPs'],
  supersededBy: [supersededByLoopback, { rule: 'reach/missing-path', sharing: 'tunnel' }],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.1.99"
#                                     ^^^^^^^^^^ error[reach/seed-not-covered]: 10.20.1.99
`,
  moreInvalid: [
    `
#- cluster: 1x2
#- mesh: 2
#- removed: dc1/db2
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.12,10.20.2.11"
#                          ^^^^^^^^^^ warning[reach/seed-not-covered]: no other route
`,
  ],
  valid: `
#- cluster: 1x2
#- mesh: 2
`,
  *check(cluster) {
    for (const { node, address, span, noun, isCertain } of listUncoveredSeeds(cluster))
      yield {
        span,
        effect: isCertain && noun === 'seed' ? 'never-works' : 'breaks-later',
        headline: text`Node ${node} cannot reach ${noun} ${address}, because no WireGuard peer allows that address`,
        detail: isCertain ? undefined : 'The node listens on its tunnel address, and its files show no other route.',
        help:
          noun === 'seed'
            ? 'Add the address to the allowed IPs of the peer that leads to the seed, or remove the seed'
            : 'Add its peer before you load this file. `wg show` lists the peers that the host has now',
        related:
          noun !== 'seed'
            ? []
            : [
                {
                  span: getNodeInterfaces(cluster.mesh, node)[0]!.span,
                  message: `the WireGuard interface of node ${node.name}`,
                },
              ],
        entities: [nodeSettingEntity(node, noun === 'seed' ? 'seeds' : address)],
        relatedEntities: [node],
      }
  },
})
