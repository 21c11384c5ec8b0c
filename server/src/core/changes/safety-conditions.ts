/** The sentences that say what makes a change of replication safe. No rule, remedy or front end has its own. */

import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { msg } from '../format/message-template.ts'
import { formatCleanup, formatRebuild, formatRepair } from '../format/nodetool-phrases.ts'
import { formatList } from '../format/text-format.ts'
import { containsPlaceholder } from '../source/placeholder.ts'
import type { NodeNeed, ReplicationSafety } from './safe-replication.ts'

/**
 * Returns sentences without their periods, in the order in which they matter. Keyspaces that change together share
 * them. `newDatacenters` do not exist yet, so the sentences do not use their names.
 */
export function listSafetyConditions(
  safeties: readonly ReplicationSafety[],
  newDatacenters: readonly string[] = [],
): readonly string[] {
  const has = (select: (safety: ReplicationSafety) => boolean): boolean => safeties.some(select)
  const needs = safeties.flatMap(({ nodes }) => nodes).filter(need => !newDatacenters.includes(need.datacenter!))
  const isRepaired = has(({ raises, movesReplicas }) => movesReplicas || raises.some(({ isFirst }) => !isFirst))
  const gaining = safeties.filter(({ raises, movesReplicas }) => movesReplicas || raises.length > 0)
  const dropped = unique(safeties.flatMap(safety => safety.dropped))

  // A command takes one keyspace, or all of them. With a placeholder for the name, it would not run as printed.
  const [only, other] = safeties.map(({ keyspace }) => keyspace)
  const scope = { keyspace: other === undefined && !containsPlaceholder(only ?? '') ? only : undefined }
  const repair = `run ${formatRepair(scope)}`
  const repairsFirst = has(safety => safety.repairsFirst)

  return [
    ...gaining.flatMap(describeAbandonedData),
    needs.length > 0 && describeNodeNeeds(needs),
    has(safety => safety.mayOmitDatacenters) && 'Name every datacenter, because one that you leave out loses its data',
    dropped.length > 0 && describeDrop(dropped, gaining.length > 0),
    ...describeReads(gaining, 'before'),
    repairsFirst && `Before the change, ${repair}`,
    isRepaired && describeRepair(safeties, repairsFirst ? 'repeat that repair on every node' : repair),
    describeRebuild(safeties, newDatacenters),
    !isRepaired && has(safety => safety.needsOneDatacenterAtATime) && 'Finish one datacenter before you start the next',
    ...describeReads(gaining, 'during'),
    has(safety => safety.needsCleanup) && `As the last step, run ${formatCleanup(scope)}`,
  ].filter(sentence => sentence !== false)
}

const restoresReplicas = ({ raises, abandonedIn }: ReplicationSafety): boolean =>
  raises.some(({ datacenter }) => abandonedIn.includes(datacenter!))

function describeAbandonedData(safety: ReplicationSafety): readonly string[] {
  const { keyspace, abandonedIn: names } = safety
  if (names.length === 0) return []

  const state = msg`An earlier ALTER KEYSPACE left the data of ${keyspace} behind in ${names}, so run no cleanup there`
  return restoresReplicas(safety)
    ? [state]
    : [state, msg`First give ${names} [its|their] replicas back, and run ${formatRepair({ keyspace })}`]
}

function describeNodeNeeds(needs: readonly NodeNeed[]): string {
  const parts = [...groupBy(needs, ({ count }) => count)].map(([count, group]) => {
    const names = unique(group.flatMap(({ datacenter }) => datacenter ?? []))
    const subject = names.length === 0 ? 'the cluster has' : msg`${names} [has|each have]`
    return msg`${subject} at least ${count} [node|nodes]`
  })
  return `Make sure that ${formatList(parts, parts.length)}`
}

/** A datacenter that has left the replication is no source for a rebuild or a repair. */
function describeDrop(names: readonly string[], addsReplicas: boolean): string {
  return addsReplicas
    ? msg`If ${names} [holds|hold] data, keep [it|them] in the replication until the new replicas are filled and [its|their] clients have moved`
    : msg`Move any clients in ${names} to another datacenter first`
}

