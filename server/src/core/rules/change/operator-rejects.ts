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
import { bulletList, code, joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { locateOperatorChange } from './locate-operator-change.ts'

const bypassAnnotation = 'cassandra.datastax.com/bypass-webhook-validations'
const expansionAnnotation = `${storageAnnotation}: "true"`

export default defineEditRule({
  id: 'change/operator-rejects',
  scope: 'change',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  traits: ['rejected-at-once'],
  title: 'edit that cass-operator or K8ssandra rejects',
  description: joinParagraphs(
    'Reports an edit that cass-operator or K8ssandra does not allow, such as:',
    bulletList(
      'Renaming or removing a rack.',
      'Renaming the cluster or a datacenter.',
      'Changing the data volume claim.',
      'Changing num_tokens (K8ssandra only).',
    ),
    `The finding is normally an error. It is a warning if the annotation ${code(bypassAnnotation)} makes ` +
      'cass-operator accept the unsupported edit.',
  ),
  rationale: joinParagraphs(
    'The Kubernetes operator rejects the whole update, so no node joins, leaves or restarts.',
    'K8ssandra may instead save your edit, and then fail to apply it to the CassandraDatacenter. That blocks all ' +
      'later changes to the datacenter until you revert the edit.',
  ),
  remedy: joinParagraphs(
    'Revert the edit. A datacenter must keep its name, existing racks, storage and num_tokens. To change one of ' +
      'these:',
    numberedList(
      'Add a new datacenter with the new values.',
      'Move the data and the clients there.',
      'Remove the old datacenter through its Kubernetes resource, never with `nodetool decommission`.',
    ),
    'If you only need larger volumes, cass-operator can expand them. This requires the annotation ' +
      `${code(expansionAnnotation)} and a storage class that allows expansion.`,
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
})

function* checkEdit(edit: ClusterEdit): Iterable<Violation> {
  const reported = new Set<string>()
  for (const change of listOperatorChanges(edit).filter(isRejected)) {
    // A cluster-wide field is the same line for every datacenter.
    const line = `${change.span.file.path} ${change.span.start}`
    if (reported.has(line)) continue
    reported.add(line)
    const { reason, detail, help } = explanations[change.outcome](change)
    const isBypassed =
      change.datacenter.after.annotations.get(bypassAnnotation)?.value === 'true' && !isK8ssandraCheck(change)
    yield {
      ...locateOperatorChange(edit, change),
      effect: isBypassed ? 'breaks-later' : 'refuses',
      headline: `The Kubernetes operator ${isBypassed ? 'does not support' : 'will reject'} this edit, because ${reason}`,
      detail: joinSentences(isBypassed && `Your annotation ${code(bypassAnnotation)} only skips the check.`, detail),
      help,
    }
  }
}

const isK8ssandraCheck = ({ outcome, key, datacenter }: OperatorChange) =>
  datacenter.after.kind === 'K8ssandraCluster' &&
  (outcome === 'num-tokens' || outcome === 'datacenter-replaced' || key === 'clusterName')

interface Explanation {
  /** Completes the headline after "because". */
  readonly reason: string
  readonly detail?: string
  readonly help: string
}

const useNewDatacenter = (goal: string) => `${goal}, add a new datacenter and move the data there.`

const describeRestore = ({ before }: OperatorChange) =>
  before === undefined ? 'Remove the field' : `Restore ${code(before)}`

function describeRackRestore({ datacenter: { before } }: OperatorChange): Omit<Explanation, 'reason'> {
  const detail = useNewDatacenter('If you need different racks')
  if (before.racks.length > 0)
    return { detail, help: msg`Restore [rack|racks] ${listRackNames(before)} in datacenter ${before.datacenter}` }
  return {
    detail: joinSentences(
      `Datacenter ${before.datacenter} had no \`racks\` list, so its nodes are in a rack named \`default\`.`,
      detail,
    ),
    help: 'Remove the new `racks` list, or put `default` first in it',
  }
}

const explanations: { readonly [R in OperatorRejection]: (change: OperatorChange) => Explanation } = {
  'immutable-field': change => ({ reason: `${change.key} cannot be changed`, help: describeRestore(change) }),
  'num-tokens': ({ before, after }) => ({
    reason: `num_tokens changes from ${before} to ${after}`,
    detail: useNewDatacenter('To change num_tokens'),
    help: `Set ${code(`num_tokens: ${before}`)} in \`config.cassandraYaml\``,
  }),
  'rack-removed': change => ({ reason: 'a rack cannot be removed', ...describeRackRestore(change) }),
  'rack-renamed': change => ({ reason: 'a rack cannot be renamed', ...describeRackRestore(change) }),
  'racks-reordered': ({ before }) => ({
    reason: 'the order of the racks cannot be changed',
    help: `Restore the order ${before}, and add new racks at the end`,
  }),
  'rack-without-nodes': ({ datacenter }) => ({
    reason: 'there are not enough new nodes for the new rack',
    help: `Raise the size of datacenter ${datacenter.after.datacenter} to at least ${computeMinSize(datacenter)}`,
  }),
  'storage-grown': ({ datacenter }) => ({
    reason: 'the size of the data volumes changes',
    detail: 'With an annotation, the operator expands the volumes instead.',
    help: joinSentences(
      `If the storage class allows volume expansion, add the annotation ${code(expansionAnnotation)}`,
      datacenter.after.kind === 'K8ssandraCluster' ? 'under `spec.cassandra.metadata.annotations`' : 'to the resource',
    ),
  }),
  'storage-shrunk': change => ({
    reason: 'a data volume cannot shrink',
    detail: useNewDatacenter('For smaller volumes'),
    help: describeRestore(change),
  }),
  'storage-changed': change => ({
    reason: `${change.key} of the data volumes cannot be changed`,
    detail: useNewDatacenter('For other storage'),
    help: describeRestore(change),
  }),
  'datacenter-replaced': ({ before, after }) => ({
    reason: `it removes datacenter ${before} and adds ${after} at the same time`,
    detail: 'A datacenter cannot be renamed.',
    help: `Add ${after} first, and remove ${before} in a later edit, after the data and the clients have moved`,
  }),
}
