/** Rolling restarts in plans. Nodes restart in batches that can be down together without affecting clients. */

import type { Failure } from '../../analysis/network/reachability.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { listWorkloadConfigs } from '../../model/client/client-workloads.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasExactlyOneNode } from '../../model/cluster/single-node.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { noFailoverNote } from '../../reports/resilience/restart-document.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import { assessFailure, prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import type { InterruptedWorkload } from '../../simulation/verdict/restart-plan.ts'
import { getRestartPlan } from '../../simulation/verdict/restart-plan.ts'
import { describeRoleOnset, nameViews, stateAuthReplication } from '../../simulation/wording/dependency-messages.ts'
import { describeDoubts } from '../../simulation/wording/doubt-messages.ts'
import { describeRequestLevel } from '../../simulation/wording/operation-nouns.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import { createPlanFileDrafts, type PlanFileDrafts } from '../edits/file-drafts.ts'
import { sortNaturally } from '../output/name-lists.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction, RestoredFiles } from '../procedure.ts'
import { describeFailedStart, type FailedStartRemedy } from './cluster-checks.ts'
import { listContactPointWarnings } from './contact-points.ts'

/** Returns the cluster's restart batches in the given state, restricted to `nodes`. Empty batches are omitted. */
export function listRestartBatches(
  { cluster }: PlanClusterState,
  nodes: readonly Node[],
): readonly (readonly string[])[] {
  const names = new Set<string>(nodes.map(({ name }) => name))
  return getRestartPlan(cluster)
    .batches.map(batch => sortNaturally(batch.filter(name => names.has(name))))
    .filter(batch => batch.length > 0)
    .sort((a, b) => compareNaturally(a[0]!, b[0]!))
}

/** Restarts the first node alone, so that a configuration error stops only one node. */
export function splitOffCanary(batches: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const [[first, ...others] = [] as readonly string[], ...later] = batches
  return first === undefined ? [] : [[first], others, ...later].filter(batch => batch.length > 0)
}

/**
 * Groups nodes by datacenter, in the order in which to change them. Datacenters without declared clients come first,
 * because a problem there does the least harm.
 */
export function groupNodesByDatacenter(
  cluster: Cluster,
  nodes: readonly Node[],
): readonly { readonly label: string; readonly nodes: readonly Node[] }[] {
  const { datacenters, nodesWithoutDatacenter } = cluster
  const selected = new Set(nodes.map(({ name }) => name))
  const hasClients = (name: string) =>
    Number(listWorkloadConfigs(cluster).some(({ clients }) => clients.includes(name)))
  return [
    ...datacenters
      .toSorted((a, b) => hasClients(a.name) - hasClients(b.name))
      .map(datacenter => ({ label: `datacenter ${datacenter.name}`, nodes: datacenter.nodes })),
    { label: datacenters.length > 0 ? 'unknown datacenters' : 'the cluster', nodes: nodesWithoutDatacenter },
  ]
    .map(group => ({ ...group, nodes: sortNaturally(group.nodes.filter(({ name }) => selected.has(name))) }))
    .filter(group => group.nodes.length > 0)
}

export function buildRestartActions(
  state: PlanClusterState,
  nodes: readonly Node[],
  instruction?: string,
): readonly PlanStepAction[] {
  return buildConfigRestartActions(state, nodes, instruction === undefined ? {} : { instruction })
}

export interface RestartDetails {
  readonly instruction?: string
  /** How to tell that the change took effect. The check that the nodes are back is added to it. */
  readonly verify?: string
  /** The default is to restore the files and restart. */
  readonly undo?: string | RestoredFiles
  readonly failedStart?: FailedStartRemedy
  readonly isIrreversible?: boolean
}

/** A node that has failed to start cannot be drained. */
export const plainRestartUndo: RestoredFiles = { after: 'Repeat the restart, but drain only running nodes.' }

/** Builds the restart that applies edited files: a canary first, and then one datacenter at a time. */
export function buildConfigRestartActions(
  state: PlanClusterState,
  nodes: readonly Node[],
  { instruction, verify, undo, failedStart, isIrreversible = false }: RestartDetails,
): readonly PlanStepAction[] {
  const batches = splitOffCanary(
    groupNodesByDatacenter(state.cluster, nodes).flatMap(group => listRestartBatches(state, group.nodes)),
  )
  if (batches.length === 0) return []
  return [
    {
      kind: 'restart',
      batches,
      ...omitUndefined({ instruction, verify }),
      retry: describeFailedStart(state, batches[0]![0]!, failedStart),
      undo: undo ?? plainRestartUndo,
      isIrreversible,
    },
  ]
}

/**
 * Lists the preconditions of a rolling restart. If only one datacenter restarts, local requests of the other
 * datacenters are not affected.
 */
export function listRestartPreconditions(state: PlanClusterState, datacenter?: string): readonly PlanPrecondition[] {
  if (hasExactlyOneNode(state.cluster)) return listOnlyNodePreconditions(state.cluster)

  const interruptedWorkloads = getRestartPlan(state.cluster).interruptedWorkloads.filter(
    ({ level, clientDatacenter }) =>
      datacenter === undefined || clientDatacenter === datacenter || !level.startsWith('LOCAL_'),
  )
  const nodes = state.cluster.nodes.filter(node => datacenter === undefined || getNodeDatacenter(node) === datacenter)
  return [
    { description: 'Every node is up (UN).', verifyWith: nodetoolCommands.status },
    { ...predictRestart(state, interruptedWorkloads), topic: 'prediction' },
    ...listContactPointWarnings(state.cluster, nodes),
  ]
}

/** The summary states the outage. The files of a host that is its own seed may also be those of a larger cluster. */
const listOnlyNodePreconditions = ({ nodes: [node] }: Cluster): readonly PlanPrecondition[] =>
  node!.deployed
    ? []
    : [{ description: `The cluster has no node but ${node!.name}.`, verifyWith: nodetoolCommands.status }]

const listDeclaredPlaces = (cluster: Cluster): readonly string[] =>
  listExpectedRequests(cluster).requests.flatMap(({ client, isLocationAssumed, source }) =>
    isLocationAssumed || source === 'login' ? [] : client,
  )

const firstNodeDown: Failure = { ...noFailure, hosts: new Set([0]) }

function predictRestart(
  { cluster, snapshot }: PlanClusterState,
  interrupted: readonly InterruptedWorkload[],
): PlanPrecondition {
  const subject = prepareAssessment(buildScenario(cluster, { strict: 'other' }), {}, snapshot)
  const { doubts } = assessFailure(subject, firstNodeDown, true)
  // The plan itself says which input was not analyzed.
  const [doubt] = describeDoubts(doubts.filter(({ reason }) => reason !== 'not-analyzed' && reason !== 'no-request'))
  if (interrupted.length === 0 && !doubt)
    return {
      description: 'Foretell predicts that client requests will succeed while any one batch of nodes is restarting.',
      isMet: true,
    }

  const certain = interrupted.filter(({ login, views }) => login !== 'assumed' && !views)
  const affected = unique(
    certain.map(row => (row.login ? 'logins' : `keyspace ${code(row.keyspace)} ${describeRequestLevel(row)}`)),
  )
  const places = unique(certain.map(({ clientDatacenter }) => clientDatacenter))
  const assumed = places.filter(place => !listDeclaredPlaces(cluster).includes(place))
  const where = cluster.datacenters.length > 1 ? ` for clients in ${formatList(places, 4)}` : ''
  const views = interrupted.find(workload => workload.views)?.views
  const login = interrupted.find(workload => workload.login)?.login
  const onset = login && describeRoleOnset(buildScenario(cluster).logins!)

  const description = joinSentences(
    'Client requests must succeed while any one node is down.',
    affected.length > 0 && `A restart will interrupt ${formatList(affected, 4)}${where}.`,
    where !== '' &&
      assumed.length > 0 &&
      `Foretell only assumes that ${formatList(assumed, 4)} ${assumed.length > 1 ? 'have' : 'has'} clients. If not, declare a workload with its \`clients\` in foretell.yaml.`,
    certain.some(({ needsFailover }) => needsFailover) && noFailoverNote,
    login === 'stated' && `Requests whose role cannot be read fail ${onset}.`,
    login === 'assumed' &&
      `If \`system_auth\` still has its default replication, they fail ${onset}. ${stateAuthReplication}.`,
    affected.length === 0 && doubt && `The result is unknown, because ${doubt.cause}.`,
    views && `Some writes that update ${nameViews(views)} can fail.`,
  )
  return affected.length > 0 ? { description, isMet: false } : { description }
}

/** The parts that vary between steps that write node settings and then restart the nodes in batches. */
export interface RollingChange
  extends Pick<PlanStep, 'title' | 'outOfOrder' | 'isCombinable' | 'ifUnproven' | 'provingSetting'>,
    RestartDetails {
  readonly preconditions?: readonly PlanPrecondition[]
  /** Like `verify`, for a check that names a restarted node. */
  readonly describeCheck?: (node: Node) => string
  readonly write: (drafts: PlanFileDrafts, state: PlanClusterState) => void
  /** Actions to take before the restarts. */
  readonly initialActions?: readonly PlanStepAction[]
  /** Actions to take after the restarts. */
  readonly finalActions?: readonly PlanStepAction[]
}

export function createRollingStep(change: RollingChange): PlanStep {
  const { title, outOfOrder, isCombinable = false, preconditions = [], initialActions = [], finalActions = [] } = change
  return {
    title,
    outOfOrder,
    isCombinable,
    ...omitUndefined({ ifUnproven: change.ifUnproven, provingSetting: change.provingSetting }),
    guarantee: 'as before',
    restartsNodes: true,
    preconditions: () => preconditions,
    edit(state) {
      const drafts = createPlanFileDrafts(state)
      change.write(drafts, state)
      return drafts.contents
    },
    actions: state => [
      ...initialActions,
      ...buildConfigRestartActions(state, state.cluster.nodes, {
        ...change,
        ...omitUndefined({ verify: change.describeCheck?.(state.cluster.nodes[0]!) }),
      }),
      ...finalActions,
    ],
  }
}
