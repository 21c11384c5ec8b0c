/**
 * Reports a multi-datacenter cluster that uses PropertyFileSnitch or RackInferringSnitch.
 *
 * One file per node is easier to keep correct than one file that describes every node.
 */

import { joinSentences, msg } from '../../format/message-template.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'snitch/not-gossiping',
  scope: 'cluster',
  effects: ['costs'],
  certainty: 'advice',
  versions: 'all',
  title: 'several datacenters under a snitch that does not gossip',
  rationale: joinSentences(
    'With PropertyFileSnitch every node needs a file that places all the others;',
    'with RackInferringSnitch the addresses must spell the places.',
    'A node that is added or moved has to be told to all.',
  ),
  remedy: 'Use GossipingPropertyFileSnitch: each node says its own place. Keep the same names when changing over.',
  sources: [
    'Cassandra: GossipingPropertyFileSnitch',
    'Apache Cassandra documentation, Snitch: "This should be your go-to snitch for production use."',
  ],
  supersededBy: [{ rule: 'snitch/simple-in-multi-datacenter', sharing: 'cluster' }],
  invalid: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
endpoint_snitch: PropertyFileSnitch
#                ^^^^^^^^^^^^^^^^^^ info[snitch/not-gossiping]
#- dc1/db1/cassandra-topology.properties
10.20.1.11=dc1:r1
10.20.2.11=dc2:r1
#- dc2/db2/cassandra-topology.properties
10.20.1.11=dc1:r1
10.20.2.11=dc2:r1
`,
  valid: '#- cluster: 2x1',
  *check(cluster) {
    if (cluster.datacenters.length < 2) return
    const nodes = cluster.nodes.filter(node =>
      /^(?:PropertyFileSnitch|RackInferringSnitch)$/.test(knownValue(node.snitch) ?? ''),
    )
    const first = nodes[0]
    if (!first) return
    yield {
      span: (first.snitch.kind === 'known' ? first.snitch.span : undefined) ?? first.span,
      message:
        knownValue(first.snitch) === 'PropertyFileSnitch'
          ? joinSentences(
              msg`With PropertyFileSnitch every node needs a file about all ${cluster.nodes.length} nodes.`,
              'With GossipingPropertyFileSnitch each node says its own. Keep the same names when you change.',
            )
          : joinSentences(
              'RackInferringSnitch takes datacenter and rack from the second and third number of the address.',
              'With GossipingPropertyFileSnitch each node says its own. Keep the same names when you change.',
            ),
      entities: [cluster],
    }
  },
})
