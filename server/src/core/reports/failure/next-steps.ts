/** What to do about a verdict or a scorecard: for each remedy its action, its command and its safety conditions. */

import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { nameCommand } from '../../format/commands.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { describePlanOffer, type PlanOffer } from '../../format/plan-link.ts'
import { offerPlans, renderOn, renderText, type Surface, text } from '../../format/text.ts'
import { capitalize, formatAlternatives } from '../../format/text-format.ts'
import { isSketch } from '../../model/cluster/cluster.ts'
import { describeFirstStep } from '../../model/misplacement.ts'
import { adviseTogether, identifySteps, type RemedyAdvice } from '../../remedies/describe-remedy.ts'
import { findFailureRemedies, type KeyspaceRemedies, listHeadlineKeyspaces } from '../../remedies/failure-remedies.ts'
import { adviseOnSavedState } from '../../simulation/recovery/down-node-advice.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { parseFailure } from '../../simulation/scenario/failure-targets.ts'
import { type AssessedCluster, type Assessment, assessFailure } from '../../simulation/verdict/assess-failure.ts'
import { findDoubtCause } from '../../simulation/verdict/doubt-causes.ts'
import { losesOnlyOwnDatacenter } from '../../simulation/verdict/lost-datacenters.ts'
import type { Scorecard } from '../../simulation/verdict/scorecard.ts'
import { formatFailureTarget } from '../../simulation/wording/unit-names.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { ReportBlock, ReportStep } from '../document.ts'

export const toStepBlock = (step: ReportStep): ReportBlock => ({ kind: 'step', ...step })

const hasAdvice = ({ remedies, obstacle, firstStep }: KeyspaceRemedies): boolean =>
  remedies.length > 0 || obstacle !== undefined || firstStep !== undefined

/** As many as a headline names. */
const maxKeyspaces = 3

/** Searches for the keyspaces of the headline, or with `verbose` for more. */
function searchHeadline(
  subject: AssessedCluster,
  assessment: Assessment,
  failure: FailureKind | readonly string[],
  limit: number | undefined,
): readonly KeyspaceRemedies[] {
  const named = Math.min(listHeadlineKeyspaces(assessment).length, maxKeyspaces)
  return findFailureRemedies(subject, assessment, failure, limit ?? Math.max(named, 1)).filter(hasAdvice)
}

/** Rows and keyspaces with the same steps share them. */
const groupBySteps = <S extends KeyspaceRemedies>(searches: readonly S[]): readonly (readonly S[])[] => [
  ...groupBy(searches, ({ remedies: [first], obstacle = '', firstStep }) =>
    renderText(firstStep ?? (first ? identifySteps(first) : obstacle)),
  ).values(),
]

const needsFailover = (group: readonly KeyspaceRemedies[]): boolean =>
  group[0]!.remedies[0]?.change.failover !== undefined

/** A new datacenter has a plan for each keyspace, but is added only once. So the first keyspace stands for the rest. */
function omitRepeats<S extends KeyspaceRemedies>(groups: readonly (readonly S[])[]): readonly (readonly S[])[] {
  const byAction = groupBy(groups, group => {
    const remedy = group[0]!.remedies[0]
    return remedy?.plans?.links[0]?.procedure === 'add-datacenter' && remedy.steps.length === 1
      ? remedy.steps[0]!.action
      : group
  })
  return [...byAction.values()].map(([first]) => first!)
}

/** Searches for the failing rows. One whose traffic only has to move needs no remedy. */
export const searchScorecard = (
  subject: AssessedCluster,
  { rows }: Scorecard,
  verbose = false,
): readonly (KeyspaceRemedies & { readonly kind: FailureKind })[] =>
  rows
    .filter(({ result, trafficMovesTo }) => result === 'fails' && !trafficMovesTo)
    .flatMap(({ kind, assessment }) =>
      searchHeadline(subject, assessment, kind, verbose ? 10 : undefined).map(search => ({ ...search, kind })),
    )

