/**
 * Which setting a place of a cassandra.yaml is about: its path of keys, what holds the last of them, and what may stand
 * below it in a release.
 */
import { findQuantityType } from '../../catalog/quantity.ts'
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import {
  findClassSchema,
  findConfigProperty,
  findPropertyPath,
  findSettingNameInSeries,
  type ResolvedProperty,
  rootConfigClass,
} from '../../catalog/settings-catalogue.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { findYamlEntry, type YamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'

export interface ClassBlockSchema {
  readonly kind: 'class'
  readonly className: string
}

/** What keys belong to: a class of options; a map of free keys; the parameters that a named class reads itself. */
export type BlockSchema =
  | ClassBlockSchema
  | { readonly kind: 'map'; readonly valueType: string | undefined }
  | { readonly kind: 'parameters'; readonly ownerClass: string | undefined }

export interface KeyPathSegment {
  readonly key: string
  /** `class_name` beside the key, when one is written. */
  readonly siblingClassName: string | undefined
}

export interface ResolvedKey {
  /** Names that the release keeps them under, dotted parts apart. */
  readonly names: readonly string[]
  readonly owner: BlockSchema
  /** Missing for free keys and parameters. */
  readonly definition: ResolvedProperty | undefined
  /** What stands below the key, when that is a block or a list of blocks. */
  readonly block: BlockSchema | undefined
}

const topLevelBlock: BlockSchema = { kind: 'class', className: rootConfigClass }
const classesWithParameters = new Set(['ParameterizedClass', 'InheritingClass'])

/** A path of keys in a line, from the top; undefined when the line refuses one of them. Lists are passed through. */
export function resolveKeyPath(series: VersionSeries, keys: readonly KeyPathSegment[]): ResolvedKey | undefined {
  let resolved: ResolvedKey | undefined
  for (const [depth, key] of keys.entries()) {
    resolved = depth === 0 ? resolveTopLevelKey(series, key) : resolved && resolveNestedKey(series, resolved, key)
    if (!resolved) return undefined
  }
  return resolved
}

/** A key at the top, which may hold the names of nested options with dots. */
function resolveTopLevelKey(series: VersionSeries, { key, siblingClassName }: KeyPathSegment): ResolvedKey | undefined {
  const steps = findPropertyPath(series, key)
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
  { names, block: owner }: ResolvedKey,
  { key, siblingClassName }: KeyPathSegment,
): ResolvedKey | undefined {
  if (!owner) return undefined
  if (owner.kind === 'class') {
    const definition = findConfigProperty(series, owner.className, key)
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
  { name, type, of }: ResolvedProperty,
  siblingClassName: string | undefined,
): BlockSchema | undefined {
  if (name !== 'parameters' || !classesWithParameters.has(className)) return findTypeBlock(series, type, of)
  return {
    kind: 'parameters',
    ownerClass: siblingClassName === undefined ? undefined : getSimpleClassName(siblingClassName),
  }
}

/** What keys may stand below a path; the top for the empty path. */
export function findBlockSchema(series: VersionSeries, keys: readonly KeyPathSegment[]): BlockSchema | undefined {
  return keys.length === 0 ? topLevelBlock : resolveKeyPath(series, keys)?.block
}

function findTypeBlock(
  series: VersionSeries,
  type: string,
  typeArguments: readonly (string | null)[] | undefined,
): BlockSchema | undefined {
  if (findQuantityType(type)) return undefined
  if (type.endsWith('Map')) return { kind: 'map', valueType: typeArguments?.[1] ?? undefined }
  const className = getItemType(type, typeArguments) ?? type
  const shape = findClassSchema(series, className)
  return shape && Object.keys(shape.properties).length > 0 ? { kind: 'class', className } : undefined
}

/** Of a list; undefined for other types, and where the items are not known. */
function getItemType(type: string, typeArguments: readonly (string | null)[] | undefined): string | undefined {
  if (type.endsWith('[]')) return type.slice(0, -2)
  return type === 'List' || type === 'Set' ? (typeArguments?.[0] ?? undefined) : undefined
}

export function getSimpleClassName(className: string): string {
  return className.slice(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1)
}

export interface SettingMatch {
  readonly keys: readonly KeyPathSegment[]
  /** The block that the entry stands in. */
  readonly mapping: YamlMapping
  readonly entry: YamlEntry
  /** The cursor is on the key, or on its value. */
  readonly part: 'key' | 'value'
  readonly span: Span
}

/** The innermost entry whose key or scalar value holds the offset; also in lists. */
export function findSettingAtOffset(yaml: ParsedCassandraYaml, offset: number): SettingMatch | undefined {
  return yaml.root ? findInMapping(yaml.root, offset, []) : undefined
}

function touchesOffset(span: Span, offset: number): boolean {
  return offset >= span.start && offset <= span.end
}

function findInMapping(
  mapping: YamlMapping,
  offset: number,
  parentKeys: readonly KeyPathSegment[],
): SettingMatch | undefined {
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
  match: Pick<SettingMatch, 'keys' | 'mapping' | 'entry'>,
): SettingMatch | undefined {
  if (node.kind === 'mapping') return findInMapping(node, offset, match.keys)
  if (node.kind === 'scalar') return { ...match, part: 'value', span: node.span }
  for (const item of node.items) {
    const inner = item && touchesOffset(item.span, offset) ? findInNode(item, offset, match) : undefined
    if (inner) return inner
  }
  return undefined
}

/** `class_name` of a block, when it is written out. */
function findClassName(mapping: YamlMapping): string | undefined {
  const value = findYamlEntry(mapping, 'class_name')?.value
  return value?.kind === 'scalar' && !value.placeholder ? value.text : undefined
}

/** The path by which a line knows what the file calls by another line's names, when only the first name differs. */
export function translateKeyPath(
  series: VersionSeries,
  keys: readonly KeyPathSegment[],
): readonly KeyPathSegment[] | undefined {
  const [first, ...rest] = keys
  if (!first) return undefined
  if (resolveKeyPath(series, keys)) return keys
  const name = findSettingNameInSeries(series, first.key)
  const renamed = name === undefined ? undefined : [{ ...first, key: name }, ...rest]
  return renamed && resolveKeyPath(series, renamed) ? renamed : undefined
}
