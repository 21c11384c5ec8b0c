/**
 * Predicts what cass-operator and k8ssandra-operator do with an edit of their resources.
 *
 * Sources: ValidateDatacenterFieldChanges and ProcessDeletion in cass-operator; ValidateUpdate, checkDeletion and
 * checkDcDeletion in k8ssandra-operator. K8ssandra passes each datacenter to cass-operator, so both validate it.
 */

import { memoize } from '../../cache/memoize.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import type { ClusterEdit } from '../comparison.ts'
import { findEditedSpan } from '../edited-span.ts'
import type { BeforeAfter } from '../match-by-keys.ts'
import { createFieldChange, type FieldChange, listFieldChanges } from './field-changes.ts'
import type { ManagedDatacenter } from './match-operators.ts'

export type OperatorRejection =
  | 'immutable-field'
  | 'num-tokens'
  | 'rack-removed'
  | 'rack-renamed'
  | 'racks-reordered'
  | 'rack-without-nodes'
  | 'storage-grown'
  | 'storage-shrunk'
  | 'storage-changed'
  | 'datacenter-replaced'

export type OperatorOutcome =
  | OperatorRejection
  | 'storage-expanded'
  /** The resource has another name or namespace, so Kubernetes treats it as another resource. */
  | 'resource-replaced'
  | 'resource-deleted'
  /** A datacenter leaves or joins a K8ssandraCluster that stays. */
  | 'datacenter-removed'
  | 'datacenter-added'

export interface OperatorChange extends FieldChange {
  readonly outcome: OperatorOutcome
  /** The datacenter in each revision. For one that only a single revision has, both are the same. */
  readonly datacenter: BeforeAfter<ManagedDatacenter>
}

const acceptedOutcomes: ReadonlySet<OperatorOutcome> = new Set([
  'storage-expanded',
  'resource-replaced',
  'resource-deleted',
  'datacenter-removed',
  'datacenter-added',
])

export function isRejected(change: OperatorChange): change is OperatorChange & { outcome: OperatorRejection } {
  return !acceptedOutcomes.has(change.outcome)
}

export const storageAnnotation = 'cassandra.datastax.com/allow-storage-changes'

export const listOperatorChanges: (edit: ClusterEdit) => readonly OperatorChange[] = memoize(({ operators }) => [
  ...operators.pairs.flatMap(datacenter => compareDatacenter(datacenter).map(change => ({ ...change, datacenter }))),
  ...listMembershipChanges(operators),
])

/**
 * Lists the nodes, of either revision, whose resource is rejected, replaced or deleted. They do not join, leave or
 * restart as the files suggest, so nothing else is reported about that.
 */
export const listOverriddenNodes: (edit: ClusterEdit) => ReadonlySet<Node> = memoize(edit => {
  const overriding = listOperatorChanges(edit).filter(
    change => isRejected(change) || change.outcome.startsWith('resource-'),
  )
  const replacedKinds = overriding.some(({ outcome }) => outcome === 'datacenter-replaced')
  return new Set([
    ...overriding.flatMap(({ datacenter }) => [...datacenter.before.nodes, ...datacenter.after.nodes]),
    ...(replacedKinds ? [...edit.operators.added, ...edit.operators.removed].flatMap(({ nodes }) => nodes) : []),
  ])
})

type ChangeOfDatacenter = Omit<OperatorChange, 'datacenter'>

function compareDatacenter(pair: BeforeAfter<ManagedDatacenter>): readonly ChangeOfDatacenter[] {
  const { before, after } = pair
  // K8ssandra adopts an existing CassandraDatacenter, and the two resources spell their fields differently.
  if (before.kind !== after.kind) return []
  if (before.name.value !== after.name.value)
    return [{ outcome: 'resource-replaced', ...createFieldChange('name', before.name, after.name) }]
  if (before.namespace && after.namespace && before.namespace.value !== after.namespace.value)
    return [{ outcome: 'resource-replaced', ...createFieldChange('namespace', before.namespace, after.namespace) }]
  const racks = compareRacks(pair)
  // The deprecated `zone` of a rack may be removed.
  const fields = listFieldChanges(before.immutableFields, after.immutableFields).filter(
    ({ key, after: value }) =>
      !key.endsWith('.zone') || (value !== undefined && racks.length === 0 && isZoneOfOldRack(key, before)),
  )
  return [
    ...fields.map(field => ({ outcome: 'immutable-field' as const, ...field })),
    ...racks,
    ...listFieldChanges(before.dataClaim, after.dataClaim).map(field => ({
      outcome: classifyStorageChange(field, pair),
      ...field,
    })),
    ...compareTokenCounts(pair),
  ]
}

