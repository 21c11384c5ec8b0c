/**
 * Reads the disruption budgets that limit how many Cassandra pods a drain may evict at once.
 *
 * Sources: getExpectedPodCount in Kubernetes' disruption controller, and newPodDisruptionBudgetForDatacenter in
 * cass-operator.
 */

import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { getCommonFolder } from '../../source/source-file.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DisruptionBudget } from '../runtime-facts.ts'
import type { SkippedInput } from '../skipped-input.ts'
import { type LabelRequirement, readLabelExpressions, readRequiredLabels } from './label-selectors.ts'
import type { KubernetesObject } from './objects.ts'
import { listOperatorRacks, type OperatorDatacenter } from './operator-datacenter.ts'
import { isBeside } from './pod-host-names.ts'
import { findManifestField, findManifestMapping, readManifestString } from './resource-fields.ts'
import { findPodTemplate, type KubernetesWorkloadPods } from './workloads.ts'

export const budgetKinds: ReadonlySet<string> = new Set(['PodDisruptionBudget'])

/** Returns undefined for the operator's default, which allows one eviction. The operator caps the value at one rack. */
export function readOperatorBudget(datacenter: OperatorDatacenter): DisruptionBudget | undefined {
  const { resource, size, objectName } = datacenter
  const limit = readManifestString(resource?.spec, 'maxUnavailable')
  const disabled = ['metadata', 'annotations', 'cassandra.datastax.com/disable-pdb-creation']
  if (!limit || findManifestField(resource?.object.root, ...disabled)) return undefined
  const rackSize = Math.ceil(size.value / listOperatorRacks(datacenter).length)
  const evictions = scaleLimit(limit.value, rackSize)
  if (evictions === undefined) return undefined
  return { name: `${objectName.value}-pdb`, evictions: Math.min(evictions, rackSize), span: limit.span }
}

/** Lists the user's own budgets that select pods by the labels that the operators give to Cassandra nodes. */
export function skipOperatorBudgets(budgets: readonly KubernetesObject[]): readonly SkippedInput[] {
  const selectsNodes = ({ key, values }: LabelRequirement): boolean =>
    key.startsWith('cassandra.datastax.com/') ||
    (key.startsWith('app.kubernetes.io/') && values.some(({ value }) => nodeLabelPattern.test(`${key}=${value}`)))
  const reason =
    "This disruption budget selects an operator's pods, and was not compared with what the requests tolerate."
  return budgets
    .filter(budget => listRequirements(budget).some(selectsNodes))
    .map(({ name }) => ({ span: name.span, reason, affects: ['settings'] }))
}

const nodeLabelPattern = /\/(?:name=cassandra$|instance=cassandra-|managed-by=cass-operator$)/

function listRequirements({ root }: KubernetesObject): readonly LabelRequirement[] {
  const selector = findManifestMapping(root, 'spec', 'selector')
  return selector
    ? [...readRequiredLabels(findManifestField(selector, 'matchLabels')), ...readLabelExpressions(selector)]
    : []
}

/** Finds the budget of each workload. Kubernetes evicts no pod that has several, so such a workload gets none. */
export function assignBudgets(
  objects: readonly KubernetesObject[],
  environments: readonly (readonly KubernetesWorkloadPods[])[],
): ReadonlyMap<KubernetesObject, DisruptionBudget | undefined> {
  const claims = objects.flatMap(object =>
    selectWorkloads(object, environments).flatMap(workloads => {
      const podCount = sumBy(workloads, ({ count }) => count.value)
      const budget = readBudget(object, podCount)
      return workloads.map(workload => ({ workload, budget }))
    }),
  )
  const byWorkload = [...groupBy(claims, ({ workload }) => workload.object)]
  return new Map(byWorkload.map(([workload, own]) => [workload, own.length === 1 ? own[0]!.budget : undefined]))
}

/** Lists the selected workloads by environment and namespace. A budget belongs to the environments closest to it. */
function selectWorkloads(
  budget: KubernetesObject,
  environments: readonly (readonly KubernetesWorkloadPods[])[],
): readonly (readonly KubernetesWorkloadPods[])[] {
  const groups = environments.flatMap(workloads => {
    const selected = workloads.filter(({ object }) => isBeside(budget, object) && selectsPods(budget, object))
    return [...groupBy(selected, ({ object }) => budget.namespace ?? object.namespace).values()]
  })
  const measureCloseness = ({ object: { file } }: KubernetesWorkloadPods): number =>
    file === budget.file ? Number.POSITIVE_INFINITY : getCommonFolder([file.path, budget.file.path]).length
  const closeness = groups.map(group => Math.max(...group.map(measureCloseness)))
  const closest = Math.max(...closeness)
  return groups.filter((_, index) => closeness[index] === closest)
}

function selectsPods(budget: KubernetesObject, workload: KubernetesObject): boolean {
  const { root } = budget
  if (!findManifestMapping(root, 'spec', 'selector')) return false
  const requirements = listRequirements(budget)
  // An empty selector matches every pod in policy/v1, and none in policy/v1beta1.
  if (requirements.length === 0) return readManifestString(root, 'apiVersion')?.value === 'policy/v1'
  const labels = findManifestField(findPodTemplate(workload), 'metadata', 'labels')
  return requirements.every(requirement => meetsRequirement(labels, requirement))
}

function meetsRequirement(labels: YamlNode | undefined, { key, operator, values }: LabelRequirement): boolean {
  const label = readManifestString(labels, key)?.value
  if (operator === 'Exists' || operator === 'DoesNotExist') return (label !== undefined) === (operator === 'Exists')
  if (values.some(({ value }) => value === label)) return operator === 'In'
  return operator === 'NotIn' && ![label ?? '', ...values.map(({ value }) => value)].some(containsPlaceholder)
}

/** Returns undefined if the limit is unknown, or if Kubernetes rejects the budget because it has both limits. */
function readBudget({ root, name }: KubernetesObject, podCount: number): DisruptionBudget | undefined {
  const [min, max] = ['minAvailable', 'maxUnavailable'].map(key => readManifestString(root, 'spec', key))
  const limit = min ?? max
  const pods = limit && scaleLimit(limit.value, podCount)
  if (!limit || pods === undefined || (min && max)) return undefined
  const evictions = min ? Math.max(0, podCount - pods) : Math.min(pods, podCount)
  return { name: name.value, evictions, span: limit.span }
}

/** Kubernetes rounds a percentage up, in both `minAvailable` and `maxUnavailable`. */
function scaleLimit(limit: string, podCount: number): number | undefined {
  if (!/^\d{1,9}%?$/.test(limit)) return undefined
  const number = Number.parseInt(limit, 10)
  return limit.endsWith('%') ? Math.ceil((number * podCount) / 100) : number
}
