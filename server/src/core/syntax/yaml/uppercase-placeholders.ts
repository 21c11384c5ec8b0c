/**
 * Detects uppercase values that repeat the name of their own setting, such as `SEED_PROVIDER`.
 *
 * A script will replace such a value, so it is a placeholder. In a setting that takes an arbitrary name, the value may
 * be intended.
 */

import { findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { YamlEntry, YamlMapping, YamlNode } from './yaml-tree.ts'

const uppercaseWordPattern = /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/
const uppercaseValuePattern = /[\s"'][A-Z][A-Z0-9]*_[A-Z0-9_]+["']?[ \t]*(?:#.*)?$/m
const addressOrClassPattern =
  /(?:_address|_interface)$|^(?:class_name|seeds|endpoint_snitch|partitioner|authenticator|authorizer|role_manager)$/
const numericTypePattern = /^(?:int|long|double|Integer|Long|Double|Float)$|(?:Duration|DataStorage|DataRate)Spec/
/** Parts of such values that do not identify a setting. */
const fillerText = `cassandra my your node nodes pod host hosts ip ips addr address addresses class name value list here
  default private public placeholder port size in mb ms`
const fillerWords = new Set(fillerText.split(/\s+/))

/** Marks the uppercase placeholders in a mapping. Returns the same mapping if the file has no uppercase value. */
export function markUppercasePlaceholders(root: YamlMapping, file: SourceFile): YamlMapping {
  return uppercaseValuePattern.test(file.text) ? markMapping(root, []) : root
}

/** `path` holds the keys that lead to the mapping. */
function markMapping(mapping: YamlMapping, path: readonly string[]): YamlMapping {
  return { ...mapping, entries: mapping.entries.map(entry => markEntry(entry, path)) }
}

function markEntry(entry: YamlEntry, parentPath: readonly string[]): YamlEntry {
  const { key, value } = entry
  if (!value) return entry
  const path = [...parentPath, key.text]
  if (value.kind !== 'scalar') return { ...entry, value: markNode(value, path) }
  const isPlaceholder =
    uppercaseWordPattern.test(value.text) &&
    (addressOrClassPattern.test(key.text) || (parentPath.length === 0 && isNumericSetting(key.text))) &&
    matchesSettingName(value.text, path)
  const isClusterNamePlaceholder =
    parentPath.length === 0 && key.text === 'cluster_name' && value.text.endsWith('CLUSTER_NAME')
  return isPlaceholder || isClusterNamePlaceholder ? { ...entry, value: { ...value, placeholder: true } } : entry
}

function markNode(node: YamlNode, path: readonly string[]): YamlNode {
  if (path.length > 8 || node.kind === 'scalar') return node
  if (node.kind === 'mapping') return markMapping(node, path)
  return { ...node, items: node.items.map(item => item && markNode(item, path)) }
}

/**
 * Returns whether every part of a word is either part of the setting's name or a filler word. For example,
 * `LOCAL_QUORUM` is a mistake, not a placeholder.
 */
function matchesSettingName(word: string, path: readonly string[]): boolean {
  const nameParts = new Set(path.flatMap(key => key.toLowerCase().split('_')))
  return word
    .toLowerCase()
    .split('_')
    .every(part => nameParts.has(part) || fillerWords.has(part))
}

function isNumericSetting(key: string): boolean {
  return allVersionSeries.some(series =>
    numericTypePattern.test(findConfigClassProperty(series, rootConfigClass, key)?.property.type ?? ''),
  )
}
