/** The commands that restart, start and reach a node on a host, in Compose or in a StatefulSet. */

import { unique } from '../../collections/lists.ts'
import {
  findManifestField,
  readKubernetesListField,
  readManifestString,
} from '../../deployments/kubernetes/resource-fields.ts'
import { findPodTemplate } from '../../deployments/kubernetes/workloads.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import { formatNodes } from '../output/name-lists.ts'
import { listYamlValues } from '../output/yaml-changes.ts'
import type { PlanPrecondition, RestartInstruction } from '../procedure.ts'
import { findKubernetesObject, formatPodKubectl, getDeclaredName, getNodePlatform, isContainer } from './platform.ts'

export interface Restart {
  readonly cluster: Cluster
  /** In the order of their restarts. */
  readonly nodes: readonly Node[]
  /** What to do while each node is stopped. */
  readonly instruction: string | undefined
  readonly hasEdits: boolean
  /** Every batch has a single node. */
  readonly isOneAtATime: boolean
}

const { drain } = nodetoolCommands

/** Describes how to restart the nodes. Commands name only the first node, so that pasting them cannot stop them all. */
export function describeRestart(restart: Restart): readonly RestartInstruction[] {
  const { nodes, instruction } = restart
  const [first] = nodes
  const platform = new Set(nodes.map(getNodePlatform)).size === 1 ? getNodePlatform(first!) : 'mixed'
  const eachNode = restart.isOneAtATime ? 'one node at a time' : 'each node of a batch'
  const subject = nodes.length === 1 ? 'that node' : eachNode
  const inTurn = joinSentences(
    instruction,
    nodes.length === 1 ? 'Run:' : `For ${eachNode}, with its name in place of ${first?.name}:`,
  )

  switch (platform) {
    case 'hosts':
    case 'ansible':
      return describeHostRestart(restart, subject)
    case 'compose':
      return [{ text: inTurn, command: `${formatComposeExec(first!)} ${drain} && ${formatComposeUp(first!)}` }]
    case 'kubernetes':
      return canRollOut(restart) ? describeRollout(restart) : [describePodRestart(restart, inTurn)]
    default:
      return [
        {
          text: joinSentences(
            `On ${subject}, run ${code(drain)} and stop Cassandra.`,
            instruction,
            'Then start Cassandra again.',
          ),
        },
      ]
  }
}

function describeHostRestart(
  { nodes, instruction, hasEdits }: Restart,
  subject: string,
): readonly RestartInstruction[] {
  const limit = code(`--limit ${quoteShellWord(nodes[0]!.deployed?.name ?? '')}`)
  const whileStopped = joinSentences(
    instruction,
    hasEdits && nodes[0]!.deployed && `Run your playbook for that host only, for example with ${limit}.`,
  )
  if (whileStopped === '') return [{ text: `On ${subject}:`, command: `${drain} && sudo systemctl restart cassandra` }]
  return [
    { text: `On ${subject}:`, command: `${drain} && sudo systemctl stop cassandra` },
    { text: `${whileStopped} Then start the node:`, command: 'sudo systemctl start cassandra' },
  ]
}

const defaultComposeFiles = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml']

export function formatCompose({ deployment }: Node): string {
  const file = baseName(deployment!.scope)
  return defaultComposeFiles.includes(file) ? 'docker compose' : `docker compose -f ${quoteShellWord(file)}`
}

const isReplica = (node: Node) => node.deployed!.name !== getDeclaredName(node)

function formatComposeExec(node: Node): string {
  const index = isReplica(node) ? ` --index ${node.name.slice(node.name.lastIndexOf('-') + 1)}` : ''
  return `${formatCompose(node)} exec${index} ${quoteShellWord(getDeclaredName(node))}`
}

/**
 * `docker compose restart` keeps the old variables and image, and a plain `up` ignores the edit of a mounted file. So
 * the container is always recreated, which keeps its volumes.
 */
export function formatComposeUp(node: Node, { service = getDeclaredName(node), renewsVolumes = false } = {}): string {
  const build = resolveOrigin(node.span).file.text.includes(' build:') ? ' --build' : ''
  return `${formatCompose(node)} up -d --no-deps --force-recreate${renewsVolumes ? ' --renew-anon-volumes' : ''}${build} ${quoteShellWord(service)}`
}

/** A rollout is safe only if it covers exactly the nodes to restart, and waits for each pod to be ready. */
function canRollOut({ cluster, nodes }: Restart): boolean {
  const object = findKubernetesObject(nodes[0]!)
  if (object?.kind !== 'StatefulSet' || nodes.length < cluster.nodes.length) return false
  const containers = readKubernetesListField(findPodTemplate(object), 'spec', 'containers')
  const strategy = findManifestField(object.root, 'spec', 'updateStrategy')
  return (
    nodes.every(node => findKubernetesObject(node) === object) &&
    readManifestString(strategy, 'type')?.value !== 'OnDelete' &&
    !findManifestField(strategy, 'rollingUpdate') &&
    containers.some(container => findManifestField(container, 'readinessProbe'))
  )
}

function describeRollout({ nodes, instruction, hasEdits }: Restart): readonly RestartInstruction[] {
  const kubectl = formatPodKubectl(nodes[0]!)
  const target = quoteShellWord(`statefulset/${getDeclaredName(nodes[0]!)}`)
  const text = joinSentences(
    instruction,
    'Kubernetes restarts the pods one at a time, in its own order.',
    hasEdits
      ? 'Apply the edit. If no rollout starts, for example because only a ConfigMap changed, start one:'
      : 'Start the rollout:',
  )
  return [
    { text, command: `${kubectl} rollout restart ${target}` },
    { text: 'Wait for the rollout:', command: `${kubectl} rollout status ${target}` },
  ]
}

