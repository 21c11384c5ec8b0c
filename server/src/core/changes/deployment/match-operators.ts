/**
 * Matches the datacenters of operator resources between two revisions. They are matched apart from their nodes, because
 * a new cluster, datacenter or rack name gives every pod another name.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { OperatorFacts } from '../../deployments/runtime-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { type BeforeAfter, type MatchResult, matchByKeys } from '../match-by-keys.ts'

export interface ManagedDatacenter extends OperatorFacts {
  readonly nodes: readonly [Node, ...Node[]]
}

export const isOperatorManaged = ({ deployed }: Node): boolean => deployed?.operator !== undefined

/** `files` are those of the new revision. */
export function matchOperatorDatacenters(
  nodes: BeforeAfter<readonly Node[]>,
  files: ReadonlyMap<string, ParsedFile>,
): MatchResult<ManagedDatacenter> {
  const identify = ({ kind, name, objectName }: ManagedDatacenter) => `${kind} ${name.value} ${objectName.value}`
  const newDatacenters = listDatacenters(nodes.after)
  const { pairs, added, removed } = matchByKeys(listDatacenters(nodes.before), newDatacenters, [
    datacenter => `${identify(datacenter)} ${datacenter.nodes[0].deployment?.scope}`,
    datacenter => `${identify(datacenter)} ${getPath(datacenter)} ${datacenter.namespace?.value}`,
    datacenter => `${identify(datacenter)} ${datacenter.namespace?.value}`,
    identify,
    // The resource has a new name.
    datacenter => `${datacenter.objectName.value} ${getPath(datacenter)}`,
    datacenter => (datacenter.kind === 'CassandraDatacenter' ? getPath(datacenter) : undefined),
    // The file has a new name too, or K8ssandra takes over a CassandraDatacenter.
    ({ objectName, namespace }) => `${objectName.value} ${namespace?.value}`,
  ])
  const ambiguous = new Set(added.map(identify))
  const isUnreadable = (datacenter: ManagedDatacenter) =>
    !newDatacenters.some(other => getPath(other) === getPath(datacenter)) &&
    [datacenter.kind, datacenter.name.value].every(word => files.get(getPath(datacenter))?.file.text.includes(word))
  const deleted = removed.filter(datacenter => !ambiguous.has(identify(datacenter)) && !isUnreadable(datacenter))
  return { pairs, added, removed: deleted }
}

const getPath = ({ name }: ManagedDatacenter) => getOriginPath(name.span)

function listDatacenters(nodes: readonly Node[]): readonly ManagedDatacenter[] {
  return [...groupBy(nodes.filter(isOperatorManaged), ({ deployed }) => deployed!.operator!)].map(
    ([facts, members]) => ({
      ...facts,
      nodes: members as [Node, ...Node[]],
    }),
  )
}
