/**
 * Grouping of items by key. Groups grow in place, because copying an array for each new member takes quadratic time.
 */

export function addToGroup<K, V>(groups: Map<K, V[]>, key: K, item: V): void {
  const group = groups.get(key)
  if (group) group.push(item)
  else groups.set(key, [item])
}

/** Groups items by key. The groups are ordered by their first members. */
export function groupBy<K, V>(items: Iterable<V>, getKey: (item: V) => K): ReadonlyMap<K, readonly V[]> {
  const groups = new Map<K, V[]>()
  for (const item of items) addToGroup(groups, getKey(item), item)
  return groups
}