function describePodRestart({ nodes, hasEdits }: Restart, inTurn: string): RestartInstruction {
  const [kubectl, pod] = [formatPodKubectl(nodes[0]!), quoteShellWord(nodes[0]!.deployed!.name)]
  return {
    text: joinSentences(hasEdits && 'Apply the edit.', inTurn),
    command: `${kubectl} exec ${pod} -- ${drain} && ${kubectl} delete pod ${pod}`,
  }
}

/** Lists what must hold so that the deployment restarts only the intended nodes, and keeps their data. */
export function listRestartRequirements(restart: Restart): readonly PlanPrecondition[] {
  return [...checkDataVolumes(restart.nodes), ...checkRollout(restart)]
}

function checkDataVolumes(nodes: readonly Node[]): readonly PlanPrecondition[] {
  const atRisk = nodes.filter(losesDataWhenRecreated)
  if (atRisk.length === 0) return []
  const description = joinSentences(
    'Each node must keep its data in a persistent volume.',
    `Without one, ${formatNodes(atRisk)} will lose all data when recreated.`,
  )
  return [{ description, isMet: false }]
}

function losesDataWhenRecreated(node: Node): boolean {
  const { volumes, storageFolder } = node.deployed?.container ?? {}
  if (!volumes || storageFolder === undefined) return false
  const hasOwnFolders = listYamlValues(node.yaml?.file ?? { path: '', text: '' }).has('data_file_directories')
  const relevant = volumes.filter(
    ({ target }) => hasOwnFolders || `${storageFolder}/`.startsWith(`${target}/`) || target.startsWith(storageFolder),
  )
  if (getNodePlatform(node) !== 'compose') return relevant.every(({ kind }) => kind === 'ephemeral')
  // Compose reuses anonymous volumes, and the official image declares one for its data.
  if (relevant.length === 0) return storageFolder !== '/var/lib/cassandra'
  return relevant.every(({ name }) => name === 'tmpfs')
}

function checkRollout(restart: Restart): readonly PlanPrecondition[] {
  const { nodes, hasEdits } = restart
  const scaled = nodes.find(node => getNodePlatform(node) === 'compose' && isReplica(node))
  if (scaled) {
    const description = joinSentences(
      'Each node must have its own Compose service.',
      `Service ${getDeclaredName(scaled)} runs several nodes, and Compose will recreate them without waiting for Cassandra.`,
    )
    return [{ description, isMet: false }]
  }
  const pods = nodes.filter(node => getNodePlatform(node) === 'kubernetes')
  if (pods.length === 0 || canRollOut(restart)) return []
  const objects = unique(pods.flatMap(pod => findKubernetesObject(pod) ?? []))
  const other = objects.find(({ kind }) => kind !== 'StatefulSet')
  if (other) {
    const description = `The nodes must run in a StatefulSet. A deleted pod of ${other.kind} ${other.name.value} will not come back as the same node.`
    return [{ description, isMet: false }]
  }
  return hasEdits ? listNoRolloutPreconditions(pods) : []
}

/** Lists what must hold so that applying an edit of a StatefulSet restarts no pod. */
export function listNoRolloutPreconditions(nodes: readonly Node[]): readonly PlanPrecondition[] {
  const isOnDelete = nodes
    .filter(node => getNodePlatform(node) === 'kubernetes')
    .every(
      pod =>
        readManifestString(findKubernetesObject(pod)?.root, 'spec', 'updateStrategy', 'type')?.value === 'OnDelete',
    )
  const description = joinSentences(
    nodes.some(({ deployed }) => deployed?.helm)
      ? 'You have set `updateStrategy.type: OnDelete` in the Helm values, and upgraded the release.'
      : 'You have set `spec.updateStrategy` to `{type: OnDelete}` in each StatefulSet.',
    'Otherwise, Kubernetes restarts the pods as soon as you apply the edit.',
  )
  return isOnDelete ? [] : [{ description, topic: 'manual-rollout' }]
}

/** Describes how to reach nodetool and cqlsh in a container that is not dead. */
export function listPlatformNotes(
  cluster: Cluster,
  hasEdits: boolean,
  deadNodes: readonly string[],
): readonly string[] {
  const container = cluster.nodes.find(node => isContainer(node) && !deadNodes.includes(node.name))
  if (!container) return []

  const platform = getNodePlatform(container)
  const isCompose = platform === 'compose'
  const { helm } = container.deployed!

  // These operators add their own container after the sidecars of the resource, and kubectl picks the first one.
  const option = platform === 'k8ssandra' || platform === 'cass-operator' ? ' -c cassandra' : ''
  const exec = isCompose
    ? formatComposeExec(container)
    : `${formatPodKubectl(container)} exec -it ${quoteShellWord(container.deployed!.name)}${option} --`

  return [
    joinSentences(
      `Run nodetool and cqlsh in the node's container, as in ${code(`${exec} nodetool status`)}.`,
      helm && hasEdits && 'Make each edit in the Helm values, and apply it by upgrading the release.',
      helm?.assumedName !== undefined &&
        `The pod names in this plan assume that the Helm release is called ${code(helm.assumedName)}. ` +
          'Check them with `kubectl get pods`.',
      platform === 'k8ssandra' && 'If nodetool asks, pass the superuser Secret with `-u` and `-pw`.',
      isCompose && `Run ${code('docker compose')} next to ${container.deployment!.scope}, with your usual options.`,
    ),
  ]
}
