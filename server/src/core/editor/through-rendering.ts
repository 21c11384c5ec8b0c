/**
 * Files that nodes are made from are asked through what becomes of them: a value of a compose file, a resource or an
 * inventory is a setting where it comes to stand.
 */

import { findRenderedOffsets, isRendered, isRenderedFrom } from '../source/rendered-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** The first answer of a rendered file that a place of a file comes to stand in. */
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
