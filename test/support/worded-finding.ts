/** A finding with the texts that a user reads, so that a test can compare them like its other fields. */
import { getHelp } from '../../server/src/core/findings/advice.ts'
import { type Finding, formatHelp, formatMessage, type RawFinding } from '../../server/src/core/findings/finding.ts'
import { renderText } from '../../server/src/core/format/text.ts'

export const wordFinding = <F extends RawFinding>(finding: F) => ({
  ...finding,
  detail: renderText(finding.detail),
  help: formatHelp(finding),
  plan: getHelp(finding).plan,
  message: formatMessage(finding),
})

export type WordedFinding = ReturnType<typeof wordFinding<Finding>>
