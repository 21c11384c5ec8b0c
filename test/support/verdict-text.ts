/** The verdict of `simulate` with the lines below it, for tests that do not care which line has a fact. */

import { listVerdictDetails, type VerdictText } from '../../server/src/core/simulation/wording/verdict-text.ts'

export const formatVerdict = (verdict: VerdictText): string =>
  [verdict.headline, ...listVerdictDetails(verdict)].join(' ')
