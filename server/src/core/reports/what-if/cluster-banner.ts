/** Arranges the parts of a cluster's verdict for the panel. It may shorten names, but leaves out no part. */

import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { canWork, countsForVerdict, type RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnDatacenter } from '../../simulation/verdict/lost-datacenters.ts'
import { lacksOnlyLogins } from '../../simulation/verdict/unknown-logins.ts'
import { describeDoubts, formatDoubt } from '../../simulation/wording/doubt-messages.ts'
import { nameKeyspaces } from '../../simulation/wording/request-names.ts'
import type { ReportStatus, SimulationSummaryLine } from '../../simulation/wording/summary-lines.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import { shortenVerdict, type VerdictText } from '../../simulation/wording/verdict-text.ts'
import type { FailureTextReportData } from '../failure/failure-report.ts'
import type { Banner, Phrase } from './banner.ts'
import { findQuestion } from './banner-question.ts'
import { describeTriedFactors, listSourceSentences, phraseAssumptions } from './banner-sources.ts'
import type { KeyspaceLead } from './keyspace-leads.ts'
import type { WhatIfScorecard } from './scorecard-answer.ts'
import type { ServiceAnswer } from './service-answers.ts'

/** The fields of the panel's answer that the banner is made of. */
interface BannerParts extends VerdictText {
  readonly status: ReportStatus
  readonly services: readonly ServiceAnswer[]
  readonly lines: readonly Pick<SimulationSummaryLine, 'status' | 'says'>[]
  readonly caveat?: BannerParts['lines'][number]
  readonly scorecard?: WhatIfScorecard
}

type Sentence = readonly Phrase[] | string | false | undefined

/** `original` is the cluster in the files, if `page` is about a trial. The verdict follows a `lead`. */
export function buildClusterBanner(
  page: FailureTextReportData,
  answer: BannerParts,
  original?: Cluster,
  lead?: KeyspaceLead,
): Banner {
  const { subject, assessment, targets } = page
  const outlook = targets.length === 0 ? answer.scorecard?.outlook : undefined
  // With nothing taken down and nothing wrong, the news is what a single failure would do.
  const forecast = outlook?.forecast
  const doubtsLogins = forecast && assessment.result !== 'ok'
  const result = shortenVerdict(targets, page)
  const question = findQuestion(page)

  const tried = original && describeTriedFactors(original, subject.scenario)
  const own = answer.decidingAssumptions
  const ofRows = forecast?.assumptions ?? []
  const assumptions = [
    ...ofRows,
    ...own.filter(({ text }) => !ofRows.some(other => other.text === text)),
    ...(tried?.assumptions ?? []),
  ]
  const namesNodes =
    assumptions.some(({ kind }) => kind === 'nodes') || !!question?.some(({ subject }) => subject === 'nodes')

  // The panel folds what does not fit, so the reason and what could change the result come first.
  const sentences: readonly Sentence[] = [
    ...(lead ? [...lead.sentences, `${result.headline}.`] : []),
    ...(forecast?.details ?? [toSentence(result.detail)]),
    ...result.reasons,
    question,
    doubtsLogins ? 'Logins may fail even with all nodes up.' : answer.doubt && describeDoubt(page, answer.doubt),
    ...answer.conditions.map(({ kind, text }) => !(kind === 'switch' && result.statesSwitch && !forecast) && text),
    phraseAssumptions(assumptions),
    ...(tried?.sentences ?? []),
    describeOtherFailures(page, answer, lead?.keyspaces ?? []),
    ...unique([answer.caveat?.says, ...(outlook?.warnings ?? [])]),
    !forecast && outlook?.weakestPoint,
    !doubtsLogins && toSentence(result.aside),
    countFurtherLines(answer),
    ...listSourceSentences(subject.scenario, namesNodes),
  ]

  // A green badge above "Keyspace logs is unavailable" would read as an all-clear, though that does not count.
  const hasWarning = answer.status === 'OK' && answer.caveat?.status === 'WARN'
  return {
    status: forecast?.status ?? (hasWarning ? 'WARN' : answer.status),
    headline: lead?.headline ?? forecast?.headline ?? result.headline,
    sentences: sentences.flatMap(sentence => {
      if (!sentence || sentence.length === 0) return []
      return [typeof sentence === 'string' ? [{ text: sentence }] : sentence]
    }),
  }
}

const toSentence = (clause: string | false | undefined): Sentence => clause && `${capitalize(clause)}.`

/** The help of the first doubt is a next step, so the remarks have it. They also say why logins may fail. */
function describeDoubt({ assessment }: FailureTextReportData, whole: string): Sentence {
  const [first] = describeDoubts(assessment.doubts)
  return first ? formatDoubt({ ...first, help: '' }) : !lacksOnlyLogins(assessment) && whole
}

/** Names the services that fail, and the failing requests that the headline is not about. */
function describeOtherFailures(
  { assessment }: FailureTextReportData,
  { services }: BannerParts,
  leading: readonly string[],
): string {
  const stated = selectWorstResults(assessment)
  const others = assessment.results.filter(
    request =>
      request.result === 'fails' &&
      countsForVerdict(request) &&
      !stated.includes(request) &&
      !leading.includes(request.keyspace) &&
      !canWork(assessment),
  )
  const stranded = stated.some(losesOnlyOwnDatacenter)
    ? []
    : unique(others.filter(losesOnlyOwnDatacenter).map(({ client }) => client))
  const requests = others.filter(request => !losesOnlyOwnDatacenter(request) && request.source !== 'login')
  const elsewhere = requests.filter(({ keyspace }) => !stated.some(request => request.keyspace === keyspace))
  const alike = requests.filter(request => !elsewhere.includes(request))

  const parts = [
    elsewhere.length > 0 && nameKeyspaces(elsewhere),
    alike.length > 0 && nameOtherRequests(alike, stated),
    others.some(({ source }) => source === 'login') && `${stated[0]?.source === 'login' ? 'other ' : ''}logins`,
    stranded.length > 0 && msg`the clients in ${stranded}`,
  ].filter(part => part !== false)
  const isSingular = parts.length === 1 && unique(elsewhere.map(({ keyspace }) => keyspace)).length === 1
  const names = services.flatMap(({ name, isClient }) => (isClient ? name : []))
  return joinSentences(
    parts.length > 0 && `${capitalize(formatList(parts, parts.length))} ${isSingular ? 'fails' : 'fail'} too.`,
    names.length > 0 && msg`The failure affects [service|services] ${names}.`,
  )
}

/** These requests are on a keyspace of the headline, so their datacenter or level tells them apart. */
function nameOtherRequests(requests: readonly RequestResult[], stated: readonly RequestResult[]): string {
  const clients = unique(requests.map(({ client }) => client))
  const isElsewhere = clients.every(name => stated.every(({ client }) => client !== name))
  const levels = unique(requests.map(({ level }) => level))
  return isElsewhere ? msg`requests from ${clients}` : msg`other requests at ${levels} from ${clients}`
}

/** The next steps may be out of view. Failures are named, so only the other bad news is counted. */
function countFurtherLines({ lines }: BannerParts): string | false {
  const count = lines.filter(({ status }) => status === 'WARN' || status === 'UNKNOWN').length
  return count > 0 && msg`${count} more [warning is|warnings are] below.`
}
