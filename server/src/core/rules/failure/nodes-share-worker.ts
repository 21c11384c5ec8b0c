import { groupBy } from '../../collections/group-by.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import {
  describeOtherRequests,
  hasAssumedLevel,
  listFailingRequests,
  listTolerantRequests,
} from './node-group-failures.ts'

export default defineRule({
  id: 'failure/nodes-share-worker',
  scope: 'datacenter',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'nodes that may share a Kubernetes worker',
  description: joinParagraphs(
    joinSentences(
      'Reports `allowMultipleNodesPerWorker: true` in cass-operator, and `softPodAntiAffinity: true` in K8ssandra.',
      'It is a warning if the loss of one worker could fail requests at a consistency level that you have declared.',
    ),
    joinSentences(
      'The rule does not apply if the expected requests survive the loss of all nodes that can share a worker,',
      'as with one zone for each rack, or if you have added a required pod anti-affinity or spread constraint.',
    ),
  ),
  rationale: joinSentences(
    'The setting removes the anti-affinity that gives each node its own worker.',
    'Several replicas of a row may then fail with one machine.',
  ),
  remedy: joinSentences(
    'Remove the setting before you create the datacenter, and provide a worker for each node.',
    'The operator rejects that edit in a running datacenter, so move the data to a new one.',
  ),
  sources: ['cass-operator: calculatePodAntiAffinity', 'cass-operator: ValidateDatacenterFieldChanges'],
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
  allowMultipleNodesPerWorker: true
#                              ^^^^ info[failure/nodes-share-worker]: one Kubernetes worker
  resources: { requests: { cpu: 2, memory: 8Gi }, limits: { cpu: 2, memory: 8Gi } }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  moreInvalid: [
    `
#- datacenter.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: orders
  serverType: cassandra
  serverVersion: 5.0.4
  size: 3
  allowMultipleNodesPerWorker: true
#                              ^^^^ warning[failure/nodes-share-worker]: LOCAL_QUORUM
  resources: { requests: { cpu: 2, memory: 8Gi }, limits: { cpu: 2, memory: 8Gi } }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
  ],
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
  allowMultipleNodesPerWorker: true
  resources: { requests: { cpu: 2, memory: 8Gi }, limits: { cpu: 2, memory: 8Gi } }
  racks:
    - { name: r1, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-a } }
    - { name: r2, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-b } }
    - { name: r3, nodeAffinityLabels: { topology.kubernetes.io/zone: zone-c } }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check({ cluster, name, nodes, racks }) {
    const sharing = nodes.filter(({ deployed }) => deployed?.workerSharing)
    const pools = [...groupBy(sharing, ({ deployed }) => deployed!.workerSharing!.pool).values()].filter(
      pool => pool.length > 1,
    )
    if (pools.length === 0) return
    const requests = listTolerantRequests(cluster).filter(({ client }) => client === name)
    const failing = pools.flatMap(pool => listFailingRequests(cluster, pool, requests))
    const [first] = failing
    const isOnePoolPerRack =
      racks.length > 1 && pools.every(pool => racks.some(rack => pool.every(node => rack.nodes.includes(node))))
    if (!first && (requests.length > 0 || isOnePoolPerRack)) return
    const { setting } = pools[0]![0]!.deployed!.workerSharing!
    yield {
      span: setting.span,
      effect: first && !hasAssumedLevel(first) ? 'breaks-later' : 'informs',
      headline: `Several nodes of datacenter ${name} may share one Kubernetes worker`,
      detail: joinSentences(
        first !== undefined && `The loss of that worker may fail ${first.level} on keyspace ${first.keyspace}.`,
        describeOtherRequests(failing),
        'The operator rejects a change of this setting in a running datacenter.',
      ),
      help: `For production, create the datacenter without ${code(setting.value)}, with a worker for each node`,
    }
  },
})
