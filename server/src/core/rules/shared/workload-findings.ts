/**
 * Message text, spans and fixes shared by the rules that check workloads. These rules report one finding per workload,
 * consistency level and cause, regardless of which datacenters the clients are in.
 */

import type { SinglePointOfFailure } from '../../analysis/failure/single-points-of-failure.ts'
import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { formatDecimal, formatList } from '../../format/text-format.ts'
import { describeClient } from '../../model/client/client.ts'
import { showsKeyspace } from '../../model/client/client-workloads.ts'
import type { Workload, WorkloadOperation, WorkloadUse } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { datacenterEntity, type Entity, workloadEntity } from '../../model/entity.ts'
import type { LinkConfig } from '../../project-config/project-config.ts'
import type { WorkloadUseTolerance } from '../../simulation/tolerance/workload-tolerance.ts'
import { keepsStrongReads } from '../../simulation/verdict/stale-reads.ts'
import type { Fix, Violation } from '../rule.ts'

/** Names a use in a headline, such as "QUORUM on keyspace shop" or "ALL for writes to keyspace shop". */
export function nameWorkloadUse({ keyspace }: Workload, { level, kinds }: WorkloadUse): string {
  if (kinds.length > 1 || kinds[0] === 'serial') return `${level} on keyspace ${keyspace.name}`
  return `${level} for ${kinds[0] === 'read' ? 'reads from' : 'writes to'} keyspace ${keyspace.name}`
}

/** Explains where the level of a workload with `levelsAssumed` comes from. */
export function describeAssumedLevel({ config, keyspace }: Workload): string {
  if (!config?.levelsFrom)
    return 'LOCAL_QUORUM is assumed. Your actual levels belong under `workloads` in foretell.yaml.'
  const { client, profile } = config.levelsFrom
  if (!showsKeyspace(keyspace.cluster!, client))
    return `Foretell cannot find the keyspace of ${describeClient(client, profile)}, so this one is assumed.`
  return `${config.write} is assumed for ${describeClient(client, profile)}. The application may set another level.`
}

/**
 * Returns the span of a configured consistency level, with the keyspace's statement as a related location. Without a
 * configured workload, returns the span of the statement. `kind` selects the span if several operations use the same
 * level.
 */
export function locateConsistencyLevel(
  workload: Workload,
  use: WorkloadUse,
  kind?: WorkloadOperation,
): Pick<Violation, 'span' | 'related' | 'goal'> {
  const { keyspace, config } = workload
  const goal = { keyspace, workload, use }
  if (!config) return { span: keyspace.statement, goal }
  const span = (kind && config.spans.get(kind)) ?? use.span ?? config.spans.get('keyspace') ?? config.span
  return { span, goal, related: [{ span: keyspace.statement, message: `replication of keyspace ${keyspace.name}` }] }
}

export function locateWorkloadUse({
  workload,
  use,
}: WorkloadUseTolerance): Pick<Violation, 'span' | 'related' | 'goal'> {
  return locateConsistencyLevel(workload, use)
}

/**
 * Returns the entities of a violation about failures: the keyspace, with its workload and the affected datacenters as
 * related entities.
 */
export function getFailureEntities(
  keyspace: Keyspace,
  uses: readonly WorkloadUseTolerance[],
  failures: readonly SinglePointOfFailure[],
): { readonly entities: readonly Entity[]; readonly relatedEntities: readonly Entity[] } {
  const { cluster } = keyspace
  const names = new Set([
    ...uses.flatMap(({ client }) => client ?? []),
    ...failures.map(({ datacenter }) => datacenter),
  ])
  const datacenters = cluster ? [...names].map(name => datacenterEntity(cluster, name)) : []
  return { entities: [keyspace], relatedEntities: [workloadEntity(keyspace), ...datacenters] }
}

/** Formats a share from 0 to 1, such as `33 %` or `less than 0.1 %`. */
export function formatShare(share: number): string {
  const percent = share * 100
  return percent < 0.1 ? 'less than 0.1 %' : `${percent < 10 ? formatDecimal(percent) : Math.round(percent)} %`
}

/** Formats the client datacenters as a clause, such as ` from datacenter dc1`. Empty if they can be anywhere. */
export function formatClientClause(uses: readonly WorkloadUseTolerance[]): string {
  const clients = uses.flatMap(({ client }) => client ?? [])
  return clients.length === 0 ? '' : ` from ${formatDatacenters(clients)}`
}

