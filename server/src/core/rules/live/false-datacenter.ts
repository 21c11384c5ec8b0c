import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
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
  warnsOfOutage: false,
  title: 'down node that nodetool status shows in the wrong datacenter',
  description: joinParagraphs(
    joinSentences(
      'Reports a down node that appears in the wrong datacenter (typically `UNKNOWN_DC` or `DC1`)',
      'in your saved `nodetool status` output.',
    ),
    'The rule checks only down nodes for which nodetool has no gossip data (`?` in the Load column).',
  ),
  rationale: joinParagraphs(
    'The node where you ran nodetool sends requests to the wrong replicas until the down nodes are up again.',
    joinSentences(
      'After a restart of the whole cluster, it does not know the datacenter of nodes that are still down.',
      'If an old cassandra-topology.properties exists, GossipingPropertyFileSnitch uses its `default=` line instead.',
    ),
  ),
  remedy: joinParagraphs(
    'Start the down nodes, so that they announce their real datacenter.',
    'If every node uses GossipingPropertyFileSnitch, also delete any old cassandra-topology.properties on all nodes.',
    'To see the real datacenter and rack of each node, run `SELECT peer, data_center, rack FROM system.peers`.',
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
        headline: text`Nodetool shows the down [node|nodes] ${members} in datacenter ${name}, which is probably wrong`,
        detail: joinSentences(
          'The node where you ran nodetool may send requests to the wrong replicas.',
          'If all nodes use GossipingPropertyFileSnitch, delete any old cassandra-topology.properties,',
          'because that file can assign a wrong datacenter.',
        ),
        help: 'Start each down node to announce its real datacenter, unless it has been down for longer than gc_grace_seconds',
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
