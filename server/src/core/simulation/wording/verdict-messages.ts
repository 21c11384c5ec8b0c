/** Selects the requests that a verdict is about, and says what becomes of them. */

import { hasHiddenTimeouts } from '../../analysis/failure/outcome.ts'
import { isLocalLevel, type RequestOperation } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatUnavailableShare } from '../../format/percent.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { hasRemoteNodes } from '../../model/client/client-routing.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { UnmetDependency } from '../assessment/assess-request.ts'
import { findWorstVerdict, needsAssumedRole } from '../assessment/assess-request.ts'
import { describeDriverDoubt } from '../assessment/driver-failover.ts'
import { refusesClients } from '../assessment/simulated-failure.ts'
import {
  type AssessedCluster,
  type Assessment,
  canWork,
  countsForVerdict,
  type RequestResult,
} from '../verdict/assess-failure.ts'
import { losesOnlyOwnDatacenter, rankByDatacenter } from '../verdict/lost-datacenters.ts'
import { combineMovedTraffic } from '../verdict/moved-traffic.ts'
import { awaitsLogin } from '../verdict/unknown-logins.ts'
import { type BriefClause, listKeyspaceForms, listPlaceForms } from './brief-forms.ts'
import {
  describeDependencyEffect,
  explainDependency,
  isReadRepair,
  nameDependentRequests,
} from './dependency-messages.ts'
import { explainShortage, explainStranding, type ReasonContext } from './failure-reason.ts'
import { routeDoubtCauses } from './network-messages.ts'
import { requestOperationNouns } from './operation-nouns.ts'
import { nameKeyspaces, nameRequests } from './request-names.ts'
import { describeOperations, describeTrafficMove, type SimulationSummaryLine } from './summary-lines.ts'
import { describeTimeouts } from './timeout-messages.ts'
import { explainPendingReplicas } from './topology-changes.ts'

/** Checks that nothing is undecided about the requests that do not fail. */
export const isOtherwiseCertain = ({ doubts, results }: Assessment): boolean =>
  doubts.length === 0 && !results.some(request => request.result === 'unknown' && countsForVerdict(request))

/** Says in one sentence which clients only lose their own datacenter, unless the verdict is about them. */
export function describeOwnDatacenterClients(
  assessment: Assessment,
): Pick<SimulationSummaryLine, 'status' | 'says'> | undefined {
  const stranded = assessment.results.filter(request => losesOnlyOwnDatacenter(request) && countsForVerdict(request))
  const datacenters = distinct(stranded.map(({ client }) => client))
  if (datacenters.length === 0 || selectWorstResults(assessment).some(losesOnlyOwnDatacenter)) return undefined
  const { trafficMovesTo } = combineMovedTraffic(stranded)
  const lost = msg`Clients in ${datacenters} that do not fail over cannot reach ${nameKeyspaces(stranded)}`
  return trafficMovesTo
    ? { status: 'WARN', says: `${lost}, but their application ${describeTrafficMove(trafficMovesTo)}.` }
    : { status: 'FAIL', says: `${lost}.` }
}

const distinct = <T>(items: readonly T[]): readonly T[] => unique(items)

const getAvailableShare = ({ unmet, outcome }: RequestResult): number =>
  unmet?.verdict === 'fails' ? 0 : (outcome.ring.fraction ?? 0.5)

/** Leaves out what fails with all nodes up too, if the outage adds anything to that. */
function selectAddedResults(results: readonly RequestResult[]): readonly RequestResult[] {
  if (!results.some(({ chronic }) => chronic)) return results
  const isGuess = (result: RequestResult): boolean =>
    result.result === 'unknown' && (result.isDoubted || result.source === 'login' || needsAssumedRole(result))
  const added = results.filter(result => result.result !== 'ok' && !result.chronic && !isGuess(result))
  return [added, results.filter(({ chronic }) => chronic === 'worsened')].find(({ length }) => length > 0) ?? results
}

/** Says in one sentence which requests of an outage fail without it too. Returns false if there are none. */
export function describeChronicFailures({ results }: Assessment): string | false {
  const chronic = results.filter(result => result.chronic && countsForVerdict(result))
  // Logins stand for the requests that lack only their role.
  const requests = chronic.filter(({ source, unmet }) => source !== 'login' && unmet?.dependency.kind !== 'role')
  const levels = distinct(requests.map(({ level }) => level))
  const parts = [
    ...(requests.length > 0 ? [msg`${levels} requests to ${nameKeyspaces(requests)}`] : []),
    ...(requests.length < chronic.length ? ['logins'] : []),
  ]
  const isTotal = chronic.every(
    ({ chronic: kind, outcome, unmet }) => kind === 'same' && (unmet ?? outcome).verdict === 'fails',
  )
  const clients = distinct(chronic.map(({ client }) => client))
  const where = results.some(({ client }) => !clients.includes(client)) && msg` from ${clients}`
  return (
    parts.length > 0 &&
    capitalize(msg`${!isTotal && 'some '}${parts.join(' and ')}${where} fail even with all nodes up.`)
  )
}

