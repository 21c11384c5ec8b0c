/**
 * Words in capitals that name the very setting they stand at, such as `SEED_PROVIDER`: a script will replace them, so
 * that they are placeholders. Where a name is due they may be meant.
 */
import { releaseLines } from '../../catalog/releases/release-lines.ts'
import { findProperty, topClass } from '../../catalog/settings-catalogue.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { YamlEntry, YamlMapping, YamlNode } from './yaml-tree.ts'

const capitalWord = /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/
const anywhere = /[\s"'][A-Z][A-Z0-9]*_[A-Z0-9_]+["']?[ \t]*(?:#.*)?$/m
const addressOrClass =
  /(?:_address|_interface)$|^(?:class_name|seeds|endpoint_snitch|partitioner|authenticator|authorizer|role_manager)$/
const numeric = /^(?:int|long|double|Integer|Long|Double|Float)$|(?:Duration|DataStorage|DataRate)Spec/
/** Parts of such words that say nothing of which setting is meant. */
const fillers = `cassandra my your node nodes pod host hosts ip ips addr address addresses class name value list here
  default private public placeholder port size in mb ms`
const filler = new Set(fillers.split(/\s+/))

/** The same mapping where no such word stands. */
export function withCapitalWords(root: YamlMapping, file: SourceFile): YamlMapping {
  return anywhere.test(file.text) ? inMapping(root, []) : root
}

/** `path`: the keys that lead to what is looked at. */
function inMapping(mapping: YamlMapping, path: readonly string[]): YamlMapping {
  return { ...mapping, entries: mapping.entries.map(entry => inEntry(entry, path)) }
}

function inEntry(entry: YamlEntry, above: readonly string[]): YamlEntry {
  const { key, value } = entry
  if (!value) return entry
  const path = [...above, key.text]
  if (value.kind !== 'scalar') return { ...entry, value: inNode(value, path) }
  const isOpen =
    capitalWord.test(value.text) &&
    (addressOrClass.test(key.text) || (above.length === 0 && isNumeric(key.text))) &&
    namesSetting(value.text, path)
  const isOwnKey = above.length === 0 && key.text === 'cluster_name' && value.text.endsWith('CLUSTER_NAME')
  return isOpen || isOwnKey ? { ...entry, value: { ...value, placeholder: true } } : entry
}

function inNode(node: YamlNode, path: readonly string[]): YamlNode {
  if (path.length > 8 || node.kind === 'scalar') return node
  if (node.kind === 'mapping') return inMapping(node, path)
  return { ...node, items: node.items.map(item => item && inNode(item, path)) }
}

/** Every part of the word is one of the setting's name, or says nothing: `LOCAL_QUORUM` is a mistake. */
function namesSetting(word: string, path: readonly string[]): boolean {
  const own = new Set(path.flatMap(key => key.toLowerCase().split('_')))
  return word
    .toLowerCase()
    .split('_')
    .every(part => own.has(part) || filler.has(part))
}

function isNumeric(key: string): boolean {
  return releaseLines.some(line => numeric.test(findProperty(line, topClass, key)?.property.type ?? ''))
}
