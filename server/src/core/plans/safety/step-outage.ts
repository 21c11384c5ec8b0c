/**
 * Simulates the outage that a step causes, to find out whether clients are affected and what recovery is needed
 * afterwards.
 */

import { listGateways } from '../../analysis/network/reachability.ts'
import { formatDuration } from '../../format/duration.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { MeshHost } from '../../model/mesh/mesh.ts'
import type { Node } from '../../model/node/node.ts'
import { buildFailureReport } from '../../reports/failure/failure-report.ts'
import { buildFailureTimeline } from '../../simulation/recovery/failure-timeline.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { parseFailure } from '../../simulation/scenario/failure-targets.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import type { PlanClusterState, PlanPrecondition, PlanStepAction } from '../procedure.ts'
import { listContactPointWarnings } from '../steps/contact-points.ts'

/**
 * Builds the precondition that clients stay available during an outage. `targets` use the syntax of `foretell
 * simulate`, such as `node:db3`, and `subject` names them for the reader, such as `node db3`.
 */
export function buildOutagePrecondition(
  { snapshot, cluster }: PlanClusterState,
  subject: string,
  targets: readonly string[],
): PlanPrecondition {
  const requirement = `Client requests must succeed while ${subject} is down.`
  const result = buildFailureReport(snapshot, { lose: targets, cluster: cluster.name, strict: 'other' })
  const topic = 'prediction'
  if (!result.ok) return { description: `${requirement} Foretell cannot simulate this outage.`, topic }
  const { subject: assessed, assessment } = result.value.pages[0]!
  const { result: verdict, headline } = result.value.report.clusters[0]!
  const description = joinSentences(requirement, headline)
  // A result that rests on an assumed replication neither passes nor fails a plan.
  const isAssumed = assessed.scenario.assumedKeyspaces.size > 0
  if (verdict === 'fails' && !isAssumed) return { description, isMet: false, topic }
  if (verdict !== 'ok' || isAssumed || (assessment.mayBlockLogins && assessed.scenario.savedState))
    return { description, topic }
  const prediction = `Foretell predicts that client requests will succeed while ${subject} is down.`
  return { description: prediction, isMet: true, topic }
}

/** Lists the preconditions of a step during which one node serves no client. */
export function listNodeOutagePreconditions(state: PlanClusterState, node: Node): readonly PlanPrecondition[] {
  return [
    buildOutagePrecondition(state, `node ${node.name}`, [`node:${node.name}`]),
    ...listContactPointWarnings(state.cluster, [node]),
  ]
}

/** Lists the preconditions of a step during which a host keeps running, but has no tunnel. */
export function listTunnelOutagePreconditions(
  state: PlanClusterState,
  { name, node }: MeshHost,
): readonly PlanPrecondition[] {
  const { network } = getClusterAnalysisInput(state.cluster)
  const isGateway = network !== undefined && listGateways(network).some(host => network.hosts[host] === name)
  const outage = node
    ? listNodeOutagePreconditions(state, node)
    : [buildOutagePrecondition(state, `host ${name}`, [`gateway:${name}`])]

  // The nodes behind a gateway still serve their own site, so their clients stay.
  if (isGateway) {
    const description = joinSentences(
      `You accept that requests that cross gateway ${name} can fail or time out until its tunnels are back.`,
      'These come from clients on its other side, or need replicas there, as QUORUM and EACH_QUORUM can.',
    )
    return [...outage, { description }]
  }

  // A host without a node is usually there for its clients, and the simulation does not place clients on hosts.
  const local = { description: `No client that runs on host ${name} needs the cluster during this step.` }
  return [...outage.filter(({ isMet }) => node || isMet !== true), local]
}

/**
 * Puts actions that cut off a running node between commands that turn its clients away and let them back. The node
 * would otherwise keep coordinating their requests, which time out.
 */
export function withoutClients({ name }: Node, actions: readonly PlanStepAction[]): readonly PlanStepAction[] {
  const enable = 'nodetool enablebinary'
  const describeStatus = (status: string) => `${code('nodetool statusbinary')} must print "${status}".`
  return [
    {
      kind: 'run',
      on: `node ${name}, so that its clients move to other nodes`,
      command: 'nodetool disablebinary',
      verify: describeStatus('not running'),
      undo: `On node ${name}, run ${code(enable)}.`,
    },
    ...actions,
    {
      kind: 'run',
      on: `node ${name}, once ${code(nodetoolCommands.status)} there shows every node as UN`,
      command: enable,
      verify: describeStatus('running'),
    },
  ]
}

/** Returns the recovery advice for every possible duration of an outage. */
export function listRecoveryActions(
  { snapshot, cluster }: PlanClusterState,
  targets: readonly string[],
): readonly PlanStepAction[] {
  const result = buildFailureReport(snapshot, { lose: targets, cluster: cluster.name, strict: 'other' })
  return (result.ok ? result.value.pages : [])
    .flatMap(({ advice }) => advice)
    .map(instruction => ({ kind: 'do', instruction }))
}

/** Formats the longest outage for which hints cover every write. Undefined if any outage needs a repair. */
export function formatHintCoverage(
  { cluster }: Pick<PlanClusterState, 'cluster'>,
  targets: readonly string[],
): string | undefined {
  const { failure } = parseFailure(targets, getClusterAnalysisInput(cluster)).named
  const seconds = buildFailureTimeline(cluster, failure, undefined, undefined).find(
    ({ event }) => event === 'hints-stop' || event === 'hints-expire' || event === 'hints-full',
  )?.after
  return seconds ? formatDuration(seconds * 1000, 'rounded') : undefined
}
