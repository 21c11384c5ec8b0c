/**
 * Protects the reads of clients while new replicas are empty. The data-safety check is run on the change with ever
 * stronger safeguards, and the plan gets the weakest that passes.
 */

import { type ConsistencyLevel, isLocalLevel } from '../analysis/requests/consistency-level.ts'
import type { RingReplication } from '../analysis/ring/cluster-topology.ts'
import type { DataOperation, ReadRestriction } from '../changes/data-operation.ts'
import type { DataRisk } from '../changes/data-risks.ts'
import type { KeyspaceLayout, ReplicaLayout } from '../changes/replica-layout.ts'
import { advanceReplicaStates, createReplicaStates } from '../changes/replica-states.ts'
import { unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { authKeyspaceName } from '../model/keyspace/logins.ts'
import type { PlanStep, PlanStepAction } from './procedure.ts'
import { type RfByDatacenter, toRingReplication } from './replication-edits.ts'

export interface ReadSafeguard {
  readonly keyspace: string
  readonly needsRepairFirst: boolean
  readonly restriction: ReadRestriction
  /** The consistency levels that are unsafe without the restriction. */
  readonly unsafeLevels: readonly ConsistencyLevel[]
}

/** Finds the safeguard for a keyspace that goes through `stages`, each of which ends with its new replicas filled. */
export function findReadSafeguard(
  layout: ReplicaLayout,
  name: string,
  stages: readonly (RfByDatacenter | number)[],
): ReadSafeguard {
  const keyspace = layout.keyspaces.get(name)
  if (!keyspace) return { keyspace: name, needsRepairFirst: false, restriction: 'normal', unsafeLevels: [] }
  const withReplication = (replication: RingReplication): ReplicaLayout => ({
    ...layout,
    keyspaces: new Map([[name, { ...keyspace, replication }]]),
  })
  const repair: DataOperation = { kind: 'repair', keyspaces: [], nodes: [...layout.datacenterByNode.keys()] }
  const listRisks = (to: ReadRestriction, repairsFirst: boolean): readonly DataRisk[] => {
    const start = withReplication(keyspace.replication)
    const preparation = [...(repairsFirst ? [repair] : []), { kind: 'restrict-reads', keyspaces: [], to } as const]
    let { states } = advanceReplicaStates(createReplicaStates(start), start, preparation)
    return stages.flatMap(factors => {
      const transition = advanceReplicaStates(states, withReplication(toRingReplication(factors)), [repair])
      states = transition.states
      return transition.risks
    })
  }
  const unsafeLevels = unique(listRisks('normal', true).flatMap(({ access }) => access?.level ?? []))
  const candidates = ['normal' as const, ...listReplacementLevels(layout, keyspace, unsafeLevels)]
  const restriction = candidates.find(to => listRisks(to, true).length === 0) ?? 'paused'
  return { keyspace: name, needsRepairFirst: listRisks(restriction, false).length > 0, restriction, unsafeLevels }
}

/** Lists the levels that the clients could use instead, the weakest first. Clients cannot choose that of logins. */
function listReplacementLevels(
  { datacenterByNode }: ReplicaLayout,
  { reads, replication }: KeyspaceLayout,
  unsafeLevels: readonly ConsistencyLevel[],
): readonly ConsistencyLevel[] {
  if (reads.some(({ origin }) => origin === 'login')) return []
  const hasLocalReplicas =
    replication.kind === 'simple'
      ? new Set(datacenterByNode.values()).size === 1
      : reads.every(({ datacenter }) => (replication.rfByDatacenter.get(datacenter)?.total ?? 0) > 0)
  const levels = ['LOCAL_ONE', 'LOCAL_QUORUM', 'QUORUM', 'ALL'] as const
  return levels
    .filter(level => hasLocalReplicas || !isLocalLevel(level))
    .filter(level => level !== 'LOCAL_ONE' || unsafeLevels.every(unsafe => unsafe === 'ONE'))
}

/** Puts `steps` between a step that restricts reads and one that restores them, if any safeguard needs that. */
export function withRestrictedReads(
  safeguards: readonly ReadSafeguard[],
  purpose: string,
  steps: readonly PlanStep[],
): readonly PlanStep[] {
  const restricted = safeguards.filter(({ restriction }) => restriction !== 'normal')
  if (restricted.length === 0) return steps

  const isLoginOnly = restricted.every(({ keyspace }) => keyspace === authKeyspaceName)
  return [
    {
      title: `${isLoginOnly ? 'Pause logins' : 'Protect client reads'} for ${purpose}`,
      guarantee: 'any one node',
      actions: () =>
        restricted.map(safeguard => ({ ...buildRestrictAction(safeguard), undo: [buildRestoreAction(safeguard)] })),
      outOfOrder: isLoginOnly
        ? 'Without this step, logins and requests can fail until the new replicas have their data.'
        : 'Without this step, empty replicas may answer reads, so existing data will seem to be missing.',
    },
    ...steps,
    {
      title: `${isLoginOnly ? 'Resume logins' : 'Restore client reads'} after ${purpose}`,
      guarantee: 'any one node',
      actions: () =>
        restricted.map(safeguard => ({
          ...buildRestoreAction(safeguard),
          undo: [buildRestrictAction(safeguard, true)],
        })),
      outOfOrder: 'If you do this too early, new replicas may answer reads before they have the data.',
    },
  ]
}

function buildRestrictAction(safeguard: ReadSafeguard, isRepeated = false): PlanStepAction {
  const { keyspace, restriction, unsafeLevels } = safeguard
  return {
    kind: 'do',
    instruction: isRepeated && keyspace === authKeyspaceName ? 'Pause logins again.' : describeRestriction(safeguard),
    data: { kind: 'restrict-reads', keyspaces: [keyspace], to: restriction, from: unsafeLevels },
  }
}

function describeRestriction({ keyspace, restriction, unsafeLevels }: ReadSafeguard): string {
  if (keyspace === authKeyspaceName)
    return joinSentences(
      'Open your cqlsh session now, and keep it open.',
      'Until the new replicas of `system_auth` have data, do not start or restart clients.',
      'Stop any client that cannot retry a request.',
    )
  if (restriction === 'paused')
    return joinSentences(
      `Stop the clients that read keyspace ${code(keyspace)},`,
      `because no consistency level is safe during the change.`,
    )
  return joinSentences(
    msg`In the clients, change the reads of keyspace ${code(keyspace)} from ${unsafeLevels} to ${restriction}.`,
    restriction === 'ALL' && 'Reads at ALL fail while any replica is down.',
  )
}

function buildRestoreAction({ keyspace, restriction, unsafeLevels }: ReadSafeguard): PlanStepAction {
  const restore =
    restriction === 'paused'
      ? `Start the clients of keyspace ${code(keyspace)} again.`
      : msg`Change the reads of keyspace ${code(keyspace)} back to ${unsafeLevels}.`
  return {
    kind: 'do',
    instruction: keyspace === authKeyspaceName ? 'Let clients log in again.' : restore,
    data: { kind: 'restrict-reads', keyspaces: [keyspace], to: 'normal' },
  }
}
