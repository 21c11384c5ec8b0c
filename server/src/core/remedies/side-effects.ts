/** Checks that a change breaks nothing that works, with the assessment, the assertions and the rules themselves. */

import { type FailureKind, failureKinds, isMeshKind } from '../analysis/network/failure-kinds.ts'
import { computeQuorum, isLocalLevel, isStronglyConsistent } from '../analysis/requests/consistency-level.ts'
import { evaluateAssertion } from '../assertions/evaluate-assertion.ts'
import { memoize } from '../cache/memoize.ts'
import { groupBy } from '../collections/group-by.ts'
import { sumBy, unique } from '../collections/lists.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import type { RawFinding } from '../findings/finding.ts'
import { resolveSeverity } from '../findings/phases/suppressions.ts'
import { hasTrait } from '../findings/rule-by-id.ts'
import { getWorkloads } from '../model/client/workload.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { countAllNodes } from '../model/cluster/exact-counts.ts'
import { describeResidency, findResidencyBreach } from '../model/keyspace/residency.ts'
import { parseAssertion, type ValidAssertion } from '../project-config/assertion.ts'
import { type KeyspaceRequest, listKeyspaceRequests } from '../simulation/requests/workload-requests.ts'
import { asGiven } from '../simulation/scenario/prepare-cluster.ts'
import { computeTolerance } from '../simulation/tolerance/compute-tolerance.ts'
import { findStrongReadGap, listStaleReads } from '../simulation/verdict/stale-reads.ts'
import { runClusterRulesOfGroups, runKeyspaceRules } from '../workspace/checks/check-subjects.ts'
import type { Goal } from './goals.ts'
import { applyChange, findFactors, listLevelChanges, type RemedyChange } from './remedy-change.ts'
import { mayFail } from './request-checks.ts'

export interface SideEffects {
  /** The findings that the change brings. */
  readonly findings: readonly RawFinding[]
  /** A local level lets reads miss the latest write from another datacenter. */
  readonly losesRemoteWrites: boolean
  /** Requests that count all replicas come to depend on one datacenter. */
  readonly givesMajority: boolean
  /** The datacenters whose clients newly fail while it is cut off from all others. */
  readonly stranded: readonly string[]
  /** The smallest failure that some requests stop surviving, while others already failed with it. */
  readonly newlyFatal: FailureKind | undefined
  /** With the old levels, the new replicas would break `strong`. */
  readonly needsLevelsFirst: boolean
}

/** The part of `checkSideEffects` that simulates no failure, and so costs little. */
export function checkConsistency(
  goal: Goal,
  change: RemedyChange,
  changed: Keyspace,
): Result<Omit<SideEffects, 'findings' | 'stranded' | 'newlyFatal' | 'needsLevelsFirst'>> {
  const breach = findResidencyBreach(
    goal.keyspace,
    Object.entries(change.replication ?? {}),
    findFactors(goal.keyspace),
  )
  if (breach) return err(describeResidency(breach))
  const changesLevels = listLevelChanges(goal.keyspace, change).length > 0
  const pairs = pairAffectedKeyspaces(goal.keyspace, changed, changesLevels)
  const stale = pairs.flatMap(([old, now]) => listLostWrites(old, now))
  // A local level, or a strategy that knows datacenters, is chosen so that requests do not wait for the others.
  const mayMissRemote = changesLevels || !findFactors(goal.keyspace)
  if (stale.some(scope => scope === 'local' || !mayMissRemote)) return err('reads could then miss the latest write')
  if (changesLevels && goal.mayWeaken && pairs.some(([, now]) => mayBreakStrong(now)))
    return err('reads with `strong` could then miss the latest write')
  if (change.serial && pairs.some(([, now]) => listClients(now, 'lwt').length > 1))
    return err('two datacenters could then apply conflicting transactions')
  const majority = findNewMajority(goal, changed)
  const outvoted = majority === undefined ? undefined : listClients(changed).find(name => name !== majority)
  if (outvoted !== undefined) return err(`the clients in ${outvoted} would then depend on ${majority}`)
  return ok({ losesRemoteWrites: stale.length > 0, givesMajority: majority !== undefined })
}

