/**
 * Errors in the same text as saved output. A request has failed, so a simulation of that state must not answer that
 * requests succeed. An error that the state has no part in, such as a mistake in a statement, is named as an
 * assumption.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { type ErrorReading, readError } from '../../help/errors/recognize-error.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import type { SavedErrorDoubt } from '../../simulation/verdict/doubts.ts'
import { describeDoubts, formatDoubt } from '../../simulation/wording/doubt-messages.ts'
import { allAspects, type Coverage, createCoverage } from '../../source/not-analyzed.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { listMemberListPaths } from '../../workspace/saved-output/named-captures.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { judgeDownNodes } from './membership-evidence.ts'
import { diagnoseRequest } from './request-shortages.ts'

/** What nodetool prints below its tables. */
const closingLinePattern =
  /^[ \t]{0,8}(?:Warning: "nodetool ring"|To view status related info|Note: Non-system keyspaces).*/gm

/** A table that lacks its closing line takes in the lines of a log that follow it. */
function trimLogLines(span: Span): Span {
  const lines = getSpanText(span).split('\n')
  const last = lines.findLastIndex(text => text.trim() !== '' && !/^(?:WARN|INFO|DEBUG) /.test(text))
  return { ...span, end: span.start + lines.slice(0, last + 1).join('\n').length }
}

/** Reads one error from each text around the outputs of a file. The warnings of nodetool and its JVM are none. */
const listErrorsBesideOutput = memoize((parsed: ParsedFile): readonly ErrorReading[] => {
  const { text } = parsed.file
  const outputs = parsed.kind === 'saved-output' ? parsed.outputs : []
  // The settings of a start are one line of a log.
  const spans = outputs.flatMap(({ kind, span }) => (kind === 'log-settings' ? [] : trimLogLines(span)))
  return [...spans, undefined]
    .map((span, index) => text.slice(spans[index - 1]?.end ?? 0, span?.start).replace(closingLinePattern, ''))
    .filter(part => part.trim() !== '')
    .map(readError)
    .filter(({ source, isError, run }) => source !== 'none' && (isError || run))
})

export const readErrorBesideOutput = (parsed: ParsedFile): ErrorReading | undefined =>
  listErrorsBesideOutput(parsed).at(-1)

/** Checks for an error of a request that the statement itself does not cause. */
const isAboutRequests = ({ kind }: ErrorReading): boolean =>
  ['unavailable', 'timeout', 'auth-unavailable', 'replica-failure', 'client', 'unknown'].includes(kind)

/** Checks for an error that needs a node to be down, or that takes one down. */
const isAboutNodes = ({ kind, causes }: ErrorReading): boolean =>
  ['startup', 'node', 'wireguard'].includes(kind) || causes.some(({ tag }) => tag === 'nodes-down')

/** Lists the errors of a cluster's saved output, without those that a later start of the node has settled. */
const listSavedErrors = ({ parsed }: Snapshot, cluster: Cluster) =>
  unique(listMemberListPaths(cluster)).flatMap(file => {
    const errors = parsed.has(file) ? listErrorsBesideOutput(parsed.get(file)!) : []
    return errors.slice(errors.findLastIndex(({ run }) => run) + 1).map(error => ({ file, error }))
  })

function findSavedErrors(snapshot: Snapshot, cluster: Cluster): readonly SavedErrorDoubt[] {
  return listSavedErrors(snapshot, cluster).flatMap(({ file, error }): SavedErrorDoubt | [] => {
    if (!isAboutRequests(error) && !isAboutNodes(error)) return []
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
  const errorFiles = unique(listSavedErrors(snapshot, cluster).map(({ file }) => file))
  return errorFiles.length > 0 ? { ...subject, errorFiles, doubts: [...errors, ...subject.doubts] } : subject
}

/** No finding reports an error that the saved state does not explain, so it counts as not analyzed. */
export function addUnexplainedErrors(snapshot: Snapshot, coverage: Coverage): Coverage {
  const doubts = snapshot.clusters
    .flatMap(cluster => findSavedErrors(snapshot, cluster))
    .filter(({ isExplained }) => !isExplained)
  const entries = Array.from(
    groupBy(doubts, ({ file }) => file),
    ([file, own]) => ({ file, reason: formatDoubt(describeDoubts(own)[0]!), affects: allAspects }),
  )
  return entries.length > 0 ? createCoverage([...coverage.notAnalyzed, ...entries]) : coverage
}
