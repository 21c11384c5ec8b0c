/** The values in which the cluster of a trial differs from the files. The panel marks their controls. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { canSimulate } from '../../model/cluster/complete-cluster.ts'
import { buildScenario, type Scenario } from '../../simulation/scenario/scenario.ts'
import { measureDatacenter } from '../map/cluster-map.ts'
import { getKeyspaceSettings, type KeyspaceSettings } from './keyspace-settings.ts'
import type { TrialControl } from './what-if-question.ts'

export const listTrialMarks = memoizeWithKey(compareClusters, (original, tried) => [tried, original])

function compareClusters(original: Cluster, tried: Scenario): readonly TrialControl[] {
  // The files may have neither nodes nor an RF, and then every value is new.
  const files = canSimulate(original) ? buildScenario(original) : undefined
  const { datacenters, keyspaces } = tried.cluster

  const sizes = datacenters.flatMap(({ name }) => compareSizes(files?.cluster ?? original, tried.cluster, name))
  const settings = keyspaces.flatMap(({ name }) => {
    const controls = compareSettings(files && getKeyspaceSettings(files, name), getKeyspaceSettings(tried, name))
    return controls.map(control => ({ ...control, keyspace: name }))
  })
  return [...sizes, ...settings]
}

function compareSizes(original: Cluster, tried: Cluster, datacenter: string): readonly TrialControl[] {
  const [before, after] = [measureDatacenter(original, datacenter), measureDatacenter(tried, datacenter)]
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
  const datacenters = unique([...now.keys(), ...(after.isPerDatacenter && before?.isPerDatacenter ? old.keys() : [])])
  const factors = datacenters.filter(name => (now.get(name) ?? 0) !== (old.get(name) ?? old.get('') ?? 0))

  const levels = after.levels.filter(({ kind, used, isAssumed }) => {
    const other = before?.levels.find(level => level.kind === kind)
    return other && (other.isAssumed !== isAssumed || other.used.toSorted().join() !== used.toSorted().join())
  })
  return [
    ...factors.map((datacenter): TrialControl => ({ value: 'rf', datacenter })),
    ...levels.map(({ kind }) => ({ value: kind })),
  ]
}
