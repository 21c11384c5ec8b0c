/**
 * Procedure: moves clients to another datacenter temporarily, and moves them back without missing the writes made in
 * the meantime.
 */

import { isSince } from '../../catalog/cassandra-version.ts'
import { unique } from '../../collections/lists.ts'
import { err, ok } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findJoiningNodes } from '../../simulation/scenario/joining-nodes.ts'
import { nodetoolCommands } from '../commands/operator-commands.ts'
import { draftClientMove, listClientMoveEdits } from '../edits/client-edits.ts'
import { createPlanFileDrafts } from '../edits/file-drafts.ts'
import { writeWorkloadClients } from '../edits/project-config-edits.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, PlanStepAction, Procedure } from '../procedure.ts'
import { findRfByDatacenter } from '../replication/replication-edits.ts'
import { createDatacenterOption, successorOption } from '../requests/procedure-options.ts'
import { buildOutagePrecondition, formatHintCoverage, listRecoveryActions } from '../safety/step-outage.ts'

export const switchClientsProcedure: Procedure = {
  name: 'switch-clients',
  summary: 'Move clients to another datacenter and back',
  usage: '--dc amsterdam --to frankfurt',
  keywords: 'failover, failback, evacuate, traffic, maintenance',
  options: [createDatacenterOption('Select the datacenter that the clients leave'), successorOption],
  plan({ datacenter: from, to }, state) {
    const names = state.cluster.datacenters.map(({ name }) => name as string)
    if (from === undefined || to === undefined) return err('switch-clients needs --dc NAME and --to NAME.')
    const unknown = [from, to].find(name => !names.includes(name))
    if (unknown !== undefined) return err(formatUnknownName('datacenter', unknown, names))
    if (from === to) return err(`--dc and --to must be different datacenters, but both are ${from}.`)
    if (findJoiningNodes(state.cluster).datacenters.has(to))
      return err(
        `Datacenter ${to} is still joining, so its replicas are empty. Rebuild it before you send clients there.`,
      )
    return ok({
      title: `Move the clients of datacenter ${from} to ${to} and back`,
      rationale: `Reads in datacenter ${to} may miss the latest writes from ${from} until those have replicated.`,
      steps: [
        createSwitchAwayStep(from, to),
        createMaintenanceStep(from),
        createSwitchBackStep(from, to, state.cluster),
      ],
    })
  },
}

const createSwitchAwayStep = (from: string, to: string): PlanStep => ({
  title: `Move the clients to datacenter ${to}`,
  guarantee: 'as before',
  preconditions: state => [checkTargetReplicas(state, from, to)],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeWorkloadClients(drafts, state, ({ clients, failover }) => ({
      clients: clients.includes(from) ? unique(clients.map(name => (name === from ? to : name))) : clients,
      failover,
    }))
    draftClientMove(drafts, state.cluster, { from, to, isPermanent: false })
    return drafts.contents
  },
  actions: () => [
    {
      kind: 'do',
      instruction: `In the drivers, set the local datacenter to ${to} and use its nodes as contact points.`,
      verify: `In \`nodetool tpstats\`, Native-Transport-Requests rises in ${to}, and no longer in ${from}.`,
      undo: 'Restore the previous local datacenter and contact points.',
    },
  ],
  outOfOrder: `If you start the maintenance in datacenter ${from} before this step, it will affect the clients there.`,
})

const createMaintenanceStep = (from: string): PlanStep => ({
  title: `Do the maintenance in datacenter ${from}`,
  guarantee: 'as before',
  preconditions: state => [buildOutagePrecondition(state, `datacenter ${from}`, [`dc:${from}`])],
  actions: state => [
    {
      kind: 'do',
      instruction: joinSentences(
        `You can now stop the nodes of datacenter ${from}. Record how long they are down.`,
        'Read all of the following before you start them again.',
      ),
    },
    ...listRecoveryActions(state, [`dc:${from}`]),
  ],
  outOfOrder: `Clients that still use datacenter ${from} will lose their connections.`,
})

/**
 * Checks that the target datacenter has replicas of every keyspace that the source has. LOCAL_ONE and LOCAL_QUORUM need
 * replicas in the client's datacenter.
 */
function checkTargetReplicas({ cluster }: PlanClusterState, from: string, to: string): PlanPrecondition {
  const missing = cluster.keyspaces.filter(keyspace => {
    const factors = findRfByDatacenter(keyspace)
    return factors !== undefined && (factors.get(from) ?? 0) > 0 && (factors.get(to) ?? 0) === 0
  })
  const description = `Every keyspace with replicas in datacenter ${from} must also have replicas in ${to}.`
  return missing.length === 0
    ? { description, isMet: true }
    : {
        description: `${description} Datacenter ${to} has no replicas of ${missing.map(code).join(', ')}.`,
        isMet: false,
      }
}

/** Creates the step that moves clients back. `original` is the cluster before the move. */
const createSwitchBackStep = (from: string, to: string, original: Cluster): PlanStep => ({
  title: `Move the clients back to datacenter ${from}`,
  guarantee: 'as before',
  preconditions: state => [
    {
      description: joinSentences(
        `Datacenter ${from} was down for less than gc_grace_seconds.`,
        `If not, keep its nodes stopped and the clients in ${to},`,
        'and follow "After more than …" in the previous step.',
      ),
    },
    { description: `Every node of datacenter ${from} is up (UN).`, verifyWith: nodetoolCommands.status },
    ...listCatchUpPreconditions(state, from),
  ],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeWorkloadClients(drafts, state, (workload, index) => original.config.workloads[index] ?? workload)
    for (const { span } of listClientMoveEdits(original, { from, to, isPermanent: false }))
      drafts.write(span.file.path, span.file.text)
    return drafts.contents
  },
  actions: (): readonly PlanStepAction[] => [
    {
      kind: 'do',
      instruction: `In the drivers, set the local datacenter back to ${from}.`,
      verify: `In \`nodetool tpstats\`, Native-Transport-Requests rises in ${from} again.`,
      undo: `Set the local datacenter to ${to} again.`,
    },
  ],
  outOfOrder: `Clients that return to datacenter ${from} too early will read stale data.`,
})

/** Lists how the datacenter catches up, depending on the length of the outage: by hints or by a repair. */
function listCatchUpPreconditions(state: PlanClusterState, from: string): readonly PlanPrecondition[] {
  const hintCoverage = formatHintCoverage(state, [`dc:${from}`])
  const repair = 'run `nodetool repair -full` on each of its nodes before you move the clients back.'
  if (hintCoverage === undefined)
    return [
      {
        description: `Hints do not cover all missed writes. If datacenter ${from} was down at all, ${repair}`,
      },
    ]
  const hintCheck = isSince(state.cluster.version.series, '4.1') ? { verifyWith: 'nodetool listpendinghints' } : {}
  return [
    {
      description: joinSentences(
        `If the outage was shorter than ${hintCoverage},`,
        `wait until the other nodes have delivered their hints to datacenter ${from}.`,
      ),
      ...hintCheck,
    },
    { description: `If datacenter ${from} was down for more than ${hintCoverage}, ${repair}` },
  ]
}
