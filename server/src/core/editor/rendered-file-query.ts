/**
 * Forwards an editor request from a deployment file to the files rendered from it. A value in a Compose file, resource
 * or inventory is treated as the setting that it becomes.
 */

import { findRenderedOffsets, isRendered, isRenderedFrom } from '../source/rendered-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** Runs a query at each offset of a rendered file that the source offset maps to, and returns the first result. */
export function queryRenderedFiles<T>(
  { parsed, renderedFiles }: Snapshot,
  path: string,
  offset: number,
  query: (rendered: ParsedFile, offset: number) => T | undefined,
): T | undefined {
  const file = parsed.get(path)?.file
  if (!file) return undefined
  for (const target of renderedFiles) {
    if (!isRendered(target.file) || !isRenderedFrom(target.file, file)) continue
    for (const renderedOffset of findRenderedOffsets(target.file, file, offset)) {
      const result = query(target, renderedOffset)
      if (result !== undefined) return result
    }
  }
  return undefined
}