function describeRepair(safeties: readonly ReplicationSafety[], repair: string): string {
  const limits = [
    safeties.some(({ needsSteps }) => needsSteps) && 'by 1 at a time',
    safeties.some(({ needsOneDatacenterAtATime }) => needsOneDatacenterAtATime) && 'in one datacenter at a time',
  ].filter(limit => limit !== false)

  const reason = safeties.some(restoresReplicas) ? 'Reads can miss rows until a repair' : 'New replicas are empty'
  return limits.length > 0
    ? `${reason}, so raise the RF ${limits.join(' and ')}. After each step, ${repair}`
    : `${reason}, so after the change, ${repair}`
}

function describeRebuild(safeties: readonly ReplicationSafety[], newDatacenters: readonly string[]): string | false {
  const rebuilt = safeties.filter(({ raises }) => raises.some(({ isFirst }) => isFirst))
  if (rebuilt.length === 0) return false

  const names = unique(
    rebuilt.flatMap(({ raises }) => raises.flatMap(raise => (raise.isFirst ? raise.datacenter! : []))),
  )
  const place = names.every(name => newDatacenters.includes(name))
    ? `the new datacenter${names.length > 1 ? 's' : ''}`
    : formatList(names, names.length)
  return describeEmptyDatacenter(place, rebuilt)
}

type Rebuild = Pick<ReplicationSafety, 'keyspace' | 'rebuild' | 'rebuildSource'>

/** The keyspaces share their method. */
export function describeEmptyDatacenter(place: string, rebuilds: readonly Rebuild[]): string {
  return `The replicas in ${place} start empty, so ${describeFilling(rebuilds)}, and keep clients off ${place} until that has finished`
}

function describeFilling(rebuilds: readonly Rebuild[]): string {
  if (rebuilds[0]!.rebuild === 'operator') return 'wait for the rebuild task of K8ssandra'

  const commands = rebuilds.map(({ keyspace, rebuildSource }) => ({ keyspace, source: rebuildSource }))
  return `run ${formatRebuild('each node there', commands)}`
}

/** Clients must switch their level `before` the change. Keyspaces are named only if they need different things. */
function describeReads(safeties: readonly ReplicationSafety[], moment: 'before' | 'during'): readonly string[] {
  const groups = [...groupBy(safeties, safety => describeRestriction(safety))]
  const hasSeveralKinds = groups.filter(([, [first]]) => !first!.holdsRoles).length > 1
  return groups.flatMap(([, group]) => {
    const { reads, holdsRoles } = group[0]!
    if ((reads.restriction !== 'normal' && !holdsRoles) !== (moment === 'before')) return []

    const names = hasSeveralKinds ? group.map(({ keyspace }) => keyspace) : []
    return describeRestriction(group[0]!, names) ?? []
  })
}

/** Returns undefined if the files show that every read is safe. */
function describeRestriction(
  { reads: { restriction, unsafeLevels }, unknownReaders, holdsRoles }: ReplicationSafety,
  names: readonly string[] = [],
): string | undefined {
  const until = 'until the new replicas have their data'
  if (holdsRoles)
    return restriction === 'normal'
      ? undefined
      : `Logins and the requests of connected clients can fail ${until}, so choose a quiet time, keep your cqlsh session open, and do not start or restart clients`

  const of = names.length > 0 && msg` of ${names}`
  if (restriction === 'paused') return msg`Stop all reads${of} first, because no consistency level is safe ${until}`
  if (restriction !== 'normal') {
    const from = unknownReaders !== 'all' && ` from ${formatList(unsafeLevels, unsafeLevels.length)}`
    const cost = restriction === 'ALL' && '. Reads at ALL fail while any replica is down'
    return msg`Switch reads${of}${from} to ${restriction} first, and keep that level ${until}${cost}`
  }

  if (unknownReaders === 'none') return undefined
  const what = names.length > 0 && msg` ${names}`
  return unknownReaders === 'all'
    ? msg`Read${what} at LOCAL_QUORUM ${until}`
    : msg`Other clients must read${what} at LOCAL_QUORUM meanwhile`
}
