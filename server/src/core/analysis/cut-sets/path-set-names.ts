/** Fatal sets of one replica set, told of all its like: by exchange of nodes within a class, and by name. */

import { tunnelEnds, tunnelKey, tunnelName } from '../network/reachability.ts'
import type { RouteClasses } from '../network/route-classes.ts'
import type { PlacementPart } from '../replicas/replica-placement.ts'
import { byCodeUnit, type ClusterShape } from '../ring/cluster-shape.ts'
import type { TokenRing } from '../ring/token-ring.ts'
import { countLimit } from './distinct-sets.ts'
import type { Member, PathQuestion } from './path-coordinators.ts'
import { membersAt, type Pattern } from './replica-patterns.ts'
import type { UnitKind } from './unit-rows.ts'

/** A replica set, and its fatal sets as numbers of units. */
export interface PatternSets {
  readonly pattern: Pattern
  readonly sets: readonly (readonly number[])[]
}

export interface NamedSets {
  /** All that were found, sorted. */
  readonly sets: readonly (readonly string[])[]
  /** There are no others. */
  readonly complete: boolean
}

/** Names of the sets as they were found; and, where a ring is given, of those of all replica sets that are alike. */
export function nameSets(
  { shape, classes, kind }: PathQuestion,
  found: readonly PatternSets[],
  placed: { readonly ring: TokenRing; readonly parts: readonly PlacementPart[] } | undefined,
): NamedSets {
  const name = namer(shape, classes, kind)
  const all = new Map<string, readonly string[]>()
  const add = (sets: PatternSets['sets'], swap: (host: number) => number) => {
    for (const set of sets) {
      const names = set.map(unit => name(unit, swap)).sort(byCodeUnit)
      all.set(names.join('\n'), names)
    }
  }
  let work = 0
  for (const { pattern, sets } of found) {
    if (!placed || kind === 'racks' || kind === 'datacenters') {
      add(sets, host => host)
      continue
    }
    for (const position of pattern.positions ?? placed.ring.owners.keys()) {
      add(sets, exchange(classes, pattern.members, membersAt(placed.parts, position)))
      work += sets.length
      if (work > 20 * countLimit) return { sets: sorted(all), complete: false }
    }
  }
  return { sets: sorted(all), complete: true }
}

function sorted(sets: ReadonlyMap<string, readonly string[]>): readonly (readonly string[])[] {
  return [...sets].sort(([a], [b]) => byCodeUnit(a, b)).map(([, names]) => names)
}

/** Whether a unit is the same whatever replica set is meant: no other host could stand in its place. */
export function isFixedUnit({ shape, classes, kind }: PathQuestion, unit: number): boolean {
  if (kind === 'racks' || kind === 'datacenters') return true
  const hosts = kind === 'tunnels' ? tunnelEnds(classes.network.hosts.length, unit) : [unit]
  return hosts.every(host => host >= shape.nodes.length || classes.members[classes.classOf[host]!]!.length === 1)
}

/** The exchange of nodes within classes that turns one replica set into a like one. */
function exchange(classes: RouteClasses, from: readonly Member[], to: readonly Member[]): (host: number) => number {
  const map = new Map<number, number>()
  const taken = new Set<number>()
  const key = ({ node, full }: Member) => classes.classOf[node]! * 2 + Number(full)
  const left = [...to]
  for (const member of from) {
    const at = left.findIndex(each => key(each) === key(member))
    map.set(member.node, left[at]!.node)
    taken.add(left[at]!.node)
    left.splice(at, 1)
  }
  // The rest of each class that lost or gained places, in order.
  for (const number of new Set(from.map(({ node }) => classes.classOf[node]!))) {
    const members = classes.members[number]!
    const free = members.filter(node => !taken.has(node))
    let next = 0
    for (const node of members) if (!map.has(node)) map.set(node, free[next++]!)
  }
  return host => map.get(host) ?? host
}

function namer(
  shape: ClusterShape,
  { network }: RouteClasses,
  kind: UnitKind,
): (unit: number, swap: (host: number) => number) => string {
  const { hosts } = network
  switch (kind) {
    case 'tunnels':
      return (key, swap) => {
        const [a, b] = tunnelEnds(hosts.length, key)
        return tunnelName(hosts, tunnelKey(hosts.length, swap(a), swap(b)))
      }
    case 'racks':
      return rack => `${shape.datacenters[shape.racks[rack]!.datacenter]}/${shape.racks[rack]!.name}`
    case 'datacenters':
      return datacenter => shape.datacenters[datacenter]!
    default:
      return (host, swap) => hosts[swap(host)]!
  }
}
