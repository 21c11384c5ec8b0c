/** Decides which saved output shows how a cluster runs now. All other output is from an unknown past. */

import { memoizeByKey } from '../cache/memoize.ts'
import type { SourceFile } from '../source/source-file.ts'
import { isPipedOrPasted } from '../syntax/content-detection.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { OutputTiming, ParsedSavedOutput } from '../syntax/saved-output/saved-output.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

const recentSeconds = 3600

/** Saving the output of every node takes a while. */
const momentSeconds = 120

export const markPresentOutput = (files: readonly ParsedFile[], options: WorkspaceOptions): readonly ParsedFile[] =>
  files.map(parsed => {
    const timing = parsed.kind === 'saved-output' && parsed.outputs.length > 0 && getTiming(parsed.file, options)
    return timing ? withTiming(parsed, timing) : parsed
  })

const withTiming = memoizeByKey(
  (parsed: ParsedSavedOutput, timing: OutputTiming): ParsedSavedOutput => ({
    ...parsed,
    outputs: parsed.outputs.map(output => ({ ...output, timing })),
  }),
)

const isGiven = ({ path }: SourceFile, { neverExcluded }: WorkspaceOptions): boolean =>
  neverExcluded?.has(path) || isPipedOrPasted(path)

/** Output is the present if it is named, piped, pasted or just saved. */
function getTiming(file: SourceFile, options: WorkspaceOptions): OutputTiming | undefined {
  if (isGiven(file, options)) return 'present'

  const state = options.getFileState?.(file)
  if (!state) return undefined
  if (state.git === 'unchanged') return 'committed'
  if (state.ageSeconds < 0) return 'future'
  if (state.ageSeconds >= recentSeconds) return 'old'
  // Without Git, a copy of an old file looks new too.
  return state.git === 'changed' ? 'present' : 'recent'
}

/** Checks whether one file shows a later moment than another. Nothing is known to be later unless it is the present. */
export function isLaterOutput(file: SourceFile, other: SourceFile, options: WorkspaceOptions): boolean {
  if (getTiming(file, options) !== 'present' || isGiven(other, options)) return false
  if (isGiven(file, options) || getTiming(other, options) !== 'present') return true

  const [age, otherAge] = [file, other].map(each => options.getFileState!(each)!.ageSeconds)
  return otherAge! - age! > momentSeconds
}
