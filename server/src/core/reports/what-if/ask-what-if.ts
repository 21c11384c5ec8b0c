/** Answers a question of the what-if panel, for any host that has a snapshot: the language server or the playground. */

import { unique } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import { escapeMarkdownText, renderMarkdownText } from '../../format/escape.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { formatPlanCommand, toPlanAnswers } from '../../format/plan-link.ts'
import { isInMemory } from '../../model/cluster/cluster.ts'
import type { Entity } from '../../model/entity.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { Remedy } from '../../remedies/describe-remedy.ts'
import { findFailureRemedies, type KeyspaceRemedies } from '../../remedies/failure-remedies.ts'
import { describeNeedsAndCost } from '../../remedies/finding-remedies.ts'
import { applyChange } from '../../remedies/remedy-change.ts'
import { verdictOrder } from '../../simulation/assessment/assess-request.ts'
import { assessFailure, countsForVerdict, prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnSite } from '../../simulation/verdict/lost-sites.ts'
import { computeScorecard } from '../../simulation/verdict/scorecard.ts'
import { adviseOnDependency } from '../../simulation/wording/dependency-messages.ts'
import { getVerdictStatus } from '../../simulation/wording/summary-lines.ts'
import { formatFailureTarget } from '../../simulation/wording/unit-names.ts'
import { nameKeyspaces } from '../../simulation/wording/verdict-messages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { compareFailureWithBase, type NamedRevision } from '../failure-comparison.ts'
import { renderFailureMarkdown } from '../failure-document.ts'
import { buildFailureReportTask, type FailureTextReportData } from '../failure-report.ts'
import { selectScenarios } from '../select-scenarios.ts'
import {
  buildClusterAnswer,
  buildMeshAnswer,
  buildRestartField,
  buildWhatIfScorecard,
  type WhatIfAnswer,
} from './what-if-answer.ts'

export interface WhatIfQuestion {
  readonly cluster: string
  /** The ids of the failure targets that are down. */
  readonly lose: readonly string[]
  /** A replication to try, in the syntax of `foretell simulate --replication`. */
  readonly replication?: string | undefined
  /** A remedy to apply to the simulation: its title, and the failure and keyspace for which it was offered. */
  readonly trial?: { readonly title: string; readonly lose: readonly string[]; readonly keyspace?: string } | undefined
  /** Asks for the single failure that is worst for a keyspace, or for all. `lose` is then the previous such failure. */
  readonly weakest?: { readonly keyspace?: string | undefined } | undefined
}

/** Either an answer or, in `problem`, an error message for the user. */
export interface WhatIfResponse {
  readonly problem?: string
  readonly answer?: WhatIfAnswer
  /** Set by a host whose snapshot is older than the files. */
  readonly notice?: string
  /** The report of `simulate` for the same failure. */
  readonly markdown: string
  /** The answer is for the remedy in `trial`. Not set if the files have changed, so that it is no longer offered. */
  readonly isTrial?: true
}

export function* askWhatIf(snapshot: Snapshot, asked: WhatIfQuestion, base?: NamedRevision): Task<WhatIfResponse> {
  const question = asked.weakest ? { ...asked, lose: yield* findWeakestFailure(snapshot, asked) } : asked
  const { cluster, lose, replication } = question
  const tried = yield* applyTrial(snapshot, question)
  const result = yield* buildFailureReportTask(tried?.snapshot ?? snapshot, { cluster, lose, replication })
  if (!result.ok) return { problem: result.error, markdown: '' }
  const markdown = renderFailureMarkdown(result.value)
  const { report, pages } = result.value
  const [failure, mesh, page] = [report.clusters[0], report.meshes[0], pages[0]]
  if (!failure || !page) return { markdown, ...(mesh && { answer: buildMeshAnswer(mesh, lose) }) }
  const comparison = base && !tried ? yield* compareFailureWithBase(base, snapshot, failure, question) : undefined
  const changed = comparison?.failure.outcomes.filter(({ onBase }) => onBase)
  const scorecard = lose.length === 0 ? yield* computeScorecard(page.subject) : undefined
  const answer: WhatIfAnswer = {
    ...buildClusterAnswer(failure, page, changed),
    lose,
    ...(scorecard && { scorecard: buildWhatIfScorecard(page.subject, scorecard) }),
    // Real nodes are restarted, so a remedy that is only being tried does not count.
    ...(scorecard && buildRestartField(snapshot.clusters.find(({ name }) => name === failure.cluster)!, replication)),
    ...(comparison && (changed!.length > 0 || hasEdits(base!.snapshot, snapshot)) && { compared: comparison.note }),
  }
  if (tried) {
    const { title, plan: link } = tried.remedy
    const trialPlan = link &&
      !isInMemory(tried.remedy.target.keyspace.cluster!) && {
        command: formatPlanCommand(link),
        link,
        answers: toPlanAnswers(link),
      }
    const note = joinSentences(
      `**Trying:** ${escapeMarkdownText(title)}. The files do not have this change.`,
      trialPlan && `Start with ${renderMarkdownText(code(trialPlan.command))}.`,
    )
    const trialLeaves = describeRemainingFailures(page)
    return {
      answer: { ...answer, ...(trialPlan && { trialPlan }), ...(trialLeaves && { trialLeaves }) },
      markdown: `${note}\n\n${markdown}`,
      isTrial: true,
    }
  }
  return { answer: addAdvice(snapshot, page, answer, question.weakest?.keyspace), markdown }
}

