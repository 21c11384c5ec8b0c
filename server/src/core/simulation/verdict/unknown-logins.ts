/** Tells the answers in which the replicas are enough, and only logins are in doubt. They stay unknown. */

import { judgeOutcome, needsAssumedRole } from '../assessment/assess-request.ts'
import { type Assessment, countsForVerdict, type RequestResult } from './assess-failure.ts'

/** Checks for a login, or for a request that has its replicas, that is unknown because of system_auth. */
export const awaitsLogin = (request: RequestResult): boolean =>
  request.result === 'unknown' &&
  (request.source === 'login' || (needsAssumedRole(request) && judgeOutcome(request.outcome) === 'ok'))

/** Checks that no request has a problem of its own. The input may still be in doubt. */
export const hasOnlyLoginProblems = ({ results }: Assessment): boolean =>
  results.every(request => request.result === 'ok' || awaitsLogin(request) || !countsForVerdict(request))

/** Checks that the result would be OK if logins were known to work. */
export function lacksOnlyLogins(assessment: Assessment): boolean {
  const { result, results, doubts } = assessment
  return (
    result === 'unknown' &&
    (doubts.length > 0 || results.some(awaitsLogin)) &&
    doubts.every(({ reason }) => reason === 'unknown-authentication') &&
    results.some(({ source }) => source !== 'login') &&
    hasOnlyLoginProblems(assessment)
  )
}
