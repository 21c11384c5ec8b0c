/** The steps that give a keyspace one more replica at a time. */

import { assessReplicationChange, type Raise } from '../../changes/safe-replication.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { buildRepairAction } from '../commands/data-commands.ts'
import type { PlanOutline, PlanRequest, PlanStep } from '../procedure.ts'
import { noRepairPrecondition } from '../safety/data-preconditions.ts'
import { checkNodeCount } from '../steps/assumed-nodes.ts'
import { stableRingPrecondition } from '../steps/cluster-checks.ts'
import { withRestrictedReads } from './read-restrictions.ts'
import {
  buildAlterAction,
  draftReplication,
  findAlterableFactors,
  listAssumedReadPreconditions,
  listRepairSteps,
} from './replication-steps.ts'

export const raisingRationale = joinSentences(
  'New replicas are empty until you run a repair.',
  'Raise the replication factor (RF) by 1 at a time, so that every quorum includes a replica with data.',
)

export const missedWritesWarning = joinSentences(
  'Some writes may have reached only some of the old replicas.',
  'Without this repair, a read that uses a new replica may miss those writes.',
)

export const createRaiseStep = (keyspace: string, { datacenter, rf, before, after }: Raise): PlanStep => ({
  title: msg`Raise the RF of keyspace ${keyspace}${datacenter && ` in datacenter ${datacenter}`} to ${rf}`,
  guarantee: 'any one node',
  preconditions: ({ cluster }) => [
    checkNodeCount(cluster, rf, datacenter),
    stableRingPrecondition,
    noRepairPrecondition,
    ...listAssumedReadPreconditions(cluster, [keyspace]),
  ],
  edit: state => draftReplication(state, new Map([[keyspace, after]])),
  actions: ({ cluster }) => [buildAlterAction(cluster, keyspace, after, before), buildRepairAction(cluster, keyspace)],
  outOfOrder: joinSentences(
    'Until the repair is done, reads may miss data that only the old replicas have.',
    'If you add two replicas at once, a quorum may consist only of empty replicas.',
  ),
})

/** A keyspace can leave SimpleStrategy only once every datacenter is known. Until then, its one RF can be raised. */
export function planSimpleRaise(
  cluster: Cluster,
  { keyspace = '', to = '', datacenter }: PlanRequest,
): PlanOutline | undefined {
  const from = findAlterableFactors(cluster, keyspace)
  if (typeof from !== 'number' || datacenter !== undefined || isClusterComplete(cluster)) return undefined
  if (!/^\d{1,3}$/.test(to) || Number(to) <= from) return undefined

  const { repairsFirst, reads, raises } = assessReplicationChange({ keyspace, cluster, from, to: Number(to) })
  return {
    title: `Change the RF of keyspace ${keyspace} from ${from} to ${to}`,
    rationale: raisingRationale,
    steps: [
      ...listRepairSteps(repairsFirst ? [keyspace] : [], `Repair keyspace ${keyspace}`, missedWritesWarning),
      ...withRestrictedReads(
        [reads],
        'the RF change',
        raises.map(raise => createRaiseStep(keyspace, raise)),
      ),
    ],
  }
}
