/** Matches the nodes that foretell.yaml states for one datacenter with the hosts that the files show. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Result } from '../../control-flow/result.ts'
import { err, ok } from '../../control-flow/result.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { ProjectConfig, StatedMembers, StatedPlace } from '../../project-config/project-config.ts'
import { knownValue } from '../../source/fact.ts'
import type { Located } from '../../source/span.ts'
import { located } from '../../source/span.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import type { ListedMember } from '../node/node-draft.ts'
import type { HostLookup } from './host-lookup.ts'
import type { StatedConflict } from './stated-outcome.ts'

export interface ShownHosts {
  readonly nodes: readonly Node[]
  readonly find: HostLookup
  /** A deployment or saved output shows all members. */
  readonly isFixed: boolean
  /** The hosts of unknown datacenter that foretell.yaml does not name. */
  readonly unplaced: readonly Node[]
  /** The racks that shared rack files name in this datacenter. */
  readonly sharedRacks: readonly string[]
}

interface Match {
  readonly placed: ReadonlyMap<Node, ListedMember>
  readonly others: readonly ListedMember[]
}

const getRack = (node: Node | undefined): string | undefined => node && knownValue(node.location.rack)

/**
 * A place is one node that foretell.yaml names or counts. With `nodes: 3` and the files of db1, db1 takes one place,
 * and the two others become members without files. Returns a conflict if the files contradict what is stated.
 */
export function matchStatedHosts(
  datacenter: Located<string>,
  members: StatedMembers,
  hosts: ShownHosts,
  config: Pick<ProjectConfig, 'nodes'>,
): Result<Match, StatedConflict> {
  const filled = fillPlaces(datacenter.value, members, hosts)
  if (!filled.ok) return filled
  const nodes = members.places.map(place => filled.value.hosts.get(place))

  const racks = assignRacks(datacenter.value, members, nodes, hosts.sharedRacks)
  if (!racks.ok) return racks

  // A place with neither files nor a name gets a made-up one, such as `east-1`.
  const taken = new Set([...hosts.nodes.map(({ name }) => name), ...members.places.map(({ host }) => host)])
  const names = generateNames(`${datacenter.value}-`, taken)
  const listed = members.places.map(({ host, span }, i): ListedMember => {
    const node = nodes[i]
    // An entry gives its address only to the host that it names, and not to one that merely took its place.
    const isIdentified = host !== undefined && (!node || hosts.find(host) === node)
    const address = isIdentified ? normalizeIpAddress(config.nodes.get(host)?.address?.value ?? host) : undefined

    // A copy of /etc/cassandra has no name of its own, so it takes that of its entry.
    const isLone = node?.draft.hasNoHostName && host && !normalizeIpAddress(host)
    const isNameGuessed = node !== undefined && filled.value.guessed.has(node)
    // The member is only counted if its name or its rack may not be the real one.
    const isCounted =
      isNameGuessed || (!node && !host) || (getRack(node) === undefined && (!host || members.rackCount !== undefined))

    return {
      source: 'foretell',
      name: (isLone ? host : (node?.name ?? host)) ?? names.next().value,
      isCounted,
      hasCountedRack: members.rackCount !== undefined && getRack(node) === undefined,
      isNameGuessed,
      isOfWholeDatacenter: true,
      address,
      datacenter,
      rack: racks.value[i],
      span,
    }
  })

  return ok({
    placed: new Map(nodes.flatMap((node, i) => (node ? [[node, listed[i]!]] : []))),
    others: listed.filter((_, i) => !nodes[i]),
  })
}

function* generateNames(prefix: string, taken: ReadonlySet<string | undefined>): Generator<string, never> {
  for (let number = 1; ; number++) if (!taken.has(prefix + number)) yield prefix + number
}

interface FilledPlaces {
  readonly hosts: ReadonlyMap<StatedPlace, Node>
  /** The hosts that may be any of several entries. */
  readonly guessed: ReadonlySet<Node>
}