/** `focus` is the keyspace whose lens or hover opened the panel. */
function addAdvice(
  snapshot: Snapshot,
  page: FailureTextReportData,
  answer: WhatIfAnswer,
  focus: string | undefined,
): WhatIfAnswer {
  const searches = focus === undefined ? searchForServices(page, answer) : searchRemedies(snapshot, page, focus)
  const hasAdvice = searches.some(({ remedies, firstStep, obstacle }) => remedies[0] ?? firstStep ?? obstacle)
  const hasOthers = focus !== undefined && answer.services.some(({ keyspaces }) => !keyspaces.includes(focus))
  const others =
    hasAdvice && hasOthers ? searchForServices(page, answer).filter(({ keyspace }) => keyspace !== focus) : []
  const advice =
    hasAdvice || answer.result === 'ok'
      ? describeRemedies([...searches, ...others])
      : describeOtherAdvice(snapshot, page, focus)
  const services = answer.services.map(service => {
    const { remedies = [], remedyLimits = [] } = describeRemedies(
      [...searches, ...others].filter(({ keyspace }) => service.keyspaces.includes(keyspace)),
    )
    return { ...service, advice: [...remedies.map(({ title }) => title), ...remedyLimits] }
  })
  return { ...answer, ...advice, services }
}

/** A file that is merely open, and has nothing to do with the cluster, is no edit. */
function hasEdits(base: Snapshot, { parsed }: Snapshot): boolean {
  return (
    [...base.parsed].some(([path, { file }]) => parsed.get(path)?.file.text !== file.text) ||
    [...parsed].some(([path, { kind }]) => kind !== 'unrecognised' && !base.parsed.has(path))
  )
}

function describeRemainingFailures({ assessment }: FailureTextReportData): string | false {
  const failing = assessment.results.filter(
    request => countsForVerdict(request) && getVerdictStatus(request) === 'FAIL',
  )
  const elsewhere = failing.filter(request => !losesOnlyOwnSite(request))
  const sites = unique(failing.filter(losesOnlyOwnSite).map(({ client }) => client))
  const parts = [elsewhere.length > 0 && nameKeyspaces(elsewhere), sites.length > 0 && msg`clients in ${sites}`]
  return failing.length > 0 && `Still failing: ${parts.filter(Boolean).join(', and ')}.`
}

/** A search simulates several changes, so only the first rows get one. */
const maxSearchedServices = 6

/** With several services, each gets the remedies for its first keyspace. */
function searchForServices(page: FailureTextReportData, { services }: WhatIfAnswer): readonly KeyspaceRemedies[] {
  const { subject, assessment, targets } = page
  const failure = targets.length > 0 ? targets : 'node'
  const first = unique(services.map(({ keyspaces }) => keyspaces[0]).filter(name => name !== authKeyspaceName)).slice(
    0,
    maxSearchedServices,
  )
  if (first.length < 2) return findFailureRemedies(subject, assessment, failure)
  const results = assessment.results.filter(({ keyspace }) => first.includes(keyspace))
  return findFailureRemedies(subject, { ...assessment, results }, failure, first.length)
}

