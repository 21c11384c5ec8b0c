/** Changes a finished finding together with its occurrences and its parts. */

import { lazy } from '../cache/memoize.ts'
import { renderText } from '../format/text.ts'
import { composeMessage } from '../rules/compose-message.ts'
import type { Fix } from '../rules/rule.ts'
import type { Finding, FindingOccurrence, RawFinding } from './finding.ts'

type Revision = (occurrence: FindingOccurrence) => Partial<Finding>

export function reviseFinding(finding: Finding, getChanges: Revision): Finding {
  const [first, ...others] = finding.occurrences.map(occurrence => ({ ...occurrence, ...getChanges(occurrence) }))
  const parts = finding.parts?.map(part => reviseFinding(part, getChanges))
  return { ...finding, ...getChanges(finding), occurrences: [first!, ...others], ...(parts && { parts }) }
}

export const mapFixes = (
  occurrence: FindingOccurrence,
  map: (fixes: readonly Fix[]) => readonly Fix[],
): Pick<FindingOccurrence, 'fixes' | 'requireFixes'> => ({
  fixes: lazy(() => map(occurrence.fixes())),
  requireFixes: required => map(occurrence.requireFixes(required)),
})

/** Puts the other reading of the files, if there is one, before some advice. */
export const withOtherReading = ({ otherReading }: Pick<RawFinding, 'otherReading'>, help: string): string =>
  otherReading ? `${otherReading}. Otherwise, ${help.charAt(0).toLowerCase()}${help.slice(1)}` : help

export const withHelp = (
  occurrence: RawFinding,
  help: string,
): Pick<FindingOccurrence, 'help' | 'briefHelp' | 'helpParts' | 'helpVersusFix' | 'message' | 'plan'> => ({
  help,
  briefHelp: undefined,
  helpParts: undefined,
  helpVersusFix: undefined,
  message: renderText(composeMessage({ ...occurrence, help })),
  plan: undefined,
})
