/**
 * Files that nodes are made from are asked through what becomes of them: a value of a compose file, a resource or an
 * inventory is a setting where it comes to stand.
 */

import { isMadeFrom, isRendered, renderedPlaces } from '../source/rendered-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** The first answer of a rendered file that a place of a file comes to stand in. */
export function throughRendering<T>(
  { parsed, rendered }: Snapshot,
  path: string,
  offset: number,
  ask: (rendered: ParsedFile, offset: number) => T | undefined,
): T | undefined {
  const file = parsed.get(path)?.file
  if (!file) return undefined
  for (const one of rendered) {
    if (!isRendered(one.file) || !isMadeFrom(one.file, file)) continue
    for (const place of renderedPlaces(one.file, file, offset)) {
      const answer = ask(one, place)
      if (answer !== undefined) return answer
    }
  }
  return undefined
}
