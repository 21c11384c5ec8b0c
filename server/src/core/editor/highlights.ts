/** Where else in this file the name at the cursor stands. */
import type { Span } from '../source/span.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { referencesAt } from './definition.ts'

export function highlightsAt(snapshot: Snapshot, path: string, offset: number): readonly Span[] {
  const parsed = snapshot.parsed.get(path)
  const places = parsed ? referencesAt(snapshot, path, offset, [parsed]) : []
  return places.filter(({ file }) => file.path === path)
}
