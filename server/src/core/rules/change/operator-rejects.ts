/** Reports an edit of a CassandraDatacenter or K8ssandraCluster that the operator's webhook rejects. */
import type { ClusterEdit } from '../../changes/comparison.ts'
import {
  computeMinSize,
  isRejected,
  listOperatorChanges,
  listRackNames,
  type OperatorChange,
  type OperatorRejection,
  storageAnnotation,
} from '../../changes/deployment/operator-changes.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { defineRule, type Violation } from '../rule.ts'
import { locateOperatorChange } from './operator-messages.ts'

const bypassAnnotation = 'cassandra.datastax.com/bypass-webhook-validations'

export default defineRule({
  id: 'change/operator-rejects',
  scope: 'change',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'edit that cass-operator or K8ssandra rejects',
  description: joinSentences(
    'Reports an edit that cass-operator or K8ssandra does not allow.',
    'Examples are renaming or removing a rack, changing the data volume claim, and renaming the cluster or a',
    'datacenter.',
    'K8ssandra also rejects a change of num_tokens.',
    'The finding is normally an error.',
    `It is a warning if the annotation ${code(bypassAnnotation)} makes cass-operator accept the unsupported edit.`,
  ),
  rationale: joinSentences(
    'The Kubernetes operator rejects the whole update, so no node joins, leaves or restarts.',
    'With K8ssandra, the rejection can also come later.',
    'In that case, your edit of the K8ssandraCluster is saved, but K8ssandra cannot apply it to the',
    'CassandraDatacenter.',
    'All later changes to that datacenter are then blocked until you revert the edit.',
  ),
  remedy: joinSentences(
    'Revert the edit.',
    'A datacenter must keep its name, its existing racks, its storage and its num_tokens.',
    'If you need other values, add a new datacenter and move the clients there.',
    'Then remove the old datacenter through its Kubernetes resource, never with `nodetool decommission`.',
    'If you only need larger volumes, cass-operator can expand the existing volumes instead.',
    `This requires the annotation ${code(`${storageAnnotation}: "true"`)} and a storage class that allows expansion.`,
  ),
  errorMessages: [
    'CassandraDatacenter write rejected, attempted to …',
    "num_tokens value can't be changed",
    'cluster name can not be changed',
    'renaming, as well as adding and removing DCs at the same time is prohibited as it can cause data loss',
  ],
  sources: ['cass-operator: ValidateDatacenterFieldChanges', 'k8ssandra-operator: ValidateUpdate'],
  invalid: `
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
  racks: [{ name: r1 }, { name: r2 }, { name: r3 }]
#- edit
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
  racks: [{ name: r1 }, { name: r2 }, { name: zone-c }]
#                                             ^^^^^^ error[change/operator-rejects]: renamed
`,
  moreInvalid: [
    `
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
#- edit
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata:
  name: east
  annotations: { cassandra.datastax.com/bypass-webhook-validations: "true" }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
  racks: [{ name: r1 }]
#                 ^^ warning[change/operator-rejects]: does not support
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
  size: 2
  racks: [{ name: r1 }, { name: r2 }]
#- edit
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
  racks: [{ name: r1 }, { name: r2 }, { name: r3 }]
`,
  check: checkEdit,
  checkOutsideClusters: checkEdit,
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  const reported = new Set<string>()
  for (const change of listOperatorChanges(edit).filter(isRejected)) {
    // A cluster-wide field is the same line for every datacenter.
    const line = `${change.span.file.path} ${change.span.start}`
    if (reported.has(line)) continue
    reported.add(line)
    const [reason, remedy] = explanations[change.outcome](change)
    const isBypassed =
      change.datacenter.after.annotations.get(bypassAnnotation)?.value === 'true' && !isK8ssandraCheck(change)
    yield {
      ...locateOperatorChange(edit, change),
      effect: isBypassed ? 'breaks-later' : 'refuses',
      message: joinSentences(
        isBypassed
          ? `The operator does not support this edit, because ${reason}. The bypass annotation only skips the check.`
          : `The operator will reject this edit, because ${reason}.`,
        remedy,
      ),
    }
  }
}

const isK8ssandraCheck = ({ outcome, key, datacenter }: OperatorChange) =>
  datacenter.after.kind === 'K8ssandraCluster' &&
  (outcome === 'num-tokens' || outcome === 'datacenter-replaced' || key === 'clusterName')

const useNewDatacenter = (goal: string) => `${goal}, add a new datacenter and move the data there.`

const describeRestore = ({ before }: OperatorChange) =>
  before === undefined ? 'Remove the field.' : `Restore ${code(before)}.`

function describeRackRestore({ datacenter: { before } }: OperatorChange): string {
  const restore =
    before.racks.length > 0
      ? msg`Restore [rack|racks] ${listRackNames(before)} in datacenter ${before.datacenter}.`
      : `Datacenter ${before.datacenter} has the single rack \`default\`, so remove the list or start it with that rack.`
  return joinSentences(restore, useNewDatacenter('To change the racks'))
}

const explanations: { readonly [R in OperatorRejection]: (change: OperatorChange) => readonly [string, string] } = {
  'immutable-field': change => [`${code(change.key)} cannot be changed`, describeRestore(change)],
  'num-tokens': ({ before, after }) => [
    `num_tokens changes from ${before} to ${after}`,
    joinSentences(
      `Set ${code(`num_tokens: ${before}`)} in \`config.cassandraYaml\`.`,
      useNewDatacenter('To change it'),
    ),
  ],
  'rack-removed': change => ['a rack cannot be removed', describeRackRestore(change)],
  'rack-renamed': change => ['a rack cannot be renamed', describeRackRestore(change)],
  'racks-reordered': ({ before }) => [
    'the order of the racks cannot be changed',
    `Restore the order ${before}, and add new racks at the end.`,
  ],
  'rack-without-nodes': ({ datacenter }) => [
    'it adds a rack without enough new nodes',
    `Raise the size of datacenter ${datacenter.after.datacenter} to at least ${computeMinSize(datacenter)}.`,
  ],
  'storage-grown': ({ datacenter }) => [
    'it changes the size of the data volumes',
    joinSentences(
      `If their storage class allows volume expansion, add the annotation ${code(`${storageAnnotation}: "true"`)}`,
      datacenter.after.kind === 'K8ssandraCluster'
        ? 'under `spec.cassandra.metadata.annotations`.'
        : 'to the resource.',
      'The operator will then expand them.',
    ),
  ],
  'storage-shrunk': change => [
    'a data volume cannot shrink',
    joinSentences(describeRestore(change), useNewDatacenter('For smaller volumes')),
  ],
  'storage-changed': change => [
    `${code(change.key)} of the data volumes cannot be changed`,
    joinSentences(describeRestore(change), useNewDatacenter('For other storage')),
  ],
  'datacenter-replaced': ({ before, after }) => [
    `it removes datacenter ${before} and adds datacenter ${after} at the same time`,
    `A datacenter cannot be renamed. To replace it, add ${after} first, and remove ${before} in a later edit.`,
  ],
}
