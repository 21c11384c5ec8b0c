/**
 * Matches Ansible host patterns against an inventory: groups, hosts, wildcards, `&` for intersection and `!` for
 * exclusion.
 */

import { matchesWildcards } from '../../../strings/wildcards.ts'
import { compilePythonRegex, matchesCompiledRegex } from '../python-regex.ts'
import type { Inventory, InventoryHost } from './inventory.ts'

export function matchHostPattern(pattern: string, inventory: Inventory): readonly InventoryHost[] {
  const terms = splitPattern(pattern)
  // Regardless of their order in the pattern, unions are applied first, then intersections, then exclusions.
  const ordered = [
    ...terms.filter(term => !/^[&!]/.test(term)),
    ...terms.filter(term => term.startsWith('&')),
    ...terms.filter(term => term.startsWith('!')),
  ]
  if (ordered.length > 0 && /^[&!]/.test(ordered[0]!)) ordered.unshift('all')
  let hosts = new Set<InventoryHost>()
  for (const term of ordered) {
    const matched = new Set(matchTerm(term.replace(/^[&!]/, ''), inventory))
    if (term.startsWith('&')) hosts = new Set([...hosts].filter(host => matched.has(host)))
    else if (term.startsWith('!')) hosts = new Set([...hosts].filter(host => !matched.has(host)))
    else for (const host of matched) hosts.add(host)
  }
  return [...hosts]
}

/** Splits a pattern at commas or colons, except for the colons in brackets and in IPv6 addresses. */
function splitPattern(pattern: string): readonly string[] {
  if (pattern.includes(','))
    return pattern
      .split(',')
      .map(term => term.trim())
      .filter(Boolean)
  return (pattern.match(/(?:\[[^\][]*\]|[^:\s[])+/g) ?? []).filter(Boolean)
}

function matchTerm(term: string, { groups, hosts }: Inventory): readonly InventoryHost[] {
  const exact = hosts.get(term)
  if (exact) return [exact]
  const [, name = term, from, to] = /^(.+)\[(-?\d+)?(?:[:-](-?\d+)?)?\]$/.exec(term) ?? []
  const matches = matchName(name, { groups, hosts })
  if (name === term) return matches
  if (!/[:-]\d*\]$/.test(term) || (from?.startsWith('-') && to === undefined))
    return [matches.at(Number(from))].filter(host => host !== undefined)
  return matches.slice(Number(from ?? 0), to === undefined ? undefined : Number(to) + 1)
}

function matchName(name: string, { groups, hosts }: Inventory): readonly InventoryHost[] {
  if (name === 'all' || name === '*') return groups.get('all')?.hosts ?? []
  const group = groups.get(name)
  if (group) return group.hosts
  if (!/[*?~[]/.test(name)) return []
  const matchesName = createNameMatcher(name)
  const matched = new Set<InventoryHost>()
  for (const candidate of groups.values())
    if (candidate.name !== 'all' && candidate.name !== 'ungrouped' && matchesName(candidate.name))
      for (const host of candidate.hosts) matched.add(host)
  for (const host of hosts.values()) if (matchesName(host.name)) matched.add(host)
  return [...matched]
}

/** A pattern is a wildcard, or a regular expression after `~`. An unsupported regular expression matches nothing. */
function createNameMatcher(pattern: string): (name: string) => boolean {
  if (!pattern.startsWith('~'))
    return name =>
      matchesWildcards(pattern, name, (index, char) => (pattern[index] === '?' || pattern[index] === char ? 1 : 0))
  const regex = compilePythonRegex(pattern.slice(1))
  return name => regex !== undefined && matchesCompiledRegex(regex, name, 'match')
}