/** If the change is no remedy, the error is a clause about what it would break. */
export function checkSideEffects(goal: Goal, change: RemedyChange, changed: Keyspace): Result<SideEffects> {
  const consistency = checkConsistency(goal, change, changed)
  if (!consistency.ok) return consistency

  const [before, after] = [goal.keyspace.cluster!, changed.cluster!]
  const changesLevels = listLevelChanges(goal.keyspace, change).length > 0
  const pairs = pairAffectedKeyspaces(goal.keyspace, changed, changesLevels)
  const names = pairs.map(([{ name }]) => name)

  // A level that leaves the datacenter only hides a shortage of nodes, and is taken back once they are there.
  const leavesDatacenter = listLevelChanges(goal.keyspace, change).some(
    ({ level, to }) => isLocalLevel(level) && !isLocalLevel(to),
  )
  const short = after.datacenters.find(
    ({ name }) => (findFactors(changed)?.get(name) ?? 0) > (countAllNodes(after, name) ?? Number.POSITIVE_INFINITY),
  )
  if (leavesDatacenter && short) return err(`${short.name} would still have fewer nodes than replicas`)

  // Where a new node would be in the mesh is unknown.
  const kinds = failureKinds.filter(kind => !(change.addNodes && isMeshKind(kind)))
  const lost = kinds.find(kind => pairs.some(([old, now]) => failsWithOne(now, kind) && !failsWithOne(old, kind)))
  if (lost) return err(`requests would then fail when one ${lost} is down`)

  // A remedy often leaves no finding, and the rules then need not run on the cluster as it is.
  const left = listFindings(after, names)
  const findings = left.length > 0 ? subtractFindings(left, listFindings(before, names)) : []
  // The remedy of the new finding would lead back, as from QUORUM for fresh reads to LOCAL_QUORUM for fast ones.
  const leadsBack = (finding: RawFinding): boolean =>
    goal.isOptional
      ? changesLevels && finding.goal !== undefined
      : leavesDatacenter && finding.rule === 'failure/lost-with-one-datacenter' && goal.kinds.length > 0
  const unacceptable = findings.find(finding => isUnacceptable(finding, before, changesLevels) || leadsBack(finding))
  if (unacceptable) return err(`it would cause another problem: ${unacceptable.headline}`)
  if (!listAssertions(before, change.addNodes ? undefined : names).every(other => keeps(other, before, after)))
    return err('it would break another assertion')

  // The order of the steps matters if the new replication with the old levels would let `strong` reads miss a write.
  const { replication, addNodes } = change
  const halfway = changesLevels && replication && applyChange(goal, { replication, ...(addNodes && { addNodes }) })
  const needsLevelsFirst = !!halfway && mayBreakStrong(halfway) && !mayBreakStrong(goal.keyspace)
  const stranded = unique(
    pairs.flatMap(([old, now]) => listStranded(now).filter(name => !listStranded(old).includes(name))),
  )
  const newlyFatal = kinds.find(kind => changesLevels && pairs.some(([old, now]) => losesRequests(old, now, kind)))
  return ok({ findings, stranded, newlyFatal, needsLevelsFirst, ...consistency.value })
}

/** No row of the scorecard cuts several links at once, which among three datacenters is what isolates one. */
const listStranded = memoize((keyspace: Keyspace): readonly string[] => {
  if (keyspace.cluster!.datacenters.length < 3) return []
  const failing = listKeyspaceRequests(keyspace).filter(
    request =>
      !isLocalLevel(request.level) &&
      mayFail(request, [{ kind: 'link', between: [request.client] }], { dependencies: 'none' }),
  )
  return unique(failing.map(({ client }) => client))
})

const findKeyspace = ({ keyspaces }: Cluster, name: string): Keyspace => keyspaces.find(other => other.name === name)!

/** The level in the file of a client can also apply to other keyspaces. */
function pairAffectedKeyspaces(
  keyspace: Keyspace,
  changed: Keyspace,
  changesLevels: boolean,
): readonly (readonly [Keyspace, Keyspace])[] {
  const hasClient = (subject: Keyspace): boolean => getWorkloads(subject).some(({ config }) => config?.levelsFrom)
  return keyspace
    .cluster!.keyspaces.filter(
      other => other === keyspace || (changesLevels && hasClient(keyspace) && hasClient(other)),
    )
    .map(old => [old, findKeyspace(changed.cluster!, old.name)])
}

const listClients = (keyspace: Keyspace, operation?: KeyspaceRequest['operation']): readonly string[] =>
  unique(
    listKeyspaceRequests(keyspace).flatMap(request =>
      (operation ?? request.operation) === request.operation ? request.client : [],
    ),
  )

/** Tells for each read that would no longer see a write whether that write is from its own datacenter. */
function listLostWrites(before: Keyspace, after: Keyspace): readonly ('local' | 'remote')[] {
  const now = indexFreshness(after)
  return [...indexFreshness(before)].flatMap(([key, { isFresh, scope }]) =>
    isFresh && now.get(key)?.isFresh === false ? scope : [],
  )
}

/** A change can merge or split workloads, so they are identified by their location. */
const identifySender = ({ workload: { config }, client }: KeyspaceRequest): string =>
  [config?.span.file.path, config?.span.start, config?.levelsFrom?.profile.name, client].join()

/** Pairs each read with each write. */
const indexFreshness = memoize((keyspace: Keyspace) => {
  const list = (kind: 'read' | 'write') =>
    listKeyspaceRequests(keyspace)
      .filter(({ operation }) => operation === kind)
      .map(request => ({
        id: identifySender(request),
        access: { level: request.level, datacenter: request.client },
        replication: request.replication,
      }))
  const writes = list('write')
  const pairs = list('read').flatMap(read => writes.map(write => ({ read, write })))
  return new Map(
    [...groupBy(pairs, ({ read, write }) => `${read.id} ${write.id}`)].map(([key, group]) => {
      const { read, write } = group[0]!
      const isFresh = group.every(pair => isStronglyConsistent(read.replication, pair.read.access, pair.write.access))
      const scope = read.access.datacenter === write.access.datacenter ? 'local' : 'remote'
      return [key, { isFresh, scope }] as const
    }),
  )
})

