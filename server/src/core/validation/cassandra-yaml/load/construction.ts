/** What the making of a Java value needs and leaves: where it is, what is wanted, and the refusals so far. */

import type { QuantityProblem } from '../../../catalog/quantity.ts'
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { catalogueOf, classShape } from '../../../catalog/settings-catalogue.ts'
import type { Span } from '../../../source/span.ts'
import type { SnakeYaml } from '../../../syntax/yaml/snake-yaml.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import type { LoadedField, LoadedValue, LoadRefusal } from './loaded-value.ts'

/** The value could not be made; why stands among the refusals. */
export const refused: unique symbol = Symbol('refused')
export type Constructed = LoadedValue | typeof refused

export interface Construction {
  readonly line: ReleaseLine
  readonly snake: SnakeYaml
  readonly refusals: LoadRefusal[]
}

/** What a value is made for: the Java type that is wanted, and the property that refusals name. */
export interface Target {
  readonly type: string
  /** Type arguments of a list, set or map. */
  readonly of?: readonly (string | null)[] | undefined
  /** Dotted path of keys as written. */
  readonly path: string
  /** Class that holds the key. */
  readonly owner: string
  readonly keySpan: Span
}

export function snakeOf(line: ReleaseLine): SnakeYaml {
  return catalogueOf(line).snakeYaml.startsWith('1.') ? 'snake-1' : 'snake-2'
}

const primitives = new Set(['boolean', 'int', 'long', 'double', 'float', 'short', 'byte', 'char'])

export function isPrimitive(type: string): boolean {
  return primitives.has(type)
}

/** A target of another type at the same place: an item of a list, an argument of a constructor. */
export function targetOfType(type: string, target: Target): Target {
  return { type, path: target.path, owner: target.owner, keySpan: target.keySpan }
}

/** A map of whatever its keys and values are. */
export function targetOfAnyMap({ path, owner, keySpan }: Target): Target {
  return { type: 'Map', of: ['Object', 'Object'], path, owner, keySpan }
}

export function refuse(
  kind: LoadRefusal['kind'],
  node: YamlNode,
  target: Target,
  context: Construction,
): typeof refused {
  context.refusals.push(refusalOf(kind, node, target))
  return refused
}

/** Refused as the quantity that the type wants. */
export function refuseQuantity(
  quantityProblem: QuantityProblem,
  node: YamlNode,
  target: Target,
  context: Construction,
): typeof refused {
  context.refusals.push({ ...refusalOf('wrong-unit', node, target), quantityProblem })
  return refused
}

export function refusalOf(kind: LoadRefusal['kind'], node: YamlNode, target: Target): LoadRefusal {
  return {
    kind,
    path: target.path,
    owner: target.owner,
    at: node.span,
    keySpan: target.keySpan,
    type: target.type,
    node,
    ...(node.kind === 'scalar' ? { text: node.text } : {}),
    ...(target.of ? { of: target.of } : {}),
  }
}

export function bean(
  className: string,
  fields: { readonly [name: string]: LoadedValue },
  context: Construction,
): LoadedValue {
  if (className === 'String') return ''
  if (classShape(context.line, className)?.map) return { kind: 'map', entries: new Map() }
  const made = new Map<string, LoadedField>()
  for (const [name, value] of Object.entries(fields)) made.set(name, { value })
  return { kind: 'bean', className, fields: made }
}
