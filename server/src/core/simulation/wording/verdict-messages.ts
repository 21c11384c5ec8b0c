/** The sentence that states a verdict, with the assumptions that it rests on. */

import { hasHiddenTimeouts } from '../../analysis/failure/outcome.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatUnavailableShare } from '../../format/percent.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { listAssumedClientSettings } from '../../model/client/assumed-settings.ts'
import { hasRemoteNodes } from '../../model/client/client-routing.ts'
import { unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { isGuessed } from '../../source/basis.ts'
import type { UnmetDependency } from '../assessment/assess-request.ts'
import { findWorstVerdict, needsAssumedRole } from '../assessment/assess-request.ts'
import { describeDriverDoubt } from '../assessment/driver-failover.ts'
import { refusesClients } from '../assessment/simulated-failure.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { formatReplication } from '../scenario/replication-option.ts'
import { nameSavedFile } from '../scenario/saved-state.ts'
import { assumedKeyspaceName } from '../scenario/scenario.ts'
import {
  type AssessedCluster,
  type Assessment,
  canWork,
  countsForVerdict,
  isAssumedToSwitch,
  type RequestResult,
} from '../verdict/assess-failure.ts'
import { losesOnlyOwnSite, rankBySite } from '../verdict/lost-sites.ts'
import { combineMovedTraffic } from '../verdict/moved-traffic.ts'
import type { GateInput } from '../verdict/outage-gate.ts'
import { findWorkingLevels } from '../verdict/working-levels.ts'
import { describeNeededNodes } from './assumed-node-messages.ts'
import {
  describeUnmetDependency,
  isReadRepair,
  nameDependentRequests,
  ordinaryRoleAssumption,
  stateAuthReplication,
} from './dependency-messages.ts'
import { describeDoubts, describeSplit, describeUnreadSetups, describeWorkingLevels } from './doubt-messages.ts'
import { requestOperationNouns } from './operation-nouns.ts'
import { describeOperations, describeTrafficMove, type SimulationSummaryLine } from './summary-lines.ts'
import { describeTimeouts } from './timeout-messages.ts'
import { explainPendingReplicas } from './topology-changes.ts'

/** `situation` is a phrase such as `With node db1 down`. */
export function describeVerdict(
  situation: string,
  { subject, assessment, failure }: GateInput,
  namesDoubt = true,
): string {
  const assumptions = listVerdictAssumptions(subject, assessment)
  const assuming = assumptions.length > 0 ? `, assuming ${formatList(assumptions, 6)}` : ''
  const { result, doubts } = assessment
  const problem = describeWorstProblem(subject, assessment)
  if (result === 'ok') return `${situation}, ${describeSuccess(subject, assessment)}${assuming}.`
  const split = describeSplit(doubts)
  if (split && problem) return `${split}. ${situation}, ${problem}${assuming}.`
  const [first] = selectWorstResults(assessment)
  if (first?.chronic === 'same')
    return `${situation}, nothing fails that works with all nodes up. As before, ${problem}${assuming}.`
  if (first && losesOnlyOwnSite(first)) return `${situation}, ${describeOnlyOwnSite(assessment)}${assuming}.`
  if (result === 'fails' && first?.result === 'unknown')
    return `${situation}, ${problem}${assuming}. Other requests fail in any case.`
  if (result === 'fails' || doubts.length === 0)
    return `${situation}, ${problem ?? 'some requests cannot be simulated'}${assuming}.`
  const { cause } = describeDoubts(doubts)[0]!
  const because = namesDoubt ? `${problem ? '; but' : ', because'} ${cause}` : ''
  const known =
    !problem &&
    describeWorkingLevels(findWorkingLevels(subject, assessment, [failure]), nameKeyspaces(subject.expected.requests))
  if (known) return `${situation}, ${known}${assuming}. But the result is unknown${because}.`
  return `${situation}, ${problem ?? 'the result is unknown'}${assuming}${because}.`
}

/** Checks that nothing is undecided about the requests that do not fail. */
export const isOtherwiseCertain = ({ doubts, results }: Assessment): boolean =>
  doubts.length === 0 && !results.some(request => request.result === 'unknown' && countsForVerdict(request))

function describeOnlyOwnSite(assessment: Assessment): string {
  const stranded = assessment.results.filter(request => losesOnlyOwnSite(request) && countsForVerdict(request))
  const sites = distinct(stranded.map(({ client }) => client))
  if (assessment.trafficMovesTo)
    return msg`the application in ${sites} has no node left for ${nameKeyspaces(stranded)}, but ${describeTrafficMove(assessment.trafficMovesTo)}`
  const isAdded = assessment.results.some(request => request.chronic && countsForVerdict(request))
  const fail = `${isOtherwiseCertain(assessment) ? '' : 'are known to '}${isAdded ? 'start to ' : ''}fail`
  return msg`only the clients in ${sites} ${fail}, because they have no node left for ${nameKeyspaces(stranded)}`
}

/** Says in one sentence which clients only lose their own datacenter, unless the verdict is about them. */
export function describeOwnSiteClients(
  assessment: Assessment,
): Pick<SimulationSummaryLine, 'status' | 'says'> | undefined {
  const stranded = assessment.results.filter(request => losesOnlyOwnSite(request) && countsForVerdict(request))
  const sites = distinct(stranded.map(({ client }) => client))
  if (sites.length === 0 || selectWorstResults(assessment).some(losesOnlyOwnSite)) return undefined
  const { trafficMovesTo } = combineMovedTraffic(stranded)
  const lost = msg`Clients in ${sites} that do not fail over have no node left for ${nameKeyspaces(stranded)}`
  return trafficMovesTo
    ? { status: 'WARN', says: `${lost}, but their application ${describeTrafficMove(trafficMovesTo)}.` }
    : { status: 'FAIL', says: `${lost}.` }
}

const distinct = <T>(items: readonly T[]): readonly T[] => unique(items)

export function nameKeyspaces(results: readonly Pick<RequestResult, 'keyspace'>[]): string {
  const names = distinct(results.map(({ keyspace }) => keyspace))
  return names.includes(assumedKeyspaceName) ? 'the assumed keyspace' : msg`[keyspace|keyspaces] ${names}`
}

function describeSuccess({ expected, selection }: AssessedCluster, { results }: Assessment): string {
  const requests = results.filter(({ source }) => source !== 'login')
  const logins = requests.length < results.length && ' and logins'
  const switching = distinct(requests.filter(isAssumedToSwitch).map(({ client }) => client))
  const condition = switching.length > 0 && msg` if clients in ${switching} switch to another datacenter`
  const omitted = [...(selection.ignoredKeyspaces ?? []).map(keyspace => ({ keyspace })), ...expected.leftOut]
  const leftOut = omitted.length > 0 && ` (not counting ${nameKeyspaces(omitted)})`
  return msg`requests to ${nameKeyspaces(requests)}${logins} succeed${condition}${leftOut}`
}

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
  const where = results.some(({ client }) => !clients.includes(client)) && msg` in ${clients}`
  return (
    parts.length > 0 &&
    capitalize(msg`${!isTotal && 'some '}${parts.join(' and ')}${where} fail even with all nodes up.`)
  )
}