/** Lists the steps for the failing rows. */
export function listScorecardSteps(
  subject: AssessedCluster,
  scorecard: Scorecard,
  verbose: boolean,
  surface: Surface = 'terminal',
): readonly ReportStep[] {
  const { rows } = scorecard
  const searches = searchScorecard(subject, scorecard, verbose)

  // A failover adds to what the other rows need, so it comes last and can refer to their steps.
  const ordered = groupBySteps(searches).toSorted((a, b) => Number(needsFailover(a)) - Number(needsFailover(b)))
  const groups = verbose ? ordered : omitRepeats(ordered)
  const steps = groups.map((group, index) => {
    const failure = `the loss of ${formatAlternatives(unique(group.map(({ kind }) => `a ${kind}`)))}`
    const keyspaces = listKeyspaces(group)
    const isForAll = keyspaces.length === listKeyspaces(searches).length
    const purpose = isForAll ? `To survive ${failure}` : msg`To let ${keyspaces} survive ${failure}`
    return toStep(group, purpose, { verbose, surface }, groups[index - 1])
  })

  const isUnknown = steps.length === 0 && rows.some(({ result }) => result === 'unknown')
  const unit = rows.findLast(({ trafficMovesTo }) => trafficMovesTo)?.unit
  return [
    ...(isUnknown ? listDoubtSteps(subject) : steps),
    ...(unit ? [describeTrafficStep(formatFailureTarget(unit))] : []),
  ]
}

/** Searches for the keyspaces of the headline, or with `verbose` for the first few that fail. */
export function searchFailure(
  subject: AssessedCluster,
  assessment: Assessment,
  targets: readonly string[],
  verbose = false,
): readonly KeyspaceRemedies[] {
  if (assessment.result !== 'fails' || assessment.trafficMovesTo) return []

  // A remedy for the level of an option could break the requests that the clients really make.
  const { levels, operations } = subject.selection
  if (levels || operations) return []

  // What fails with all nodes up gets the remedy of the scorecard's first row.
  const failure = targets.length > 0 ? targets : 'node'
  const searches = searchHeadline(subject, assessment, failure, verbose ? maxKeyspaces : undefined)
  // That no RF helps is worth a step only if it leaves the clients to move.
  const isStranded = selectWorstResults(assessment).every(losesOnlyOwnDatacenter)
  return searches.filter(search => isStranded || search.remedies[0] || search.firstStep)
}

export function listFailureSteps(
  subject: AssessedCluster,
  assessment: Assessment,
  targets: readonly string[],
  { verbose = false, surface = 'terminal' }: { readonly verbose?: boolean; readonly surface?: Surface },
): readonly ReportStep[] {
  if (assessment.result === 'unknown') return listDoubtSteps(subject)
  const restore =
    assessment.result === 'fails' && !assessment.trafficMovesTo && findReturnStep(subject, targets, surface)
  if (restore) return [restore]

  const named = listHeadlineKeyspaces(assessment)
  return groupBySteps(searchFailure(subject, assessment, targets, verbose)).map(group => {
    const keyspaces = listKeyspaces(group)
    const isForHeadline = keyspaces.length === named.length && named.every(name => keyspaces.includes(name))
    return toStep(group, msg`To prevent this${!isForHeadline && msg` for ${keyspaces}`}`, { verbose, surface })
  })
}

function listDoubtSteps(subject: AssessedCluster): readonly ReportStep[] {
  const mistake = findDoubtCause(subject)
  return mistake ? [{ action: `${describeFirstStep(mistake)}.` }] : []
}

/** If the failure is harmless without the nodes that saved output shows as down, their return is all that it takes. */
function findReturnStep(
  subject: AssessedCluster,
  targets: readonly string[],
  surface: Surface,
): ReportStep | undefined {
  const { scenario } = subject
  const advice = targets.length > 0 ? adviseOnSavedState(scenario) : undefined
  if (!advice) return undefined

  const { failure } = parseFailure(targets, getClusterAnalysisInput(scenario.cluster)).named
  if (assessFailure(subject, failure).result === 'fails') return undefined

  const { action, conditions } = advice.restore
  return {
    action: toParagraph(
      `To prevent this, first ${action}`,
      conditions.map(condition => renderOn(surface, condition)),
    ),
  }
}

