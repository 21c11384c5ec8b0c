/**
 * State that is shared while Java values are constructed from cassandra.yaml: the current key, the target type, and the
 * errors so far.
 */

import type { QuantityError } from '../../../catalog/quantity.ts'
import { findClassSchema, getSettingsCatalog } from '../../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import type { Span } from '../../../source/span.ts'
import type { SnakeYamlVersion } from '../../../syntax/yaml/snake-yaml.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import type { LoadedSettingField, LoadedSettingValue, SettingLoadError } from './loaded-value.ts'

/** Returned in place of a value that could not be constructed. The reason is in the errors of the context. */
export const settingLoadFailed: unique symbol = Symbol('refused')
export type SettingLoadResult = LoadedSettingValue | typeof settingLoadFailed

export interface SettingLoadContext {
  readonly series: VersionSeries
  readonly snakeYaml: SnakeYamlVersion
  readonly errors: SettingLoadError[]
}

/** The Java type that a value must have, and the property that errors refer to. */
export interface SettingLoadTarget {
  readonly type: string
  /** Type arguments of a list, set or map. */
  readonly typeArguments?: readonly (string | null)[] | undefined
  /** The dotted key path, as written in the file. */
  readonly path: string
  /** The Java class that declares the property. */
  readonly owner: string
  readonly keySpan: Span
}

export function getSnakeYamlVersion(series: VersionSeries): SnakeYamlVersion {
  return getSettingsCatalog(series).snakeYaml.startsWith('1.') ? 'snake-1' : 'snake-2'
}

const primitiveTypes = new Set(['boolean', 'int', 'long', 'double', 'float', 'short', 'byte', 'char'])

export function isJavaPrimitive(type: string): boolean {
  return primitiveTypes.has(type)
}

/** Returns a target with another type for the same key, such as for a list item or a constructor argument. */
export function withLoadTargetType(type: string, target: SettingLoadTarget): SettingLoadTarget {
  return { type, path: target.path, owner: target.owner, keySpan: target.keySpan }
}

/** Returns a target for a map with keys and values of any type. */
export function toUntypedMapLoadTarget({ path, owner, keySpan }: SettingLoadTarget): SettingLoadTarget {
  return { type: 'Map', typeArguments: ['Object', 'Object'], path, owner, keySpan }
}

/** Records a load error for the node and returns `settingLoadFailed`. */
export function rejectSettingValue(
  kind: SettingLoadError['kind'],
  node: YamlNode,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): typeof settingLoadFailed {
  context.errors.push(createSettingLoadError(kind, node, target))
  return settingLoadFailed
}

/** Records that the node is not a valid quantity of the target type, and returns `settingLoadFailed`. */
export function rejectSettingQuantity(
  quantityProblem: QuantityError,
  node: YamlNode,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): typeof settingLoadFailed {
  context.errors.push({ ...createSettingLoadError('wrong-unit', node, target), quantityProblem })
  return settingLoadFailed
}

export function createSettingLoadError(
  kind: SettingLoadError['kind'],
  node: YamlNode,
  target: SettingLoadTarget,
): SettingLoadError {
  return {
    kind,
    path: target.path,
    owner: target.owner,
    span: node.span,
    keySpan: target.keySpan,
    type: target.type,
    node,
    ...(node.kind === 'scalar' ? { text: node.text } : {}),
    ...(target.typeArguments ? { typeArguments: target.typeArguments } : {}),
  }
}

export function createLoadedYamlBean(
  className: string,
  fields: { readonly [name: string]: LoadedSettingValue },
  context: SettingLoadContext,
): LoadedSettingValue {
  if (className === 'String') return ''
  if (findClassSchema(context.series, className)?.map) return { kind: 'map', entries: new Map() }
  const loaded = new Map<string, LoadedSettingField>()
  for (const [name, value] of Object.entries(fields)) loaded.set(name, { value })
  return { kind: 'bean', className, fields: loaded }
}
