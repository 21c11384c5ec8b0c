/** One cluster, one snitch. */

import { say, sentences } from '../../format/say.ts'
import { groupByValue } from '../../model/node/agreement.ts'
import { settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { unlessEntryPointBypassed } from '../yields.ts'

export default rule({
  id: 'snitch/differs',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'nodes of one cluster with different snitches',
  why: sentences(
    'The snitch tells a node in which datacenter and rack every other node is.',
    'Nodes with different snitches may place the same node differently, and then look for its data elsewhere.',
  ),
  remedy: 'Use one snitch on all nodes, usually GossipingPropertyFileSnitch.',
  sources: [
    'Cassandra: PropertyFileSnitch, GossipingPropertyFileSnitch',
    'Apache Cassandra documentation, Snitch: "This should be your go-to snitch for production use."',
  ],
  yieldsTo: [{ rule: 'snitch/simple-in-multi-datacenter', sharing: 'cluster' }, unlessEntryPointBypassed],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
endpoint_snitch: RackInferringSnitch
#                ^^^^^^^^^^^^^^^^^^^ warning[snitch/differs]: GossipingPropertyFileSnitch
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    const [most, ...others] = groupByValue(cluster.nodes, node => node.snitch)
    const pattern = most?.nodes[0]
    for (const other of others) {
      const [odd, ...rest] = other.nodes
      const nodes = other.nodes.map(({ node }) => node)
      yield {
        at: odd!.span ?? odd!.node.span,
        message: sentences(
          say`${nodes} [uses|use] ${other.value}, the other nodes ${most!.value}.`,
          'They may look for the same data in different places. Use one snitch on all nodes.',
        ),
        see: [
          ...(pattern?.span ? [{ at: pattern.span, message: say`${most!.value} here` }] : []),
          ...rest.slice(0, 20).map(({ node, span }) => ({ at: span ?? node.span, message: say`${node} too` })),
        ],
        about: [settingOf(odd!.node, 'endpoint_snitch')],
        concerns: [cluster, ...nodes],
      }
    }
  },
})