const isZoneOfOldRack = (key: string, { racks }: ManagedDatacenter) =>
  racks.some((_, index) => key.startsWith(`racks[${index}]`))

export const listRackNames = ({ racks }: ManagedDatacenter): readonly string[] =>
  racks.length > 0 ? racks.map(({ value }) => value) : ['default']

/** Each new rack needs as many new nodes as the smallest old rack has. */
export function computeMinSize({ before, after }: BeforeAfter<ManagedDatacenter>): number {
  const [oldCount, newCount] = [listRackNames(before).length, listRackNames(after).length]
  return before.size.value + Math.max(1, (newCount - oldCount) * Math.floor(before.size.value / oldCount))
}

function compareRacks(pair: BeforeAfter<ManagedDatacenter>): readonly ChangeOfDatacenter[] {
  const { before, after } = pair
  const [oldNames, newNames] = [listRackNames(before), listRackNames(after)]
  const create = (
    outcome: OperatorOutcome,
    span = after.racksSpan ?? after.objectName.span,
  ): readonly ChangeOfDatacenter[] => [
    { outcome, key: 'racks', before: oldNames.join(', '), after: newNames.join(', '), span, side: 'after' },
  ]
  if (newNames.length < oldNames.length) return create('rack-removed')
  const index = oldNames.findIndex((name, i) => name !== newNames[i])
  if (index >= 0) {
    const keepsAll = oldNames.every(name => newNames.includes(name))
    return create(keepsAll ? 'racks-reordered' : 'rack-renamed', after.racks[index]?.span)
  }
  const lacksNodes = newNames.length > oldNames.length && after.size.value < computeMinSize(pair)
  return lacksNodes ? create('rack-without-nodes', after.racks[oldNames.length]?.span) : []
}

function classifyStorageChange(
  { key }: FieldChange,
  { before, after }: BeforeAfter<ManagedDatacenter>,
): OperatorOutcome {
  if (key !== 'resources.requests.storage') return 'storage-changed'
  const [oldBytes = 0, newBytes = oldBytes] = [before, after].map(({ dataClaim }) => dataClaim.get(key)?.bytes)
  if (newBytes < oldBytes) return 'storage-shrunk'
  return after.annotations.get(storageAnnotation)?.value === 'true' ? 'storage-expanded' : 'storage-grown'
}

/** K8ssandra also compares its defaults, which are 256 tokens in 3.11 and 16 in later versions. */
function compareTokenCounts({ before, after }: BeforeAfter<ManagedDatacenter>): readonly ChangeOfDatacenter[] {
  if (after.kind !== 'K8ssandraCluster') return []
  const [oldFact, newFact] = [before, after].map(({ nodes }) => getNumberSetting(nodes[0], 'num_tokens'))
  if (oldFact?.kind !== 'known' || newFact?.kind !== 'known' || knownValue(oldFact) === knownValue(newFact)) return []
  const fallback = { span: after.nodes[0].deployed?.version?.span ?? after.objectName.span, side: 'after' } as const
  const values = { key: 'num_tokens', before: String(oldFact.value), after: String(newFact.value) }
  return [{ outcome: 'num-tokens', ...values, ...(findEditedSpan(oldFact.span, newFact.span) ?? fallback) }]
}

function listMembershipChanges({ pairs, added, removed }: ClusterEdit['operators']): readonly OperatorChange[] {
  const isSameResource = (a: ManagedDatacenter) => (b: ManagedDatacenter) =>
    a.kind === 'K8ssandraCluster' && b.kind === a.kind && a.name.value === b.name.value
  const create = (outcome: OperatorOutcome, before?: ManagedDatacenter, after?: ManagedDatacenter): OperatorChange => ({
    outcome,
    ...createFieldChange('datacenter', before?.objectName, after?.objectName),
    datacenter: { before: (before ?? after)!, after: (after ?? before)! },
  })
  const remaining = pairs.map(({ after }) => after)
  return [
    ...removed.map(old => {
      const replacement = added.find(isSameResource(old))
      if (replacement) return create('datacenter-replaced', old, replacement)
      return create(remaining.some(isSameResource(old)) ? 'datacenter-removed' : 'resource-deleted', old)
    }),
    ...added
      .filter(datacenter => remaining.some(isSameResource(datacenter)) && !removed.some(isSameResource(datacenter)))
      .map(datacenter => create('datacenter-added', undefined, datacenter)),
  ]
}
