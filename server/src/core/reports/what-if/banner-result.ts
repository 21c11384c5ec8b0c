/**
 * The result of a verdict in the one line that the panel's headline has. `findVerdictTopic` and `describeWorstProblem`
 * decide what it is about, as in the terminal, and the sentences below it are the terminal's.
 */

import type { RequestOperation } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { isAssumedDatacenter, listSingleLostNodes } from '../../simulation/assessment/assumed-nodes.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import type { RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { requestOperationNouns } from '../../simulation/wording/operation-nouns.ts'
import { nameKeyspaces } from '../../simulation/wording/request-names.ts'
import {
  describeEnoughReplicas,
  listLeveledRequests,
  listSwitchingRequests,
  nameWorkingClients,
} from '../../simulation/wording/success-messages.ts'
import { nameTrafficTargets } from '../../simulation/wording/summary-lines.ts'
import {
  conjugateFailure,
  describeWorstProblem,
  type Problem,
  selectWorstResults,
} from '../../simulation/wording/verdict-messages.ts'
import { describeResult, findVerdictTopic, type VerdictTopic } from '../../simulation/wording/verdict-text.ts'
import type { FailureTextReportData } from '../failure-report.ts'
import type { Phrase } from './banner.ts'
import { listDatacenterForms, listKeyspaceForms } from './banner-names.ts'

export interface BriefResult {
  /** The forms of the clause that follows the situation, the most telling first. */
  readonly clauses: readonly string[]
  /** The one datacenter that the clauses name. */
  readonly place?: string | undefined
  /** What an unknown result depends on. */
  readonly question?: readonly Phrase[] | undefined
  /** Sentences that complete the headline. */
  readonly details?: readonly (string | false | undefined)[]
  /** Sentences that come after the doubt and the assumptions. */
  readonly asides?: readonly (string | false | undefined)[]
  /** The clauses have the condition that clients switch. */
  readonly statesSwitch?: boolean
}

const describeByTopic: { readonly [T in VerdictTopic]: (input: FailureTextReportData) => BriefResult } = {
  success: describeBriefSuccess,
  logins: ({ subject, assessment }) => ({
    clauses: ['logins may fail'],
    asides: [toSentence(describeEnoughReplicas(subject, assessment).text)],
  }),
  doubt: input => ({
    clauses: [input.assessment.doubts.length > 0 ? 'the result is unknown' : describeResult(input).text],
  }),
  'own-datacenter': describeBriefOwnDatacenter,
  problem: describeBriefProblem,
}

export const describeBriefResult = (input: FailureTextReportData): BriefResult =>
  describeByTopic[findVerdictTopic(input.assessment)](input)

const toSentence = (clause: string): string => `${capitalize(clause)}.`

/** Checks whether `its` can refer to these datacenters, because the failure is the loss of that one and no more. */
const isOnlyLoss = ({ targets }: FailureTextReportData, datacenters: readonly string[]): boolean =>
  datacenters.length === 1 && targets.length === 1 && targets[0] === `dc:${datacenters[0]}`

function describeBriefSuccess(input: FailureTextReportData): BriefResult {
  const { subject, assessment } = input
  const { leftOut } = subject.expected
  const asides = [
    leftOut.length > 0 && `This does not cover ${nameKeyspaces(leftOut)}, for which no workload is listed.`,
  ]

  const switching = unique(listSwitchingRequests(assessment).map(({ client }) => client))
  if (switching.length > 0) {
    const clients = isOnlyLoss(input, switching)
      ? ['its clients']
      : listDatacenterForms(switching).map(datacenters => `clients in ${datacenters}`)
    // With more datacenters, the terminal's sentence says to which one.
    const statesSwitch = subject.scenario.cluster.datacenters.length <= 2
    return { clauses: clients.map(who => `requests work if ${who} switch`), statesSwitch, asides }
  }

  const requests = listLeveledRequests(assessment)
  const count = unique(requests.map(({ keyspace }) => keyspace)).length
  const forms = count === 0 ? [] : listKeyspaceForms(requests).map(name => `${name} ${count === 1 ? 'works' : 'work'}`)
  const whole = count === 2 ? 'both keyspaces work' : `all ${count} keyspaces work`
  const clauses = [
    ...(count > 1 && leftOut.length === 0 ? [whole] : forms.slice(0, count > 1 ? 2 : 1)),
    'requests work',
  ]
  const clients = nameWorkingClients(subject, requests)
  return { clauses: clauses.map(clause => clause + clients), asides }
}

