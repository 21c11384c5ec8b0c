/** Orders the values of a setting: those of other nodes, then the usual ones, and harmful ones last. */

import { findClassSettingSpec } from '../../catalog/bundled-classes.ts'
import { groupBy } from '../../collections/group-by.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Node } from '../../model/node/node.ts'
import { getSpanText } from '../../source/span.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { CompletionItem } from '../editor-types.ts'
import { perNodeSettingPattern } from './node-values.ts'
import { isSecretSetting } from './setting-messages.ts'

export type Suggestion = Omit<CompletionItem, 'replace'>

const usualClasses: ReadonlySet<string> = new Set([
  'Murmur3Partitioner',
  'GossipingPropertyFileSnitch',
  'RackDCFileLocationProvider',
  'NetworkTopologyProximity',
  'PasswordAuthenticator',
  'CassandraAuthorizer',
  'LZ4Compressor',
  'BinAuditLogger',
])

const hotSpots = 'Avoid: overloads some nodes, and cannot be changed later'
const oneRack = 'Avoid: puts every node in one datacenter and rack'
/** The worst class of each setting comes first. */
const harmfulClasses: ReadonlyMap<string, string> = new Map([
  ['ByteOrderedPartitioner', hotSpots],
  ['OrderPreservingPartitioner', hotSpots],
  ['RandomPartitioner', 'Only for old clusters: slower, and cannot be changed later'],
  ['SimpleSnitch', oneRack],
  ['SimpleLocationProvider', oneRack],
  ['RackInferringSnitch', 'Avoid: derives the datacenter and rack from the IP address'],
  ['PropertyFileSnitch', 'Avoid: every node needs the same list of all nodes'],
  ['AllowAllAuthenticator', 'Avoid: anyone can connect without a password'],
  ['AllowAllAuthorizer', 'Avoid: every role may do everything'],
])

const getSimpleName = (name: string): string => name.slice(name.lastIndexOf('.') + 1)

export function suggestClass(label: string): Suggestion {
  const name = getSimpleName(label)
  const harm = harmfulClasses.get(name)
  const item = { label, kind: 'value', insertText: label } as const
  if (usualClasses.has(name)) return { ...item, rank: 0, detail: 'usual in production' }
  if (harm === undefined) return { ...item, rank: 1, detail: 'class' }
  // A long class name leaves little room for the detail.
  return { ...item, rank: 2 + [...harmfulClasses.keys()].reverse().indexOf(name), detail: harm, documentation: harm }
}

const findValue = (node: YamlNode | undefined, key: string): YamlNode | undefined =>
  node?.kind === 'mapping' ? findYamlEntry(node, key)?.value : undefined

/** Puts the values that other nodes have for a setting before the given suggestions, the most common first. */
export function preferValuesOfNodes(
  suggestions: readonly Suggestion[],
  otherNodes: readonly Node[],
  keys: readonly string[],
): readonly Suggestion[] {
  if (keys.some(isSecretSetting) || perNodeSettingPattern.test(keys[0]!)) return suggestions
  const spec = findClassSettingSpec(keys[0]!)
  const values = otherNodes.flatMap(({ yaml }) => {
    const value = yaml?.template ? undefined : keys.reduce<YamlNode | undefined>(findValue, yaml?.root)
    if (value?.kind !== 'scalar' || value.text === '') return []
    const known = suggestions.find(
      ({ label }) =>
        label === value.text ||
        (spec && (getSimpleName(label) === value.text || `${spec.package}${label}` === value.text)),
    )
    return known?.label ?? (getSpanText(value.span) === value.text ? value.text : [])
  })
  const used = [...groupBy(values, value => value)].map(([label, { length }]): Suggestion => {
    const detail = `used by ${pluralize(length, 'other node')}`
    return { label, kind: 'value', insertText: label, rank: -length, detail }
  })
  return [...used, ...suggestions.filter(({ label }) => !values.includes(label))]
}
