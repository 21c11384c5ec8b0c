/** Reports an operator resource that is renamed or deleted. The operator deletes the volumes of a deleted resource. */
import type { ClusterEdit } from '../../changes/comparison.ts'
import { listOperatorChanges, type OperatorChange } from '../../changes/deployment/operator-changes.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { defineRule, type Violation } from '../rule.ts'
import { locateOperatorChange } from './operator-messages.ts'

const decommissionAnnotation = 'cassandra.datastax.com/decommission-on-delete'
const deleteClaimsAnnotation = 'cassandra.datastax.com/delete-pvc'

export default defineRule({
  id: 'change/operator-deletes-data',
  scope: 'change',
  effects: ['loses-data', 'breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'renamed or deleted operator resource',
  description: joinSentences(
    'Reports a K8ssandraCluster or CassandraDatacenter that is renamed, moved to another namespace or deleted from',
    'the files.',
    'A new name or namespace is an error.',
    'A deletion is a warning.',
  ),
  rationale: joinSentences(
    'Kubernetes cannot rename a resource.',
    'A new name creates a second resource, and tools such as Argo CD, Flux and Helm can delete the old one.',
    'The operator then deletes the old pods and, by default, their PersistentVolumeClaims.',
    'By default, the operator does not decommission the nodes of a deleted CassandraDatacenter.',
  ),
  remedy: joinSentences(
    'If you changed the name or namespace, restore it.',
    'If you want to remove one CassandraDatacenter from a cluster, first move its clients to another datacenter',
    'and run a full repair. Next, remove the datacenter from the replication of every keyspace.',
    'Then add the annotation',
    `${code(decommissionAnnotation)} to the resource and apply that change. Delete the resource in a later edit.`,
  ),
  sources: ['cass-operator: ProcessDeletion', 'k8ssandra-operator: checkDeletion'],
  invalid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec: { cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] } }
#- edit
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
#                 ^^^^ error[change/operator-deletes-data]: Restore
spec: { cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] } }
`,
  moreInvalid: [
    `
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
#                 ^^^^ warning[change/operator-deletes-data]: data volumes
spec: { clusterName: orders, serverVersion: 4.1.8, size: 3 }
#- edit
#- removed: east.yaml
`,
  ],
  valid: `
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
#- edit
#- removed: east.yaml
#- datacenters/east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
`,
  check: checkEdit,
  checkOutsideClusters: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  const reported = new Set<string>()
  for (const change of listOperatorChanges(edit)) {
    const { kind, name } = change.datacenter.before
    const resource = `${kind} ${name.value}`
    if (!change.outcome.startsWith('resource-') || reported.has(resource)) continue
    reported.add(resource)
    const isReplaced = change.outcome === 'resource-replaced'
    yield {
      ...locateOperatorChange(edit, change),
      effect: isReplaced ? 'loses-data' : 'breaks-later',
      message: isReplaced
        ? joinSentences(
            `Changing the ${change.key} creates a second resource, which will not get the data of ${resource}.`,
            `Once the old resource is deleted or pruned, ${describeDeletion(change)}.`,
            `Restore the ${change.key} ${code(change.before!)}.`,
          )
        : joinSentences(
            `${resource} is no longer in the files. Once it is deleted or pruned, ${describeDeletion(change)}.`,
            edit.after && kind === 'CassandraDatacenter' ? describeDatacenterRemoval(change) : 'Take a backup first.',
          ),
    }
  }
}

function describeDeletion({ datacenter: { before } }: OperatorChange): string {
  const keepsClaims = before.annotations.get(deleteClaimsAnnotation)?.value === 'false'
  return `the operator will delete its pods${keepsClaims ? '' : ' and their data volumes'}`
}

function describeDatacenterRemoval({ datacenter: { before } }: OperatorChange): string {
  return joinSentences(
    !before.annotations.has(decommissionAnnotation) &&
      `Its nodes will stay in the ring as down, unless you first apply the annotation ${code(decommissionAnnotation)}.`,
    `Before you delete it, run a full repair and remove datacenter ${before.datacenter} from every keyspace.`,
  )
}
