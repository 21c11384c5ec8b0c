/** Compares two YAML texts key by key, so that an edit can be shown as `key: old → new`. */

import { unique } from '../../collections/lists.ts'
import { hasHiddenValue } from '../../model/node/hidden-values.ts'
import { mayShow } from '../../model/node/may-show.ts'
import type { Node } from '../../model/node/node.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { getSpanText } from '../../source/span.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'
import { maskYamlTemplate } from '../../syntax/yaml/yaml-template.ts'
import type { YamlMapping, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { EditChange } from './edit-description.ts'
import { isPlaceholder, pointToValue } from './line-changes.ts'

export interface YamlValue {
  /** The path to the value. A number is an index in a list. */
  readonly keys: readonly (string | number)[]
  /** Without quotes. A list of scalars is one value. */
  readonly text: string
  readonly span: Span
}

export interface YamlChange {
  /** The dotted path, or `seeds` for the seed list. */
  readonly name: string
  readonly from: YamlValue | undefined
  readonly to: YamlValue | undefined
}

/** Deeper than any setting. The limit also ends a cycle of aliases. */
const maxDepth = 6

/** Lists the scalar values of a YAML file by name. */
export function listYamlValues(file: SourceFile): ReadonlyMap<string, YamlValue> {
  const values = new Map<string, YamlValue>()
  const add = (value: YamlValue) => values.set(formatName(value.keys), value)
  const visitEntries = ({ entries }: YamlMapping, keys: YamlValue['keys']): void => {
    // A mapping with only `class_name` means the same as the class name by itself.
    const isClassName = entries.length === 1 && entries[0]!.key.text === 'class_name'
    for (const { key, value } of entries) visit(value, isClassName ? keys : [...keys, key.text])
  }
  const visit = (node: YamlNode | undefined, keys: YamlValue['keys']): void => {
    if (!node || keys.length > maxDepth) return
    if (node.kind === 'scalar') add({ keys, text: node.text, span: node.span })
    else if (node.kind === 'mapping') visitEntries(node, keys)
    else if (node.items.every(item => item?.kind === 'scalar'))
      add({ keys, text: `[${node.items.map(item => getSpanText(item.span)).join(', ')}]`, span: node.span })
    else for (const [index, item] of node.items.entries()) visit(item, [...keys, index])
  }
  visit(parseYamlDocument(file, maskYamlTemplate(file)).root, [])
  return values
}

function formatName(keys: YamlValue['keys']): string {
  if (keys[0] === 'seed_provider' && keys.at(-1) === 'seeds') return 'seeds'
  return keys.map((key, index) => (typeof key === 'number' ? `[${key}]` : `${index > 0 ? '.' : ''}${key}`)).join('')
}

export function listYamlChanges(before: SourceFile, text: string): readonly YamlChange[] {
  const [oldValues, newValues] = [listYamlValues(before), listYamlValues({ path: before.path, text })]
  return unique([...newValues.keys(), ...oldValues.keys()])
    .map(name => ({ name, from: oldValues.get(name), to: newValues.get(name) }))
    .filter(({ from, to }) => from?.text !== to?.text)
}

/** Describes a change without its secrets. `label` replaces the name of the key. `nodes` may have the value. */
export function describeYamlChange(
  { name, from, to }: YamlChange,
  nodes: readonly Node[] = [],
  label = name,
): Extract<EditChange, { kind: 'value' }> {
  const formatValue = ({ text, span }: YamlValue): string | undefined => {
    if (isPlaceholder(text)) return text
    const line = text.trim().replace(/\s+/g, ' ')
    return mayShow({ place: 'field', key: name, text: line, span }) && !hasHiddenValue(span) ? line || '""' : undefined
  }
  const oldValue = from && `${formatValue(from) ?? '••••'}${isDeploymentDefault(from.span) ? ' (default)' : ''}`
  return { kind: 'value', key: label, from: oldValue, to: to && (formatValue(to) ?? pointToValue(to.text, nodes)) }
}
