/** The values in which the cluster of a trial differs from the files. The panel marks their controls. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import { measureSite } from '../cluster-map.ts'
import { getKeyspaceSettings, type KeyspaceSettings } from './keyspace-settings.ts'
import type { TrialControl } from './what-if-question.ts'

export const listTrialMarks = memoizeWithKey(
  (original: Scenario, tried: Scenario): readonly TrialControl[] => [
    ...tried.cluster.datacenters.flatMap(({ name }) => compareSizes(original.cluster, tried.cluster, name)),
    ...tried.cluster.keyspaces.flatMap(({ name }) =>
      compareSettings(getKeyspaceSettings(original, name), getKeyspaceSettings(tried, name)).map(control => ({
        ...control,
        keyspace: name,
      })),
    ),
  ],
  (original, tried) => [tried, original],
)

function compareSizes(original: Cluster, tried: Cluster, datacenter: string): readonly TrialControl[] {
  const [before, after] = [measureSite(original, datacenter), measureSite(tried, datacenter)]
  // Assumed nodes follow the RF, and nobody has set their number.
  if (!after || after.source === 'assumed') return []

  const isNew = before?.source === 'assumed'
  return (['nodes', 'racks'] as const)
    .filter(value => after[value] !== undefined && (isNew || after[value] !== before?.[value]))
    .map(value => ({ value, datacenter }))
}

function compareSettings(
  before: KeyspaceSettings | undefined,
  after: KeyspaceSettings | undefined,
): readonly TrialControl[] {
  if (!after) return []

  // An RF for each datacenter is listed under an empty name, until the trial names the datacenter.
  const [old, now] = [new Map(before?.factors), new Map(after.factors)]
  const sites = unique([...now.keys(), ...(after.isPerDatacenter && before?.isPerDatacenter ? old.keys() : [])])
  const factors = sites.filter(name => (now.get(name) ?? 0) !== (old.get(name) ?? old.get('') ?? 0))

  const levels = after.levels.filter(({ kind, used, isAssumed }) => {
    const other = before?.levels.find(level => level.kind === kind)
    return other && (other.isAssumed !== isAssumed || other.used.toSorted().join() !== used.toSorted().join())
  })
  return [
    ...factors.map((datacenter): TrialControl => ({ value: 'rf', datacenter })),
    ...levels.map(({ kind }) => ({ value: kind })),
  ]
}
