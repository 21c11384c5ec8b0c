/** Document highlights: the occurrences of the name at the cursor in the current file. */
import type { Span } from '../source/span.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { findReferences } from './definition.ts'

export function getDocumentHighlights(snapshot: Snapshot, path: string, offset: number): readonly Span[] {
  const parsed = snapshot.parsed.get(path)
  const references = parsed ? findReferences(snapshot, path, offset, [parsed]) : []
  return references.filter(({ file }) => file.path === path)
}
