/** The hosts that a play names: groups, hosts, wildcards, `&` for both, `!` for all but. */

import { matchesWildcards } from '../../../strings/wildcards.ts'
import { compilePythonRegex, matchesRegex } from '../python-regex.ts'
import type { Inventory, InventoryHost } from './inventory.ts'

export function chosenHosts(pattern: string, inventory: Inventory): readonly InventoryHost[] {
  const words = splitPattern(pattern)
  // Whatever order they stand in: first those that add, then both, then all but.
  const ordered = [
    ...words.filter(word => !/^[&!]/.test(word)),
    ...words.filter(word => word.startsWith('&')),
    ...words.filter(word => word.startsWith('!')),
  ]
  if (ordered.length > 0 && /^[&!]/.test(ordered[0]!)) ordered.unshift('all')
  let hosts = new Set<InventoryHost>()
  for (const word of ordered) {
    const found = new Set(hostsOf(word.replace(/^[&!]/, ''), inventory))
    if (word.startsWith('&')) hosts = new Set([...hosts].filter(host => found.has(host)))
    else if (word.startsWith('!')) hosts = new Set([...hosts].filter(host => !found.has(host)))
    else for (const host of found) hosts.add(host)
  }
  return [...hosts]
}

/** Colons and commas part them, but not those of brackets and IPv6 addresses. */
function splitPattern(pattern: string): readonly string[] {
  if (pattern.includes(','))
    return pattern
      .split(',')
      .map(word => word.trim())
      .filter(Boolean)
  return (pattern.match(/(?:\[[^\][]*\]|[^:\s[])+/g) ?? []).filter(Boolean)
}

function hostsOf(word: string, { groups, hosts }: Inventory): readonly InventoryHost[] {
  const exact = hosts.get(word)
  if (exact) return [exact]
  const [, name = word, from, to] = /^(.+)\[(-?\d+)?(?:[:-](-?\d+)?)?\]$/.exec(word) ?? []
  const all = matching(name, { groups, hosts })
  if (name === word) return all
  if (!/[:-]\d*\]$/.test(word) || (from?.startsWith('-') && to === undefined))
    return [all.at(Number(from))].filter(host => host !== undefined)
  return all.slice(Number(from ?? 0), to === undefined ? undefined : Number(to) + 1)
}

function matching(name: string, { groups, hosts }: Inventory): readonly InventoryHost[] {
  if (name === 'all' || name === '*') return groups.get('all')?.hosts ?? []
  const group = groups.get(name)
  if (group) return group.hosts
  if (!/[*?~[]/.test(name)) return []
  const matchesName = createNameMatcher(name)
  const found = new Set<InventoryHost>()
  for (const one of groups.values())
    if (one.name !== 'all' && one.name !== 'ungrouped' && matchesName(one.name))
      for (const host of one.hosts) found.add(host)
  for (const host of hosts.values()) if (matchesName(host.name)) found.add(host)
  return [...found]
}

/** A pattern is a wildcard, or a regular expression after `~`. An unsupported regular expression matches nothing. */
function createNameMatcher(pattern: string): (name: string) => boolean {
  if (!pattern.startsWith('~'))
    return name => matchesWildcards(pattern, name, (at, sign) => (pattern[at] === '?' || pattern[at] === sign ? 1 : 0))
  const regex = compilePythonRegex(pattern.slice(1))
  return name => regex !== undefined && matchesRegex(regex, name, 'match')
}
