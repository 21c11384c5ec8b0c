/** Reads the schedule of Cassandra's built-in repair from cassandra.yaml. */
import { memoize } from '../../cache/memoize.ts'
import { findQuantityType, parseQuantity } from '../../catalog/quantity.ts'
import { readManifestString } from '../../deployments/kubernetes/resource-fields.ts'
import type { Located } from '../../source/span.ts'
import { parseYamlBoolean } from '../../syntax/yaml/snake-yaml.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { Cluster } from '../cluster/cluster.ts'

const intervalType = findQuantityType('DurationSpec.IntSecondsBound')!

/** Lists `min_repair_interval` in milliseconds, for each node and enabled type of repair. NaN stands for unknown. */
export const listAutoRepairIntervals = memoize(({ nodes }: Cluster): readonly Located<number>[] =>
  nodes.flatMap(({ yaml }) => {
    const root = yaml?.root?.kind === 'mapping' ? findYamlEntry(yaml.root, 'auto_repair')?.value : undefined
    const isEnabled = parseYamlBoolean(readManifestString(root, 'enabled')?.value ?? 'false')
    if (isEnabled === false) return []
    return ['full', 'incremental'].flatMap(type => {
      const read = (key: string) =>
        readManifestString(root, 'repair_type_overrides', type, key) ?? readManifestString(root, 'global_settings', key)
      const enabled = read('enabled')
      if (!enabled || parseYamlBoolean(enabled.value) === false) return []
      const { value: text, span } = read('min_repair_interval') ?? { value: '24h', span: enabled.span }
      const isKnown = isEnabled && parseYamlBoolean(enabled.value)
      const interval = parseQuantity(text, intervalType)
      return { value: isKnown && interval.ok ? interval.value.amount : Number.NaN, span }
    })
  }),
)
