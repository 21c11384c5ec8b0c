/**
 * Groups keyspaces by replication. Keyspaces with the same replication have the same outcomes, so only the first of
 * each group, its representative, is simulated. Thirty keyspaces with copied replication settings thus need only a few
 * results, which are expanded when a program needs them by keyspace.
 */
import type { SimulatedKeyspace } from '../../analysis/failure/simulated-cluster.ts'
import { getReplicationKey } from '../../analysis/ring/cluster-topology.ts'

/** Maps each keyspace, in order, to the first keyspace with the same replication, whose results it shares. */
export type KeyspaceRepresentatives = ReadonlyMap<string, string>

/** `getVariant` tells apart keyspaces whose results differ for another reason. */
export function chooseRepresentativeKeyspaces(
  keyspaces: readonly SimulatedKeyspace[],
  getVariant: (name: string) => string = () => '',
): KeyspaceRepresentatives {
  const firstByKey = new Map<string, string>()
  return new Map(
    keyspaces.map(({ name, replication }) => {
      const key = getReplicationKey(replication) + getVariant(name)
      const representative = firstByKey.get(key) ?? name
      firstByKey.set(key, representative)
      return [name, representative]
    }),
  )
}

/** Lists, in order, the keyspaces that are represented by one of `selected`. */
export function listRepresentedKeyspaces(
  representatives: KeyspaceRepresentatives,
  selected: ReadonlySet<string>,
): readonly string[] {
  return [...representatives].flatMap(([keyspace, representative]) => (selected.has(representative) ? [keyspace] : []))
}

/** Copies the results of the representatives to every keyspace, in order. */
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
