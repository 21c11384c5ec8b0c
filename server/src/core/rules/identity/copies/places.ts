/** The datacenters, racks and addresses of the hosts, in the form in which they are searched for copied lines. */

import { groupBy } from '../../../collections/group-by.ts'
import { formatIpPrefix, type IpAddress, parseIpAddress, toIpPrefix } from '../../../ip/ip-network.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import type { Node } from '../../../model/node/node.ts'
import { findFactSpan } from '../../../model/node/value-groups.ts'
import { knownValue } from '../../../source/fact.ts'
import { isDeploymentDefault } from '../../../source/rendered-file.ts'
import { type Span, trimSpanEnd } from '../../../source/span.ts'
import type { TextEdit } from '../../../source/text-edit.ts'
import { compareAscending, compareNaturally } from '../../../strings/compare-strings.ts'
import { listCopies } from './find-copies.ts'
import { identifyOrigin } from './host-lines.ts'
import { isNumbered } from './place-names.ts'

export interface StaleLocation {
  /** Undefined for the line of a client. */
  readonly node: Node | undefined
  readonly key: 'dc' | 'rack' | 'local-datacenter' | 'default'
  readonly span: Span
  readonly expected: string
  readonly edits: readonly TextEdit[]
  /** Why it is suspected, as in `its path points`. Without it, the line may be meant, and is never edited. */
  readonly evidence: string | undefined
}

export interface Place {
  readonly node: Node
  /** Undefined for a copy whose own address no file shows. */
  readonly address: IpAddress | undefined
  readonly dc: string
  readonly rack: string
  /** The lines that were written for this host alone. */
  readonly lines: { readonly dc: Span | undefined; readonly rack: Span | undefined }
}

/** Lists the hosts in the order in which they were probably written, or none if the place of one is unknown. */
export function listPlaces(cluster: Cluster): readonly Place[] {
  const { nodes } = cluster
  const isPlaced = ({ location: { source, datacenter, rack } }: Node) =>
    source === 'rackdc' && datacenter.kind === 'known' && rack.kind === 'known'
  if (nodes.length < 3 || !nodes.every(isPlaced)) return []

  const copies = new Map(listCopies(cluster).map(({ node, lines }) => [node, lines]))
  const findAddress = (node: Node): string | undefined => {
    const address = knownValue(node.addresses.effectiveBroadcast)
    const stale = copies.get(node)?.find(({ value }) => value === address)
    return stale ? stale.expected : address
  }

  const [datacenters, racks] = [indexOwnLines(nodes, 'datacenter'), indexOwnLines(nodes, 'rack')]
  return sortPlaces(
    nodes.map(node => ({
      node,
      address: parseIpAddress(findAddress(node) ?? ''),
      dc: knownValue(node.location.datacenter)!,
      rack: knownValue(node.location.rack)!,
      lines: { dc: datacenters.get(node), rack: racks.get(node) },
    })),
  )
}

function indexOwnLines(nodes: readonly Node[], part: 'datacenter' | 'rack'): ReadonlyMap<Node, Span> {
  const lines = nodes.flatMap(node => {
    const span = findFactSpan(node.location[part])
    return span && !isDeploymentDefault(span) ? [[node, span] as const] : []
  })
  const groups = [...groupBy(lines, ([, span]) => identifyOrigin(span)).values()]
  return new Map(groups.filter(({ length }) => length === 1).flat())
}

/** Checks whether the names or the addresses give the hosts an order. */
export const areOrdered = (places: readonly Place[]): boolean =>
  places.every(({ node }) => isNumbered(node)) || places.every(({ address }) => address)

function sortPlaces(places: readonly Place[]): readonly Place[] {
  if (places.every(({ node }) => isNumbered(node)))
    return places.toSorted((a, b) => compareNaturally(a.node.name, b.node.name))
  const getBits = ({ address }: Place): bigint => address?.bits ?? 1n << 128n
  return places.toSorted((a, b) => compareAscending(getBits(a), getBits(b)))
}

const prefixLengths = { site: { 4: 16, 6: 48 }, subnet: { 4: 24, 6: 64 } } as const

export const findBlock = ({ address }: Place, size: keyof typeof prefixLengths): string | undefined =>
  address && formatIpPrefix(toIpPrefix(address, prefixLengths[size][address.family]))

/** A line that other hosts read too was not copied for this one. */
export function suspect(
  place: Place,
  key: 'dc' | 'rack',
  expected: string,
  evidence?: string,
): readonly StaleLocation[] {
  const span = place.lines[key] && trimSpanEnd(place.lines[key])
  return span ? [{ node: place.node, key, span, expected, evidence, edits: [{ span, newText: expected }] }] : []
}
