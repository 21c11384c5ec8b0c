/**
 * Starts each ALTER KEYSPACE with a check of the present replication. An ALTER replaces the whole map, so repeating an
 * early one would undo a later one, and the files may not name every datacenter.
 */

import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Plan, PlannedStep } from '../plan.ts'
import { listKeyspacesQuery } from '../safety/data-preconditions.ts'

export function addReplicationChecks({ start, steps }: Plan): readonly PlannedStep[] {
  const present = new Map(
    start.cluster.keyspaces.map(keyspace => [keyspace.name as string, getRingReplication(keyspace)]),
  )

  let hasChecked = false
  return steps.map(step => {
    const alters = step.actions.flatMap(action => (action.kind === 'cql' && action.alters) || [])
    if (alters.length === 0) return step

    const isFirst = !hasChecked
    hasChecked = true
    const names = unique(alters.map(({ keyspace }) => keyspace))
    const byMap = groupBy(names, name => describeReplication(present.get(name)))
    const description = joinSentences(
      ...[...byMap].map(([map, group]) => msg`[Keyspace|Keyspaces] ${group.map(code)} [has|have] ${map}.`),
      isFirst
        ? 'Otherwise, the ALTER has already run, or would undo another change.'
        : 'Check that as before the first ALTER.',
    )

    for (const { keyspace, replication } of alters) present.set(keyspace, replication)
    return {
      ...step,
      preconditions: [
        { description, topic: 'once' as const, ...(isFirst && { query: listKeyspacesQuery }) },
        ...step.preconditions,
      ],
    }
  })
}

function describeReplication(replication: RingReplication | undefined): string {
  if (!replication) return 'the replication from before this plan'
  if (replication.kind === 'simple') return `SimpleStrategy with RF ${replication.rf.total}`
  const factors = [...replication.rfByDatacenter].flatMap(([name, { total }]) =>
    total > 0 ? `RF ${total} in ${name}` : [],
  )
  return factors.length > 0 ? `${formatList(factors, factors.length)}, and no other replicas` : 'no replicas'
}
