/** Reports down nodes that nodetool shows in a default datacenter, because it has no gossip about them. */

import { groupBy } from '../../collections/group-by.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { lacksGossip, showsDefaultLocation } from '../../model/observed/default-location.ts'
import type { NodeView } from '../../model/observed/observed.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/false-datacenter',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'down node that is shown in the wrong datacenter',
  description: joinSentences(
    'Reports a down node that `nodetool status` shows in the wrong datacenter.',
    'Typical signs are the fallback names: `UNKNOWN_DC`, or `DC1` with rack `r1`.',
    'Another sign is that other saved output shows a different datacenter.',
    'The rule checks only nodes whose load is unknown (`?` in the Load column).',
  ),
  rationale: joinSentences(
    'After a restart of the whole cluster, a node has no gossip information about the nodes that are still down.',
    'If an old cassandra-topology.properties exists,',
    'GossipingPropertyFileSnitch puts the down nodes in the default datacenter from that file.',
    'The running node then chooses the wrong replicas until the down nodes return.',
  ),
  remedy: joinSentences(
    'Start the down nodes. If the cluster uses GossipingPropertyFileSnitch, delete cassandra-topology.properties.',
    '`SELECT peer, data_center, rack FROM system.peers` shows the real locations.',
  ),
  sources: ['Cassandra: PropertyFileSnitch, GossipingPropertyFileSnitch', 'Measured: a cold start of 3.11.19'],
  invalid: `
#- status.txt
Datacenter: DC1
#           ^^^ warning[live/false-datacenter]: 10.20.1.12
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
DN  10.20.1.12  ?       16      0.0%              ...      r1
Datacenter: london
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      rack1
`,
  valid: `
#- status.txt
Datacenter: london
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      rack1
DN  10.20.1.12  ?       16      100.0%            ...      rack2
`,
  *check(cluster) {
    const nodes = listObservedNodes(cluster)
    const records = nodes.flatMap(node => node.observed?.views.map(({ record }) => record) ?? [])
    const realNames = new Set(records.flatMap(record => (lacksGossip(record) ? [] : (record.datacenter?.value ?? []))))
    const misplaced = nodes.flatMap(node => {
      const record = node.observed?.views.find(view => isMisplaced(node, view, realNames))?.record
      return record?.datacenter ? { node, datacenter: record.datacenter } : []
    })
    for (const [name, group] of groupBy(misplaced, ({ datacenter }) => datacenter.value)) {
      const members = group.map(({ node }) => node)
      yield {
        span: group[0]!.datacenter.span,
        message: joinSentences(
          msg`[Node|Nodes] ${members} [is|are] shown in datacenter ${name}, which is probably wrong.`,
          'This output comes from a node that has no gossip information about the nodes that are down.',
          'That node assumes a default datacenter and rack for the down nodes, so it chooses the wrong replicas.',
          'Start the down nodes, and check for a leftover cassandra-topology.properties.',
        ),
        entities: [members[0]!],
        // The nodes are missing from their real datacenters, which are unknown.
        relatedEntities: [...members, ...cluster.datacenters],
      }
    }
  },
})

function isMisplaced({ observed }: Node, view: NodeView, realNames: ReadonlySet<string>): boolean {
  const { record } = view
  const name = record.datacenter?.value
  if (name === undefined || !lacksGossip(record) || realNames.has(name)) return false
  if (showsDefaultLocation(view)) return true
  return observed!.views.some(({ record: other }) => other.datacenter && !lacksGossip(other))
}
