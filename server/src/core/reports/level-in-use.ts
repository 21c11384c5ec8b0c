/** The consistency level of a keyspace that its hover, lens and inlay hint all speak of, and its arithmetic. */

import { failureKinds } from '../analysis/network/failure-kinds.ts'
import { type ConsistencyLevel, computeQuorum, isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { formatBold, renderMarkdownText } from '../format/escape.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { capitalize, pluralize } from '../format/text-format.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { authKeyspaceName, findLoginWorkload, findPossibleLoginWorkload } from '../model/keyspace/logins.ts'
import { getRingReplication } from '../model/keyspace/workload.ts'
import { listLoginRequests } from '../simulation/requests/expected-requests.ts'
import { selectKeyspaceRequests } from '../simulation/requests/select-requests.ts'
import type { ExpectedRequest } from '../simulation/requests/workload-requests.ts'
import { listKeyspaceRequests } from '../simulation/requests/workload-requests.ts'
import type { KeyspaceSurvival, LevelSurvival } from '../simulation/tolerance/keyspace-survival.ts'
import { computeSingleFailureTolerance } from '../simulation/tolerance/keyspace-survival.ts'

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

/** Formats the replicas that a level needs, such as `⌊3/2⌋ + 1 = 2 of 3 replicas`. */
export function formatNeededReplicas(level: ConsistencyLevel, needed: number, rf: number): string {
  const formula = /QUORUM|SERIAL/.test(level) && needed === computeQuorum(rf) ? `⌊${rf}/2⌋ + 1 = ` : ''
  return `${formula}${needed} of ${pluralize(rf, 'replica')}`
}

/** A requirement that is the same in some datacenters. Without any, it is about the whole cluster. */
interface SharedRequirement {
  readonly datacenters: readonly string[]
  readonly needed: number
  readonly rf: number
  readonly placed: number
}

function groupRequirements(rows: readonly LevelSurvival[]): readonly SharedRequirement[] {
  const groups = groupBy(
    rows.flatMap(({ required }) => required),
    ({ datacenter, needed, rf, placed }) => [datacenter === null, needed, rf, placed].join(),
  )
  return [...groups.values()]
    .map(group => ({ ...group[0]!, datacenters: unique(group.flatMap(({ datacenter }) => datacenter ?? [])) }))
    .sort((a, b) => a.placed - a.needed - (b.placed - b.needed))
}

/** Renders the calculation: `LOCAL_QUORUM in fra: ⌊2/2⌋ + 1 = 2 of 2 replicas, so none may be down.` */
export function renderLevelMath({ level, isAssumed, rows }: LevelInUse, survival: KeyspaceSurvival): string {
  const isScattered = survival.replication.kind === 'simple' && isLocalLevel(level) && survival.datacenters.length > 1
  const [first, ...others] = groupRequirements(rows).map(({ datacenters, needed, rf, placed }, index) => {
    const place = datacenters.length > 0 && msg` in ${datacenters}`
    const subject = index === 0 ? msg`${level}${place}` : capitalize((place || 'in total').trim())
    const shortage = placed < rf && (placed === 0 ? ', but none exists' : msg`, but only ${placed} [exists|exist]`)
    const conclusion = isScattered
      ? 'in the local datacenter, which SimpleStrategy does not ensure'
      : describeSpare(placed - needed)
    return msg`${subject}: ${formatNeededReplicas(level, needed, rf)}${shortage}, ${conclusion}.`
  })
  return joinSentences(
    first && formatBold(first),
    ...others.map(renderMarkdownText),
    isAssumed && 'The level is assumed.',
  )
}

const describeSpare = (spare: number): string =>
  spare < 0 ? 'so requests always fail' : `so ${spare === 0 ? 'none' : spare} may be down`

/** Formats the needs of a level in a few words, such as `LOCAL_QUORUM needs 2 of 3`. */
export function summarizeLevelNeeds({ level, rows }: LevelInUse): string {
  const groups = groupRequirements(rows)
  const clauses = groups.map(
    ({ datacenters, needed, rf }) =>
      msg`${needed} of ${rf}${groups.length > 1 && datacenters.length > 0 && msg` in ${datacenters}`}`,
  )
  const isEach = level === 'EACH_QUORUM' && groups.length === 1
  return `${level} needs ${unique(clauses).join(', ')}${isEach ? ' in each DC' : ''}`
}
