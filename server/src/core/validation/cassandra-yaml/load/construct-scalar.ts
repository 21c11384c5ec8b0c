/**
 * Scalars become Java values of a wanted type, as SnakeYAML's constructors make them: by type, by tag, or by a
 * constructor of one argument.
 */

import { memo } from '../../../cache/memo.ts'
import { makeQuantity, parseQuantity, quantityType } from '../../../catalog/quantity.ts'
import { type ClassShape, classShape, enumOf } from '../../../catalog/settings-catalogue.ts'
import {
  implicitType,
  readBoolean,
  readFloat,
  readInteger,
  type ScalarType,
  type SnakeYaml,
} from '../../../syntax/yaml/snake-yaml.ts'
import type { YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import {
  bean,
  type Constructed,
  type Construction,
  refuse,
  refused,
  refuseQuantity,
  type Target,
  targetOfType,
} from './construction.ts'
import { loadedQuantity } from './loaded-value.ts'
import { isRetryStrategy } from './retry-strategy.ts'

const intMinimum = -2147483648n
const intMaximum = 2147483647n
const longMinimum = -9223372036854775808n
const longMaximum = 9223372036854775807n

/** By the name of their tag; every other tag makes a text. */
const namedTypes: ReadonlyMap<string, ScalarType> = new Map(
  (['bool', 'int', 'float', 'null', 'merge', 'timestamp'] as const).map(type => [type, type]),
)

/** Implicit or explicit type of a scalar; an unknown tag was refused by the parser. */
export function scalarType(node: YamlScalar, snake: SnakeYaml): ScalarType {
  if (node.tag !== undefined) {
    const tag = /^!!(\w+)$|2002:(\w+)>$/.exec(node.tag)
    return (tag && namedTypes.get((tag[1] ?? tag[2])!)) ?? 'str'
  }
  return node.style === 'plain' ? implicitType(node.text, snake) : 'str'
}

/** Nothing written, `~` or `null`. */
export function isNull(node: YamlNode | undefined, snake: SnakeYaml): boolean {
  return node === undefined || (node.kind === 'scalar' && !node.placeholder && scalarType(node, snake) === 'null')
}

/** Of a scalar that is neither null nor a placeholder. */
export function fromScalar(node: YamlScalar, target: Target, context: Construction): Constructed {
  const { type } = target
  if (node.tag !== undefined && type !== 'Object') {
    const explicit = fromTagged(node, type, context)
    if (explicit === refused) return refuse('wrong-type', node, target, context)
    if (explicit !== undefined) return explicit
  }
  switch (type) {
    case 'Object':
      return naturalScalar(node, target, context)
    case 'String':
      return node.text
    case 'boolean':
    case 'Boolean':
      return fromBooleanText(node, target, context)
    case 'int':
    case 'Integer':
    case 'long':
    case 'Long':
      return fromIntegerText(node, target, context)
    case 'double':
    case 'Double':
    case 'float':
    case 'Float':
      return readFloat(node.text) ?? refuse('wrong-type', node, target, context)
  }
  const words = enumOf(context.line, type)
  if (!words) return fromOneArgument(node, target, context)
  return words.includes(node.text) ? node.text : refuse('wrong-word', node, target, context)
}

/** A `Boolean` becomes null of what is neither true nor false. */
function fromBooleanText(node: YamlScalar, target: Target, context: Construction): Constructed {
  const value = readBoolean(node.text)
  return value === null && target.type === 'boolean' ? refuse('wrong-type', node, target, context) : value
}

function fromIntegerText(node: YamlScalar, target: Target, context: Construction): Constructed {
  const value = readInteger(node.text)
  if (value === undefined) return refuse('wrong-type', node, target, context)
  const fits = target.type === 'long' || target.type === 'Long' ? isLong(value) : isInt(value)
  return fits ? Number(value) : refuse('too-large', node, target, context)
}

function isInt(value: bigint): boolean {
  return value >= intMinimum && value <= intMaximum
}
function isLong(value: bigint): boolean {
  return value >= longMinimum && value <= longMaximum
}

/** A scalar for a class: its constructor of one argument, or that of a text when there are several. */
function fromOneArgument(node: YamlScalar, target: Target, context: Construction): Constructed {
  const shape = classShape(context.line, target.type)
  const parameter = shape && parameterForScalar(shape)
  if (parameter === 'String') return fromText(node.text, node, target, context)
  if (parameter === 'int' || parameter === 'long') {
    const value = readInteger(node.text)
    if (value !== undefined && isInt(value)) return fromNumber(value, node, target, context)
  }
  if (parameter === 'boolean' && readBoolean(node.text) !== null) return bean(target.type, {}, context)
  return refuse('wrong-type', node, target, context)
}

const parameterForScalar = memo((shape: ClassShape): string | undefined => {
  if (shape.abstract) return undefined
  const parameters = shape.constructors.flatMap(types => (types.length === 1 ? types : []))
  if (parameters.length === 1) return parameters[0]
  return parameters.includes('String') ? 'String' : undefined
})

/** A class made from a text: a quantity, a class name, a subnet. */
export function fromText(text: string, node: YamlNode, target: Target, context: Construction): Constructed {
  const quantity = quantityType(target.type)
  if (quantity) {
    const value = parseQuantity(text, quantity)
    return value.ok ? loadedQuantity(value.value) : refuseQuantity(value.error, node, target, context)
  }
  if (target.type === 'ParameterizedClass')
    return bean(target.type, { class_name: text, parameters: { kind: 'map', entries: new Map() } }, context)
  if (target.type === 'StringRetryStrategy' && !isRetryStrategy(text))
    return refuse('wrong-type', node, target, context)
  return text
}

/** A class made from a number. */
export function fromNumber(value: bigint, node: YamlNode, target: Target, context: Construction): Constructed {
  const quantity = quantityType(target.type)
  if (quantity) {
    const made = makeQuantity(value, quantity.least, quantity)
    return made.ok ? loadedQuantity(made.value) : refuseQuantity(made.error, node, target, context)
  }
  if (target.type === 'OptionaldPositiveInt' && value !== -1n && value < 1n)
    return refuse('too-large', node, target, context)
  return Number(value)
}

/** Explicit tags. Undefined: the tag suits the type, go on as without it. */
function fromTagged(node: YamlScalar, type: string, context: Construction): Constructed | undefined {
  switch (scalarType(node, context.snake)) {
    case 'int':
      return fromTaggedInteger(node.text, type)
    case 'float':
      if (type === 'Double' || type === 'Float') return undefined
      return type === 'double' || type === 'float' ? (readFloat(node.text) ?? refused) : refused
    case 'bool':
      if (type === 'boolean' || type === 'Boolean') return undefined
      // The tag makes null of a word that is neither true nor false, and null suits every type.
      return readBoolean(node.text) === null ? null : refused
    case 'str':
      return type === 'String' ? node.text : refused
  }
  return refused
}

function fromTaggedInteger(text: string, type: string): Constructed | undefined {
  if (type === 'Integer' || type === 'Long') return undefined
  const value = readInteger(text)
  if (value === undefined) return refused
  const fits = type === 'int' ? isInt(value) : isLong(value) && longTakers.has(type)
  return fits ? Number(value) : refused
}

/** Primitive types that a long can be put into. */
const longTakers = new Set(['long', 'double', 'float'])

export function naturalScalar(node: YamlScalar, target: Target, context: Construction): Constructed {
  switch (scalarType(node, context.snake)) {
    case 'null':
      return null
    case 'bool':
      return readBoolean(node.text)
    case 'int': {
      const value = readInteger(node.text)
      return value === undefined ? refuseNatural(node, target, context) : Number(value)
    }
    case 'float':
      return readFloat(node.text) ?? refuseNatural(node, target, context)
    case 'timestamp':
      return { kind: 'date', text: node.text }
    case 'merge':
      return refuseNatural(node, target, context)
  }
  return node.text
}

function refuseNatural(node: YamlScalar, target: Target, context: Construction): typeof refused {
  return refuse('wrong-type', node, targetOfType('Object', target), context)
}
