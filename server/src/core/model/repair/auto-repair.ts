/** Reads the schedule of Cassandra's built-in repair from cassandra.yaml. */

import { memoize } from '../../cache/memoize.ts'
import { type CassandraVersion, isCertainlyBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { findQuantityType, parseQuantity } from '../../catalog/quantity.ts'
import { findFirstPatchWithSetting } from '../../catalog/settings-since-patch.ts'
import { readManifestString } from '../../deployments/kubernetes/resource-fields.ts'
import { isGuessed } from '../../source/basis.ts'
import type { Located, Span } from '../../source/span.ts'
import { parseYamlBoolean } from '../../syntax/yaml/snake-yaml.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { getJvmFacts } from '../node/jvm-facts.ts'
import type { Node } from '../node/node.ts'

const intervalType = findQuantityType('DurationSpec.IntSecondsBound')!

/** Cassandra 5.0 starts the scheduler only with this system property. */
export const autoRepairProperty = 'cassandra.autorepair.enable'

/** Checks for a stated release that is older than the patch release of its series that added auto repair. */
export const lacksAutoRepair = ({ series, patch }: CassandraVersion): boolean =>
  patch !== undefined && patch < (findFirstPatchWithSetting(series, 'auto_repair') ?? 0)

const findAutoRepair = ({ yaml }: Node): YamlNode | undefined =>
  yaml?.root?.kind === 'mapping' ? findYamlEntry(yaml.root, 'auto_repair')?.value : undefined

type SchedulerState = 'runs' | 'unknown' | 'lacks-property' | 'may-lack-property'

/** Decides whether a node starts its scheduler. Returns undefined if cassandra.yaml does not enable it. */
export function findAutoRepairSwitch(node: Node): { readonly state: SchedulerState; readonly span: Span } | undefined {
  const enabled = readManifestString(findAutoRepair(node), 'enabled')
  const isEnabled = parseYamlBoolean(enabled?.value ?? 'false')
  if (!enabled || isEnabled === false) return undefined
  return { state: isEnabled ? judgeAutoRepairProperty(node) : 'unknown', span: enabled.span }
}

/** Decides whether a node has the scheduler, which the table option `auto_repair` needs too. */
export function judgeAutoRepairProperty(node: Node): SchedulerState {
  if (isVersionCertainlySince(node.version, '6.0')) return 'runs'
  const { flags, properties } = getJvmFacts(node)
  const property = properties.get(autoRepairProperty)
  if (property && !property.placeholder && property.value.toLowerCase() === 'true') return 'runs'
  if (flags.some(flag => flag.text.includes(autoRepairProperty) && (flag.placeholder || !flag.unconditional)))
    return 'unknown'
  const showsOptions = node.jvmOptions.length > 0 || (node.deployed?.container && !isGuessed(node.deployed))
  return showsOptions && isCertainlyBefore(node.version, '6.0') ? 'lacks-property' : 'may-lack-property'
}

/** Lists `min_repair_interval` in milliseconds, for each node and enabled type of repair. NaN stands for unknown. */
export const listAutoRepairIntervals = memoize(({ nodes }: Cluster): readonly Located<number>[] =>
  nodes.flatMap(node => {
    const state = findAutoRepairSwitch(node)?.state
    if (state === undefined || state === 'lacks-property') return []
    const root = findAutoRepair(node)
    return ['full', 'incremental'].flatMap(type => {
      const read = (key: string) =>
        readManifestString(root, 'repair_type_overrides', type, key) ?? readManifestString(root, 'global_settings', key)
      const enabled = read('enabled')
      if (!enabled || parseYamlBoolean(enabled.value) === false) return []
      const { value: text, span } = read('min_repair_interval') ?? { value: '24h', span: enabled.span }
      const isKnown = state === 'runs' && parseYamlBoolean(enabled.value)
      const interval = parseQuantity(text, intervalType)
      return { value: isKnown && interval.ok ? interval.value.amount : Number.NaN, span }
    })
  }),
)
