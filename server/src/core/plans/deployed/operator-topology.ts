/**
 * Steps that add, remove or replace nodes under an operator, which starts, decommissions and cleans up nodes itself.
 *
 * Sources: `DecommissionNodes`, `cleanupAfterScaling` and `replacePod` of cass-operator, and `reconcileDcRebuild` and
 * `checkDcDeletion` of k8ssandra-operator.
 */

import { mentionPlan } from '../../format/commands.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { renderOn, type Surface, text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { describeLogCheck, mayHaveSingleReplicas } from '../membership/join-checks.ts'
import type { PlannedStep } from '../plan.ts'
import type { PlanPrecondition, PlanStepAction } from '../procedure.ts'
import { forgetsJoiningNodes } from '../safety/stream-safety.ts'
import { buildApplyAction, buildTaskAction, getDatacenterResource, isK8ssandra, runsOn } from './operator-actions.ts'
import { selectPendingEdits } from './pending-edit.ts'
import { formatPodKubectl, formatResourceKubectl } from './platform.ts'
import { findNodes } from './platform-steps.ts'

type StepContent = Pick<PlannedStep, 'actions' | 'outOfOrder'> & { readonly hasCaution?: boolean }

/** Replaces the commands that change the topology by what the operator needs instead. */
export function adaptTopologyStep(step: PlannedStep, before: Cluster, surface: Surface): PlannedStep {
  const added = selectPendingEdits(step.pendingEdits, 'add').map(({ node }) => node)
  const removed = selectPendingEdits(step.pendingEdits, 'remove').map(({ node }) => node)
  const replaced = findNodes(
    before,
    step.actions.flatMap(({ data }) => (data?.kind === 'replace' ? data.nodes : [])),
  )
  const isIn = ({ nodes }: Cluster, node: Node) =>
    nodes.some(other => getDatacenterResource(other) === getDatacenterResource(node))
  let content: StepContent
  if (replaced[0]) content = describeReplacement(replaced[0])
  else if (added[0])
    content = isIn(before, added[0])
      ? describeScaleUp(before, added, surface)
      : describeNewDatacenter(added[0], surface)
  else if (removed[0])
    content = isIn(step.after.cluster, removed[0]) ? describeScaleDown(removed) : describeRemoval(removed[0])
  else return step
  const firstChange = step.actions.findIndex(action => !isStillNeeded(action))
  const [earlier, later] = [step.actions.slice(0, firstChange), step.actions.slice(firstChange).filter(isStillNeeded)]
  return {
    ...step,
    preconditions: [
      ...step.preconditions.filter(({ topic }) => topic !== 'new-host'),
      ...replaced.slice(0, 1).map(describeVolumeDeletion),
      ...(removed[0] && mayHaveSingleReplicas(before) ? [backupPrecondition] : []),
    ],
    pendingEdits: replaced[0] ? [] : step.pendingEdits,
    actions: [
      ...earlier.map(action => ({ ...action, precedesEdits: action.purpose === 'forget-ranges' })),
      ...content.actions,
      ...later,
    ],
    outOfOrder: content.outOfOrder,
    hasCaution: content.hasCaution ?? false,
  }
}

const describeVolumeDeletion = ({ name }: Node): PlanPrecondition => ({
  description: `You no longer need the volumes of pod ${name}. The replacement task will delete them.`,
})

/** The operator repeats an interrupted decommission by itself, which skips ranges, and then deletes the volumes. */
const backupPrecondition: PlanPrecondition = {
  description: 'Take a backup. If the leaving pod restarts, rows at RF 1 are lost with its volumes.',
}

const restartedLeaverCheck = joinSentences(
  'If the log of another pod says that the leaving node "has restarted",',
  'run `nodetool repair -full -pr` on each node, one at a time. That cannot restore rows at RF 1.',
)

const isStillNeeded = ({ kind, purpose, data }: PlanStepAction) =>
  kind === 'cql' ||
  purpose === 'forget-ranges' ||
  data?.kind === 'repair' ||
  data?.kind === 'restrict-reads' ||
  data?.kind === 'rebuild'

function describeReplacement(node: Node): StepContent {
  const task = buildTaskAction(node, 'replacenode', { pod_name: node.deployed!.name })
  return {
    actions: [
      {
        ...task,
        retry: 'If the task fails or the node does not join, create the task again. It deletes the new volumes too.',
        retryData: [{ kind: 'start-empty', nodes: [node.name] }],
        isIrreversible: true,
        data: { kind: 'replace', nodes: [node.name] },
      },
    ],
    outOfOrder: 'If you delete the volume yourself, the pod may start as a new node, or may not start at all.',
    hasCaution: true,
  }
}

export const noCleanupAnnotation: string = code('cassandra.datastax.com/no-cleanup')

