/**
 * Key paths in cassandra.yaml. Finds the path of the setting at an offset, and resolves a path in a version series to
 * the block that owns its last key and the block that can be nested under that key.
 */
import { findQuantityType } from '../../catalog/quantity.ts'
import {
  findClassSchema,
  findConfigClassProperty,
  findSettingNameInSeries,
  findSettingSchemaPath,
  type ResolvedSettingSchema,
  rootConfigClass,
} from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { findYamlEntry, type YamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'

export interface ClassBlockSchema {
  readonly kind: 'class'
  readonly className: string
}

/**
 * The schema of a YAML mapping: a class of options, a map with free-form keys, or the parameters that a named class
 * reads itself.
 */
export type SettingBlockSchema =
  | ClassBlockSchema
  | { readonly kind: 'map'; readonly valueType: string | undefined }
  | { readonly kind: 'parameters'; readonly ownerClass: string | undefined }

export interface SettingKeyPathSegment {
  readonly key: string
  /** The value of the sibling `class_name` key, if there is one. */
  readonly siblingClassName: string | undefined
}

export interface ResolvedSettingPath {
  /** The names that the version uses for the keys, with dotted keys split into their parts. */
  readonly names: readonly string[]
  readonly owner: SettingBlockSchema
  /** Undefined for free-form keys and parameters. */
  readonly definition: ResolvedSettingSchema | undefined
  /** The schema under the key, if its value is a block or a list of blocks. */
  readonly block: SettingBlockSchema | undefined
}

const topLevelBlock: SettingBlockSchema = { kind: 'class', className: rootConfigClass }
const classesWithParameters = new Set(['ParameterizedClass', 'InheritingClass'])

/**
 * Resolves a key path from the top level, passing through lists. Returns undefined if the version series rejects one of
 * the keys.
 */
export function resolveSettingKeyPath(
  series: VersionSeries,
  keys: readonly SettingKeyPathSegment[],
): ResolvedSettingPath | undefined {
  let resolved: ResolvedSettingPath | undefined
  for (const [depth, key] of keys.entries()) {
    resolved = depth === 0 ? resolveTopLevelKey(series, key) : resolved && resolveNestedKey(series, resolved, key)
    if (!resolved) return undefined
  }
  return resolved
}

/** Resolves a top-level key, which may name a nested option with dots. */
function resolveTopLevelKey(
  series: VersionSeries,
  { key, siblingClassName }: SettingKeyPathSegment,
): ResolvedSettingPath | undefined {
  const steps = findSettingSchemaPath(series, key)
  const definition = steps?.at(-1)
  if (!steps || !definition || definition.property.readOnly) return undefined
  const owner: ClassBlockSchema = { kind: 'class', className: steps.at(-2)?.type ?? rootConfigClass }
  return {
    names: steps.map(({ name }) => name),
    owner,
    definition,
    block: findPropertyBlock(series, owner, definition, siblingClassName),
  }
}

function resolveNestedKey(
  series: VersionSeries,
  { names, block: owner }: ResolvedSettingPath,
  { key, siblingClassName }: SettingKeyPathSegment,
): ResolvedSettingPath | undefined {
  if (!owner) return undefined
  if (owner.kind === 'class') {
    const definition = findConfigClassProperty(series, owner.className, key)
    if (!definition || definition.property.readOnly) return undefined
    return {
      names: [...names, definition.name],
      owner,
      definition,
      block: findPropertyBlock(series, owner, definition, siblingClassName),
    }
  }
  const valueType = owner.kind === 'map' ? owner.valueType : undefined
  const block = valueType === undefined ? undefined : findTypeBlock(series, valueType, undefined)
  return { names: [...names, key], owner, definition: undefined, block }
}

function findPropertyBlock(
  series: VersionSeries,
  { className }: ClassBlockSchema,
  { name, type, of }: ResolvedSettingSchema,
  siblingClassName: string | undefined,
): SettingBlockSchema | undefined {
  if (name !== 'parameters' || !classesWithParameters.has(className)) return findTypeBlock(series, type, of)
  return {
    kind: 'parameters',
    ownerClass: siblingClassName === undefined ? undefined : getSimpleClassName(siblingClassName),
  }
}

/** Finds the schema of the block under a key path. The empty path gives the top level. */
export function findSettingBlockSchema(
  series: VersionSeries,
  keys: readonly SettingKeyPathSegment[],
): SettingBlockSchema | undefined {
  return keys.length === 0 ? topLevelBlock : resolveSettingKeyPath(series, keys)?.block
}

function findTypeBlock(
  series: VersionSeries,
  type: string,
  typeArguments: readonly (string | null)[] | undefined,
): SettingBlockSchema | undefined {
  if (findQuantityType(type)) return undefined
  if (type.endsWith('Map')) return { kind: 'map', valueType: typeArguments?.[1] ?? undefined }
  const className = getItemType(type, typeArguments) ?? type
  const shape = findClassSchema(series, className)
  return shape && Object.keys(shape.properties).length > 0 ? { kind: 'class', className } : undefined
}

/** Returns the item type of a list, or undefined for other types and for an unknown item type. */
function getItemType(type: string, typeArguments: readonly (string | null)[] | undefined): string | undefined {
  if (type.endsWith('[]')) return type.slice(0, -2)
  return type === 'List' || type === 'Set' ? (typeArguments?.[0] ?? undefined) : undefined
}

export function getSimpleClassName(className: string): string {
  return className.slice(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1)
}

export interface SettingAtCursor {
  readonly keys: readonly SettingKeyPathSegment[]
  /** The mapping that contains the entry. */
  readonly mapping: YamlMapping
  readonly entry: YamlEntry
  /** Whether the offset is on the key or on its value. */
  readonly part: 'key' | 'value'
  readonly span: Span
}

/** Finds the innermost entry whose key or scalar value contains the offset, including entries in lists. */
export function findSettingAtOffset(yaml: ParsedCassandraYaml, offset: number): SettingAtCursor | undefined {
  return yaml.root ? findInMapping(yaml.root, offset, []) : undefined
}

function touchesOffset(span: Span, offset: number): boolean {
  return offset >= span.start && offset <= span.end
}

function findInMapping(
  mapping: YamlMapping,
  offset: number,
  parentKeys: readonly SettingKeyPathSegment[],
): SettingAtCursor | undefined {
  for (const entry of mapping.entries) {
    const isOnKey = touchesOffset(entry.key.span, offset)
    if (!isOnKey && !(entry.value && touchesOffset(entry.value.span, offset))) continue
    const keys = [...parentKeys, { key: entry.key.text, siblingClassName: findClassName(mapping) }]
    const match = { keys, mapping, entry }
    if (isOnKey) return { ...match, part: 'key', span: entry.key.span }
    const inner = findInNode(entry.value!, offset, match)
    if (inner) return inner
  }
  return undefined
}

function findInNode(
  node: YamlNode,
  offset: number,
  match: Pick<SettingAtCursor, 'keys' | 'mapping' | 'entry'>,
): SettingAtCursor | undefined {
  if (node.kind === 'mapping') return findInMapping(node, offset, match.keys)
  if (node.kind === 'scalar') return { ...match, part: 'value', span: node.span }
  for (const item of node.items) {
    const inner = item && touchesOffset(item.span, offset) ? findInNode(item, offset, match) : undefined
    if (inner) return inner
  }
  return undefined
}

/** Returns the `class_name` of a mapping, if it is a literal value. */
function findClassName(mapping: YamlMapping): string | undefined {
  const value = findYamlEntry(mapping, 'class_name')?.value
  return value?.kind === 'scalar' && !value.placeholder ? value.text : undefined
}

/**
 * Translates a key path that uses another version's names to the names of a version series. Only the first key may
 * differ.
 */
export function translateSettingKeyPath(
  series: VersionSeries,
  keys: readonly SettingKeyPathSegment[],
): readonly SettingKeyPathSegment[] | undefined {
  const [first, ...rest] = keys
  if (!first) return undefined
  if (resolveSettingKeyPath(series, keys)) return keys
  const name = findSettingNameInSeries(series, first.key)
  const renamed = name === undefined ? undefined : [{ ...first, key: name }, ...rest]
  return renamed && resolveSettingKeyPath(series, renamed) ? renamed : undefined
}
