/**
 * Keyspaces that are placed alike fare alike: what is told of the first holds for the others. Thirty teams that copied
 * their replication from each other are a handful of answers, until a program asks for each by name.
 */
import type { KeyspaceView } from '../analysis/failure/cluster-view.ts'
import { replicationKey } from '../analysis/ring/cluster-shape.ts'

/** By keyspace, in order: the first that is placed as it is, whose answers are its own, too. */
export type PlacedAs = ReadonlyMap<string, string>

export function placedAsOf(keyspaces: readonly KeyspaceView[]): PlacedAs {
  const first = new Map<string, string>()
  return new Map(
    keyspaces.map(({ name, replication }) => {
      const key = replicationKey(replication)
      const like = first.get(key) ?? name
      first.set(key, like)
      return [name, like]
    }),
  )
}

/** Keyspaces that the answers of some of them hold for, in order. */
export function keyspacesLike(placedAs: PlacedAs, some: ReadonlySet<string>): readonly string[] {
  return [...placedAs].flatMap(([keyspace, first]) => (some.has(first) ? [keyspace] : []))
}

/** The answers of every keyspace, in order. */
export function ofEveryKeyspace<A extends { readonly keyspace: string }>(
  answers: readonly A[],
  placedAs: PlacedAs,
): readonly A[] {
  const byKeyspace = new Map([...placedAs.values()].map(first => [first, [] as A[]]))
  for (const answer of answers) byKeyspace.get(answer.keyspace)!.push(answer)
  return [...placedAs].flatMap(([keyspace, first]) => byKeyspace.get(first)!.map(answer => ({ ...answer, keyspace })))
}
