/**
 * Procedure: moves clients to another datacenter temporarily, and moves them back without missing the writes made in
 * the meantime.
 */

import { isSince } from '../../catalog/cassandra-version.ts'
import { err, ok } from '../../control-flow/result.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import type { WorkloadConfig } from '../../model/project-config/project-config.ts'
import { createFileDrafts } from '../file-drafts.ts'
import { nodetool } from '../operator-commands.ts'
import type { ClusterState, Precondition, Procedure, Step, StepAction } from '../procedure.ts'
import { writeWorkloadClients } from '../project-config-edits.ts'
import { findRfByDatacenter } from '../replication-edits.ts'
import { buildOutagePrecondition, getOutageDeadlines, listRecoveryActions } from '../step-outage.ts'

export const switchClients: Procedure = {
  name: 'switch-clients',
  summary: 'send clients to another datacenter, and back',
  usage: '--dc amsterdam --to frankfurt',
  plan({ datacenter: from, to }, state) {
    const names = state.cluster.datacenters.map(({ name }) => name as string)
    if (from === undefined || to === undefined) return err('switch-clients needs --dc NAME and --to NAME')
    const unknown = [from, to].find(name => !names.includes(name))
    if (unknown !== undefined) return err(formatUnknownName('datacenter', unknown, names))
    if (from === to) return err(`the clients are in ${from} already`)
    return ok({
      title: `Send the clients of ${from} to ${to}, and back`,
      rationale: `${to} may not have the last writes of ${from} yet, and ${from} misses what is written while it is down.`,
      steps: [
        createSwitchAwayStep(from, to),
        createMaintenanceStep(from),
        createSwitchBackStep(from, state.cluster.config.workloads),
      ],
    })
  },
}

const createSwitchAwayStep = (from: string, to: string): Step => ({
  title: `Send clients to ${to}`,
  guarantee: 'as before',
  preconditions: state => [checkTargetReplicas(state, from, to)],
  edit(state) {
    const drafts = createFileDrafts(state)
    writeWorkloadClients(drafts, state, ({ clients, failover }) => ({
      clients: clients.includes(from) ? [...new Set(clients.map(name => (name === from ? to : name)))] : clients,
      failover,
    }))
    return drafts.contents
  },
  actions: () => [
    { kind: 'do', instruction: `Name ${to} as the local datacenter of the drivers, and its nodes as contact points.` },
    { kind: 'do', instruction: `Reads in ${to} may miss the last writes of ${from} until they have arrived.` },
  ],
  outOfOrder: `What happens to ${from} before is noticed by its clients.`,
})

const createMaintenanceStep = (from: string): Step => ({
  title: `Do what is to be done in ${from}`,
  guarantee: 'as before',
  preconditions: state => [buildOutagePrecondition(state, from, [`dc:${from}`])],
  actions: state => listRecoveryActions(state, [`dc:${from}`]),
  outOfOrder: `Clients that are still in ${from} lose it.`,
})

/**
 * Checks that the target datacenter has replicas of every keyspace that the source has. LOCAL_ONE and LOCAL_QUORUM need
 * replicas in the client's datacenter.
 */
function checkTargetReplicas({ cluster }: ClusterState, from: string, to: string): Precondition {
  const missing = cluster.keyspaces.filter(keyspace => {
    const factors = findRfByDatacenter(keyspace)
    return factors !== undefined && (factors.get(from) ?? 0) > 0 && (factors.get(to) ?? 0) === 0
  })
  return missing.length === 0
    ? { description: `${to} has copies of everything that ${from} has`, isMet: true }
    : { description: `${to} has no copies of ${missing.map(({ name }) => name).join(', ')}`, isMet: false }
}

/** Creates the step that moves clients back. `original` holds the workloads as they were before the move. */
const createSwitchBackStep = (from: string, original: readonly WorkloadConfig[]): Step => ({
  title: `Send clients back to ${from}`,
  guarantee: 'as before',
  preconditions: state => [
    { description: `every node of ${from} is up: UN in the first column`, verifyWith: nodetool.status },
    ...listCatchUpPreconditions(state, from),
  ],
  edit(state) {
    const drafts = createFileDrafts(state)
    writeWorkloadClients(drafts, state, (workload, index) => original[index] ?? workload)
    return drafts.contents
  },
  actions: (): readonly StepAction[] => [
    { kind: 'do', instruction: `Name ${from} as the local datacenter of the drivers again.` },
  ],
  outOfOrder: `Clients that go back too early read in ${from} what was true when it went down.`,
})

/**
 * Lists how the datacenter catches up, depending on the length of the outage: by hints, by a repair, or by a rebuild
 * from scratch.
 */
function listCatchUpPreconditions(state: ClusterState, from: string): readonly Precondition[] {
  const { hintWindow, gcGrace } = getOutageDeadlines(state, [`dc:${from}`])
  const hintCheck = isSince(state.cluster.version.series, '4.1') ? { verifyWith: 'nodetool listpendinghints' } : {}
  return [
    ...(hintWindow === undefined
      ? []
      : [{ description: `away for less than ${hintWindow}: the others have sent it their hints`, ...hintCheck }]),
    { description: `away for longer: each node of ${from} is repaired`, verifyWith: 'nodetool repair -full' },
    ...(gcGrace === undefined
      ? []
      : [
          {
            description: `away for more than ${gcGrace}: it was filled anew from nothing, else deleted rows return`,
          },
        ]),
  ]
}
