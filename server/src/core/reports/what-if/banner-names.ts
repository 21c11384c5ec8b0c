/** Names for the headline of the panel, which has one line. Each function lists its forms, the most telling first. */

import type { FailureUnit } from '../../analysis/network/reachability.ts'
import { unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatList, pluralize } from '../../format/text-format.ts'
import { type Cluster, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { failureTargetNouns, getTargetKind } from '../../simulation/scenario/failure-targets.ts'
import { assumedKeyspaceName } from '../../simulation/scenario/scenario.ts'
import { formatUnitName, toFailureUnit, toShownUnit } from '../../simulation/wording/unit-names.ts'

const maxHeadlineLength = 65

/** Returns the first headline that fits its line, or else the shortest. */
export function chooseHeadline(candidates: readonly string[]): string {
  const fitting = candidates.find(({ length }) => length <= maxHeadlineLength)
  return fitting ?? candidates.reduce((a, b) => (b.length < a.length ? b : a))
}

/** Lists forms such as `carts and shop` and `2 keyspaces`. */
export function listKeyspaceForms(requests: readonly { readonly keyspace: string }[]): readonly string[] {
  const names = unique(requests.map(({ keyspace }) => keyspace))
  const shown = names.map(name => (name === assumedKeyspaceName ? 'your keyspace' : name))
  return listForms(shown, 'keyspace')
}

/** Lists forms such as `east and west` and `2 datacenters`. */
export const listDatacenterForms = (names: readonly string[]): readonly string[] =>
  listForms(unique(names), 'datacenter')

const listForms = (names: readonly string[], noun: string): readonly string[] => [
  ...(names.length <= 3 ? [formatList(names)] : []),
  names.length === 1 ? `a ${noun}` : pluralize(names.length, noun),
]

export function toTargetUnit(target: string): FailureUnit {
  const kind = getTargetKind(target)
  return toFailureUnit(failureTargetNouns[kind], target.slice(kind.length + 1))
}

/** The reader knows the datacenter of a rack if there is only one, or if the headline ends with it as `place`. */
export function nameUnit(cluster: Cluster, unit: FailureUnit, place?: string): string {
  switch (unit.kind) {
    case 'node':
      return formatUnitName(toShownUnit(cluster, unit))
    case 'datacenter':
      return unit.name === unnamedDatacenter || unit.name === unknownDatacenter ? 'the datacenter' : unit.name
    case 'rack': {
      const name = unit.rack.toLowerCase().startsWith('rack') ? unit.rack : `rack ${unit.rack}`
      return cluster.datacenters.length === 1 || unit.datacenter === place ? name : `${name} of ${unit.datacenter}`
    }
    case 'link':
      return unit.between.length === 1 ? `every link of ${unit.between[0]}` : `link ${formatUnitName(unit)}`
    default:
      return `${unit.kind} ${formatUnitName(unit)}`
  }
}

/** Lists forms such as `With db1 and db2 down` and `With 2 nodes down`. `also` is for units that add to others. */
export function listSituationForms(
  cluster: Cluster,
  units: readonly FailureUnit[],
  place?: string,
  also = false,
): readonly string[] {
  const byKind = [...groupBy(units, ({ kind }) => kind)].map(([kind, group]) => ({
    isCut: kind === 'link' || kind === 'tunnel',
    names: group.map(unit => nameUnit(cluster, unit, place)),
    // One unit stands for all links of a datacenter.
    count: group.some(unit => 'between' in unit && unit.between.length === 1) ? 'links' : pluralize(group.length, kind),
  }))
  const describe = (list: (entry: (typeof byKind)[number]) => readonly string[]): string => {
    const parts = [false, true].flatMap(isCut => {
      const names = byKind.filter(entry => entry.isCut === isCut).flatMap(list)
      return names.length > 0
        ? `${formatList(names, names.length)} ${also ? 'also ' : ''}${isCut ? 'cut' : 'down'}`
        : []
    })
    return `With ${parts.join(' and ')}`
  }

  return [
    ...(units.length <= 3 ? [describe(({ names }) => names)] : []),
    describe(({ names, count }) => (names.length > 1 ? [count] : names)),
    describe(({ count }) => [count]),
    ...(byKind.length > 1 ? [`With ${units.length} ${also ? 'more ' : ''}failures`] : []),
  ]
}
