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
import type { LoadError, LoadedField, LoadedValue } from './loaded-value.ts'

/** Returned in place of a value that could not be constructed. The reason is in the errors of the context. */
export const loadFailed: unique symbol = Symbol('refused')
export type LoadResult = LoadedValue | typeof loadFailed

export interface LoadContext {
  readonly series: VersionSeries
  readonly snakeYaml: SnakeYamlVersion
  readonly errors: LoadError[]
}

/** The Java type that a value must have, and the property that errors refer to. */
export interface LoadTarget {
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
export function withTargetType(type: string, target: LoadTarget): LoadTarget {
  return { type, path: target.path, owner: target.owner, keySpan: target.keySpan }
}

/** Returns a target for a map with keys and values of any type. */
export function toUntypedMapTarget({ path, owner, keySpan }: LoadTarget): LoadTarget {
  return { type: 'Map', typeArguments: ['Object', 'Object'], path, owner, keySpan }
}

/** Records a load error for the node and returns `loadFailed`. */
export function rejectValue(
  kind: LoadError['kind'],
  node: YamlNode,
  target: LoadTarget,
  context: LoadContext,
): typeof loadFailed {
  context.errors.push(createLoadError(kind, node, target))
  return loadFailed
}

/** Records that the node is not a valid quantity of the target type, and returns `loadFailed`. */
export function rejectQuantity(
  quantityProblem: QuantityError,
  node: YamlNode,
  target: LoadTarget,
  context: LoadContext,
): typeof loadFailed {
  context.errors.push({ ...createLoadError('wrong-unit', node, target), quantityProblem })
  return loadFailed
}

export function createLoadError(kind: LoadError['kind'], node: YamlNode, target: LoadTarget): LoadError {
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

export function bean(
  className: string,
  fields: { readonly [name: string]: LoadedValue },
  context: LoadContext,
): LoadedValue {
  if (className === 'String') return ''
  if (findClassSchema(context.series, className)?.map) return { kind: 'map', entries: new Map() }
  const loaded = new Map<string, LoadedField>()
  for (const [name, value] of Object.entries(fields)) loaded.set(name, { value })
  return { kind: 'bean', className, fields: loaded }
}
