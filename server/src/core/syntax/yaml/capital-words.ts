/**
 * Words in capitals that name the very setting they stand at, such as `SEED_PROVIDER`: a script will replace them, so
 * that they are placeholders. Where a name is due they may be meant.
 */
import { allVersionSeries } from '../../catalog/releases/release-lines.ts'
import { findConfigProperty, rootConfigClass } from '../../catalog/settings-catalogue.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { YamlEntry, YamlMapping, YamlNode } from './yaml-tree.ts'

const uppercaseWordPattern = /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/
const uppercaseValuePattern = /[\s"'][A-Z][A-Z0-9]*_[A-Z0-9_]+["']?[ \t]*(?:#.*)?$/m
const addressOrClassPattern =
  /(?:_address|_interface)$|^(?:class_name|seeds|endpoint_snitch|partitioner|authenticator|authorizer|role_manager)$/
const numericTypePattern = /^(?:int|long|double|Integer|Long|Double|Float)$|(?:Duration|DataStorage|DataRate)Spec/
/** Parts of such words that say nothing of which setting is meant. */
const fillerText = `cassandra my your node nodes pod host hosts ip ips addr address addresses class name value list here
  default private public placeholder port size in mb ms`
const fillerWords = new Set(fillerText.split(/\s+/))

/** The same mapping where no such word stands. */
export function markUppercasePlaceholders(root: YamlMapping, file: SourceFile): YamlMapping {
  return uppercaseValuePattern.test(file.text) ? markMapping(root, []) : root
}

/** `path`: the keys that lead to what is looked at. */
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

/** Every part of the word is one of the setting's name, or says nothing: `LOCAL_QUORUM` is a mistake. */
function matchesSettingName(word: string, path: readonly string[]): boolean {
  const nameParts = new Set(path.flatMap(key => key.toLowerCase().split('_')))
  return word
    .toLowerCase()
    .split('_')
    .every(part => nameParts.has(part) || fillerWords.has(part))
}

function isNumericSetting(key: string): boolean {
  return allVersionSeries.some(series =>
    numericTypePattern.test(findConfigProperty(series, rootConfigClass, key)?.property.type ?? ''),
  )
}
