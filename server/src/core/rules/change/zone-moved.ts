import { listOverriddenNodes } from '../../changes/deployment/operator-changes.ts'
import { findZoneChange } from '../../changes/deployment/zone-changes.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { namePlan, text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/zone-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'rack that moves to another availability zone',
  description: 'Reports an edit of a node affinity or node selector that confines existing pods to another zone.',
  rationale: joinSentences(
    'Most volumes are bound to one zone or one worker.',
    'A pod that is recreated must then run both there and in the new zone, so it stays Pending and its node is down.',
  ),
  remedy: joinParagraphs(
    'Restore the old zone. To change zones, add a datacenter in the new ones and move the data there.',
    'If the volumes are available in both zones, suppress the finding.',
  ),
  errorMessages: ['node(s) had volume node affinity conflict'],
  sources: ['Kubernetes: VolumeBinding scheduler plugin', 'cass-operator: calculateNodeAffinity'],
  invalid: `
#- datacenter.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: orders
  serverType: cassandra
  serverVersion: 5.0.4
  size: 3
  racks:
    - { name: r1, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-a } }
    - { name: r2, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-a } }
    - { name: r3, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-c } }
#- edit
#- datacenter.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: orders
  serverType: cassandra
  serverVersion: 5.0.4
  size: 3
  racks:
    - { name: r1, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-a } }
    - { name: r2, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-b } }
#                                                                    ^^^^^^ warning[change/zone-moved]: from zone zone-a to zone-b
    - { name: r3, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-c } }
`,
  valid: `
#- datacenter.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: orders
  serverType: cassandra
  serverVersion: 5.0.4
  size: 3
  racks:
    - { name: r1, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-a } }
#- edit
#- datacenter.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: orders
  serverType: cassandra
  serverVersion: 5.0.4
  size: 3
  racks:
    - { name: r1, nodeAffinityLabels: { failure-domain.beta.kubernetes.io/zone: zone-a } }
`,
  *check(change) {
    const overridden = listOverriddenNodes(change)
    const moves = change.nodes.flatMap(pair => {
      const zone = overridden.has(pair.after) ? undefined : findZoneChange(pair)
      return zone ? { node: pair.after, zone } : []
    })
    for (const [owner, group] of groupBy(moves, ({ node }) => nameOwner(node))) {
      const { node, zone } = group[0]!
      yield {
        span: zone.span,
        headline: `${owner} moves from zone ${zone.before} to ${zone.after}, where zonal volumes cannot follow`,
        detail: msg`If the volumes are bound to ${zone.before}, a recreated pod will stay Pending, and its node will be down.`,
        help: text`Restore the old zone, and move the data to a new datacenter with ${namePlan('add-datacenter')}`,
        entities: [node],
        relatedEntities: [change.after],
      }
    }
  },
})

function nameOwner({ deployed, location }: Node): string {
  if (deployed?.pod) return `${deployed.pod.workloadKind} ${deployed.pod.workloadName}`
  return `Rack ${knownValue(location.datacenter)}/${knownValue(location.rack)}`
}