const mayBreakStrong = (keyspace: Keyspace): boolean =>
  getWorkloads(keyspace).some(
    workload => workload.config?.strong && (listStaleReads(workload).length > 0 || findStrongReadGap(workload)),
  )

/** A majority matters only to the levels that count the replicas of all datacenters. */
function findNewMajority({ keyspace, requests }: Goal, changed: Keyspace): string | undefined {
  const findMajority = (subject: Keyspace): string | undefined => {
    const factors = [...(findFactors(subject) ?? [])]
    const quorum = computeQuorum(sumBy(factors, ([, rf]) => rf))
    return factors.find(([, rf]) => rf >= quorum)?.[0]
  }
  const all = [...listKeyspaceRequests(changed), ...requests.filter(({ source }) => source === 'option')]
  const isCounted = all.some(({ level }) => level === 'QUORUM' || level === 'SERIAL')
  const majority = findMajority(changed)
  return isCounted && findFactors(changed)?.size !== 1 && majority !== findMajority(keyspace) ? majority : undefined
}

/** As in the row of the scorecard, the roles count too. */
function isFatal(request: KeyspaceRequest, { cluster }: Keyspace, kind: FailureKind): boolean {
  const options = { upTo: 1, dependencies: 'stated', samplesRings: true } as const
  return computeTolerance(asGiven(cluster!), request, kind, options).fails.size <= 1
}

const failsWithOne = (keyspace: Keyspace, kind: FailureKind): boolean =>
  listKeyspaceRequests(keyspace).some(request => isFatal(request, keyspace, kind))

/** Checks whether the reads, the writes or the transactions of a client newly fail with one such failure. */
function losesRequests(before: Keyspace, after: Keyspace, kind: FailureKind): boolean {
  const list = (keyspace: Keyspace): readonly string[] =>
    listKeyspaceRequests(keyspace).flatMap(request =>
      isFatal(request, keyspace, kind) ? `${request.operation} ${identifySender(request)}` : [],
    )
  const failing = list(after)
  if (failing.length === 0) return false
  const failed = new Set(list(before))
  return failing.some(key => !failed.has(key))
}

/** A change can uncover the next weakest point, which the rules report only now. */
function isUnacceptable(finding: RawFinding, { config }: Cluster, changesLevels: boolean): boolean {
  const { rule, severity } = finding
  if (severity === 'error' || resolveSeverity(config, finding) === 'error') return true
  const isUncovered = rule.startsWith('failure/') || rule.startsWith('topology/') || hasTrait(rule, 'next-weakness')
  return changesLevels && severity === 'warning' && !isUncovered
}

function keeps(assertion: ValidAssertion, before: Cluster, after: Cluster): boolean {
  const { kind } = evaluateAssertion(before, assertion)
  if (kind === 'failed') return true
  const result = evaluateAssertion(after, assertion).kind
  return kind === 'holds' ? result === 'holds' : result !== 'failed'
}

const checkCluster = memoize((cluster: Cluster) => runClusterRulesOfGroups(cluster, ['client', 'replication']))

/** Lists the findings about the replication and the clients of these keyspaces. */
export function listFindings(cluster: Cluster, names: readonly string[]): readonly RawFinding[] {
  const keyspaces = cluster.keyspaces.filter(({ name }) => names.includes(name))
  return [...keyspaces.flatMap(runKeyspaceRules), ...checkCluster(cluster)]
}

/** A change may reword, split or merge findings, so they are counted by rule, severity and operation. */
function subtractFindings(after: readonly RawFinding[], before: readonly RawFinding[]): readonly RawFinding[] {
  const group = (findings: readonly RawFinding[]) =>
    groupBy(
      findings.flatMap(finding => (finding.goal?.use?.kinds ?? ['']).map(operation => ({ finding, operation }))),
      ({ finding, operation }) => `${finding.rule} ${finding.severity} ${operation}`,
    )
  const known = group(before)
  return [...group(after)].flatMap(([key, entries]) =>
    entries.slice(known.get(key)?.length ?? 0).map(({ finding }) => finding),
  )
}

const parseAssertions = memoize(({ assertions }: Cluster['config']) => assertions.map(parseAssertion))

/** Lists the assertions about these keyspaces, one for each keyspace. Without names, lists all assertions. */
export function listAssertions(
  { config, keyspaces }: Cluster,
  names: readonly string[] | undefined,
): readonly ValidAssertion[] {
  return parseAssertions(config).flatMap((assertion): readonly ValidAssertion[] => {
    if (assertion.kind === 'unreadable') return []
    if (assertion.kind !== 'survives' && assertion.kind !== 'stays local') return [assertion]
    return keyspaces
      .filter(({ name, isSystem }) => (assertion.keyspace ? name === assertion.keyspace.value : !isSystem))
      .filter(({ name }) => names?.includes(name) ?? true)
      .map(({ name, nameSpan }) => ({ ...assertion, keyspace: { value: name, span: nameSpan } }))
  })
}