/** Formats datacenter names with their noun, such as `datacenters dc1 and dc2`. */
export function formatDatacenters(names: readonly string[], maxNames = 4): string {
  return `${names.length === 1 ? 'datacenter' : 'datacenters'} ${formatList(names, maxNames)}`
}

/**
 * Selects the uses whose smallest breaking failure is of the given kind, and groups them by workload and consistency
 * level.
 */
export function groupBySmallestFailure(
  uses: readonly WorkloadUseTolerance[],
  kind: SinglePointOfFailure['kind'],
): readonly (readonly WorkloadUseTolerance[])[] {
  const groups = new Map<WorkloadUse, WorkloadUseTolerance[]>()
  for (const tolerance of uses) {
    if (tolerance.failures[0]?.kind !== kind) continue
    const group = groups.get(tolerance.use)
    if (group) group.push(tolerance)
    else groups.set(tolerance.use, [tolerance])
  }
  return preferDeclaredUses([...groups.values()])
}

/** What is assumed about other clients adds nothing to a problem of the known ones. */
export function preferDeclaredUses<Group extends readonly WorkloadUseTolerance[]>(
  groups: readonly Group[],
): readonly Group[] {
  const declared = groups.filter(([first]) => first!.workload.config)
  return declared.length > 0 ? declared : groups
}

/** Warns that the advice to use a local level would end the failover of a client's driver. */
export function describeLocalLevelFailover({ config, failover }: Workload): string | false {
  const allowed = config?.failoverFrom?.profile.loadBalancing.allowsLocalLevels
  const endsFailover = failover.length > 0 && allowed?.kind === 'known' && !allowed.value
  return (
    endsFailover && 'At a local level, the driver fails over only with `allow-for-local-consistency-levels = true`.'
  )
}

/** Returns the datacenter-local counterpart of a consistency level, or undefined if the level is already local. */
export function toLocalLevel(level: string): ConsistencyLevel | undefined {
  if (level === 'ONE') return 'LOCAL_ONE'
  if (level === 'SERIAL') return 'LOCAL_SERIAL'
  return ['TWO', 'THREE', 'QUORUM', 'EACH_QUORUM', 'ALL'].includes(level) ? 'LOCAL_QUORUM' : undefined
}

/**
 * Creates a fix that replaces the consistency level of a use in foretell.yaml, for each of its operations: reads,
 * writes and lightweight transactions.
 */
export function createLevelFixes(
  { workload, use }: Pick<WorkloadUseTolerance, 'workload' | 'use'>,
  level: string | undefined,
): readonly Fix[] {
  const { config } = workload
  // In a client's file, the level also decides on failover.
  if (!config || config.levelsFrom || config.failoverFrom || level === undefined) return []
  const spans = use.kinds.flatMap(kind => (config[kind] === use.level ? (config.spans.get(kind) ?? []) : []))
  if (spans.length === 0) return []
  return [
    {
      title: `Change ${use.level} to ${level}`,
      safe: false,
      caution: 'weakens-guarantee',
      edits: spans.map(span => ({ span, newText: level })),
    },
  ]
}

/** SimpleStrategy ignores datacenters, so a datacenter can be without a replica of some rows. */
export const ignoresDatacenters = ({ replication, cluster }: Keyspace): boolean =>
  replication.kind === 'simple' && cluster!.datacenters.length > 1

/** Offers the local counterpart of a level, unless it could fail, or give up a required strong consistency. */
export function createLocalLevelFixes(subject: Pick<WorkloadUseTolerance, 'workload' | 'use'>): readonly Fix[] {
  const { workload, use } = subject
  const level = !ignoresDatacenters(workload.keyspace) && toLocalLevel(use.level)
  const isSafe = level && workload.config?.strong !== true && keepsStrongReads(workload.keyspace, use, level)
  return isSafe ? createLevelFixes(subject, level) : []
}

/** Finds the link between two datacenters in foretell.yaml that has a configured round trip. */
export function findLinkWithRoundTrip(cluster: Cluster, a: string, b: string): LinkConfig | undefined {
  return cluster.config.links.find(
    ({ between, roundTripMillis }) =>
      roundTripMillis !== undefined &&
      ((between[0] === a && between[1] === b) || (between[0] === b && between[1] === a)),
  )
}
