/** The remedies that the what-if panel offers, and the cluster in which one of them is tried. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Entity } from '../../model/entity.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { Remedy } from '../../remedies/describe-remedy.ts'
import type { KeyspaceRemedies } from '../../remedies/failure-remedies.ts'
import { findClientRemedies, findFailureRemedies } from '../../remedies/failure-remedies.ts'
import { describeNeedsAndCost } from '../../remedies/finding-remedies.ts'
import { applyChange } from '../../remedies/remedy-change.ts'
import { assessFailure, prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import { adviseOnDependency } from '../../simulation/wording/dependency-messages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { FailureTextReportData } from '../failure-report.ts'
import { buildFailureReportTask } from '../failure-report.ts'
import type { TriedCluster } from './tried-values.ts'
import { replaceCluster } from './tried-values.ts'
import type { OfferedRemedy, WhatIfAnswer } from './what-if-answer.ts'
import type { WhatIfQuestion } from './what-if-question.ts'

/** `focus` is the keyspace whose lens or hover opened the panel. */
export function addAdvice(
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
  const shared = answer.services
    .slice(0, maxSearchedServices)
    .map(({ keyspaces }) => findServiceRemedy(page, keyspaces)?.offer)
  const services = answer.services.map((service, index) => {
    const { remedies = [], remedyLimits = [] } = describeRemedies(
      [...searches, ...others].filter(({ keyspace }) => service.keyspaces.includes(keyspace)),
    )
    const offers = dropRepeats([shared[index], ...remedies])
    return {
      ...service,
      advice: [...offers.map(({ title }) => title), ...remedyLimits],
      remedyIds: offers.map(({ id }) => id),
      limits: remedyLimits.map(text => advice.remedyLimits!.indexOf(text)),
    }
  })
  return { ...answer, ...advice, remedies: dropRepeats([...shared, ...(advice.remedies ?? [])]), services }
}

const dropRepeats = (offers: readonly (OfferedRemedy | undefined)[]): readonly OfferedRemedy[] =>
  [
    ...groupBy(
      offers.filter(offer => offer !== undefined),
      ({ id }) => id,
    ).values(),
  ].map(([first]) => first!)

/** Keyspaces that only lack their roles have the same remedy. */
function identifyRemedy({ target, change }: Remedy): string {
  const { authRead: _, authReplication: __, ...own } = change
  return JSON.stringify([Object.keys(own).length > 0 && target.keyspace.name, change])
}

/** Finds one offer for all keyspaces of a service. `last` is the remedy whose target already has the other changes. */
function findServiceRemedy(
  { subject, assessment, targets }: FailureTextReportData,
  keyspaces: readonly string[],
): { readonly offer: OfferedRemedy; readonly last: Remedy } | undefined {
  if (keyspaces.length < 2) return undefined
  const results = assessment.results.filter(({ keyspace }) => keyspaces.includes(keyspace))
  const remedies = findClientRemedies(subject, { ...assessment, results }, targets.length > 0 ? targets : 'node')
  const last = remedies.at(-1)
  if (!last) return undefined
  const offer = {
    id: remedies.map(identifyRemedy).join(),
    keyspace: remedies[0]!.target.keyspace.name,
    keyspaces,
    title: unique(remedies.map(({ title }) => title)).join('. '),
    cost: joinSentences(msg`This changes the requests to ${keyspaces}.`, ...unique(remedies.map(describeNeedsAndCost))),
  }
  return { offer, last }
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

function describeRemedies(searches: readonly KeyspaceRemedies[]): Pick<WhatIfAnswer, 'remedies' | 'remedyLimits'> {
  const all = searches.flatMap(({ keyspace, remedies }) =>
    remedies.map(remedy => ({
      id: identifyRemedy(remedy),
      keyspace,
      title: remedy.title,
      cost: describeNeedsAndCost(remedy),
    })),
  )
  const limits = searches.flatMap(({ remedies, firstStep, obstacle = [] }) => {
    if (firstStep) return `${firstStep}.`
    return remedies.length > 0 ? [] : obstacle
  })
  return {
    remedies: dropRepeats(all),
    ...(limits.length > 0 && { remedyLimits: unique(limits) }),
  }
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
): Task<(TriedCluster & { readonly remedy: Remedy }) | undefined> {
  if (!trial) return undefined
  const offered = yield* buildFailureReportTask(snapshot, { cluster, replication, lose: trial.lose })
  const page = offered.ok ? offered.value.pages[0] : undefined
  if (!page) return undefined
  const isAsked = (id: string, title: string): boolean =>
    trial.id === undefined ? title === trial.title : id === trial.id
  const shared = findServiceRemedy(page, trial.keyspaces ?? [])
  const remedy =
    shared && isAsked(shared.offer.id, shared.offer.title)
      ? { ...shared.last, title: shared.offer.title }
      : searchRemedies(snapshot, page, trial.keyspace)
          .flatMap(({ remedies }) => remedies)
          .find(other => isAsked(identifyRemedy(other), other.title))
  return remedy && { ...replaceCluster(snapshot, applyChange(remedy.target, remedy.change).cluster!), remedy }
}
