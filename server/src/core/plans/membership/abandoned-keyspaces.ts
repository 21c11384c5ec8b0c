/** Keeps a plan from copying a keyspace out of datacenters that never had its data, or from deleting that data. */

import { findAbandonedData } from '../../changes/abandoned-data.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { linkFactorPlan } from '../../rules/shared/factor-plan.ts'
import type { PlanError } from '../plan-error.ts'

export function refuseAbandonedKeyspaces(keyspaces: readonly Keyspace[]): PlanError | undefined {
  const keyspace = keyspaces.find(other => findAbandonedData(other))
  if (!keyspace) return undefined

  const { factors } = findAbandonedData(keyspace)!
  const reason = joinSentences(
    msg`An ALTER KEYSPACE left the data of keyspace ${code(keyspace)} behind in ${[...factors.keys()]}.`,
    'If you have moved that data since, add the output of `nodetool describecluster`. Otherwise, its replicas must come back.',
  )
  return { kind: 'other-plan', reason, plan: linkFactorPlan(keyspace.name, [...factors]), when: 'first' }
}