export const describeIgnoredKeyspaces = ({ selection: { ignoredKeyspaces: names } }: AssessedCluster): string | false =>
  names !== undefined && `Foretell did not check ${formatList(names, names.length)}, because of \`--ignore-keyspace\`.`

/**
 * Selects the requests with the worst result among those that the outage adds. Those of clients that keep their
 * datacenter come first, then those that the clients declare, then the widest effect.
 */
export function selectWorstResults({ results }: Assessment): readonly RequestResult[] {
  const counted = selectAddedResults(results.filter(countsForVerdict))
  const worst = findWorstVerdict(counted.map(({ result }) => result))
  if (worst === 'ok') return []

  // The first request after sorting gives the verdict its wording, so a failure of ordinary requests must come before
  // one that only concerns the clients of a lost datacenter, TRUNCATE or logins.
  const [first] = counted
    .filter(({ result }) => result === worst)
    .sort(
      (a, b) =>
        Number(losesOnlyOwnDatacenter(a)) - Number(losesOnlyOwnDatacenter(b)) ||
        Number(canWork(a)) - Number(canWork(b)) ||
        Number(awaitsLogin(a)) - Number(awaitsLogin(b)) ||
        Number(a.operation === 'truncate') - Number(b.operation === 'truncate') ||
        Number(a.source === 'login') - Number(b.source === 'login') ||
        rankByDatacenter(a) - rankByDatacenter(b) ||
        Number(b.isDeclared) - Number(a.isDeclared) ||
        getAvailableShare(a) - getAvailableShare(b) ||
        Number(isReadRepair(a.unmet?.dependency)) - Number(isReadRepair(b.unmet?.dependency)) ||
        Number(a.unmet !== undefined) - Number(b.unmet !== undefined) ||
        (b.outcome.timeouts?.share ?? 1) - (a.outcome.timeouts?.share ?? 1),
    )

  const effect = first && identifyEffect(first)
  const alike = counted.filter(result => identifyEffect(result) === effect)
  // Every keyspace that the sentence names must be affected in every datacenter that it names.
  const listClients = (keyspace: string): string =>
    distinct(alike.flatMap(result => (result.keyspace === keyspace ? result.client : []))).join()
  const keyspaces = distinct(alike.map(({ keyspace }) => keyspace)).filter(
    name => listClients(name) === listClients(first!.keyspace),
  )
  return alike.filter(({ keyspace }) => keyspaces.includes(keyspace))
}

/** Is equal for requests that fail in the same way. `isGeneral` leaves out how much of the data is affected. */
function identifyEffect(request: RequestResult, isGeneral = false): string {
  const { source, operation, level, result, hasNoCoordinator, outcome, unmet } = request
  if (losesOnlyOwnDatacenter(request)) return `own datacenter ${canWork(request)}`
  if (unmet) return JSON.stringify([result, identifyUnmetDependency(unmet)])
  return JSON.stringify([
    source === 'login',
    operation === 'truncate',
    level,
    result,
    hasNoCoordinator,
    outcome.verdict,
    outcome.freshness,
    (isGeneral && outcome.verdict !== 'fails' && outcome.verdict !== 'survives') || outcome.ring.fraction,
    outcome.failsWith,
    outcome.routeDoubt,
    request.driverDoubt,
    outcome.timeouts?.share,
  ])
}

function identifyUnmetDependency({ dependency, verdict }: UnmetDependency): readonly unknown[] {
  if (dependency.kind === 'views') return [dependency.isReadRepair, dependency.names.map(({ value }) => value)]
  const { isAssumed, isSuperuser, level, cacheMillis } = dependency
  return isAssumed ? [] : [verdict === 'partial', isSuperuser, level, cacheMillis]
}

/** Is equal for failures that have the same worst effect on the same requests, so one description fits them all. */
export function identifyWorstProblem(assessment: Assessment, general?: Generalization): string {
  const results = selectWorstResults(assessment)
  const first = results[0]!
  return JSON.stringify([
    identifyEffect(first, general !== undefined),
    general?.place ?? distinct(results.map(({ client }) => client)),
    distinct(results.map(({ keyspace }) => keyspace)),
    distinct(results.map(({ operation }) => operation)),
    distinct(results.flatMap(({ outcome }) => (hasHiddenTimeouts(outcome) ? outcome.timeouts!.coordinators : []))),
    first.unmet && first.outcome.clientDatacenter !== first.client && first.outcome.clientDatacenter,
    first.outcome.changingNodes,
  ])
}

