/**
 * Converts a YAML scalar to a Java value of the target type, as SnakeYAML does: by type, by tag, or through a
 * one-argument constructor.
 */

import { memoize } from '../../../cache/memoize.ts'
import { createQuantity, findQuantityType, parseQuantity } from '../../../catalog/quantity.ts'
import { type ClassSchema, findClassSchema, findEnumConstants } from '../../../catalog/settings-catalog.ts'
import {
  parseYamlBoolean,
  parseYamlFloat,
  parseYamlInteger,
  resolveImplicitType,
  type SnakeYamlVersion,
  type YamlScalarType,
} from '../../../syntax/yaml/snake-yaml.ts'
import type { YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import {
  createLoadedYamlBean,
  rejectSettingQuantity,
  rejectSettingValue,
  type SettingLoadContext,
  type SettingLoadResult,
  type SettingLoadTarget,
  settingLoadFailed,
  withLoadTargetType,
} from './load-context.ts'
import { toLoadedQuantity } from './loaded-value.ts'
import { isRetryStrategy } from './retry-strategy.ts'

const minInt = -2147483648n
const maxInt = 2147483647n
const minLong = -9223372036854775808n
const maxLong = 9223372036854775807n

/** Scalar types by tag name. Any other tag produces a string. */
const typeByTag: ReadonlyMap<string, YamlScalarType> = new Map(
  (['bool', 'int', 'float', 'null', 'merge', 'timestamp'] as const).map(type => [type, type]),
)

/** Returns the implicit or explicit type of a scalar. The parser has already rejected unknown tags. */
export function resolveScalarType(node: YamlScalar, snakeYaml: SnakeYamlVersion): YamlScalarType {
  if (node.tag !== undefined) {
    const tag = /^!!(\w+)$|2002:(\w+)>$/.exec(node.tag)
    return (tag && typeByTag.get((tag[1] ?? tag[2])!)) ?? 'str'
  }
  return node.style === 'plain' ? resolveImplicitType(node.text, snakeYaml) : 'str'
}

/** Checks whether a value is empty, `~` or `null`. */
export function isNullNode(node: YamlNode | undefined, snakeYaml: SnakeYamlVersion): boolean {
  return (
    node === undefined || (node.kind === 'scalar' && !node.placeholder && resolveScalarType(node, snakeYaml) === 'null')
  )
}

/** Constructs a value from a scalar that is neither null nor a placeholder. */
export function constructJavaScalar(
  node: YamlScalar,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const { type } = target
  // An explicit tag, as in `!!int 3`, is tried before the type of the setting.
  if (node.tag !== undefined && type !== 'Object') {
    const tagged = constructTagged(node, type, context)
    if (tagged === settingLoadFailed) return rejectSettingValue('wrong-type', node, target, context)
    if (tagged !== undefined) return tagged
  }

  switch (type) {
    case 'Object':
      return constructUntypedJavaScalar(node, target, context)
    case 'String':
      return node.text
    case 'boolean':
    case 'Boolean':
      return constructBoolean(node, target, context)
    case 'int':
    case 'Integer':
    case 'long':
    case 'Long':
      return constructInteger(node, target, context)
    case 'double':
    case 'Double':
    case 'float':
    case 'Float':
      return parseYamlFloat(node.text) ?? rejectSettingValue('wrong-type', node, target, context)
  }

  // Any other type is an enum, whose constants are case-sensitive, or a class that is constructed from the scalar.
  const constants = findEnumConstants(context.series, type)
  if (!constants) return constructWithOneArgument(node, target, context)
  return constants.includes(node.text) ? node.text : rejectSettingValue('wrong-word', node, target, context)
}

/**
 * Constructs a boolean. Text that is neither true nor false becomes null for `Boolean`, and is rejected for `boolean`.
 */
function constructBoolean(node: YamlScalar, target: SettingLoadTarget, context: SettingLoadContext): SettingLoadResult {
  const value = parseYamlBoolean(node.text)
  return value === null && target.type === 'boolean' ? rejectSettingValue('wrong-type', node, target, context) : value
}

function constructInteger(node: YamlScalar, target: SettingLoadTarget, context: SettingLoadContext): SettingLoadResult {
  const value = parseYamlInteger(node.text)
  if (value === undefined) return rejectSettingValue('wrong-type', node, target, context)
  const fits = target.type === 'long' || target.type === 'Long' ? isLong(value) : isInt(value)
  return fits ? Number(value) : rejectSettingValue('too-large', node, target, context)
}

function isInt(value: bigint): boolean {
  return value >= minInt && value <= maxInt
}
function isLong(value: bigint): boolean {
  return value >= minLong && value <= maxLong
}

/**
 * Constructs a class from a scalar with its one-argument constructor, or with the `String` constructor if there are
 * several.
 */
function constructWithOneArgument(
  node: YamlScalar,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const shape = findClassSchema(context.series, target.type)
  const parameter = shape && selectScalarParameter(shape)
  if (parameter === 'String') return constructJavaFromString(node.text, node, target, context)
  if (parameter === 'int' || parameter === 'long') {
    const value = parseYamlInteger(node.text)
    if (value !== undefined && isInt(value)) return constructJavaFromInteger(value, node, target, context)
  }
  if (parameter === 'boolean' && parseYamlBoolean(node.text) !== null)
    return createLoadedYamlBean(target.type, {}, context)
  return rejectSettingValue('wrong-type', node, target, context)
}

const selectScalarParameter = memoize((shape: ClassSchema): string | undefined => {
  if (shape.abstract) return undefined
  const parameters = shape.constructors.flatMap(types => (types.length === 1 ? types : []))
  if (parameters.length === 1) return parameters[0]
  return parameters.includes('String') ? 'String' : undefined
})

/** Constructs a class from a string, such as a quantity, a class name or a subnet. */
export function constructJavaFromString(
  text: string,
  node: YamlNode,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const quantity = findQuantityType(target.type)
  if (quantity) {
    const value = parseQuantity(text, quantity)
    return value.ok ? toLoadedQuantity(value.value) : rejectSettingQuantity(value.error, node, target, context)
  }
  if (target.type === 'ParameterizedClass')
    return createLoadedYamlBean(
      target.type,
      { class_name: text, parameters: { kind: 'map', entries: new Map() } },
      context,
    )
  if (target.type === 'StringRetryStrategy' && !isRetryStrategy(text))
    return rejectSettingValue('wrong-type', node, target, context)
  return text
}

/** Constructs a class from an integer. */
export function constructJavaFromInteger(
  value: bigint,
  node: YamlNode,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const quantity = findQuantityType(target.type)
  if (quantity) {
    const result = createQuantity(value, quantity.minUnit, quantity)
    return result.ok ? toLoadedQuantity(result.value) : rejectSettingQuantity(result.error, node, target, context)
  }
  if (target.type === 'OptionaldPositiveInt' && value !== -1n && value < 1n)
    return rejectSettingValue('too-large', node, target, context)
  return Number(value)
}

/** Handles a scalar with an explicit tag. Returns undefined if the tag matches the type and can be ignored. */
function constructTagged(node: YamlScalar, type: string, context: SettingLoadContext): SettingLoadResult | undefined {
  switch (resolveScalarType(node, context.snakeYaml)) {
    case 'int':
      return constructTaggedInteger(node.text, type)
    case 'float':
      if (type === 'Double' || type === 'Float') return undefined
      return type === 'double' || type === 'float'
        ? (parseYamlFloat(node.text) ?? settingLoadFailed)
        : settingLoadFailed
    case 'bool':
      if (type === 'boolean' || type === 'Boolean') return undefined
      // With this tag, text that is neither true nor false becomes null, which is assignable to every type.
      return parseYamlBoolean(node.text) === null ? null : settingLoadFailed
    case 'str':
      return type === 'String' ? node.text : settingLoadFailed
  }
  return settingLoadFailed
}

function constructTaggedInteger(text: string, type: string): SettingLoadResult | undefined {
  if (type === 'Integer' || type === 'Long') return undefined
  const value = parseYamlInteger(text)
  if (value === undefined) return settingLoadFailed
  const fits = type === 'int' ? isInt(value) : isLong(value) && assignableFromLong.has(type)
  return fits ? Number(value) : settingLoadFailed
}

/** Primitive types that a long can be assigned to. */
const assignableFromLong = new Set(['long', 'double', 'float'])

/** Constructs a scalar that has no target type, according to its implicit type or its tag. */
export function constructUntypedJavaScalar(
  node: YamlScalar,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  switch (resolveScalarType(node, context.snakeYaml)) {
    case 'null':
      return null
    case 'bool':
      return parseYamlBoolean(node.text)
    case 'int': {
      const value = parseYamlInteger(node.text)
      return value === undefined ? rejectUntyped(node, target, context) : Number(value)
    }
    case 'float':
      return parseYamlFloat(node.text) ?? rejectUntyped(node, target, context)
    case 'timestamp':
      return { kind: 'date', text: node.text }
    case 'merge':
      return rejectUntyped(node, target, context)
  }
  return node.text
}

function rejectUntyped(
  node: YamlScalar,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): typeof settingLoadFailed {
  return rejectSettingValue('wrong-type', node, withLoadTargetType('Object', target), context)
}
