/**
 * Keyspaces that are placed alike fare alike: what is told of the first holds for the others. Thirty teams that copied
 * their replication from each other are a handful of answers, until a program asks for each by name.
 */
import type { SimulatedKeyspace } from '../analysis/failure/cluster-view.ts'
import { getReplicationKey } from '../analysis/ring/cluster-shape.ts'

/** By keyspace, in order: the first that is placed as it is, whose answers are its own, too. */
export type KeyspaceRepresentatives = ReadonlyMap<string, string>

export function chooseRepresentatives(keyspaces: readonly SimulatedKeyspace[]): KeyspaceRepresentatives {
  const firstByKey = new Map<string, string>()
  return new Map(
    keyspaces.map(({ name, replication }) => {
      const key = getReplicationKey(replication)
      const representative = firstByKey.get(key) ?? name
      firstByKey.set(key, representative)
      return [name, representative]
    }),
  )
}

/** Keyspaces that the answers of some of them hold for, in order. */
export function listRepresentedKeyspaces(
  representatives: KeyspaceRepresentatives,
  selected: ReadonlySet<string>,
): readonly string[] {
  return [...representatives].flatMap(([keyspace, representative]) => (selected.has(representative) ? [keyspace] : []))
}

/** The answers of every keyspace, in order. */
export function expandToAllKeyspaces<T extends { readonly keyspace: string }>(
  results: readonly T[],
  representatives: KeyspaceRepresentatives,
): readonly T[] {
  const byKeyspace = new Map([...representatives.values()].map(representative => [representative, [] as T[]]))
  for (const result of results) byKeyspace.get(result.keyspace)!.push(result)
  return [...representatives].flatMap(([keyspace, representative]) =>
    byKeyspace.get(representative)!.map(result => ({ ...result, keyspace })),
  )
}
