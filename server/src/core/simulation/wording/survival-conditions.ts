/** The conditions on which a failure is survived, in the few words that fit a button, a lens or the sidebar. */

import { unique } from '../../collections/lists.ts'
import { canWork } from '../verdict/assess-failure.ts'
import type { ScorecardRow } from '../verdict/scorecard.ts'
import { nameTrafficTargets } from './summary-lines.ts'

export interface SurvivalCondition {
  readonly long: string
  readonly short: string
  /** For a status that has another reason, where `WARN if clients switch` would mislead. */
  readonly aside?: string
}

export function listSurvivalConditions(row: ScorecardRow): readonly SurvivalCondition[] {
  if (!canWork(row)) return []

  const { kind, trafficMovesTo, needsSwitch, needsDriver, failingDefaults = [] } = row
  return [
    trafficMovesTo && {
      long: `if its traffic moves to ${nameTrafficTargets(trafficMovesTo)}`,
      short: 'if traffic moves',
    },
    needsSwitch && {
      long: `if ${kind === 'datacenter' ? 'its ' : ''}clients switch`,
      short: 'if clients switch',
      aside: 'clients must switch',
    },
    needsDriver && { long: 'if its application survives', short: 'if the app survives', aside: 'the app must survive' },
    failingDefaults.length > 0 && { long: 'but not at LOCAL_QUORUM', short: 'not at LOCAL_QUORUM' },
  ].flatMap(condition => condition || [])
}

/** Returns the end of a claim about some rows, such as `, if clients switch`. It is empty if the claim always holds. */
export const formatSurvivalConditions = (rows: readonly ScorecardRow[]): string =>
  unique(rows.flatMap(listSurvivalConditions).map(({ short }) => `, ${short}`)).join('')
