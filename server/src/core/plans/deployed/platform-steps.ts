/** Fits the actions of a step to nodes that no operator manages: on hosts, in Compose or in a StatefulSet. */

import { unique } from '../../collections/lists.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { formatNodes } from '../output/name-lists.ts'
import type { Plan, PlannedStep } from '../plan.ts'
import type { PlanStepAction } from '../procedure.ts'
import { buildRestartActions } from '../steps/rolling-restart.ts'
import { isStoreEdit } from './operator-keystores.ts'
import { selectPendingEdits } from './pending-edit.ts'
import { formatPodKubectl, getDeclaredName, getNodePlatform, isContainer } from './platform.ts'
import {
  describeRestart,
  formatCompose,
  formatComposeUp,
  listNoRolloutPreconditions,
  listRestartRequirements,
  type Restart,
} from './platform-commands.ts'

export function adaptStepToPlatform(step: PlannedStep, { name, start }: Plan): PlannedStep {
  const { cluster } = step.after
  const hasEdits = step.files.length + step.pendingEdits.length > 0 || step.purpose === 'typed-edit'
  const preconditions = [...step.preconditions]
  const editsRunningPods = step.actions.some(
    action => action.data?.kind === 'replace' || (reloadsContainerSeeds(action, cluster) && name !== 'change-seeds'),
  )
  if (editsRunningPods) preconditions.push(...listNoRolloutPreconditions(cluster.nodes))
  const actions = addContainerActions(step, start.cluster)
    .flatMap(action => (reloadsContainerSeeds(action, cluster) ? replaceSeedReload(step, name) : action))
    .map((action): PlanStepAction => {
      if (action.kind !== 'restart') return action
      const nodes = findNodes(cluster, action.batches.flat())
      if (nodes.length === 0) return action
      const isOneAtATime = action.batches.every(batch => batch.length === 1)
      const restart: Restart = { cluster, nodes, instruction: action.instruction, hasEdits, isOneAtATime }
      preconditions.push(...listRestartRequirements(restart))
      return { ...action, method: describeRestart(restart) }
    })
  return { ...step, preconditions, actions }
}

export function findNodes({ nodes }: Cluster, names: readonly string[]): readonly Node[] {
  const byName = new Map(nodes.map(node => [node.name as string, node]))
  return names.flatMap(name => byName.get(name) ?? [])
}

const reloadsContainerSeeds = (action: PlanStepAction, { nodes }: Cluster) =>
  action.purpose === 'reload-seeds' && nodes.some(isContainer)

/** A container gets its seeds when it is created. Only a plan that does nothing else restarts all nodes for that. */
function replaceSeedReload({ after }: PlannedStep, procedure: string): readonly PlanStepAction[] {
  if (procedure === 'change-seeds') return buildRestartActions(after, after.cluster.nodes)
  const instruction = joinSentences(
    after.cluster.nodes.some(node => getNodePlatform(node) === 'kubernetes') && 'Apply the edit.',
    'Do not restart the containers. Each gets the new seed list when it is next recreated.',
    after.cluster.nodes.some(node => getNodePlatform(node) === 'compose') &&
      'Until then, never run `docker compose up` without a service name, which restarts all nodes at once.',
  )
  return [{ kind: 'do', instruction }]
}

/** Adds the commands that create and remove containers. */
function addContainerActions({ actions, pendingEdits }: PlannedStep, cluster: Cluster): readonly PlanStepAction[] {
  const added = selectPendingEdits(pendingEdits, 'add').map(({ node }) => node)
  const replaced = findNodes(
    cluster,
    actions.flatMap(({ data }) => (data?.kind === 'replace' ? data.nodes : [])),
  )
  const removed = selectPendingEdits(pendingEdits, 'remove').map(({ node }) => node)

  const index = Math.max(
    0,
    actions.findIndex(
      ({ data }) => data?.kind === 'bootstrap' || data?.kind === 'start-empty' || data?.kind === 'replace',
    ),
  )
  const startActions = [
    ...buildStartActions(added),
    ...(added.length === 0 ? replaced.flatMap(buildReplaceActions) : []),
  ]

  const mountsStores = pendingEdits.some(isStoreEdit) && cluster.nodes.some(isContainer)
  return [
    ...(mountsStores
      ? [
          {
            kind: 'do',
            instruction: 'Mount the keystore and any truststore in each container, at the paths above.',
          } as const,
        ]
      : []),
    ...actions.flatMap((action, i) => (i === index ? appendActions(action, startActions) : action)),
    ...buildRemoveActions(removed),
  ]
}

/** Appends the actions that carry out an instruction. How to verify and retry the instruction then follows them. */
function appendActions(action: PlanStepAction, appended: readonly PlanStepAction[]): readonly PlanStepAction[] {
  if (appended.length === 0) return [action]
  const { verify, retry, ...instruction } = action
  return [
    instruction,
    ...appended.slice(0, -1),
    { ...appended.at(-1)!, ...(verify && { verify }), ...(retry && { retry }) },
  ]
}

const onDockerHost = 'the Docker host'

function buildStartActions(nodes: readonly Node[]): readonly PlanStepAction[] {
  const [first] = nodes
  if (!first || !isContainer(first)) return []
  if (getNodePlatform(first) !== 'compose') return [{ kind: 'do', instruction: 'Apply the edit to start the pods.' }]
  const on = nodes.length === 1 ? onDockerHost : `${onDockerHost}, for ${first.name} and then each of the others`
  return [{ kind: 'run', on, command: formatComposeUp(first, { service: first.name }) }]
}

function buildReplaceActions(node: Node): readonly PlanStepAction[] {
  if (!isContainer(node)) return []
  const isCompose = getNodePlatform(node) === 'compose'
  const instruction = joinSentences(
    'Pass the JVM option in the variable `JVM_EXTRA_OPTS`.',
    isCompose
      ? `If service ${getDeclaredName(node)} keeps its data in a named volume or a host folder, give it a new, empty one.`
      : joinSentences(
          'Deleting a claim usually destroys its disk, so take a volume snapshot now if you may need the old data.',
          `Then apply the edit, delete the PersistentVolumeClaims of pod ${node.name}, and delete the pod.`,
          'If the new pod stays Pending because its claim is gone, delete the pod once more.',
        ),
  )
  if (!isCompose) return [{ kind: 'do', instruction }]
  const command = formatComposeUp(node, { renewsVolumes: true })
  return [
    { kind: 'do', instruction },
    { kind: 'run', on: onDockerHost, command },
  ]
}

function buildRemoveActions(nodes: readonly Node[]): readonly PlanStepAction[] {
  const [first] = nodes
  if (!first || !isContainer(first)) return []
  if (getNodePlatform(first) === 'compose') {
    const services = unique(nodes.map(getDeclaredName)).map(quoteShellWord).join(' ')
    const on = `${onDockerHost}, after the ${nodes.length === 1 ? 'node has' : 'nodes have'} left the ring`
    const isScaled = nodes.some(node => node.deployed!.name !== getDeclaredName(node))
    return isScaled ? [] : [{ kind: 'run', on, command: `${formatCompose(first)} rm --stop --force ${services}` }]
  }
  const instruction = joinSentences(
    `Make and apply the edit below, which removes ${formatNodes(nodes, 'pod')}.`,
    `After the whole plan is finished, delete ${nodes.length === 1 ? 'its' : 'their'} PersistentVolumeClaims.`,
    'Otherwise, a new pod with the same name will start with the old data.',
    `\`${formatPodKubectl(first)} get pvc\` lists the claims.`,
  )
  return [{ kind: 'do', instruction }]
}
