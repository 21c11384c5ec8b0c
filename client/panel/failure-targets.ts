/** Lists the ids that take the same element of the map down, starting with the given one. */
export function listTargetAliases(id: string): readonly string[] {
  const [kind, name] = [id.slice(0, id.indexOf(':')), id.slice(id.indexOf(':') + 1)]
  if (kind === 'node') return [id, `gateway:${name}`]
  const [a, b] = name.split('/')
  return kind === 'link' && b !== undefined ? [id, `link:${b}/${a}`, `link:${a}`, `link:${b}`] : [id]
}

export const isTargetDown = (lose: readonly string[], id: string): boolean =>
  listTargetAliases(id).some(alias => lose.includes(alias))

/** Restores the targets if all are down, and takes them down otherwise. */
export function toggleTargets(lose: readonly string[], ids: readonly string[]): readonly string[] {
  if (!ids.every(id => isTargetDown(lose, id))) return [...new Set([...lose, ...ids])]
  const aliases = new Set(ids.flatMap(listTargetAliases))
  return lose.filter(id => !aliases.has(id))
}