/** The operator's own cleanup would delete the only copies of writes that a new node lacks. */
export const postponesCleanup = (cluster: Cluster): boolean =>
  forgetsJoiningNodes(cluster.version.series) && mayHaveSingleReplicas(cluster)

function describeScaleUp(cluster: Cluster, nodes: readonly Node[], surface: Surface): StepContent {
  const annotate = joinSentences(
    `Before you apply the edit, add the annotation ${noCleanupAnnotation} with the value "true"`,
    `to the \`metadata\` of datacenter ${getDatacenterResource(nodes[0]!)} in your resource.`,
    'Otherwise, the Kubernetes operator runs the cleanup before you have checked the new pods.',
  )
  const apply = buildApplyAction(
    nodes,
    'The Kubernetes operator names the new pods, chooses their racks, and bootstraps them one at a time.',
    renderOn(surface, text`Wait until the datacenter is ready, and then use ${mentionPlan('decommission')}.`),
  )
  const logCheck = describeLogCheck(
    cluster,
    renderOn(surface, text`lower the size with ${mentionPlan('decommission')} before any cleanup, and raise it again`),
  )

  return {
    actions: [
      ...(postponesCleanup(cluster) ? [{ kind: 'do', instruction: annotate, precedesEdits: true } as const] : []),
      { ...apply, verify: joinSentences(apply.verify, logCheck && `Also check each new pod. ${logCheck}`) },
    ],
    outOfOrder: 'The Kubernetes operator rejects another size change until the new nodes have joined.',
  }
}

function describeScaleDown(nodes: readonly Node[]): StepContent {
  const apply = buildApplyAction(
    nodes,
    'The Kubernetes operator decommissions the node, and then deletes its pod and volumes.',
    'Wait until the datacenter is ready, and then raise the size again. The node will stream its data again.',
  )
  return {
    actions: [{ ...apply, verify: joinSentences(apply.verify, restartedLeaverCheck) }],
    outOfOrder:
      'Do not run `nodetool decommission` yourself. The Kubernetes operator would try to start the node again.',
    hasCaution: true,
  }
}

function describeNewDatacenter(node: Node, surface: Surface): StepContent {
  const name = getDatacenterResource(node)
  const outOfOrder = `You cannot add datacenter ${name} to a keyspace before its nodes are up.`
  const undo = renderOn(surface, text`Use ${mentionPlan('remove-datacenter')}.`)
  const verify = `\`nodetool status\` must show every node of datacenter ${name} as UN.`
  if (!isK8ssandra(node))
    return {
      actions: [{ kind: 'do', instruction: 'Apply the new resource. The operator starts its nodes.', verify, undo }],
      outOfOrder,
    }
  const instruction = joinSentences(
    'Apply the edited resource. The operator starts the nodes, and replicates and rebuilds the system keyspaces.',
    'It streams their data from the first ready datacenter, unless you set `spec.cassandra.rebuild.sourceDc`',
    '(in older operators, the annotation `k8ssandra.io/rebuild-src-dc`).',
    'Do not set the annotation `k8ssandra.io/dc-replication`, because the next steps replicate your keyspaces.',
  )
  const command = `${formatResourceKubectl(node)} get k8ssandraclusters -o yaml`
  const rebuildCheck = `Then ${code(command)} must no longer show the annotation \`k8ssandra.io/rebuild-dc\`.`
  return { actions: [{ kind: 'do', instruction, verify: `${verify} ${rebuildCheck}`, undo }], outOfOrder }
}

function describeRemoval(node: Node): StepContent {
  const name = getDatacenterResource(node)
  const checks = {
    verify: `\`nodetool status\` on a remaining node must no longer list datacenter ${name}. ${restartedLeaverCheck}`,
    undo: 'The operator deletes the volumes of the datacenter.',
    isIrreversible: true,
  }

  if (isK8ssandra(node)) {
    const instruction =
      'Apply the edited resource. The operator decommissions the nodes and updates the system keyspaces.'
    const outOfOrder = joinSentences(
      `The operator will not decommission the nodes if any of your keyspaces has replicas in datacenter ${name}.`,
      'It also rejects an edit that removes one datacenter and adds another.',
    )
    return { actions: [{ kind: 'do', instruction, ...checks }], outOfOrder }
  }

  const [kubectl, resource] = [formatPodKubectl(node), `cassandradatacenter ${quoteShellWord(name)}`]
  const annotate = `${kubectl} annotate --overwrite ${resource} cassandra.datastax.com/decommission-on-delete=true`
  return {
    actions: [
      {
        kind: 'run',
        on: `${runsOn}, before you apply the edit`,
        command: `${annotate} && ${kubectl} delete ${resource}`,
        ...checks,
      },
    ],
    outOfOrder: 'If the resource is deleted without the annotation, its nodes stay in the ring as down nodes.',
  }
}