export const describeIgnoredKeyspaces = ({ selection: { ignoredKeyspaces: names } }: AssessedCluster): string | false =>
  names !== undefined && `Not checked, because of \`--ignore-keyspace\`: ${formatList(names, names.length)}.`

/**
 * Selects the requests with the worst result among those that the outage adds. Those of clients that keep their
 * datacenter come first, then those that the clients declare, then the widest effect.
 */
export function selectWorstResults({ results }: Assessment): readonly RequestResult[] {
  const counted = selectAddedResults(results.filter(countsForVerdict))
  const worst = findWorstVerdict(counted.map(({ result }) => result))
  if (worst === 'ok') return []
  const [first] = counted
    .filter(({ result }) => result === worst)
    .sort(
      (a, b) =>
        Number(losesOnlyOwnSite(a)) - Number(losesOnlyOwnSite(b)) ||
        Number(canWork(a)) - Number(canWork(b)) ||
        Number(a.operation === 'truncate') - Number(b.operation === 'truncate') ||
        Number(a.source === 'login') - Number(b.source === 'login') ||
        rankBySite(a) - rankBySite(b) ||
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
  if (losesOnlyOwnSite(request)) return `own site ${canWork(request)}`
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

/** Describes the worst effect in a clause. Returns undefined if all requests succeed. */
export function describeWorstProblem(
  { scenario }: AssessedCluster,
  assessment: Assessment,
  general?: Generalization,
): string | undefined {
  const results = selectWorstResults(assessment)
  const [first] = results
  if (!first) return undefined
  const { outcome, result, level, source } = first
  const clients = general?.place ?? distinct(results.map(({ client }) => client))
  const where = scenario.cluster.datacenters.length > 1 ? msg` in ${clients}` : ''
  const may = result === 'unknown' ? 'may ' : ''
  if (source === 'login') return `${outcome.verdict === 'fails' ? '' : 'some '}logins${where} ${may}fail`
  const keyspaces = nameKeyspaces(results)
  if (first.hasNoCoordinator)
    return `clients${where} ${may}have no node left for ${keyspaces}${explainNoCoordinator(scenario, first)}`
  if (first.unmet) return describeBlockedRequests(first, `${keyspaces}${where && msg` from ${clients}`}`)
  if (first.operation === 'truncate') return describeTruncation(first, keyspaces)
  const operations = distinct(results.map(({ operation }) => operation))
  // An assumed level is named among the assumptions.
  const requests =
    source === 'default'
      ? formatList(operations.map(operation => requestOperationNouns[operation]))
      : describeOperations({ operations, levels: [level] })
  const subject = `${requests} of ${keyspaces}${where}`
  if (outcome.freshness === 'empty') return `${subject} can succeed with no rows`
  if (first.driverDoubt)
    return `${subject} may fail, because ${describeDriverDoubt(first.driverDoubt, outcome.clientDatacenter, first.loadBalancing)}`
  if (outcome.routeDoubt) return `${subject} may fail, because ${outcome.because}`
  if (hasHiddenTimeouts(outcome))
    return describeTimeouts(
      `${requests} of ${keyspaces}`,
      results.map(({ outcome }) => outcome),
    )
  return `${subject} ${describeShortage(first, general)}${explainPendingReplicas(outcome)}`
}

function explainNoCoordinator(scenario: AssessedCluster['scenario'], request: RequestResult): string {
  const { client, loadBalancing, failover, level, commitLevel = level } = request
  if (refusesClients(scenario, client)) return ', because the native transport of the others is off'
  const isHeldBack = hasRemoteNodes(loadBalancing) && failover.length === 0 && isLocalLevel(commitLevel)
  return isHeldBack && scenario.cluster.datacenters.length > 1
    ? `, because their driver does not fail over at ${commitLevel}`
    : ''
}

const describeTruncation = ({ result }: RequestResult, keyspaces: string): string =>
  `TRUNCATE in ${keyspaces} ${result === 'unknown' ? 'may fail' : 'fails'}, because it needs every node`

function describeShortage({ outcome, result }: RequestResult, general: Generalization | undefined): string {
  const may = result === 'unknown' ? 'may ' : ''
  if (outcome.verdict === 'survives') return `${may}fail on some coordinators`
  if (outcome.verdict === 'unknown' && outcome.ring.basis !== 'bounds') return 'may fail, depending on the tokens'
  const fail = outcome.failsWith === 'timeout' ? 'time out' : 'fail'
  if (result === 'unknown' || outcome.verdict === 'fails') return `${may}${fail}`
  return `${fail} for ${describeShare(outcome, general)} of the data`
}

const describeShare = ({ ring }: RequestResult['outcome'], general: Generalization | undefined): string =>
  general ? 'some or all' : (formatUnavailableShare(ring) ?? 'part')

function describeBlockedRequests(result: RequestResult, target: string): string {
  const { unmet, outcome, client } = result
  const noun = nameDependentRequests(unmet!.dependency)
  const moved =
    result.result === 'fails' &&
    outcome.clientDatacenter !== client &&
    `, even after a failover to ${outcome.clientDatacenter}`
  return msg`${noun} to ${target} ${describeUnmetDependency(result)}${moved}`
}

/** Lists, as short phrases, the assumptions without which the verdict could be another. */
export function listVerdictAssumptions(
  { scenario, expected, errorFiles, doubts }: AssessedCluster,
  ...assessments: readonly Assessment[]
): readonly string[] {
  const { cluster, substitute, derived, savedState, logins } = scenario
  const isOk = assessments.some(canWork)
  const requests = assessments.flatMap(assessment => {
    if (canWork(assessment)) return assessment.results
    return assessment.result === 'fails' || assessment.doubts.length === 0 ? selectWorstResults(assessment) : []
  })
  const levels = distinct(
    requests.flatMap(({ source, level, unmet }) =>
      source === 'default' && unmet?.dependency.kind !== 'role' ? level : [],
    ),
  )
  const hasStatedLevel = requests.some(({ source }) => source !== 'default' && source !== 'login')
  const { network, isNetworkKnown, unknown } = getClusterAnalysisInput(cluster)
  const replication = derived?.total === 0 ? 'no replicas' : substitute !== undefined && formatReplication(substitute)
  const assumedUp = savedState?.assumedUp ?? []
  return [
    levels.length > 0 && msg`${levels}${hasStatedLevel && ' for other clients'}`,
    replication && `${replication}${derived ? ' (derived from `Owns`)' : ''}`,
    ...listAssumedClientSettings(cluster)
      .filter(({ keyspace }) => isOk && expected.coversKeyspace(keyspace))
      .map(({ noun, variable }) =>
        noun === 'consistency level' && variable
          ? `that ${variable.name} is ${variable.value}`
          : `the default ${noun} of a client`,
      ),
    isOk && describeNeededNodes(cluster),
    isOk && describeUnreadSetups(doubts),
    hasAssumedDatacenter(scenario) && 'a single datacenter',
    unknown.some(({ kind }) => kind === 'rack') && 'one rack for the nodes without a known one',
    ...cluster.keyspaces.map(
      ({ name, writtenName }) =>
        writtenName !== undefined && expected.coversKeyspace(name) && `that ${writtenName} is ${name}`,
    ),
    ...listAssumedPlaces(requests),
    logins?.isAssumed === true &&
      requests.some(({ source }) => source === 'login') &&
      'the default replication of system_auth',
    assessments.some(assessment => canWork(assessment) && assessment.mayBlockLogins) && 'no authentication',
    assessments.some(({ assumesOrdinaryRole }) => assumesOrdinaryRole) && ordinaryRoleAssumption,
    isOk && assumedUp.length > 0 && msg`that ${assumedUp} [is|are] up`,
    isOk &&
      errorFiles !== undefined &&
      msg`that the error in ${errorFiles.map(nameSavedFile)} does not affect these requests`,
    isOk && network !== undefined && !isNetworkKnown && 'that the unknown parts of the network work',
  ].filter((phrase, index, all): phrase is string => phrase !== false && all.indexOf(phrase) === index)
}

const hasAssumedDatacenter = ({ cluster, hasUnplacedNodes }: AssessedCluster['scenario']): boolean =>
  cluster.nodesWithoutDatacenter.length > 0 ? !hasUnplacedNodes : cluster.datacenters[0]?.name === unnamedDatacenter

function listAssumedPlaces(requests: Assessment['results']): readonly (string | false)[] {
  const sources = requests.flatMap(({ workload, isLocationAssumed }) => {
    const client = workload?.config?.levelsFrom?.client
    return client ? { client, isLocationAssumed } : []
  })
  const tied = distinct(sources.flatMap(({ client }) => (isGuessed(client) ? client.name : [])))
  const tried = distinct(sources.flatMap(({ client, isLocationAssumed }) => (isLocationAssumed ? client.name : [])))
  return [
    tied.length > 0 && msg`that ${tied} [uses|use] this cluster`,
    tried.length > 0 && msg`that ${tried} [runs|run] in each datacenter`,
  ]
}

/** An unknown verdict names its first doubt, so only how to settle it is left to say. */
export function describeHowToSettle({ result, doubts, results }: Assessment): string | false {
  if (result !== 'unknown') return false
  return describeDoubts(doubts)[0]?.help ?? (results.some(needsAssumedRole) && `${stateAuthReplication}.`)
}
