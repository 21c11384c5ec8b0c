/**
 * Rewrites a plan for a cluster that an operator manages. The operator chooses the seeds, restarts the pods and changes
 * whole datacenters, so the steps become edits of its resource and tasks. Their simulated results stay valid, because
 * the operator makes the same changes to the ring.
 */

import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { nameCommand } from '../../format/commands.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { bySurface, joinTexts, text, type Wording } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { describeRebuildCheck } from '../commands/data-commands.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import { formatNodes } from '../output/name-lists.ts'
import type { Plan, PlannedFileChange, PlannedStep } from '../plan.ts'
import type { PlanError } from '../plan-error.ts'
import type { PlanStepAction } from '../procedure.ts'
import {
  buildApplyAction,
  buildDatacenterTasks,
  getDatacenterResource,
  isK8ssandra,
  runsOn,
} from './operator-actions.ts'
import { adaptKeystoreEdits } from './operator-keystores.ts'
import { checkMaxUnavailable, listParallelRacks } from './operator-restarts.ts'
import { adaptTopologyStep, noCleanupAnnotation, postponesCleanup } from './operator-topology.ts'
import { type PendingEdit, selectPendingEdits } from './pending-edit.ts'
import { findOperatorName, formatPodKubectl, getPlatform } from './platform.ts'
import { findNodes } from './platform-steps.ts'

export function adaptPlanToOperator(plan: Plan): Result<Plan, PlanError> {
  const { cluster } = plan.start
  const problem = findObstacle(plan)
  if (problem !== undefined) return err(problem)
  if (!cluster.nodes.every(({ deployed }) => deployed?.operator)) return ok(plan)
  const merged = mergeSteps(plan.steps.flatMap(dropOperatorWork))
  const steps = merged.map((step, index) => {
    const previous = merged[index - 1]
    const adapted = adaptKeystoreEdits(adaptTopologyStep(step, previous?.after.cluster ?? cluster, plan.surface))
    const followsCanary = previous !== undefined && isPartialUpgrade(previous)
    const actions = adapted.actions.flatMap(action =>
      action.kind === 'restart' ? adaptRestart(action, step, followsCanary) : adaptCommand(action, step, plan),
    )
    const preconditions = [
      ...adapted.preconditions,
      ...adapted.actions.flatMap(action =>
        action.kind === 'restart' ? checkMaxUnavailable(step.after.cluster, action.batches.flat()) : [],
      ),
    ]
    // The simulation sets auto_bootstrap for new nodes, but the resource never gets that edit.
    const findings = step.result.findings.filter(({ rule }) => rule !== 'seeds/auto-bootstrap-off')
    const result = { ...step.result, findings }
    return { ...adapted, result, preconditions, actions, pendingEdits: followsCanary ? [] : adapted.pendingEdits }
  })
  return ok({ ...plan, steps })
}

const listChangedNodes = ({ pendingEdits }: PlannedStep, kind: 'setting' | 'version') =>
  selectPendingEdits(pendingEdits, kind).map(({ node }) => node)

/** Checks whether nodes make up whole datacenters. */
function coversDatacenters(nodes: readonly Node[], cluster: Cluster): boolean {
  const [names, datacenters] = [new Set(nodes.map(({ name }) => name)), new Set(nodes.map(getDatacenterResource))]
  return cluster.nodes.every(node => names.has(node.name) || !datacenters.has(getDatacenterResource(node)))
}

/** Returns why the operator cannot carry out the plan, or why Foretell cannot tell how it would. */
function findObstacle({ name, steps, start: { cluster } }: Plan): Wording | undefined {
  const operator = findOperatorName(cluster)
  const platform = getPlatform(cluster)
  const actions = steps.flatMap(step => step.actions)

  // Only clusters with an operator get here, so this is another operator, or one that manages only some nodes.
  if (platform !== 'k8ssandra' && platform !== 'cass-operator') {
    const changesNodes =
      steps.some(({ pendingEdits }) => pendingEdits.length > 0) ||
      actions.some(({ kind, data }) => kind === 'restart' || data?.kind === 'replace')
    const reason = joinTexts(
      `Foretell cannot plan this change for ${platform === 'mixed' ? 'a cluster with some ' : ''}nodes that ${operator} manages.`,
      'The operator starts, restarts and removes nodes itself. Manual commands can conflict with that.',
      text`Follow the documentation of the operator, and review your edit ${bySurface('with', 'in')} ${nameCommand('diff')}.`,
    )
    return changesNodes ? reason : undefined
  }

  // This is the removal of a dead datacenter. `adaptRequestToOperator` has already refused that of a single node.
  if (actions.some(({ data }) => data?.kind === 'remove-node'))
    return joinSentences(
      `The nodes are managed by ${operator}, which can remove a datacenter only while its nodes are up.`,
      'Start the nodes first, but only if they have been down for less than gc_grace_seconds.',
      'Otherwise, follow the documentation of the operator to take the datacenter out of its control.',
    )
  if (platform === 'k8ssandra' && name === 'change-factor' && actions.some(altersSystemKeyspace))
    return 'The K8ssandra operator sets the replication of the system keyspaces itself, and would undo this change.'

  const partial = steps
    .flatMap(dropOperatorWork)
    .find(
      step =>
        listChangedNodes(step, 'version').length === 0 &&
        !coversDatacenters(listChangedNodes(step, 'setting'), cluster),
    )
  if (!partial) return undefined
  return joinSentences(
    `Step "${partial.title}" changes only some nodes, but ${operator} configures a whole datacenter at once.`,
    name === 'login' &&
      'Move the clients to another datacenter or plan a downtime, enable authentication in the resource, and then create the roles.',
  )
}

