/** The remedies for a simulated failure, and for the weakest row of a scorecard. */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { unique } from '../collections/lists.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { describeFirstStep } from '../model/misplacement.ts'
import { refusesClients } from '../simulation/assessment/simulated-failure.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { parseUnit } from '../simulation/scenario/failure-targets.ts'
import type { AssessedCluster, Assessment, RequestResult } from '../simulation/verdict/assess-failure.ts'
import { findDoubtCause } from '../simulation/verdict/doubt-causes.ts'
import { losesOnlyOwnDatacenter, rankByDatacenter } from '../simulation/verdict/lost-datacenters.ts'
import { selectWorstResults } from '../simulation/wording/verdict-messages.ts'
import { type Blocker, type BlockingFinding, findBlocker } from './blockers.ts'
import type { Remedy } from './describe-remedy.ts'
import { findRemedies, type RemedySearch } from './find-remedies.ts'
import type { Goal } from './goals.ts'
import { createFailureGoal } from './goals.ts'
import { applyChange } from './remedy-change.ts'

export interface KeyspaceRemedies extends RemedySearch {
  /** Set if the first remedy adds nodes that a corrected location may make needless. */
  readonly otherReading?: string
  readonly keyspace: string
}

/**
 * Searches for the first few keyspaces that fail. While nodes are down, or where the replication is only assumed, a
 * change of the configuration is not the answer.
 */
export function findFailureRemedies(
  subject: AssessedCluster,
  assessment: Assessment,
  kindOrTargets: FailureKind | readonly string[],
  maxKeyspaces = 3,
): readonly KeyspaceRemedies[] {
  const { levels, operations } = subject.selection
  const { triedLevels } = subject.scenario.cluster
  const isHypothetical = ({ name }: Keyspace): boolean => Boolean(levels ?? operations ?? triedLevels?.get(name))

  return listFailingKeyspaces(subject, assessment, kindOrTargets)
    .slice(0, maxKeyspaces)
    .map(({ keyspace, createGoal, own }) => {
      // Without the doubt, it may be enough that the traffic of a lost datacenter moves.
      const mistake =
        subject.findMisplacement(keyspace.name) ?? (own.every(losesOnlyOwnDatacenter) && findDoubtCause(subject))
      const search = mistake
        ? { remedies: [], firstStep: describeFirstStep(mistake), blocker: mistake }
        : findRemedies(createGoal(keyspace), isHypothetical(keyspace))
      const otherReading = search.remedies[0]?.change.addNodes && subject.findOtherReading()
      return { keyspace: keyspace.name, ...search, ...(otherReading && { otherReading }) }
    })
}

/** Finds what must be fixed first for the first few keyspaces that fail with all nodes up. It searches no remedy. */
export function findFailureBlockers(
  subject: AssessedCluster,
  current: Assessment,
): readonly Blocker<BlockingFinding>[] {
  return listFailingKeyspaces(subject, current, 'node')
    .slice(0, 3)
    .flatMap(({ keyspace, createGoal }): Blocker<BlockingFinding> | [] => {
      const goal = createGoal(keyspace)
      if (goal.workloads.length === 0) return []
      const mistake = subject.findMisplacement(keyspace.name)
      return mistake ? { finding: mistake } : (findBlocker(goal) ?? [])
    })
}

/**
 * Finds changes of levels and failovers that together repair all keyspaces that fail. Each is verified on the cluster
 * that the one before has left. Returns none if a keyspace needs more than that.
 */
export function findClientRemedies(
  subject: AssessedCluster,
  assessment: Assessment,
  kindOrTargets: FailureKind | readonly string[],
): readonly Remedy[] {
  const failing = listFailingKeyspaces(subject, assessment, kindOrTargets)
  if (failing.some(({ keyspace }) => subject.findMisplacement(keyspace.name))) return []

  const remedies: Remedy[] = []
  let cluster: Cluster = subject.scenario.cluster
  const findCurrent = ({ name }: Keyspace): Keyspace => cluster.keyspaces.find(other => other.name === name)!
  for (const { keyspace, createGoal } of failing) {
    const goal = createGoal(findCurrent(keyspace))
    if (goal.requests.length === 0) continue
    const moves = goal.moves.filter(move => move === 'levels' || move === 'failover')
    const remedy = findRemedies({ ...goal, moves, key: `${goal.key} clients` }, true).remedies.find(
      ({ plan, change }) => !plan && !change.replication && !change.addNodes,
    )
    if (!remedy) return []
    remedies.push(remedy)
    cluster = applyChange(remedy.target, remedy.change).cluster!
  }
  return failing.every(({ keyspace, createGoal }) => createGoal(findCurrent(keyspace)).requests.length === 0)
    ? remedies
    : []
}

export const listHeadlineKeyspaces = (assessment: Assessment): readonly string[] =>
  unique(selectWorstResults(assessment).map(({ keyspace }) => keyspace))

interface FailingKeyspace {
  readonly keyspace: Keyspace
  /** Its requests that fail. */
  readonly own: readonly RequestResult[]
  readonly createGoal: (keyspace: Keyspace) => Goal
}

/** The keyspaces that the verdict names come first. */
function listFailingKeyspaces(
  { scenario, selection }: AssessedCluster,
  assessment: Assessment,
  kindOrTargets: FailureKind | readonly string[],
): readonly FailingKeyspace[] {
  const { results } = assessment
  if (scenario.substitute || scenario.savedState?.down.length || scenario.cluster.nodesWithoutDatacenter.length > 0)
    return []
  if (results.some(({ client }) => refusesClients(scenario, client))) return []

  const projection = getClusterAnalysisInput(scenario.cluster)
  const failure =
    typeof kindOrTargets === 'string' ? kindOrTargets : kindOrTargets.flatMap(text => parseUnit(text, projection) ?? [])

  // A request that cannot read its role stands for the logins too. No remedy replaces a view or a TRUNCATE, or ends a
  // topology change.
  const failing = results.filter(
    ({ result, source, unmet, outcome, operation }) =>
      result === 'fails' &&
      operation !== 'truncate' &&
      !outcome.changingNodes &&
      source !== 'login' &&
      unmet?.dependency.kind !== 'views',
  )

  const inHeadline = listHeadlineKeyspaces(assessment)
  const isInHeadline = ({ name }: Keyspace): number => Number(inHeadline.includes(name))

  // A plan would not find a keyspace under a name that only this answer gives it.
  return scenario.cluster.keyspaces
    .filter(({ writtenName }) => writtenName === undefined)
    .map(keyspace => ({ keyspace, own: failing.filter(result => result.keyspace === keyspace.name) }))
    .filter(({ own }) => own.length > 0)
    .map(entry => ({ ...entry, rank: entry.own.reduce((min, result) => Math.min(min, rankByDatacenter(result)), 2) }))
    .sort((a, b) => isInHeadline(b.keyspace) - isInHeadline(a.keyspace) || a.rank - b.rank)
    .map(({ keyspace, own, rank }) => {
      // Clients that only lose their own datacenter must not stand in the way of a remedy for the others.
      const stranded = rank === 0 && typeof failure !== 'string' ? own.filter(losesOnlyOwnDatacenter) : []
      const exempt = unique(stranded.map(({ client }) => client))
      return {
        keyspace,
        own,
        createGoal: (current: Keyspace) => createFailureGoal(current, selection, failure, exempt),
      }
    })
}
