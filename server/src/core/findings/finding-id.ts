/** Words the id of a finding: its rule and the names of the entities at fault. */

import { memoize } from '../cache/memoize.ts'
import { type EntityResolver, generalizeEntityNames } from './entity-names.ts'
import type { RawFinding } from './finding.ts'
import type { FindingGroup } from './phases/group-by-cause.ts'

export function formatId({ occurrences, sharedEntity }: FindingGroup, resolver: EntityResolver): string {
  const sharedName = sharedEntity && resolver.getName(sharedEntity)
  return `${occurrences[0].rule} ${sharedName ?? joinNames(listCommonNames(occurrences, resolver))}`.trimEnd()
}

/** Memoized, because a finding on a cluster may have thousands of nodes, and its id is recomputed after every edit. */
const joinNames = memoize((names: readonly string[]) => names.join(' '))

/** Returns one generalized name for the first entity of all occurrences, one for the second, and so on. */
function listCommonNames(occurrences: readonly RawFinding[], resolver: EntityResolver): readonly string[] {
  const lists = occurrences.map(({ entities }) => resolver.listNames(entities))
  if (lists.length === 1) return lists[0]!
  const minLength = Math.min(...lists.map(({ length }) => length))
  return Array.from({ length: minLength }, (_, index) => generalizeEntityNames(lists.map(list => list[index]!)))
}