const altersSystemKeyspace = (action: PlanStepAction) =>
  action.kind === 'cql' && replicatedSystemKeyspaces.includes(action.alters?.keyspace ?? '')

/** Settings that the operator sets for each pod, or that it does not need. */
const isOperatorEdit = (edit: PendingEdit) =>
  edit.kind === 'text' || (edit.kind === 'setting' && ['seeds', 'auto_bootstrap'].includes(edit.change.name))

/** Removes what the operator does by itself from a step, or the whole step if that is all it does. */
function dropOperatorWork(step: PlannedStep): readonly PlannedStep[] {
  const pendingEdits = step.pendingEdits.filter(edit => !isOperatorEdit(edit))
  const managesKeyspaces = step.after.cluster.nodes.every(isK8ssandra)
  const isDropped = (action: PlanStepAction) =>
    action.purpose === 'reload-seeds' || (managesKeyspaces && altersSystemKeyspace(action))
  const actions = step.actions.filter(action => !isDropped(action))
  const files = managesKeyspaces ? step.files.flatMap(file => dropStatements(file, step.actions, actions)) : step.files
  const isEmpty = pendingEdits.length + files.length === 0 && step.result.dataRisks.length === 0
  return (step.purpose === 'seeds' || step.purpose === 'replace-option') && isEmpty
    ? []
    : [{ ...step, files, pendingEdits, actions }]
}

/** Removes the statements of the actions that are not kept from a new migration, and the file if it has no others. */
function dropStatements(
  file: PlannedFileChange,
  all: readonly PlanStepAction[],
  kept: readonly PlanStepAction[],
): readonly PlannedFileChange[] {
  if (file.before || !file.path.endsWith('.cql')) return [file]
  const listStatements = (actions: readonly PlanStepAction[]) =>
    actions.flatMap(action => (action.kind === 'cql' ? action.statement : []))
  const [allStatements, keptStatements] = [listStatements(all), listStatements(kept)]
  const lines = file.text!.split('\n').filter(line => keptStatements.includes(line) || !allStatements.includes(line))
  return lines.some(line => keptStatements.includes(line)) ? [{ ...file, text: lines.join('\n') }] : []
}

/** Checks whether a step leaves a datacenter with nodes of two versions. */
function isPartialUpgrade(step: PlannedStep): boolean {
  const datacenters = new Set(listChangedNodes(step, 'version').map(getDatacenterResource))
  const nodes = step.after.cluster.nodes.filter(node => datacenters.has(getDatacenterResource(node)))
  return new Set(nodes.map(({ deployed }) => deployed!.version?.value)).size > 1
}

/** Merges the steps that one edit of the resource starts together. Only cass-operator can stop after a canary. */
function mergeSteps(steps: readonly PlannedStep[]): readonly PlannedStep[] {
  const listAdded = (step: PlannedStep) => selectPendingEdits(step.pendingEdits, 'add').map(({ node }) => node)
  const merged: PlannedStep[] = []
  for (const step of steps) {
    const previous = merged.at(-1)
    const [upgraded] = listChangedNodes(step, 'version')
    if (previous && listAdded(previous).length > 0 && listAdded(step).length > 0)
      merged.splice(-1, 1, combine(previous, step, `Bootstrap ${formatNodes([previous, step].flatMap(listAdded))}`))
    else if (previous && upgraded && isK8ssandra(upgraded) && isPartialUpgrade(previous))
      merged.splice(-1, 1, combine(previous, step, `Upgrade datacenter ${getDatacenterResource(upgraded)}`))
    else merged.push(step)
  }
  return merged
}

