/** What the making of a Java value needs and leaves: where it is, what is wanted, and the refusals so far. */

import type { QuantityError } from '../../../catalog/quantity.ts'
import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'
import { findClassSchema, getSettingsCatalog } from '../../../catalog/settings-catalogue.ts'
import type { Span } from '../../../source/span.ts'
import type { SnakeYamlVersion } from '../../../syntax/yaml/snake-yaml.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import type { LoadError, LoadedField, LoadedValue } from './loaded-value.ts'

/** The value could not be made; why stands among the refusals. */
export const loadFailed: unique symbol = Symbol('refused')
export type LoadResult = LoadedValue | typeof loadFailed

export interface LoadContext {
  readonly series: VersionSeries
  readonly snakeYaml: SnakeYamlVersion
  readonly errors: LoadError[]
}

/** What a value is made for: the Java type that is wanted, and the property that refusals name. */
export interface LoadTarget {
  readonly type: string
  /** Type arguments of a list, set or map. */
  readonly typeArguments?: readonly (string | null)[] | undefined
  /** Dotted path of keys as written. */
  readonly path: string
  /** Class that holds the key. */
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

/** A target of another type at the same place: an item of a list, an argument of a constructor. */
export function withTargetType(type: string, target: LoadTarget): LoadTarget {
  return { type, path: target.path, owner: target.owner, keySpan: target.keySpan }
}

/** A map of whatever its keys and values are. */
export function toUntypedMapTarget({ path, owner, keySpan }: LoadTarget): LoadTarget {
  return { type: 'Map', typeArguments: ['Object', 'Object'], path, owner, keySpan }
}

export function rejectValue(
  kind: LoadError['kind'],
  node: YamlNode,
  target: LoadTarget,
  context: LoadContext,
): typeof loadFailed {
  context.errors.push(createLoadError(kind, node, target))
  return loadFailed
}

/** Refused as the quantity that the type wants. */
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
  const made = new Map<string, LoadedField>()
  for (const [name, value] of Object.entries(fields)) made.set(name, { value })
  return { kind: 'bean', className, fields: made }
}
