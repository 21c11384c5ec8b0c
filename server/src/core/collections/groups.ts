/** Things by what they have in common. A list that is copied for each of its members costs the square of its length. */

export function addTo<K, V>(groups: Map<K, V[]>, key: K, one: V): void {
  const there = groups.get(key)
  if (there) there.push(one)
  else groups.set(key, [one])
}

/** Groups keep the order of their first members. */
export function groupBy<K, V>(items: Iterable<V>, keyOf: (item: V) => K): ReadonlyMap<K, readonly V[]> {
  const groups = new Map<K, V[]>()
  for (const item of items) addTo(groups, keyOf(item), item)
  return groups
}
