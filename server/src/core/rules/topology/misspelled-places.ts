/** Finds the datacenters and racks that exist only because of a typo. A similar name alone does not show that. */

import { groupBy } from '../../collections/group-by.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import type { Cluster, Datacenter, Rack } from '../../model/cluster/cluster.ts'
import { isDatacenterInUse } from '../../model/cluster/rank-values.ts'
import { findNodeSubnet } from '../../model/node/node-subnet.ts'
import { isTypoOf, splitName } from '../../strings/closest-name.ts'
import { compareAscending } from '../../strings/compare-strings.ts'

type Place = Datacenter | Rack

interface MisspelledPlace {
  readonly place: Place
  readonly intended: Place
}

export function* findMisspelledPlaces(cluster: Cluster): Generator<MisspelledPlace> {
  const { datacenters } = cluster
  const isUsed = (name: string) => isDatacenterInUse(cluster, name)
  for (const typo of findTypos(datacenters, countNodesByStem(datacenters), isUsed))
    if (!isInOtherSubnet(typo)) yield typo
  const countNodes = countNodesByStem(datacenters.flatMap(({ racks }) => racks))
  for (const { racks } of datacenters) yield* findTypos(racks, countNodes, () => false)
}

/** The misspelled name is on one node only, or on few nodes while other files use the intended name. */
function* findTypos(
  places: readonly Place[],
  countNodes: (place: Place) => number,
  isUsed: (name: string) => boolean,
): Generator<MisspelledPlace> {
  for (const place of places) {
    const count = countNodes(place)
    const candidates = places.filter(
      other =>
        countNodes(other) > count &&
        other.nodes.length > 0 &&
        (count === 1 || isUsed(other.name)) &&
        isTypoOf(place.name, other.name),
    )
    // `us-est-1` is as close to `us-east-1` as to `us-west-1`. The smaller one is missing a node.
    const [intended] = candidates.sort(
      (a, b) => a.nodes.length - b.nodes.length || compareAscending<string>(a.name, b.name),
    )
    if (intended && !isUsed(place.name) && !differsInSeparators(place, intended)) yield { place, intended }
  }
}

const differsInSeparators = (a: Place, b: Place): boolean => splitName(a.name).join('') === splitName(b.name).join('')

/** Counts the nodes whose place has the same name apart from its number, so `rack1` and `rack2` speak for `rack3`. */
function countNodesByStem(places: readonly Place[]): (place: Place) => number {
  const getStem = ({ name }: Place) =>
    splitName(name)
      .filter(word => word.length > 1 && !/\d/.test(word))
      .join()
  const stems = [...groupBy(places, getStem).values()].flatMap(group => {
    const count = sumBy(group, ({ nodes }) => nodes.length)
    return group.map(place => [place, count] as const)
  })
  const counts = new Map(stems)
  return place => counts.get(place)!
}

/** A node outside the one /24 of the other datacenter is probably at another site. */
function isInOtherSubnet({ place, intended }: MisspelledPlace): boolean {
  const listSubnets = ({ nodes }: Place) => unique(nodes.map(findNodeSubnet))
  const [subnet, second] = listSubnets(intended)
  return !!subnet && !second && listSubnets(place).every(other => !!other && other !== subnet)
}
