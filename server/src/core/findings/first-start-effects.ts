/** Decides what a finding means for a cluster that has never run, from its effect and its certainty. */

import { type FirstStartEffect, severityByEffect } from '../rules/rule.ts'
import { isAboutExcerpt, isFault } from './faults.ts'
import type { RawFinding } from './finding.ts'

/** A warning about an outage is one because something outside the files may prevent it, unless its rule says more. */
export function judgeFirstStart(finding: RawFinding): FirstStartEffect | undefined {
  const { atFirstStart, effect, certainty, assumptions, preventsStart } = finding
  if (!atFirstStart && !isFault(finding)) return undefined

  const stopsByEffect = severityByEffect[effect] === 'error' || (preventsStart === true && !isAboutExcerpt(finding))
  const stops = atFirstStart ? atFirstStart === 'stops' : stopsByEffect
  return stops && certainty === 'proven' && !assumptions ? 'stops' : 'may-stop'
}
