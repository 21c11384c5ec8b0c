/** What the panel's verdict says while nothing is taken down: the weakest point, or what the cluster survives. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize, formatAlternatives } from '../../format/text-format.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import { losesOnlyOwnDatacenter } from '../../simulation/verdict/lost-datacenters.ts'
import { findWeakestRow, type Scorecard, type ScorecardRow } from '../../simulation/verdict/scorecard.ts'
import { lacksOnlyLogins } from '../../simulation/verdict/unknown-logins.ts'
import {
  chooseHeadline,
  chooseOutageHeadline,
  listKeyspaceForms,
  listPlaceForms,
} from '../../simulation/wording/brief-forms.ts'
import { describeDoubts, formatDoubt } from '../../simulation/wording/doubt-messages.ts'
import { explainSurplus } from '../../simulation/wording/failure-reason.ts'
import {
  formatScorecardLine,
  listScorecardDoubts,
  type ScorecardText,
} from '../../simulation/wording/scorecard-messages.ts'
import { listOutageForms } from '../../simulation/wording/situation.ts'
import { describeSurvival } from '../../simulation/wording/success-messages.ts'
import { nameUnit } from '../../simulation/wording/unit-names.ts'
import type { VerdictAssumption } from '../../simulation/wording/verdict-assumptions.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import { describeWeakestPoint } from '../../simulation/wording/weakest-point.ts'
import type { Banner } from './banner.ts'
import { findOpenQuestion, type OpenQuestion } from './cluster-remarks.ts'

export interface Outlook {
  /** Takes the place of the verdict if all requests work now. Not set if there is no single failure to simulate. */
  readonly forecast?: Forecast & { readonly assumptions: readonly VerdictAssumption[] }
  /** A sentence for a verdict that has no room for the forecast. */
  readonly weakestPoint?: string
  /** Why the first unknown row is unknown. */
  readonly open?: OpenQuestion
  readonly warnings: readonly string[]
}

interface Forecast extends Pick<Banner, 'status' | 'headline'> {
  readonly details: readonly string[]
}

/** Checks whether the verdict is about single failures. A certain risk comes before the doubt whether logins work. */
export const isForecastDue = (scorecard: Scorecard): boolean =>
  scorecard.current.result === 'ok' || (lacksOnlyLogins(scorecard.current) && findWeakestRow(scorecard) !== undefined)

export function describeOutlook(subject: AssessedCluster, scorecard: Scorecard, text: ScorecardText): Outlook {
  const unknown = scorecard.rows.find(({ result }) => result === 'unknown')
  const { assumptions, weakestPoint, warning, caveat } = text
  const hasForecast = isForecastDue(scorecard) && scorecard.rows.length > 0
  return {
    ...(hasForecast && { forecast: { ...describeForecast(subject.scenario, scorecard, text), assumptions } }),
    ...(weakestPoint && { weakestPoint }),
    ...(unknown && { open: findOpenQuestion(subject, unknown.assessment) }),
    warnings: [warning, caveat].flatMap(sentence => sentence || []),
  }
}

function describeForecast(scenario: Scenario, scorecard: Scorecard, text: ScorecardText): Forecast {
  const weakest = findWeakestRow(scorecard)
  if (weakest) return describeRisk(scenario, weakest, text)

  const { rows } = scorecard
  if (rows.some(({ result }) => result === 'unknown')) return describeUnknownRows(scenario, scorecard, text)

  const conditions = [
    rows.some(({ trafficMovesTo }) => trafficMovesTo) && 'traffic moves',
    rows.some(({ needsSwitch }) => needsSwitch) && 'clients switch',
  ].filter(condition => condition !== false)
  const condition = conditions.length > 0 && `, if ${conditions.join(' and ')}`
  const losses = [`losing a ${nameKinds(rows)}`, 'each failure below']
  return {
    status: rows.some(({ trafficMovesTo }) => trafficMovesTo) ? 'WARN' : 'OK',
    headline: buildHeadline(
      scenario,
      losses.map(loss => msg`requests survive ${loss}${condition}`),
    ),
    details: rows.some(({ needsDriver }) => needsDriver)
      ? ['A driver fails over, which helps only if its application keeps running.']
      : [],
  }
}

function describeUnknownRows(scenario: Scenario, scorecard: Scorecard, { lines }: ScorecardText): Forecast {
  const rows = scorecard.rows.filter(({ result }) => result === 'unknown')
  const { kind, assessment } = rows[0]!
  const isAboutLogins = rows.every(row => lacksOnlyLogins(row.assessment))
  const clauses = [nameKinds(rows), kind].map(kinds =>
    isAboutLogins
      ? `${describeSurvival(rows.map(row => row.assessment))} losing a ${kinds}, but logins may fail`
      : `losing a ${kinds} may break requests`,
  )

  const [doubt] = describeDoubts(listScorecardDoubts(scorecard))
  const detail =
    (doubt && formatDoubt({ ...doubt, help: '' })) ??
    (isAboutLogins && scenario.logins?.isAssumed
      ? explainSurplus(assessment.results, scenario.cluster)
      : formatScorecardLine(lines.find(({ kinds }) => kinds?.includes(kind))!))
  return { status: 'UNKNOWN', headline: buildHeadline(scenario, clauses), details: detail ? [detail] : [] }
}

const nameKinds = (rows: readonly ScorecardRow[]): string => formatAlternatives(rows.map(({ kind }) => kind))

function describeRisk(scenario: Scenario, { kind, unit, assessment }: ScorecardRow, text: ScorecardText): Forecast {
  const { cluster } = scenario
  const status = 'AT RISK'
  if (!unit || assessment.result !== 'fails') {
    const headline = buildHeadline(scenario, [`losing a certain ${kind} would break requests`])
    return { status, headline, details: [`The tokens decide which ${kind} that is.`] }
  }

  const results = selectWorstResults(assessment)
  const keyspaces = listKeyspaceForms(results)
  const { lowFactor, isUnit } = describeWeakestPoint(scenario, unit, assessment)
  if (lowFactor && kind === 'node') {
    const place = lowFactor.datacenter !== null && cluster.datacenters.length > 1 && ` in ${lowFactor.datacenter}`
    const clauses = keyspaces.map(names => msg`RF ${lowFactor.rf}${place} leaves ${names} no node to spare`)
    return { status, headline: buildHeadline(scenario, clauses), details: [] }
  }

  const clients = unique(results.map(({ client }) => client))
  const places = listPlaceForms(cluster, clients)
  const victims = results[0]!.source === 'login' ? ['logins'] : keyspaces
  const effects =
    kind === 'datacenter' && losesOnlyOwnDatacenter(results[0]!)
      ? ['stop its clients']
      : victims.flatMap(names => places.map(place => `break ${names}${place}`))
  const losses = [nameUnit(cluster, unit, clients.length === 1 ? clients[0] : undefined), `one ${kind}`]
  const clauses = effects.flatMap(effect => losses.map(loss => `losing ${loss} would ${effect}`))
  return { status, headline: buildHeadline(scenario, clauses), details: isUnit ? [] : [text.weakestPoint!] }
}

/** The failures of a scorecard add to the nodes that saved output shows as down, so those come first. */
function buildHeadline({ cluster, savedState }: Scenario, clauses: readonly string[]): string {
  const down = (savedState?.down ?? []).map(({ name }) => ({ kind: 'node', name }) as const)
  if (down.length === 0) return chooseHeadline(clauses.map(capitalize))

  return chooseOutageHeadline(listOutageForms(cluster, down), clauses)
}
