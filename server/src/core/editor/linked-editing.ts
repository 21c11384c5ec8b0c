/** Names that are one name: typing in one place must change the others, or the statement is refused. */
import type { Span } from '../source/span.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { cqlAt, statementAt } from './cql/places.ts'

/** A column and its mentions in the keys of the same CREATE TABLE. */
export function linkedNamesAt(snapshot: Snapshot, path: string, offset: number): readonly Span[] {
  const parsed = cqlAt(snapshot, path)
  const statement = parsed && statementAt(parsed, offset)
  if (statement?.kind !== 'create-table') return []
  const columns = statement.columns.map(({ name }) => name)
  const { partitionKey, clusteringKey, clusteringOrder } = statement
  const names = [...columns, ...partitionKey, ...clusteringKey, ...clusteringOrder]
  const here = names.find(({ span }) => span.start <= offset && offset <= span.end)
  if (!here || here.placeholder) return []
  const same = names.filter(({ text, quoted }) => text === here.text && quoted === here.quoted)
  const places = new Map(same.map(({ span }) => [span.start, span]))
  return places.size > 1 ? [...places.values()].sort((a, b) => a.start - b.start) : []
}
