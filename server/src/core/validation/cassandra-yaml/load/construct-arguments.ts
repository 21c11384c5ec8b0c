/**
 * Constructs a Java object from a YAML sequence. The items are the constructor arguments, and the constructor is
 * selected as in SnakeYAML.
 */

import { createQuantity, findQuantityType, type QuantityKind } from '../../../catalog/quantity.ts'
import { findClassSchema, findEnumConstants } from '../../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { parseYamlFloat, resolveImplicitType } from '../../../syntax/yaml/snake-yaml.ts'
import type { YamlNode, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { constructJavaFromInteger, constructJavaFromString } from './construct-scalar.ts'
import {
  createLoadedYamlBean,
  rejectSettingQuantity,
  rejectSettingValue,
  type SettingLoadContext,
  type SettingLoadResult,
  type SettingLoadTarget,
  settingLoadFailed,
  toUntypedMapLoadTarget,
  withLoadTargetType,
} from './load-context.ts'
import {
  isLoadedYamlMap,
  type LoadedSettingValue,
  type LoadedYamlMap,
  toLoadedQuantity,
  unknownLoadedValue,
} from './loaded-value.ts'

/** A constructor, identified by its parameter types, and the arguments to call it with. */
interface ConstructorCall {
  readonly parameters: readonly string[]
  readonly values: readonly LoadedSettingValue[]
}

type Constructor = (
  node: YamlNode | undefined,
  target: SettingLoadTarget,
  context: SettingLoadContext,
) => SettingLoadResult

/** The load context with the two functions of construct-value.ts that construct an argument, which may be any value. */
interface ArgumentContext extends SettingLoadContext {
  readonly construct: Constructor
  readonly natural: Constructor
}

/** Constructs an instance of the target class, with the items of the sequence as constructor arguments. */
export function constructJavaFromArguments(
  node: YamlSequence,
  target: SettingLoadTarget,
  context: ArgumentContext,
): SettingLoadResult {
  const candidates = listConstructors(target.type, context.series).filter(
    parameters => parameters.length === node.items.length,
  )
  if (candidates.length === 0 || findEnumConstants(context.series, target.type))
    return rejectSettingValue('wrong-type', node, target, context)
  if (node.items.some(item => item?.kind === 'scalar' && item.placeholder)) return unknownLoadedValue
  const call =
    candidates.length === 1
      ? bindArguments(candidates[0]!, node, target, context)
      : resolveOverload(candidates, node, target, context)
  return call === settingLoadFailed ? settingLoadFailed : invoke(call, node, target, context)
}

/**
 * Prepares the call when only one constructor has this many parameters. Each item is constructed as its parameter's
 * type.
 */
function bindArguments(
  parameters: readonly string[],
  node: YamlSequence,
  target: SettingLoadTarget,
  context: ArgumentContext,
): ConstructorCall | typeof settingLoadFailed {
  const values: LoadedSettingValue[] = []
  for (const [i, item] of node.items.entries()) {
    const value = context.construct(item, createParameterTarget(parameters[i]!, target), context)
    if (value === settingLoadFailed) return settingLoadFailed
    values.push(value)
  }
  return { parameters, values }
}

function createParameterTarget(parameter: string, target: SettingLoadTarget): SettingLoadTarget {
  if (parameter === 'Map') return toUntypedMapLoadTarget(target)
  if (parameter === 'List') return { ...withLoadTargetType('List', target), typeArguments: ['Object'] }
  return withLoadTargetType(unitTypes.has(parameter) ? 'String' : parameter, target)
}

/** Java's unit enums. The catalog has only the enums that settings use directly. */
const unitTypes = new Set(['TimeUnit', 'DataStorageSpec.DataStorageUnit', 'DataRateSpec.DataRateUnit'])

/** Selects the first of several constructors that accepts the items with their implicit types. */
function resolveOverload(
  candidates: readonly (readonly string[])[],
  node: YamlSequence,
  target: SettingLoadTarget,
  context: ArgumentContext,
): ConstructorCall | typeof settingLoadFailed {
  const values: LoadedSettingValue[] = []
  for (const item of node.items) {
    const value = context.natural(item, target, context)
    if (value === settingLoadFailed) return settingLoadFailed
    if (value === null) return rejectSettingValue('wrong-type', node, target, context)
    values.push(value)
  }
  const parameters = candidates.find(types =>
    types.every((parameter, i) => isAssignable(parameter, values[i]!, node.items[i])),
  )
  return parameters ? { parameters, values } : rejectSettingValue('wrong-type', node, target, context)
}

/** The constructors of Java's standard classes that a YAML sequence can invoke. */
const javaConstructors: { readonly [type: string]: readonly (readonly string[])[] } = {
  String: [[], ['String'], ['char[]']],
  Integer: [['int'], ['String']],
  Long: [['long'], ['String']],
  Double: [['double'], ['String']],
  Float: [['float'], ['double'], ['String']],
  Boolean: [['boolean'], ['String']],
}
function listConstructors(type: string, series: VersionSeries): readonly (readonly string[])[] {
  return (
    (Object.hasOwn(javaConstructors, type) ? javaConstructors[type] : findClassSchema(series, type)?.constructors) ?? []
  )
}

/** Checks whether a value that was constructed without a target type can be passed for a parameter. */
function isAssignable(parameter: string, value: LoadedSettingValue, node: YamlNode | undefined): boolean {
  switch (parameter) {
    case 'String':
      return typeof value === 'string'
    case 'boolean':
    case 'Boolean':
      return typeof value === 'boolean'
    case 'int':
    case 'Integer':
      return isInteger(value, node) && Math.abs(value as number) <= 2147483647
    case 'long':
    case 'Long':
      // SnakeYAML makes a small number an Integer, which does not fit a parameter of type long.
      return isInteger(value, node) && Math.abs(value as number) > 2147483647
    case 'double':
    case 'Double':
      return typeof value === 'number' && !isInteger(value, node)
    case 'List':
    case 'Collection':
      return Array.isArray(value)
    case 'Map':
      return isLoadedYamlMap(value)
  }
  return false
}
/** Checks whether SnakeYAML constructed an integer. `1.0` is not an integer. */
function isInteger(value: LoadedSettingValue, node: YamlNode | undefined): boolean {
  return typeof value === 'number' && node?.kind === 'scalar' && resolveImplicitType(node.text, 'snake-2') === 'int'
}

/** Simulates the constructor call. Returns the new object, or rejects the arguments. */
function invoke(
  call: ConstructorCall,
  node: YamlSequence,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const { type } = target
  const [first, second] = call.values
  if (type === 'String') return first ?? ''
  if (Object.hasOwn(javaConstructors, type)) {
    const value = typeof first === 'string' ? parseBoxedPrimitive(type, first) : first
    return value ?? rejectSettingValue('wrong-type', node, target, context)
  }
  if (call.values.length === 1) return invokeUnary(call, node, target, context)
  if (findQuantityType(type)) return constructQuantity(call, node, target, context)
  if (type === 'ParameterizedClass' && first !== undefined && second !== undefined)
    return createLoadedYamlBean(type, { class_name: first, parameters: second }, context)
  return createLoadedYamlBean(type, {}, context)
}

/** Simulates `new Integer("5")` and similar constructors. Returns undefined where Java throws. */
function parseBoxedPrimitive(type: string, text: string): LoadedSettingValue | undefined {
  if (type === 'Boolean') return text.toLowerCase() === 'true'
  if (type !== 'Integer' && type !== 'Long') return parseYamlFloat(text)
  return /^[+-]?\d+$/.test(text) ? Number(text) : undefined
}

function invokeUnary(
  call: ConstructorCall,
  node: YamlSequence,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const [parameter] = call.parameters
  const [value] = call.values
  if (value === undefined || value === null) return rejectSettingValue('wrong-type', node, target, context)
  switch (parameter) {
    case 'Map':
      return constructFromClassMap(value, node, target, context)
    case target.type:
      return value
  }
  if (parameter === 'String' && typeof value === 'string') return constructJavaFromString(value, node, target, context)
  if ((parameter === 'int' || parameter === 'long') && typeof value === 'number')
    return constructJavaFromInteger(BigInt(Math.trunc(value)), node, target, context)
  if ((parameter === 'boolean' && typeof value === 'boolean') || (parameter === 'List' && isStringList(value)))
    return createLoadedYamlBean(target.type, {}, context)
  return rejectSettingValue('wrong-type', node, target, context)
}

/**
 * Checks for a list of strings and nulls. SubnetGroups, the only class that takes a list, creates a subnet from each
 * string and also accepts null.
 */
function isStringList(value: LoadedSettingValue): boolean {
  return (
    Array.isArray(value) &&
    (value as readonly LoadedSettingValue[]).every(item => typeof item === 'string' || item === null)
  )
}

/** Maps the constants of the unit enums to unit symbols. */
const unitSymbols: { readonly [K in QuantityKind]: { readonly [constant: string]: string } } = {
  duration: {
    NANOSECONDS: 'ns',
    MICROSECONDS: 'us',
    MILLISECONDS: 'ms',
    SECONDS: 's',
    MINUTES: 'm',
    HOURS: 'h',
    DAYS: 'd',
  },
  storage: { BYTES: 'B', KIBIBYTES: 'KiB', MEBIBYTES: 'MiB', GIBIBYTES: 'GiB' },
  rate: { BYTES_PER_SECOND: 'B/s', KIBIBYTES_PER_SECOND: 'KiB/s', MEBIBYTES_PER_SECOND: 'MiB/s' },
}

/** Simulates the quantity constructor that takes an amount and a unit constant. */
function constructQuantity(
  call: ConstructorCall,
  node: YamlNode,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const type = findQuantityType(target.type)
  const [amount, constant] = call.values
  const unit =
    type && typeof constant === 'string' && Object.hasOwn(unitSymbols[type.kind], constant)
      ? unitSymbols[type.kind][constant]
      : undefined
  if (!type || unit === undefined || typeof amount !== 'number')
    return rejectSettingValue('wrong-type', node, target, context)
  const quantity = createQuantity(BigInt(Math.trunc(amount)), unit, type)
  return quantity.ok ? toLoadedQuantity(quantity.value) : rejectSettingQuantity(quantity.error, node, target, context)
}

/**
 * Constructs a class setting that is written as a list. Its item is a map whose `parameters` is a list that starts with
 * a map.
 */
function constructFromClassMap(
  value: LoadedSettingValue,
  node: YamlSequence,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const { type } = target
  if (findClassSchema(context.series, type)?.map) return value
  if (!isLoadedYamlMap(value)) return rejectSettingValue('wrong-type', node, target, context)
  const name = value.entries.get('class_name')
  const parameters = extractParameters(value)
  // InheritingClass converts any `inherits` value to a string. Its constructor fails if the key is missing.
  const inherits = type === 'InheritingClass' ? value.entries.get('inherits') : null
  const isValidName = name === undefined || name === unknownLoadedValue || typeof name === 'string'
  if (!isValidName || parameters === undefined || inherits === undefined)
    return rejectSettingValue('wrong-type', node, target, context)
  const fields = { class_name: name ?? null, parameters }
  return createLoadedYamlBean(
    type,
    type === 'InheritingClass' ? { ...fields, inherits: String(inherits) } : fields,
    context,
  )
}

/** Returns the first item of `parameters`, null if there are no parameters, or undefined if the constructor fails. */
function extractParameters({ entries }: LoadedYamlMap): LoadedSettingValue | undefined {
  if (!entries.has('parameters')) return null
  const list = entries.get('parameters')
  if (list === unknownLoadedValue) return unknownLoadedValue
  const first = Array.isArray(list) ? (list as readonly LoadedSettingValue[])[0] : undefined
  return first === null || first === unknownLoadedValue || isLoadedYamlMap(first) ? first : undefined
}