/** Gives each host of the datacenter one of the stated places. */
function fillPlaces(
  datacenter: string,
  { places, span }: StatedMembers,
  hosts: ShownHosts,
): Result<FilledPlaces, StatedConflict> {
  // First, each entry that names a host takes that host. Its files must not show another datacenter or rack.
  const filled = new Map(
    places.flatMap(place => [hosts.find(place.host ?? '') ?? []].flat().map(node => [place, node] as const)),
  )
  for (const [place, node] of filled) {
    const pairs = [
      [datacenter, getNodeDatacenter(node)],
      [place.rack?.value, getRack(node)],
    ]
    const [stated, found] = pairs.find(([a, b]) => a !== undefined && b !== undefined && a !== b) ?? []
    if (stated !== undefined) return err({ kind: 'place', node: node.name, stated, found: found!, span: place.span })
  }

  // The other hosts of the datacenter need places too. If the files show all members, no place may stay empty.
  const named = new Set(filled.values())
  const rest = [
    ...hosts.nodes.filter(node => !named.has(node) && getNodeDatacenter(node) === datacenter),
    ...hosts.unplaced,
  ]
  const found = named.size + rest.length

  // Fewer hosts than filled places means that one host is listed twice, by its name and by its address.
  if (found > places.length || named.size < filled.size || (hosts.isFixed && found < places.length))
    return err({ kind: 'nodes', datacenter, stated: places.length, found, span })

  // Hosts with a known rack choose first, because fewer places fit them. Each prefers a place that is only counted.
  const guessed = new Set<Node>()
  for (const node of rest.sort((a, b) => Number(!getRack(a)) - Number(!getRack(b)))) {
    const free = places.filter(
      place => !filled.has(place) && (!place.rack || place.rack.value === (getRack(node) ?? place.rack.value)),
    )
    const place = free.find(({ host }) => host === undefined) ?? free.find(({ host }) => mayBe(node, host!))

    // If several entries may be this host, that matters only while some of them have no files. A copy of one host's
    // /etc/cassandra has no name of its own, so it can take that of any entry in its rack.
    const isSettled = !place?.host || free.length === 1 || (found === places.length && getRack(node) !== undefined)
    const canTakeName = node.draft.hasNoHostName && unique(free.map(({ rack }) => rack?.value)).length === 1
    if (!place || !(isSettled || canTakeName)) return err({ kind: 'unlisted', node: node.name, datacenter, span })

    filled.set(place, node)
    if (!isSettled) guessed.add(node)
  }
  return ok({ hosts: filled, guessed })
}

/** A host that only has an address may be behind any name, and the other way round. */
export const mayBe = ({ knownAddresses, name, draft }: Node, host: string): boolean =>
  normalizeIpAddress(host)
    ? knownAddresses.length === 0
    : draft.hasNoHostName === true || normalizeIpAddress(name) !== undefined

/**
 * Returns the rack of each place, or undefined where it would be a guess about a real host. `nodes` has the host in
 * each place, if there is one.
 */
function assignRacks(
  datacenter: string,
  { places, rackCount }: StatedMembers,
  nodes: readonly (Node | undefined)[],
  sharedRacks: readonly string[],
): Result<readonly StatedPlace['rack'][], StatedConflict> {
  // The racks are named. If there are several, a host that took a counted place may be in any of them, so it gets none.
  if (!rackCount) {
    const hasChoice = unique(places.map(({ rack }) => rack?.value)).length > 1
    return ok(places.map(({ rack, host }, i) => (hasChoice && nodes[i] && !host ? undefined : rack)))
  }

  // The racks are only counted. Those that the files show must not exceed the count, and must be able to reach it.
  const { value: stated, span } = rackCount
  const given = places.map(({ rack }, i) => getRack(nodes[i]) ?? rack?.value)
  const sizes = new Map([...groupBy(given.filter(Boolean), String)].map(([name, { length }]) => [name, length]))
  const unfilled = places.filter((_, i) => given[i] === undefined)
  if (sizes.size > stated || sizes.size + unfilled.length < stated)
    return err({ kind: 'racks', datacenter, stated, found: sizes.size, span })

  // With 6 nodes in 3 racks, nothing shows which real hosts share a rack, so nobody gets one. With one rack, a rack for
  // each node, or a single real host, every choice gives the same result.
  const real = places.filter(({ host }, i) => host ?? nodes[i])
  if (stated > 1 && stated < places.length && real.length > 1 && real.some(place => unfilled.includes(place)))
    return ok(places.map(() => undefined))

  // A counted rack takes the name that a file gives it, and only otherwise a made-up one.
  for (const name of sharedRacks) if (sizes.size < stated && !sizes.has(name)) sizes.set(name, 0)
  const names = generateNames('rack', new Set(sizes.keys()))
  while (sizes.size < stated) sizes.set(names.next().value, 0)

  // Fill the smallest racks first. If r1 has one node and r2 none, the next three nodes go to r2, r1 and r2.
  const rounds = Array.from({ length: Math.ceil(places.length / stated) }, (_, round) =>
    [...sizes].filter(([, size]) => size <= round),
  )
  const queue = rounds.flat().reverse()
  return ok(given.map(name => located(name ?? queue.pop()![0], span)))
}
