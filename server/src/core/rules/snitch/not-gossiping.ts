/**
 * Reports a multi-datacenter cluster that uses PropertyFileSnitch or RackInferringSnitch.
 *
 * One file per node is easier to keep correct than one file that describes every node.
 */

import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { hasSeveralDatacenters } from '../../model/cluster/cluster-extent.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { changeSnitchHelp } from './container-variables.ts'

export default defineRule({
  id: 'snitch/not-gossiping',
  scope: 'cluster',
  effects: ['costs'],
  certainty: 'advice',
  title: 'hard-to-maintain snitch in a multi-datacenter cluster',
  description: 'Reports PropertyFileSnitch or RackInferringSnitch in a cluster with several datacenters.',
  rationale: joinParagraphs(
    'These snitches make it harder to add or move a node:',
    bulletList(
      'PropertyFileSnitch needs a file on every node that lists all nodes. Each change means updating every node.',
      'RackInferringSnitch needs IP addresses that encode the datacenter and rack.',
    ),
  ),
  remedy: joinSentences(
    'On each node, put its current datacenter and rack names in cassandra-rackdc.properties.',
    'Then switch to GossipingPropertyFileSnitch.',
  ),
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
    if (!hasSeveralDatacenters(cluster)) return
    const nodes = cluster.nodes.filter(node =>
      /^(?:PropertyFileSnitch|RackInferringSnitch)$/.test(knownValue(node.snitch) ?? ''),
    )
    const first = nodes[0]
    if (!first) return
    yield {
      span: (first.snitch.kind === 'known' ? first.snitch.span : undefined) ?? first.span,
      headline:
        knownValue(first.snitch) === 'PropertyFileSnitch'
          ? msg`With PropertyFileSnitch, every node needs a topology file that lists all ${isClusterComplete(cluster) ? cluster.nodes.length : 'the'} nodes`
          : 'RackInferringSnitch takes the datacenter and rack from the second and third octets of the IP address',
      detail: joinSentences(
        'GossipingPropertyFileSnitch is easier to maintain, because each node sets only its own datacenter and rack.',
        'If you switch, keep the same datacenter and rack names.',
      ),
      help: changeSnitchHelp,
      entities: [cluster],
    }
  },
})
