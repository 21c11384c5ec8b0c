/** Linked editing ranges: occurrences of a name that must be edited together, or the statement becomes invalid. */
import type { Span } from '../source/span.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { findCqlFile, findCqlStatementAtOffset } from './cql/cursor-context.ts'

/** Returns the spans of a column's name and of its uses in the keys of the same CREATE TABLE. */
export function getLinkedEditingRanges(snapshot: Snapshot, path: string, offset: number): readonly Span[] {
  const parsed = findCqlFile(snapshot, path)
  const statement = parsed && findCqlStatementAtOffset(parsed, offset)
  if (statement?.kind !== 'create-table') return []
  const columns = statement.columns.map(({ name }) => name)
  const { partitionKey, clusteringKey, clusteringOrder } = statement
  const names = [...columns, ...partitionKey, ...clusteringKey, ...clusteringOrder]
  const current = names.find(({ span }) => span.start <= offset && offset <= span.end)
  if (!current || current.placeholder) return []
  const occurrences = names.filter(({ text, quoted }) => text === current.text && quoted === current.quoted)
  const spans = new Map(occurrences.map(({ span }) => [span.start, span]))
  return spans.size > 1 ? [...spans.values()].sort((a, b) => a.start - b.start) : []
}