const listKeyspaces = (searches: readonly KeyspaceRemedies[]): readonly string[] =>
  unique(searches.map(({ keyspace }) => keyspace))

const toParagraph = (action: string, conditions: readonly string[]): string => `${[action, ...conditions].join('. ')}.`

const adviseGroup = (group: readonly KeyspaceRemedies[]): RemedyAdvice =>
  adviseTogether(group.map(search => search.remedies[0]!))

/** Leaves out the beginning of some advice, if that is all of the advice just above it. */
function omitPrevious(advice: RemedyAdvice, previous: readonly KeyspaceRemedies[] = []): RemedyAdvice {
  if (!previous.at(-1)?.remedies[0] || previous.at(-1)!.firstStep) return advice
  const { steps, plans } = adviseGroup(previous)
  const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)
  const [next, ...rest] = advice.steps.slice(steps.length)
  if (!next || !isEqual(steps, advice.steps.slice(0, steps.length)) || !isEqual(plans, advice.plans)) return advice
  return { steps: [{ ...next, action: `first do the above, and then ${next.action}` }, ...rest], plans: undefined }
}

/** `purpose` starts the first sentence. Expenses and alternatives need `verbose`. */
function toStep(
  group: readonly KeyspaceRemedies[],
  purpose: string,
  { verbose, surface }: { readonly verbose: boolean; readonly surface: Surface },
  previous?: readonly KeyspaceRemedies[],
): ReportStep {
  const { remedies, obstacle, obstacleText, firstStep, otherReading } = group.at(-1)!
  if (firstStep) return { action: `${renderOn(surface, firstStep)}.` }
  const [recommended, ...others] = remedies
  if (!recommended) return { action: renderOn(surface, obstacleText ?? obstacle!) }

  // An alternative is verified only for its own row and keyspace.
  const alternatives = group.length > 1 ? [] : others
  const notes = [
    ...(obstacle ? [obstacle] : []),
    ...unique(group.flatMap(search => search.remedies[0]!.expenses)),
    ...alternatives.map(({ help, expenses }) => joinSentences(`Or: ${help}.`, ...expenses)),
  ]

  const whole = adviseGroup(group)
  const { steps, plans } = omitPrevious(whole, previous)
  const ending = {
    ...(plans && offerSteps(plans, isSketch(recommended.target.keyspace.cluster!), surface)),
    notes: verbose ? notes : [],
  }

  // The title of a remedy names what it weakens, which its steps alone do not.
  const isSaid = steps !== whole.steps && recommended.loss === previous!.at(-1)!.remedies[0]!.loss
  const loss = !isSaid && recommended.loss
  const opening = joinSentences(otherReading && `${otherReading}.`, purpose)
  if (steps.length === 1)
    return {
      action: joinSentences(toParagraph(`${opening}, ${steps[0]!.action}`, steps[0]!.conditions), loss),
      ...ending,
    }
  const items = steps.map(({ action, conditions }, index) =>
    joinSentences(toParagraph(capitalize(action), conditions), index === steps.length - 1 && loss),
  )
  return { action: `${opening}:`, items, ...ending }
}

function offerSteps(plans: PlanOffer, isSketch: boolean, surface: Surface): Pick<ReportStep, 'lead' | 'commands'> {
  const { sentence, commands } = describePlanOffer(plans, isSketch)
  if (commands.length === 0) return { lead: `${sentence}.`, commands }
  if (surface === 'terminal') return { lead: `${sentence}:`, commands }
  return { lead: renderOn(surface, text`${offerPlans(plans)} with ${nameCommand('plan')}.`) }
}

const describeTrafficStep = (target: string): ReportStep => ({
  action: 'To survive the loss of a datacenter, move its traffic with a load balancer or DNS.',
  lead: 'This command prints the lines for foretell.yaml that describe such a failover:',
  commands: [`foretell simulate --lose ${target} --fail-on-outage`],
})