/** Makes the description of one failure true of several. */
export interface Generalization {
  /** Replaces the names of the clients' datacenters. */
  readonly place?: string | undefined
}

export interface Problem {
  /** A clause such as `QUORUM on keyspace shop fails for clients in east`. */
  readonly effect: string
  /** A clause that can follow "because". Missing if too few replicas are up. */
  readonly cause?: string | undefined
  /** Set if the effect says how much of the data is affected. */
  readonly hasShare?: boolean
  /** Set if the effect is only that the requests lack replicas. */
  readonly shortage?: { readonly dependsOnTokens?: true }
}

export const formatProblem = ({ effect, cause }: Problem): string => (cause ? `${effect}, because ${cause}` : effect)

/** Says why the worst requests fail. Returns false if the problem has its own `cause`, or if they may also work. */
export function explainProblem(problem: Problem, assessment: Assessment, context: ReasonContext): string | false {
  const results = selectWorstResults(assessment)
  const first = results[0]!
  if (problem.cause !== undefined || first.result !== 'fails') return false
  if (first.hasNoCoordinator)
    return context.scenario.cluster.datacenters.length > 1 ? explainStranding(results) : 'No node is up.'
  if (hasHiddenTimeouts(first.outcome))
    return 'Those coordinators count on a replica that the requests do not reach, so they wait until the timeout.'
  return explainShortage(results, { ...context, hasShare: problem.hasShare === true })
}

/** Describes the worst effect. Returns undefined if all requests succeed. */
export function describeWorstProblem(
  { scenario, selection }: AssessedCluster,
  assessment: Assessment,
  general?: Generalization,
): Problem | undefined {
  const results = selectWorstResults(assessment)
  const [first] = results
  if (!first) return undefined

  const { outcome, result, source } = first
  const clients = general?.place ?? distinct(results.map(({ client }) => client))
  const namesClients = scenario.cluster.datacenters.length > 1 || selection.clientDatacenters !== undefined
  const place = namesClients ? msg` in ${clients}` : ''
  const may = result === 'unknown' ? 'may ' : ''
  const keyspaces = nameKeyspaces(results)

  // These fail at any level.
  const describe = (effect: string, cause?: string): Problem => ({ effect, cause })
  if (source === 'login') return describe(`${outcome.verdict === 'fails' ? '' : 'some '}logins${place} ${may}fail`)
  if (first.hasNoCoordinator)
    return describe(
      `clients${place} ${may ? 'may not' : 'cannot'} reach ${keyspaces}`,
      explainNoCoordinator(scenario, first),
    )
  if (first.unmet) {
    const target = msg`${keyspaces}${selection.levels && ` at ${first.level}`}${place && msg` from ${clients}`}`
    return describe(describeBlockedRequests(first, target), explainDependency(first.unmet.dependency))
  }
  if (first.operation === 'truncate')
    return describe(`TRUNCATE in ${keyspaces} ${may ? 'may fail' : 'fails'}`, 'it needs every node')

  return describeFailingLevel(results, place, general)
}

/** The results have one level, and fail in the same way. */
function describeFailingLevel(
  results: readonly RequestResult[],
  place: string,
  general: Generalization | undefined,
): Problem {
  const first = results[0]!
  const where = place && ` for clients${place}`
  const { outcome, result, level, driverDoubt } = first
  const operations = distinct(results.map(({ operation }) => operation))
  const requests = `${describeOperations({ operations, levels: [level] })} of ${nameKeyspaces(results)}`
  if (outcome.freshness === 'empty') return { effect: `${requests}${place} can succeed with no rows` }
  if (hasHiddenTimeouts(outcome) && !driverDoubt && !outcome.routeDoubt)
    return {
      effect: describeTimeouts(
        requests,
        results.map(member => member.outcome),
      ),
    }

  const { text, isPlural } = nameRequests(results)!
  const mayFail = `${text} may fail${where}`
  if (driverDoubt)
    return { effect: mayFail, cause: describeDriverDoubt(driverDoubt, outcome.clientDatacenter, first.loadBalancing) }
  if (outcome.routeDoubt) return { effect: mayFail, cause: `requests ${routeDoubtCauses[outcome.routeDoubt]}` }

  const pending = explainPendingReplicas(outcome)
  if (outcome.verdict === 'unknown' && outcome.ring.basis !== 'bounds')
    return {
      effect: `${mayFail}, depending on the tokens${pending}`,
      ...(!pending && { shortage: { dependsOnTokens: true } }),
    }
  const verb = conjugateFailure(first, isPlural)
  if (outcome.verdict === 'survives') return { effect: `${text} ${verb}${where} on some coordinators${pending}` }

  // The share differs from unit to unit.
  const isPartial = result !== 'unknown' && outcome.verdict !== 'fails' && !general
  const share = isPartial && (formatUnavailableShare(outcome.ring) ?? 'part')

  // Beside the clients, the share would make the headline too long, so the reason has it.
  const hasShare = !!share && where === ''
  return {
    effect: msg`${text} ${verb}${where}${hasShare && ` for ${share} of the data`}${pending}`,
    hasShare,
    ...(!pending && { shortage: {} }),
  }
}

