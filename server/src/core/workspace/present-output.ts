/** Marks the saved output that shows how a cluster runs now. All other output is from an unknown past. */

import { memoize } from '../cache/memoize.ts'
import { isPipedOrPasted } from '../syntax/content-detection.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { ParsedSavedOutput } from '../syntax/saved-output/saved-output.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

/** Output is the present if it is named, piped, pasted or just saved. */
export const markPresentOutput = (
  files: readonly ParsedFile[],
  { neverExcluded, isJustSaved }: WorkspaceOptions,
): readonly ParsedFile[] =>
  files.map(parsed => {
    if (parsed.kind !== 'saved-output' || !parsed.outputs.some(output => 'nodes' in output)) return parsed
    const { file } = parsed
    return neverExcluded?.has(file.path) || isPipedOrPasted(file.path) || isJustSaved?.(file)
      ? toPresent(parsed)
      : parsed
  })

const toPresent = memoize(
  (parsed: ParsedSavedOutput): ParsedSavedOutput => ({
    ...parsed,
    outputs: parsed.outputs.map(output => ({ ...output, isPresent: true })),
  }),
)
