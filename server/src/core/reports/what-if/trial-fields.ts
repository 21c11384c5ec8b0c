/** The parts of an answer that describe its trial: the tried remedies, their plan, and what still fails. */

import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { escapeMarkdownText, renderMarkdownText } from '../../format/escape.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { countsForVerdict } from '../../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnDatacenter } from '../../simulation/verdict/lost-datacenters.ts'
import { nameKeyspaces } from '../../simulation/wording/request-names.ts'
import { getVerdictStatus } from '../../simulation/wording/summary-lines.ts'
import type { FailureTextReportData } from '../failure/failure-report.ts'
import { describeStep, type TrialStep } from './apply-trial.ts'
import { toPanelPlan } from './offered-remedies.ts'
import { describeTrial, findTrialPlan } from './trial-answer.ts'
import type { WhatIfAnswer } from './what-if-answer.ts'
import type { WhatIfQuestion } from './what-if-question.ts'

/** Without a trial, there are none. */
export function buildTrialFields(
  original: Cluster,
  { subject: { scenario }, assessment }: FailureTextReportData,
  question: WhatIfQuestion,
  steps: readonly TrialStep[],
): Pick<WhatIfAnswer, 'tried' | 'triedRemedy' | 'earlierRemedies' | 'trialPlan' | 'trialLeaves'> {
  const described = steps.map(describeStep)
  const triedRemedy = described.at(-1)
  const earlier = described.slice(0, -1).filter(remedy => remedy !== undefined)
  const titles = steps.flatMap(({ offer }, index) =>
    described[index] === offer.shown ? offer.fullTitle : (described[index]?.title ?? []),
  )

  // A remedy's plan would not lead to an RF that the user has set as well.
  const ownPlan = toPanelPlan(original, findTrialPlan(original, scenario.cluster, question))
  const hasOwnRf = question.values?.keyspaces.some(
    ({ name, replication }) => name === triedRemedy?.keyspace && replication !== undefined,
  )
  const isWhole = triedRemedy !== undefined && triedRemedy === steps.at(-1)!.offer.shown
  const trialPlan =
    isWhole && !(hasOwnRf && triedRemedy.plan?.link.procedure === 'change-factor') ? triedRemedy.plan : ownPlan

  return omitUndefined({
    tried: describeTrial(original, scenario, question, titles),
    triedRemedy,
    earlierRemedies: earlier.length > 0 ? earlier : undefined,
    trialPlan,
    trialLeaves: titles.length > 0 ? describeRemainingFailures(assessment) : undefined,
  })
}

/** Returns the paragraph above the report of a trial. */
export function formatTrialNote({ tried, trialPlan }: WhatIfAnswer): string {
  return joinSentences(
    `**Trying:** ${escapeMarkdownText(tried!.changes.join('; '))}. The files do not have this change.`,
    trialPlan && `Start with ${renderMarkdownText(code(trialPlan.command))}.`,
  )
}

function describeRemainingFailures({ results }: FailureTextReportData['assessment']): string | undefined {
  const failing = results.filter(request => countsForVerdict(request) && getVerdictStatus(request) === 'FAIL')
  if (failing.length === 0) return undefined

  const elsewhere = failing.filter(request => !losesOnlyOwnDatacenter(request))
  const datacenters = unique(failing.filter(losesOnlyOwnDatacenter).map(({ client }) => client))
  const parts = [
    elsewhere.length > 0 && nameKeyspaces(elsewhere),
    datacenters.length > 0 && msg`clients in ${datacenters}`,
  ]
  return `Still failing: ${parts.filter(Boolean).join(', and ')}.`
}
