/** Reports an operator resource that is renamed or deleted. The operator deletes the volumes of a deleted resource. */

import type { ClusterEdit } from '../../changes/comparison.ts'
import { deleteClaimsAnnotation } from '../../changes/deployment/lifecycle-changes.ts'
import { listOperatorChanges, type OperatorChange } from '../../changes/deployment/operator-changes.ts'
import { nameRulePage } from '../../format/commands.ts'
import { code, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { text } from '../../format/text.ts'
import { defineEditRule, type Violation, type ViolationText } from '../rule.ts'
import { locateOperatorChange } from './locate-operator-change.ts'

const decommissionAnnotation = 'cassandra.datastax.com/decommission-on-delete'

export default defineEditRule({
  id: 'change/operator-deletes-data',
  scope: 'change',
  effects: ['loses-data', 'breaks-later'],
  certainty: 'proven',
  title: 'renamed or deleted K8ssandraCluster or CassandraDatacenter',
  description:
    'Reports a K8ssandraCluster or CassandraDatacenter that is renamed, moved to another namespace or deleted from ' +
    'your files. A new name or namespace is an error. A deletion is a warning.',
  rationale: joinParagraphs(
    'When the resource is deleted, the Kubernetes operator deletes its pods and, by default, their data volumes. By ' +
      'default, it does not decommission the nodes of a CassandraDatacenter first.',
    'A rename has the same risk. It creates a second resource, and tools such as Argo CD, Flux and Helm may delete ' +
      'the old one.',
  ),
  remedy: joinParagraphs(
    'If you changed the name or namespace, restore it.',
    'To remove one CassandraDatacenter from a cluster:',
    numberedList(
      'Move its clients to another datacenter.',
      `Run ${formatRepair()}.`,
      'Remove the datacenter from the replication of every keyspace except `system_auth`. From 4.1, Cassandra ' +
        'rejects that change while the datacenter has nodes.',
      `Add the annotation ${code(decommissionAnnotation)} to the resource, and apply that change.`,
      'Delete the resource in a later edit, and wait until its nodes have left the ring.',
      'Remove the datacenter from the replication of `system_auth`.',
    ),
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
      ...(isReplaced
        ? {
            headline: `Changing metadata.${change.key} creates a second resource, without the data of ${resource}`,
            detail: `When you or your deployment tool delete the old resource, the Kubernetes operator will delete ${describeDeletion(change)}.`,
            help: `Restore the ${change.key} ${code(change.before!)}`,
          }
        : describeRemoval(edit, change, resource)),
    }
  }
}

function describeDeletion({ datacenter: { before } }: OperatorChange): string {
  const keepsClaims = before.annotations.get(deleteClaimsAnnotation)?.value === 'false'
  return `its pods${keepsClaims ? '' : ' and their data volumes'}`
}

function describeRemoval(edit: ClusterEdit, change: OperatorChange, resource: string): ViolationText {
  const { before } = change.datacenter
  const headline = `${resource} is no longer in your files, and deleting it deletes ${describeDeletion(change)}`
  const trigger = 'The Kubernetes operator does this when you or your deployment tool delete the resource.'
  if (!edit.after || before.kind !== 'CassandraDatacenter')
    return { headline, detail: trigger, help: 'Take a backup before you delete the resource' }
  return {
    headline,
    detail: joinSentences(
      trigger,
      `Before you delete it, run ${formatRepair()}, and remove datacenter ${before.datacenter} from every keyspace except \`system_auth\`.`,
      !before.annotations.has(decommissionAnnotation) &&
        `Also apply the annotation ${code(decommissionAnnotation)} before the deletion, or its nodes will stay in the ring as down.`,
    ),
    help: text`Before you delete the resource, follow the steps in ${nameRulePage('change/operator-deletes-data')}`,
  }
}
