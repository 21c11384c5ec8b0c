/**
 * Errors in the same text as saved output. A request has failed, so a simulation of that state must not answer that
 * requests succeed.
 */
import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { type ErrorReading, readError } from '../../help/errors/recognize-error.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import type { SavedErrorDoubt } from '../../simulation/verdict/doubts.ts'
import { describeDoubts, formatDoubt } from '../../simulation/wording/doubt-messages.ts'
import { type Coverage, createCoverage } from '../../source/not-analyzed.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { listMemberListPaths } from '../../workspace/named-captures.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { judgeDownNodes } from './membership-evidence.ts'
import { diagnoseRequest } from './request-shortages.ts'

/** What nodetool prints below its tables. */
const closingLinePattern =
  /^[ \t]{0,8}(?:Warning: "nodetool ring"|To view status related info|Note: Non-system keyspaces).*/gm

/** Reads the last error in the text around the outputs of a file. The warnings of nodetool and its JVM are none. */
export const readErrorBesideOutput = memoize((parsed: ParsedFile): ErrorReading | undefined => {
  const { text } = parsed.file
  const outputs = parsed.kind === 'saved-output' ? parsed.outputs : []
  // The settings of a start are one line of a log.
  const spans = outputs.flatMap(({ kind, span }) => (kind === 'log-settings' ? [] : span))
  return [...spans, undefined]
    .map((span, index) => text.slice(spans[index - 1]?.end ?? 0, span?.start).replace(closingLinePattern, ''))
    .filter(part => part.trim() !== '')
    .map(readError)
    .findLast(({ source, isError, run }) => source !== 'none' && (isError || run))
})

/** Checks for an error of a request that the statement itself does not cause. */
const isAboutRequests = ({ kind }: ErrorReading): boolean =>
  ['unavailable', 'timeout', 'auth-unavailable', 'replica-failure', 'client', 'unknown'].includes(kind)

const bearsOnState = (error: ErrorReading): boolean =>
  !error.run && (isAboutRequests(error) || error.causes.some(({ tag }) => tag === 'nodes-down'))

function findSavedErrors(snapshot: Snapshot, cluster: Cluster): readonly SavedErrorDoubt[] {
  return unique(listMemberListPaths(cluster)).flatMap((file): SavedErrorDoubt | [] => {
    const parsed = snapshot.parsed.get(file)
    const error = parsed && readErrorBesideOutput(parsed)
    if (!error || !bearsOnState(error)) return []
    const own: Snapshot = Object.create(snapshot, { clusters: { value: [cluster] } })
    const request = diagnoseRequest(own, error, undefined)
    const isExplained =
      request?.isShown ?? ['proven', 'supported'].includes(judgeDownNodes({ snapshot: own, facts: error.facts }))
    // A simulation repeats an Unavailable error, but not a timeout.
    const level = error.kind === 'unavailable' ? error.facts.level : undefined
    return isExplained && !isAboutRequests(error) ? [] : { reason: 'saved-error', file, level, isExplained }
  })
}

/** With `--all-up`, the saved state does not count. With `--level`, the user asks about other requests on purpose. */
export function addSavedErrors<T extends AssessedCluster>(subject: T, snapshot: Snapshot, cluster: Cluster): T {
  const { levels, keyspaces } = subject.selection
  const errors = findSavedErrors(snapshot, cluster).filter(
    ({ isExplained, level }) => !isExplained || !level || !(levels ?? keyspaces),
  )
  return errors.length > 0 ? { ...subject, doubts: [...errors, ...subject.doubts] } : subject
}

/** No finding reports an error that the saved state does not explain, so it counts as not analyzed. */
export function addUnexplainedErrors(snapshot: Snapshot, coverage: Coverage): Coverage {
  const entries = snapshot.clusters
    .flatMap(cluster => findSavedErrors(snapshot, cluster))
    .filter(({ isExplained }) => !isExplained)
    .map(doubt => ({ file: doubt.file, reason: formatDoubt(describeDoubts([doubt])[0]!) }))
  return entries.length > 0 ? createCoverage([...coverage.notAnalyzed, ...entries]) : coverage
}