function combine(first: PlannedStep, second: PlannedStep, title: string): PlannedStep {
  const worse = first.result.guarantee.isMet === true ? second : first
  const laterFiles = new Set(second.files.map(({ path }) => path))
  return {
    ...second,
    title,
    preconditions: [...first.preconditions, ...second.preconditions.filter(({ isMet }) => isMet === false)],
    files: [...first.files.filter(({ path }) => !laterFiles.has(path)), ...second.files],
    pendingEdits: [...first.pendingEdits, ...second.pendingEdits],
    result: {
      ...second.result,
      isUnchanged: first.result.isUnchanged && second.result.isUnchanged,
      guarantee: worse.result.guarantee,
      dataRisks: [...first.result.dataRisks, ...second.result.dataRisks],
    },
  }
}

const upgradeUndo = joinSentences(
  'If the old version can still read the data, restore the previous `serverVersion` and settings.',
  'Otherwise, you can roll back only by restoring a backup.',
)

function adaptRestart(
  action: Extract<PlanStepAction, { kind: 'restart' }>,
  step: PlannedStep,
  followsCanary: boolean,
): readonly PlanStepAction[] {
  const nodes = findNodes(step.after.cluster, action.batches.flat())
  const [first] = nodes
  if (!first) return []

  const undo = listChangedNodes(step, 'version').length > 0 ? upgradeUndo : action.undo
  const { retry, isIrreversible } = action
  const checks = {
    ...(undo !== undefined && { undo }),
    ...(retry && { retry }),
    ...(isIrreversible && { isIrreversible }),
    restarts: action.batches.flat(),
  }

  if (step.pendingEdits.length > 0 || step.purpose === 'typed-edit') {
    const pace = listParallelRacks(step.after.cluster, nodes).length > 0 ? 'one rack at a time' : 'one at a time'
    const effect = `The Kubernetes operator drains and restarts the pods ${pace}, so do not restart them yourself.`
    const apply = buildApplyAction(nodes, effect, undo)
    const removeCanary: PlanStepAction = { kind: 'do', instruction: 'Remove `canaryUpgrade` and `canaryUpgradeCount`.' }
    return [
      ...(followsCanary ? [removeCanary] : []),
      { ...apply, ...checks, verify: joinSentences(apply.verify, action.verify) },
    ]
  }

  if (nodes.length > 1)
    return buildDatacenterTasks(nodes, 'restart').map((task, i) => ({
      ...task,
      ...checks,
      ...(i > 0 && { restarts: [] }),
    }))

  const command = `${formatPodKubectl(first)} delete pod ${quoteShellWord(first.deployed!.name)}`
  const verify = `The pod drains its node and is recreated. ${code(nodetoolCommands.status)} must then show every node as UN.`
  return [{ kind: 'run', on: runsOn, command, verify, ...checks }]
}

/** Replaces a nodetool command by a task, if the operator has one that does the same. */
function adaptCommand(
  action: PlanStepAction,
  { after: { cluster } }: PlannedStep,
  plan: Plan,
): readonly PlanStepAction[] {
  if (action.kind !== 'run') return [action]

  const { data, purpose, undo, isIrreversible } = action
  const nodes = data && 'nodes' in data ? findNodes(cluster, data.nodes) : cluster.nodes
  const toTasks = (name: Parameters<typeof buildDatacenterTasks>[1], args?: Record<string, string>) =>
    buildDatacenterTasks(nodes, name, args).map(task => ({
      ...task,
      ...(undo && { undo }),
      ...(isIrreversible && { isIrreversible }),
      ...(data && { data }),
    }))

  if (purpose === 'rewrite-sstables') return toTasks('upgradesstables')
  if (data?.kind === 'rebuild' && data.keyspaces.length === 0)
    return toTasks('rebuild', { source_datacenter: data.sourceDatacenter }).map(task => ({
      ...task,
      verify: joinSentences(task.verify, describeRebuildCheck(cluster, data)),
      ...omitUndefined({ retry: action.retry, retryData: action.retryData }),
    }))

  if (data?.kind !== 'cleanup' || !nodes[0]) return [action]
  if (plan.name !== 'add-node')
    return data.keyspaces.length === 0
      ? toTasks('cleanup')
      : data.keyspaces.flatMap(name => toTasks('cleanup', { keyspace_name: name }))

  if (postponesCleanup(plan.start.cluster))
    return [...toTasks('cleanup'), { kind: 'do', instruction: `Remove the annotation ${noCleanupAnnotation}.` }]

  const instruction = joinSentences(
    'After the new nodes have joined, the Kubernetes operator creates a cleanup task. Wait for it to finish.',
    `The operator creates no task if the datacenter has the annotation ${noCleanupAnnotation}.`,
    'In that case, run `nodetool cleanup` on each node of the datacenter, one at a time.',
  )
  const verify = `${code(`${formatPodKubectl(nodes[0])} get cassandratasks`)} must show the task as completed.`
  return [{ kind: 'do', instruction, verify, data, isIrreversible: true }]
}