function describeBriefOwnDatacenter(input: FailureTextReportData): BriefResult {
  const { trafficMovesTo } = input.assessment
  const { text } = describeResult(input)
  if (!trafficMovesTo) return { clauses: [text] }

  const datacenters = unique(
    input.assessment.results.flatMap(request => (request.trafficMovesTo ? request.client : [])),
  )
  const application = isOnlyLoss(input, datacenters) ? 'its application' : msg`the application in ${datacenters}`
  return {
    clauses: [
      `${application} works if traffic moves to ${nameTrafficTargets(trafficMovesTo)}`,
      `${application} works if its traffic moves`,
    ],
  }
}

function describeBriefProblem(input: FailureTextReportData): BriefResult {
  const { subject, assessment } = input
  const results = selectWorstResults(assessment)
  const first = results[0]!
  const problem = describeWorstProblem(subject, assessment)!
  if (problem.shortage) return describeShortage(input, results, problem)

  // The terminal's clause is too long for a headline, so it becomes the first sentence.
  if (first.source === 'login') return { clauses: [problem.effect] }
  const some = (first.unmet ?? first.outcome).verdict === 'fails' || first.result === 'unknown' ? '' : 'some '
  const clauses = listKeyspaceForms(results).map(keyspaces =>
    first.outcome.freshness === 'empty'
      ? `reads of ${keyspaces} can miss rows`
      : `${some}requests to ${keyspaces} ${first.result === 'unknown' ? 'may fail' : 'fail'}`,
  )
  return { clauses, details: [toSentence(problem.effect)] }
}

const prepositions: { readonly [O in RequestOperation]?: string } = {
  write: 'to',
  counter: 'to',
  batch: 'to',
  lwt: 'on',
}

function describeShortage(
  input: FailureTextReportData,
  results: readonly RequestResult[],
  { effect, shortage }: Problem,
): BriefResult {
  const first = results[0]!
  const { datacenters } = input.subject.scenario.cluster
  const operations = unique(results.map(({ operation }) => operation))
  const nouns = formatList(
    operations.map(operation => requestOperationNouns[operation]),
    operations.length,
  )
  const clients = unique(results.map(({ client }) => client))

  // A keyspace fails if its reads and writes do. Otherwise the headline names the operations, if it has the room.
  const isWhole = operations.includes('read') && operations.includes('write')
  const isSingular = isWhole && results.every(({ keyspace }) => keyspace === first.keyspace)
  const subjects = listKeyspaceForms(results).flatMap(keyspaces =>
    isWhole
      ? keyspaces
      : [`${nouns} ${prepositions[operations.at(-1)!] ?? 'of'} ${keyspaces}`, `requests to ${keyspaces}`],
  )
  const verb = msg`${first.chronic === 'same' && 'still '}${conjugateFailure(first, !isSingular)}`

  // A failure for all clients needs no place in the headline.
  const isEverywhere = clients.length === datacenters.length
  const places = isEverywhere ? [''] : listDatacenterForms(clients).map(dcs => ` in ${dcs}`)
  const brief = {
    clauses: subjects.flatMap(name => places.map(place => `${name} ${verb}${place}`)),
    place: !isEverywhere && clients.length === 1 ? clients[0] : undefined,
  }

  if (first.result !== 'unknown') return brief

  // A failure has its level in the reason, which an unknown result lacks. An assumed level has its own sentence.
  const details = [results.some(({ source }) => source !== 'default') && toSentence(effect)]
  if (!shortage?.dependsOnTokens) return { ...brief, details, question: findQuestion(input, first) }
  return { ...brief, details, question: askAbout({ text: 'the tokens', subject: 'state' }) }
}

const askAbout = (phrase: Phrase): readonly Phrase[] => [
  { text: 'It depends on ' },
  { ...phrase, style: 'question' },
  { text: '.' },
]

/** Says why an outcome is unknown. A request that only a doubt keeps from failing has that doubt instead. */
function findQuestion(
  { subject, assessment, failure }: FailureTextReportData,
  { outcome, isDoubted }: RequestResult,
): readonly Phrase[] | undefined {
  if (isDoubted || assessment.doubts.some(({ reason }) => reason === 'unknown-place')) return undefined

  const { cluster } = subject.scenario
  const { topology } = getClusterAnalysisInput(cluster)
  const split = listSingleLostNodes(topology, failure).map(node => topology.nodes[node]!.datacenter)
  const assumed = unique(split).filter(name => isAssumedDatacenter(cluster, name))
  const datacenter = assumed.find(name => name === outcome.clientDatacenter) ?? assumed[0]
  if (datacenter === undefined) return [{ text: toSentence(outcome.because) }]

  const owner = cluster.datacenters.length > 1 ? datacenter : 'the cluster'
  return askAbout({ text: `how many nodes ${owner} has`, subject: 'nodes', datacenter })
}
