/**
 * Which setting a place of a cassandra.yaml is about: its path of keys, what holds the last of them, and what may stand
 * below it in a release.
 */
import { quantityType } from '../../catalog/quantity.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import {
  classShape,
  type FoundProperty,
  findPath,
  findProperty,
  nameInLine,
  topClass,
} from '../../catalog/settings-catalogue.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { entryOf, type YamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'

export interface ClassBlock {
  readonly kind: 'class'
  readonly className: string
}

/** What keys belong to: a class of options; a map of free keys; the parameters that a named class reads itself. */
export type Block =
  | ClassBlock
  | { readonly kind: 'map'; readonly values: string | undefined }
  | { readonly kind: 'parameters'; readonly of: string | undefined }

export interface KeyInBlock {
  readonly key: string
  /** `class_name` beside the key, when one is written. */
  readonly sibling: string | undefined
}

export interface ResolvedKey {
  /** Names that the release keeps them under, dotted parts apart. */
  readonly names: readonly string[]
  readonly owner: Block
  /** Missing for free keys and parameters. */
  readonly found: FoundProperty | undefined
  /** What stands below the key, when that is a block or a list of blocks. */
  readonly block: Block | undefined
}

const top: Block = { kind: 'class', className: topClass }
const classesWithParameters = new Set(['ParameterizedClass', 'InheritingClass'])

/** A path of keys in a line, from the top; undefined when the line refuses one of them. Lists are passed through. */
export function resolveKeys(line: ReleaseLine, keys: readonly KeyInBlock[]): ResolvedKey | undefined {
  let resolved: ResolvedKey | undefined
  for (const [depth, key] of keys.entries()) {
    resolved = depth === 0 ? resolveAtTop(line, key) : resolved && resolveBelow(line, resolved, key)
    if (!resolved) return undefined
  }
  return resolved
}

/** A key at the top, which may hold the names of nested options with dots. */
function resolveAtTop(line: ReleaseLine, { key, sibling }: KeyInBlock): ResolvedKey | undefined {
  const steps = findPath(line, key)
  const found = steps?.at(-1)
  if (!steps || !found || found.property.readOnly) return undefined
  const owner: ClassBlock = { kind: 'class', className: steps.at(-2)?.type ?? topClass }
  return { names: steps.map(({ name }) => name), owner, found, block: blockOfProperty(line, owner, found, sibling) }
}

function resolveBelow(
  line: ReleaseLine,
  { names, block: owner }: ResolvedKey,
  { key, sibling }: KeyInBlock,
): ResolvedKey | undefined {
  if (!owner) return undefined
  if (owner.kind === 'class') {
    const found = findProperty(line, owner.className, key)
    if (!found || found.property.readOnly) return undefined
    return { names: [...names, found.name], owner, found, block: blockOfProperty(line, owner, found, sibling) }
  }
  const values = owner.kind === 'map' ? owner.values : undefined
  const block = values === undefined ? undefined : blockOf(line, values, undefined)
  return { names: [...names, key], owner, found: undefined, block }
}

function blockOfProperty(
  line: ReleaseLine,
  { className }: ClassBlock,
  { name, type, of }: FoundProperty,
  sibling: string | undefined,
): Block | undefined {
  if (name !== 'parameters' || !classesWithParameters.has(className)) return blockOf(line, type, of)
  return { kind: 'parameters', of: sibling === undefined ? undefined : simpleName(sibling) }
}

/** What keys may stand below a path; the top for the empty path. */
export function blockBelow(line: ReleaseLine, keys: readonly KeyInBlock[]): Block | undefined {
  return keys.length === 0 ? top : resolveKeys(line, keys)?.block
}

function blockOf(line: ReleaseLine, type: string, of: readonly (string | null)[] | undefined): Block | undefined {
  if (quantityType(type)) return undefined
  if (type.endsWith('Map')) return { kind: 'map', values: of?.[1] ?? undefined }
  const className = itemTypeOf(type, of) ?? type
  const shape = classShape(line, className)
  return shape && Object.keys(shape.properties).length > 0 ? { kind: 'class', className } : undefined
}

/** Of a list; undefined for other types, and where the items are not known. */
function itemTypeOf(type: string, of: readonly (string | null)[] | undefined): string | undefined {
  if (type.endsWith('[]')) return type.slice(0, -2)
  return type === 'List' || type === 'Set' ? (of?.[0] ?? undefined) : undefined
}

export function simpleName(className: string): string {
  return className.slice(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1)
}

export interface SettingPlace {
  readonly keys: readonly KeyInBlock[]
  /** The block that the entry stands in. */
  readonly mapping: YamlMapping
  readonly entry: YamlEntry
  /** The cursor is on the key, or on its value. */
  readonly on: 'key' | 'value'
  readonly span: Span
}

/** The innermost entry whose key or scalar value holds the offset; also in lists. */
export function settingAt(yaml: ParsedCassandraYaml, offset: number): SettingPlace | undefined {
  return yaml.root ? inMapping(yaml.root, offset, []) : undefined
}

function holds(span: Span, offset: number): boolean {
  return offset >= span.start && offset <= span.end
}

function inMapping(mapping: YamlMapping, offset: number, above: readonly KeyInBlock[]): SettingPlace | undefined {
  for (const entry of mapping.entries) {
    const isOnKey = holds(entry.key.span, offset)
    if (!isOnKey && !(entry.value && holds(entry.value.span, offset))) continue
    const keys = [...above, { key: entry.key.text, sibling: classNameIn(mapping) }]
    const place = { keys, mapping, entry }
    if (isOnKey) return { ...place, on: 'key', span: entry.key.span }
    const inner = inNode(entry.value!, offset, place)
    if (inner) return inner
  }
  return undefined
}

function inNode(
  node: YamlNode,
  offset: number,
  place: Pick<SettingPlace, 'keys' | 'mapping' | 'entry'>,
): SettingPlace | undefined {
  if (node.kind === 'mapping') return inMapping(node, offset, place.keys)
  if (node.kind === 'scalar') return { ...place, on: 'value', span: node.span }
  for (const item of node.items) {
    const inner = item && holds(item.span, offset) ? inNode(item, offset, place) : undefined
    if (inner) return inner
  }
  return undefined
}

/** `class_name` of a block, when it is written out. */
function classNameIn(mapping: YamlMapping): string | undefined {
  const value = entryOf(mapping, 'class_name')?.value
  return value?.kind === 'scalar' && !value.placeholder ? value.text : undefined
}

/** The path by which a line knows what the file calls by another line's names, when only the first name differs. */
export function keysInLine(line: ReleaseLine, keys: readonly KeyInBlock[]): readonly KeyInBlock[] | undefined {
  const [first, ...rest] = keys
  if (!first) return undefined
  if (resolveKeys(line, keys)) return keys
  const name = nameInLine(line, first.key)
  const renamed = name === undefined ? undefined : [{ ...first, key: name }, ...rest]
  return renamed && resolveKeys(line, renamed) ? renamed : undefined
}
