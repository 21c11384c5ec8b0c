/** The consistency level of a keyspace that its hover, lens and inlay hint all speak of, and its arithmetic. */

import { failureKinds } from '../analysis/network/failure-kinds.ts'
import type { ConsistencyLevel } from '../analysis/requests/consistency-level.ts'
import { unique } from '../collections/lists.ts'
import { formatBold } from '../format/escape.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { pluralize } from '../format/text-format.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { authKeyspaceName, findLoginWorkload, findPossibleLoginWorkload } from '../model/keyspace/logins.ts'
import { getRingReplication } from '../model/keyspace/workload.ts'
import { listLoginRequests } from '../simulation/requests/expected-requests.ts'
import { selectKeyspaceRequests } from '../simulation/requests/select-requests.ts'
import type { ExpectedRequest } from '../simulation/requests/workload-requests.ts'
import { listKeyspaceRequests } from '../simulation/requests/workload-requests.ts'
import type { KeyspaceSurvival, LevelSurvival, LevelVerdict } from '../simulation/tolerance/keyspace-survival.ts'
import { computeSingleFailureTolerance } from '../simulation/tolerance/keyspace-survival.ts'
import type { SharedRequirement } from './explain-quorum.ts'
import { describeCalculation, describeNeeds, describeReplicas, groupRequirements } from './explain-quorum.ts'

export interface LevelInUse {
  readonly level: ConsistencyLevel
  /** No file states the level. */
  readonly isAssumed: boolean
  /** One for each datacenter with clients, if the level is local. The fewest spare replicas come first. */
  readonly rows: readonly LevelSurvival[]
}

/** Lists the levels to show. A joining datacenter has no clients yet, so its rows are omitted. */
export function listRelevantLevels({ levels, joining }: KeyspaceSurvival): readonly LevelSurvival[] {
  return levels.filter(({ clientDatacenter }) => clientDatacenter === null || !joining.has(clientDatacenter))
}

/** Lists the requests that rely on a keyspace. A system keyspace has none, unless it has logins or a workload. */
export function listRequestsInUse(keyspace: Keyspace): readonly ExpectedRequest[] {
  const { cluster, name, isSystem } = keyspace
  if (!isSystem || !cluster) return selectKeyspaceRequests(keyspace, {})
  const logins = name === authKeyspaceName && (findLoginWorkload(cluster) ?? findPossibleLoginWorkload(cluster))
  const replication = logins && getRingReplication(keyspace)
  return replication ? listLoginRequests(cluster, { level: logins.level, replication }) : listKeyspaceRequests(keyspace)
}

/**
 * Finds the level of the expected requests that the smallest failure breaks. A keyspace without a cluster gets
 * LOCAL_QUORUM, or QUORUM if no datacenter is known.
 */
export function findLevelInUse(keyspace: Keyspace, survival: KeyspaceSurvival): LevelInUse | undefined {
  const requests = listRequestsInUse(keyspace).filter(({ operation }) => operation !== 'truncate')
  const isExpected = ({ level, clientDatacenter }: LevelSurvival): boolean =>
    requests.some(request => request.level === level && [null, request.client].includes(clientDatacenter))
  const isDefault = ({ level, required }: LevelSurvival): boolean =>
    level === (survival.datacenters.length > 0 ? 'LOCAL_QUORUM' : 'QUORUM') && required.some(({ rf }) => rf > 0)
  const inUse = listRelevantLevels(survival)
    .filter(requests.length > 0 ? isExpected : isDefault)
    .sort((a, b) => a.tolerated - b.tolerated)
  const countTolerated = (row: LevelSurvival): number => {
    const index = failureKinds.findIndex(kind => (row.judge(kind)?.verdict ?? 'survives') !== 'survives')
    return index < 0 ? failureKinds.length : index
  }
  // Judging failures is slow in a large cluster, and most keyspaces have one level.
  const hasSeveral = inUse.some(row => row.level !== inUse[0]!.level)
  const level = (hasSeveral ? inUse.toSorted((a, b) => countTolerated(a) - countTolerated(b)) : inUse)[0]?.level
  return (
    level && {
      level,
      isAssumed: requests.every(request => request.level !== level || request.source === 'default'),
      rows: inUse.filter(row => row.level === level),
    }
  )
}

/** Checks whether a single failure can break the level in use. */
export function isKeyspaceWeak(keyspace: Keyspace): boolean {
  const survival = computeSingleFailureTolerance(keyspace)
  if (!survival.ok) return false
  const kinds = failureKinds.filter(kind => kind !== 'rack' || hasRacks(survival.value))
  const harmless = survival.value.unknown.length > 0 ? ['survives', 'unknown'] : ['survives']
  return (findLevelInUse(keyspace, survival.value)?.rows ?? []).some(row =>
    kinds.some(kind => !harmless.includes(row.judge(kind)?.verdict ?? 'survives')),
  )
}

/** With a single rack per datacenter, a rack failure is a datacenter failure. */
export const hasRacks = ({ datacenters }: KeyspaceSurvival): boolean =>
  datacenters.every(({ rf, racks = 0 }) => rf === 0 || racks > 1)

const otherNeeds: { readonly [Cause in NonNullable<LevelVerdict['cause']>]?: string } = {
  role: 'they also need their role',
  views: 'writes also update a view',
}

/** Renders what the level needs and how many nodes may be down, first in words and then as a calculation. */
export function renderLevelMath({ level, isAssumed, rows }: LevelInUse, survival: KeyspaceSurvival): string {
  const subject = { ...survival, datacenters: survival.datacenters.map(({ name }) => name) }
  const required = rows.flatMap(row => row.required)
  // Spare replicas promise nothing about nodes if a request also needs something else, or if some nodes are unknown.
  const doubts = rows
    .flatMap(row => (row.tolerated > 0 && row.judge('node')) || [])
    .filter(({ verdict }) => verdict !== 'survives')
  const noun = survival.unknown.length > 0 || doubts.length > 0 ? 'replica' : 'node'
  const [reason] = doubts.flatMap(({ cause }) => (cause && otherNeeds[cause]) ?? [])
  const conclude = ({ needed, rf, placed }: SharedRequirement): string => {
    if (placed < needed)
      return msg`, but ${placed === 0 ? 'none exists' : msg`only ${placed} [exists|exist]`}, so requests always fail`
    const shortage = placed < rf && msg`, and only ${placed} [exists|exist]`
    return msg`${shortage}, so ${placed === needed ? `no ${noun}` : pluralize(placed - needed, noun)} may be down`
  }
  const words = joinSentences(
    describeReplicas(subject),
    ...describeNeeds(level, required, subject, conclude),
    reason && `But one node can stop requests, because ${reason}.`,
  )
  const calculation = joinSentences(describeCalculation(level, required), isAssumed && 'The level is assumed.')
  return [formatBold(words), calculation].filter(Boolean).join('  \n')
}

/** Formats the needs of a level in a few words, such as `LOCAL_QUORUM needs 2 of 3`. */
export function summarizeLevelNeeds({ level, rows }: LevelInUse): string {
  const groups = groupRequirements(rows.flatMap(({ required }) => required))
  const clauses = groups.map(
    ({ datacenters, needed, rf }) =>
      msg`${needed} of ${rf}${groups.length > 1 && datacenters.length > 0 && msg` in ${datacenters}`}`,
  )
  const isEach = level === 'EACH_QUORUM' && groups.length === 1
  return `${level} needs ${unique(clauses).join(', ')}${isEach ? ' in each DC' : ''}`
}