/** Shortens the effect of `describeWorstProblem`. Unless only replicas are lacking, the whole effect is the detail. */
export function shortenProblem({ effect, shortage }: Problem, cluster: Cluster, assessment: Assessment): BriefClause {
  const results = selectWorstResults(assessment)
  const { source, result, outcome, unmet } = results[0]!
  if (source === 'login') return { forms: [effect] }

  // A failure has its level in the reason, which an unknown result lacks. An assumed level has its own sentence.
  const lacksLevel = result === 'unknown' && results.some(request => request.source !== 'default')
  if (shortage) return { ...shortenShortage(cluster, results), detail: lacksLevel && effect }

  const some = (unmet ?? outcome).verdict === 'fails' || result === 'unknown' ? '' : 'some '
  const forms = listKeyspaceForms(results).map(keyspaces =>
    outcome.freshness === 'empty'
      ? `reads of ${keyspaces} can miss rows`
      : `${some}requests to ${keyspaces} ${result === 'unknown' ? 'may fail' : 'fail'}`,
  )
  return { forms, detail: effect }
}

const prepositions: { readonly [O in RequestOperation]?: string } = {
  write: 'to',
  counter: 'to',
  batch: 'to',
  lwt: 'on',
}

function shortenShortage(cluster: Cluster, results: readonly RequestResult[]): BriefClause {
  const first = results[0]!
  const operations = distinct(results.map(({ operation }) => operation))
  const nouns = operations.map(operation => requestOperationNouns[operation])
  const named = `${formatList(nouns, nouns.length)} ${prepositions[operations.at(-1)!] ?? 'of'}`

  // A keyspace fails if its reads and writes do. Otherwise the headline names the operations, if it has the room.
  const isWhole = operations.includes('read') && operations.includes('write')
  const isSingular = isWhole && results.every(({ keyspace }) => keyspace === first.keyspace)
  const subjects = listKeyspaceForms(results).flatMap(keyspaces =>
    isWhole ? keyspaces : [`${named} ${keyspaces}`, `requests to ${keyspaces}`],
  )
  const verb = msg`${first.chronic === 'same' && 'still '}${conjugateFailure(first, !isSingular)}`

  const clients = distinct(results.map(({ client }) => client))
  return {
    forms: subjects.flatMap(name => listPlaceForms(cluster, clients).map(place => `${name} ${verb}${place}`)),
    place: clients.length === 1 ? clients[0] : undefined,
  }
}

function conjugateFailure({ outcome, result }: RequestResult, isPlural: boolean): string {
  const timesOut = outcome.failsWith === 'timeout' && outcome.verdict !== 'survives'
  const [base, singular] = timesOut ? ['time out', 'times out'] : ['fail', 'fails']
  if (result === 'unknown') return `may ${base}`
  return isPlural ? base : singular
}

function explainNoCoordinator(scenario: AssessedCluster['scenario'], request: RequestResult): string | undefined {
  const { client, loadBalancing, failover, level, commitLevel = level } = request
  if (refusesClients(scenario, client)) return 'the nodes that are up have their native transport off'
  const isHeldBack = hasRemoteNodes(loadBalancing) && failover.length === 0 && isLocalLevel(commitLevel)
  return isHeldBack && scenario.cluster.datacenters.length > 1
    ? `their driver does not fail over at ${commitLevel}`
    : undefined
}

function describeBlockedRequests(result: RequestResult, target: string): string {
  const { unmet, outcome, client } = result
  const noun = nameDependentRequests(unmet!.dependency)
  const moved =
    result.result === 'fails' &&
    outcome.clientDatacenter !== client &&
    `, even after a failover to ${outcome.clientDatacenter}`
  return msg`${noun} to ${target} ${describeDependencyEffect(result)}${moved}`
}
