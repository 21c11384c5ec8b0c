import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { describeOtherRequests, listFailingRequests, listTolerantRequests } from './node-group-failures.ts'

export default defineRule({
  id: 'failure/lost-with-one-zone',
  scope: 'datacenter',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'requests that fail when one availability zone is down',
  description: joinParagraphs(
    'Reports a datacenter that spans several availability zones, if the loss of one zone fails the expected requests.',
    joinSentences(
      "A node's zone comes from its required node affinity or node selector, or from `zone` in foretell.yaml.",
      'Requests that fail when a single node is down are left to failure/lost-with-one-node.',
    ),
  ),
  rationale: joinSentences(
    'Cassandra spreads replicas over racks, and knows nothing about zones.',
    'If two racks share a zone, or a rack spans zones, one zone may hold most replicas of a row.',
  ),
  remedy: joinParagraphs(
    'Use as many zones as the replication factor, with one rack in each.',
    joinSentences(
      'Do not edit the zone or the rack of a node that has data: a zonal volume cannot follow its pod to another zone.',
      'Add a new datacenter with the right layout, and move the data there.',
    ),
  ),
  sources: ['Cassandra: NetworkTopologyStrategy', 'cass-operator: calculateNodeAffinity'],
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
#                                                                    ^^^^^^ warning[failure/lost-with-one-zone]: zone-a
    - { name: r3, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-b } }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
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
    - { name: r2, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-b } }
    - { name: r3, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-c } }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check(datacenter) {
    const { cluster, name } = datacenter
    const zones = [...groupBy(datacenter.nodes, getZone)].flatMap(([zone, nodes]) => (zone ? { zone, nodes } : []))
    if (zones.length < 2) return

    const requests = listTolerantRequests(cluster).filter(
      ({ client, level }) => client === name || !isLocalLevel(level),
    )
    const [first, ...others] = zones.flatMap(({ zone, nodes }) => {
      const down = cluster.nodes.filter(node => getZone(node) === zone)
      const failing = listFailingRequests(cluster, down, requests)
      return failing.length > 0 ? { zone, nodes, failing } : []
    })
    if (!first) return

    const { zone, nodes, failing } = first
    const { level, keyspace, workload } = failing[0]!
    yield {
      span: locateZone(nodes.at(-1)!),
      goal:
        workload && failing.every(other => other.keyspace === keyspace) ? { keyspace: workload.keyspace } : undefined,
      headline: `${level} on keyspace ${keyspace} fails when zone ${zone} is down`,
      detail: joinSentences(
        describeZone(datacenter, nodes),
        others.length > 0 &&
          msg`Requests also fail without [zone|any of the zones] ${others.map(other => other.zone)}.`,
        describeOtherRequests(failing),
        'If nodes have data, the way to other zones is a new datacenter.',
      ),
      help: text`Use as many zones as the RF, one for each rack${ifDeployed(', but never change the zone or rack of a node that has data')}`,
    }
  },
})

const getZone = (node: Node): string | undefined => knownValue(node.zone)

const locateZone = ({ zone, span }: Node): Span => (zone.kind === 'known' && zone.span) || span

function describeZone({ name, nodes: all }: Datacenter, nodes: readonly Node[]): string {
  const racks = unique(nodes.flatMap(({ location }) => knownValue(location.rack) ?? []))
  const inRacks = racks.length > 0 && msg`, in [rack|racks] ${racks}`
  return `The zone has ${nodes.length} of the ${all.length} nodes of datacenter ${name}${inRacks || ''}.`
}
