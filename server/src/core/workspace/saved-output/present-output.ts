/** Decides which saved output shows how a cluster runs now. All other output is from an unknown past. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { showsTrouble } from '../../model/observed/state-doubts.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isPipedOrPasted } from '../../syntax/content-detection.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Freshness, ParsedSavedOutput } from '../../syntax/saved-output/saved-output.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'

const recentSeconds = 3600

/** Saving the output of every node takes a while, and the clock of a file server may be ahead. */
const momentSeconds = 120

/** Output of a higher rank is newer. All but `found` output is the present. */
const ranks = { found: 0, named: 1, justSaved: 2, fresh: 3 }

export const markPresentOutput = (files: readonly ParsedFile[], options: WorkspaceOptions): readonly ParsedFile[] =>
  files.map(parsed => {
    if (parsed.kind !== 'saved-output' || parsed.outputs.length === 0) return parsed
    const freshness = getFreshness(parsed.file, options)
    const isPresent = getRank(parsed.file, options) > ranks.found
    const dated = freshness ? withFreshness(parsed, freshness) : parsed
    return isPresent ? withTiming(dated, 'present') : dated
  })

const withFreshness = memoizeByKey(
  (parsed: ParsedSavedOutput, freshness: Freshness): ParsedSavedOutput => ({
    ...parsed,
    outputs: parsed.outputs.map(output => ({ ...output, freshness })),
  }),
)

const withTiming = memoizeByKey(
  (parsed: ParsedSavedOutput, timing: 'present'): ParsedSavedOutput => ({
    ...parsed,
    outputs: parsed.outputs.map(output => ({ ...output, timing })),
  }),
)

const isNamed = ({ path }: SourceFile, { neverExcluded }: WorkspaceOptions): boolean =>
  neverExcluded?.has(path) === true

/** The library has no disk, so its `captures` count as piped. */
const isPiped = (file: SourceFile, options: WorkspaceOptions): boolean =>
  isPipedOrPasted(file.path) || (isNamed(file, options) && !options.getFileState)

/** Checks for a file of the workspace on standard input. */
function isRedirected(file: SourceFile, options: WorkspaceOptions): boolean {
  const state = isPiped(file, options) ? options.getFileState?.(file) : undefined
  return state !== undefined && !state.isElsewhere
}

/**
 * The gate takes piped output, and a named file of the last hour that Git does not show as committed and unchanged. A
 * regular file on standard input has a state, and so must meet the same conditions.
 */
function getFreshness(file: SourceFile, options: WorkspaceOptions): Freshness | undefined {
  const state = options.getFileState?.(file)
  if (!state) return isPiped(file, options) ? 'fresh' : undefined
  if (state.mayBeCheckedOut) return 'before-index'
  if (state.git === 'unchanged') return 'committed'
  if (state.ageSeconds < -momentSeconds) return 'future'
  if (state.ageSeconds >= recentSeconds) return 'old'
  return isNamed(file, options) || isPiped(file, options) ? 'fresh' : 'unnamed'
}

function getRank(file: SourceFile, options: WorkspaceOptions): number {
  const freshness = getFreshness(file, options)
  if (freshness === 'fresh' || isPiped(file, options)) return ranks.fresh
  if (isNamed(file, options)) return ranks.named
  // Without Git, a copy of an old file looks new too.
  return freshness === 'unnamed' && options.getFileState!(file)!.git === 'changed' ? ranks.justSaved : ranks.found
}

/** Checks whether one file shows a later moment than another. Nothing is known to be later unless it is the present. */
export function isLaterOutput(file: SourceFile, other: ParsedSavedOutput, options: WorkspaceOptions): boolean {
  const [rank, otherRank] = [getRank(file, options), getRank(other.file, options)]
  if (rank === ranks.found || rank < otherRank || isPiped(other.file, options)) return false
  if (isRedirected(file, options) && warnsBeside(other, file, options)) return false
  if (isPiped(file, options)) return rank > otherRank && !options.isAfterPaste?.(other.file.path)
  if (isNamed(file, options) && (isNamed(other.file, options) || warnsBeside(other, file, options))) return false
  if (otherRank !== ranks.justSaved) return true

  const lead = getAge(other.file, options) - getAge(file, options)
  return (rank === ranks.fresh ? Math.abs(lead) : lead) > momentSeconds
}

/** Checks whether a file shows trouble that naming another one must not hide, because that one is no newer. */
export function warnsBeside(neighbor: ParsedSavedOutput, named: SourceFile, options: WorkspaceOptions): boolean {
  // The time of a committed file is that of its checkout.
  if ((options.getFileState?.(neighbor.file)?.git ?? 'unchanged') === 'unchanged') return false
  if (getAge(neighbor.file, options) - getAge(named, options) > momentSeconds) return false
  return neighbor.outputs.some(
    output => 'nodes' in output && (output.nodes.some(showsTrouble) || (output.changingCount ?? 0) > 0),
  )
}

const getAge = (file: SourceFile, { getFileState }: WorkspaceOptions): number =>
  getFileState?.(file)?.ageSeconds ?? Number.POSITIVE_INFINITY
