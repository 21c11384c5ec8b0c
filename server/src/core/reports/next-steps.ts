/** What to do about a verdict or a scorecard: for each remedy its action, its command and its safety conditions. */

import { groupBy } from '../collections/group-by.ts'
import { joinSentences } from '../format/message-template.ts'
import { formatAlternatives } from '../format/text-format.ts'
import { findFailureRemedies, type KeyspaceRemedies } from '../remedies/failure-remedies.ts'
import type { AssessedCluster, Assessment } from '../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnSite } from '../simulation/verdict/lost-sites.ts'
import type { Scorecard } from '../simulation/verdict/scorecard.ts'
import { formatFailureTarget } from '../simulation/wording/unit-names.ts'
import { selectWorstResults } from '../simulation/wording/verdict-messages.ts'
import type { ReportBlock, ReportStep } from './document.ts'

export const toStepBlock = (step: ReportStep): ReportBlock => ({ kind: 'step', ...step })

const hasAdvice = ({ remedies, obstacle, firstStep }: KeyspaceRemedies): boolean =>
  remedies.length > 0 || obstacle !== undefined || firstStep !== undefined

/** Lists one step for each failing row. Rows with the same remedy share it. */
export function listScorecardSteps(
  subject: AssessedCluster,
  { rows }: Scorecard,
  verbose: boolean,
): readonly ReportStep[] {
  const entries = rows
    .filter(({ result, trafficMovesTo }) => result === 'fails' && !trafficMovesTo)
    .flatMap(({ kind, assessment }) =>
      findFailureRemedies(subject, assessment, kind, verbose ? 10 : 1).map(search => ({ ...search, kind })),
    )
    .filter(hasAdvice)
  const groups = groupBy(
    entries,
    ({ keyspace, remedies, obstacle, firstStep }) =>
      firstStep ?? JSON.stringify([keyspace, remedies[0]?.change ?? obstacle]),
  )

  const steps = [...groups.values()].map(group => {
    const search = group.at(-1)!
    // An alternative is verified only for its own row.
    const remedies = group.length > 1 ? search.remedies.slice(0, 1) : search.remedies
    return toStep({ ...search, remedies }, `any one ${formatAlternatives(group.map(({ kind }) => kind))}`, verbose)
  })

  const unit = rows.findLast(({ trafficMovesTo }) => trafficMovesTo)?.unit
  return unit ? [...steps, describeTrafficStep(formatFailureTarget(unit))] : steps
}

/** Lists the step for the first keyspace that a failure breaks, or with `verbose` for the first few. */
export function listFailureSteps(
  subject: AssessedCluster,
  assessment: Assessment,
  targets: readonly string[],
  verbose: boolean,
): readonly ReportStep[] {
  // A remedy for the level of an option could break the requests that the clients really make.
  const { levels, operations } = subject.selection
  if (assessment.result !== 'fails' || assessment.trafficMovesTo || levels || operations) return []

  // What fails with all nodes up gets the remedy of the scorecard's first row.
  const searches = findFailureRemedies(subject, assessment, targets.length > 0 ? targets : 'node', verbose ? 3 : 1)
  // That no RF helps is worth a step only if it leaves the clients to move.
  const isStranded = selectWorstResults(assessment).every(losesOnlyOwnSite)
  const useful = searches.filter(search => hasAdvice(search) && (isStranded || search.remedies[0] || search.firstStep))
  const distinct = groupBy(useful, ({ keyspace, firstStep }) => firstStep ?? keyspace)
  return [...distinct.values()].map(([search]) =>
    toStep(search!, targets.length > 0 ? 'this' : 'any one node', verbose),
  )
}

/** `failure` follows "survive". Expenses and alternatives need `verbose`. */
function toStep(
  { keyspace, remedies, obstacle, firstStep }: KeyspaceRemedies,
  failure: string,
  verbose: boolean,
): ReportStep {
  if (firstStep) return { action: `${firstStep}.`, notes: [] }
  const [recommended, ...others] = remedies
  if (!recommended)
    return { action: `Foretell has no remedy that lets ${keyspace} survive ${failure}.`, notes: [obstacle!] }

  const { title, command, cautions, expenses, change } = recommended
  // The obstacle of a failover says that the application must run elsewhere.
  const limits = obstacle && (verbose || change.failover) ? [obstacle] : []
  const details = verbose ? [...expenses, ...others.map(({ help, cost }) => joinSentences(`Or: ${help}.`, cost))] : []
  return {
    action: `To let ${keyspace} survive ${failure}: ${title}.`,
    command,
    notes: [...cautions, ...limits, ...details],
  }
}

const describeTrafficStep = (target: string): ReportStep => ({
  action:
    'To survive a lost datacenter, move its traffic with a load balancer or DNS. For the lines that declare this in foretell.yaml, run:',
  command: `\`foretell simulate --lose ${target} --fail-on-outage\``,
  notes: [],
})
