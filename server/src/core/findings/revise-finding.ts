/** Changes a finished finding together with its occurrences and its parts. */

import { deferFields, mergeFields } from '../cache/deferred-fields.ts'
import { lazy } from '../cache/memoize.ts'
import { composeMessage } from '../format/compose-message.ts'
import { joinTexts, renderText, simplifyText, text, uncapitalizeText, type Wording } from '../format/text.ts'
import type { Fix } from '../rules/rule.ts'
import type { Finding, FindingOccurrence, RawFinding } from './finding.ts'

type Revision = (occurrence: FindingOccurrence) => Partial<Finding>

export function reviseFinding(finding: Finding, getChanges: Revision): Finding {
  const [first, ...others] = finding.occurrences.map(occurrence => mergeFields(occurrence, getChanges(occurrence)))
  const parts = finding.parts?.map(part => reviseFinding(part, getChanges))
  return mergeFields(finding, getChanges(finding), {
    occurrences: [first!, ...others] as const,
    ...(parts && { parts }),
  })
}

export const mapFixes = (
  occurrence: FindingOccurrence,
  map: (fixes: readonly Fix[]) => readonly Fix[],
): Pick<FindingOccurrence, 'fixes' | 'requireFixes' | 'prepare'> => ({
  fixes: lazy(() => map(occurrence.fixes())),
  requireFixes: required => map(occurrence.requireFixes(required)),
  prepare: occurrence.prepare,
})

/** Puts the other reading of the files, if there is one, before some advice. */
export const withOtherReading = ({ otherReading }: Pick<RawFinding, 'otherReading'>, help: Wording): Wording =>
  otherReading ? text`${otherReading}. Otherwise, ${uncapitalizeText(help)}` : help

const helpFields = ['help', 'helpText', 'briefHelp', 'helpParts', 'helpVersusFix', 'message', 'plan'] as const

export type Help = Pick<FindingOccurrence, (typeof helpFields)[number]>

/** Returns the fields of a help that is worded when it is first read. */
export const deferHelp = (compute: () => Help): Help => deferFields(helpFields, compute)

export function withHelp(occurrence: Pick<RawFinding, 'headline' | 'detail'>, help: Wording): Help {
  const helpText = simplifyText(help)
  return {
    help: renderText(helpText),
    helpText,
    briefHelp: undefined,
    helpParts: undefined,
    helpVersusFix: undefined,
    message: renderText(composeMessage({ ...occurrence, help })),
    plan: undefined,
  }
}

export function addDetail(
  finding: Pick<RawFinding, 'detailText'>,
  ...sentences: readonly (Wording | false | undefined)[]
): Pick<RawFinding, 'detail' | 'detailText'> {
  const detailText = simplifyText(joinTexts(finding.detailText, ...sentences))
  return { detail: renderText(detailText), detailText }
}