/** Keyspaces that only lack their roles have the same remedy. */
function describeRemedies(searches: readonly KeyspaceRemedies[]): Pick<WhatIfAnswer, 'remedies' | 'remedyLimits'> {
  const all = searches.flatMap(({ keyspace, remedies }) =>
    remedies.map(remedy => ({ keyspace, title: remedy.title, cost: describeNeedsAndCost(remedy) })),
  )
  const limits = searches.flatMap(({ remedies, firstStep, obstacle = [] }) => {
    if (firstStep) return `${firstStep}.`
    return remedies.length > 0 ? [] : obstacle
  })
  return {
    remedies: all.filter(({ title }, index) => all.findIndex(other => other.title === title) === index),
    ...(limits.length > 0 && { remedyLimits: unique(limits) }),
  }
}

/**
 * Returns the smallest failure that has the worst result. After an edit, it stays with the kind of the previous one, so
 * that the user sees it turn green, but only once every failure of that kind is tolerated.
 */
function* findWeakestFailure(
  snapshot: Snapshot,
  { cluster, lose, replication, weakest }: WhatIfQuestion,
): Task<readonly string[]> {
  const selected = selectScenarios(snapshot, { cluster, replication, keyspace: weakest?.keyspace })
  if (!selected.ok || !selected.value[0]) return lose
  const { current, rows } = yield* computeScorecard(selected.value[0])
  if (current.result === 'fails') return lose
  const getKind = (target: string) => target.split(':')[0]
  const [worst] = rows
    .flatMap(({ result, unit }) => (unit ? { result, target: formatFailureTarget(unit) } : []))
    .filter(({ target }) => lose.every(previous => getKind(previous) === getKind(target)))
    .sort((a, b) => verdictOrder.indexOf(a.result) - verdictOrder.indexOf(b.result))
  return !worst || (worst.result === 'ok' && lose.length > 0) ? lose : [worst.target]
}

/** Searches for one keyspace, even if the verdict does not count it, or else for all that fail. */
function searchRemedies(
  snapshot: Snapshot,
  page: FailureTextReportData,
  keyspace?: string,
): readonly KeyspaceRemedies[] {
  // What fails with all nodes up gets the remedy of the scorecard's first row.
  const failure = page.targets.length > 0 ? page.targets : 'node'
  // Roles have their remedy with the requests that read them.
  if (keyspace === undefined || keyspace === authKeyspaceName)
    return findFailureRemedies(page.subject, page.assessment, failure)
  const subject = prepareAssessment(page.subject.scenario, { keyspaces: [keyspace] }, snapshot)
  return findFailureRemedies(subject, assessFailure(subject, page.failure), failure)
}

/** Where no change is verified, the next step is that for a view, or the help of the keyspace's findings. */
function describeOtherAdvice(
  snapshot: Snapshot,
  { subject, assessment }: FailureTextReportData,
  keyspace: string | undefined,
): Pick<WhatIfAnswer, 'remedies' | 'remedyLimits'> {
  const isFocus = (entity: Entity) =>
    entity.kind === 'keyspace' && entity.name === keyspace && entity.cluster?.name === subject.scenario.cluster.name
  const views = assessment.results.flatMap(({ unmet }) => (unmet?.dependency.kind === 'views' ? unmet.dependency : []))
  const findings = (keyspace === undefined ? [] : snapshot.findings).filter(
    ({ severity, entities, relatedEntities }) =>
      (severity === 'error' || severity === 'warning') && [...entities, ...relatedEntities].some(isFocus),
  )
  const limits = unique([
    ...views.map(dependency => `${adviseOnDependency(dependency)}.`),
    ...findings.map(({ headline, help }) => `${headline}. ${help}.`),
  ])
  return { remedies: [], ...(limits.length > 0 && { remedyLimits: limits }) }
}

/** Returns the snapshot in which the cluster has the change of a remedy. */
export function* applyTrial(
  snapshot: Snapshot,
  { trial, cluster, replication }: WhatIfQuestion,
): Task<{ readonly snapshot: Snapshot; readonly remedy: Remedy } | undefined> {
  if (!trial) return undefined
  const offered = yield* buildFailureReportTask(snapshot, { cluster, replication, lose: trial.lose })
  const page = offered.ok ? offered.value.pages[0] : undefined
  const remedy =
    page &&
    searchRemedies(snapshot, page, trial.keyspace)
      .flatMap(({ remedies }) => remedies)
      .find(({ title }) => title === trial.title)
  if (!remedy) return undefined
  const changed = applyChange(remedy.target, remedy.change).cluster!
  const fields = {
    clusters: { value: snapshot.clusters.map(other => (other.name === changed.name ? changed : other)) },
  }
  // A spread would run the rules, because the findings are a getter.
  return { snapshot: Object.create(snapshot, fields), remedy }
}
