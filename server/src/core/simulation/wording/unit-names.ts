/** Names of failure units, for people and for `simulate --lose`. */

import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../../analysis/network/reachability.ts'
import { getShownName } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'

export function formatUnitName(unit: FailureUnit): string {
  if (unit.kind === 'rack') return `${unit.datacenter}/${unit.rack}`
  return 'between' in unit ? unit.between.join('/') : unit.name
}

/** Returns the unit under the name that people read. */
export function toShownUnit({ nodes }: Cluster, unit: FailureUnit): FailureUnit {
  const node = unit.kind === 'node' && nodes.find(({ name }) => name === unit.name)
  return node ? { kind: 'node', name: getShownName(node) } : unit
}

export const describeFailureUnit = (unit: FailureUnit): string => `${unit.kind} ${formatUnitName(unit)}`

export const formatFailureTarget = (unit: FailureUnit): string =>
  `${unit.kind === 'datacenter' ? 'dc' : unit.kind}:${formatUnitName(unit)}`

/** The inverse of `formatUnitName`. */
export function toFailureUnit(unit: FailureKind, name: string): FailureUnit {
  const slash = name.indexOf('/')
  if (unit === 'rack') return { kind: 'rack', datacenter: name.slice(0, slash), rack: name.slice(slash + 1) }
  if (unit === 'link' && slash < 0) return { kind: unit, between: [name] }
  if (unit === 'tunnel' || unit === 'link')
    return { kind: unit, between: [name.slice(0, slash), name.slice(slash + 1)] }
  return { kind: unit, name }
}
