/** Things by what they have in common. A list that is copied for each of its members costs the square of its length. */

export function addToGroup<K, V>(groups: Map<K, V[]>, key: K, item: V): void {
  const group = groups.get(key)
  if (group) group.push(item)
  else groups.set(key, [item])
}

/** Groups keep the order of their first members. */
export function groupBy<K, V>(items: Iterable<V>, getKey: (item: V) => K): ReadonlyMap<K, readonly V[]> {
  const groups = new Map<K, V[]>()
  for (const item of items) addToGroup(groups, getKey(item), item)
  return groups
}
