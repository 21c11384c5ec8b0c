/** A YAML list where a class is wanted: its items are the arguments of a constructor, chosen as SnakeYAML chooses. */

import { createQuantity, findQuantityType, type QuantityKind } from '../../../catalog/quantity.ts'
import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'
import { findClassSchema, findEnumConstants } from '../../../catalog/settings-catalogue.ts'
import { parseYamlFloat, resolveImplicitType } from '../../../syntax/yaml/snake-yaml.ts'
import type { YamlNode, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { constructFromInteger, constructFromString } from './construct-scalar.ts'
import {
  bean,
  type LoadContext,
  type LoadResult,
  type LoadTarget,
  loadFailed,
  rejectQuantity,
  rejectValue,
  toUntypedMapTarget,
  withTargetType,
} from './construction.ts'
import { isLoadedMap, type LoadedMap, type LoadedValue, toLoadedQuantity, unknownValue } from './loaded-value.ts'

/** A constructor, by the types of its parameters, and what it is called with. */
interface ConstructorCall {
  readonly parameters: readonly string[]
  readonly values: readonly LoadedValue[]
}

type Constructor = (node: YamlNode | undefined, target: LoadTarget, context: LoadContext) => LoadResult

/** The load context with the two functions of construct-value.ts that construct an argument, which may be any value. */
interface ArgumentContext extends LoadContext {
  readonly construct: Constructor
  readonly natural: Constructor
}

/** A list for a class: its items are the arguments of a constructor. */
export function constructFromArguments(node: YamlSequence, target: LoadTarget, context: ArgumentContext): LoadResult {
  const candidates = listConstructors(target.type, context.series).filter(
    parameters => parameters.length === node.items.length,
  )
  if (candidates.length === 0 || findEnumConstants(context.series, target.type))
    return rejectValue('wrong-type', node, target, context)
  if (node.items.some(item => item?.kind === 'scalar' && item.placeholder)) return unknownValue
  const call =
    candidates.length === 1
      ? bindArguments(candidates[0]!, node, target, context)
      : resolveOverload(candidates, node, target, context)
  return call === loadFailed ? loadFailed : invoke(call, node, target, context)
}

/** The only constructor of so many parameters: each item is made for its parameter's type. */
function bindArguments(
  parameters: readonly string[],
  node: YamlSequence,
  target: LoadTarget,
  context: ArgumentContext,
): ConstructorCall | typeof loadFailed {
  const values: LoadedValue[] = []
  for (const [i, item] of node.items.entries()) {
    const value = context.construct(item, createParameterTarget(parameters[i]!, target), context)
    if (value === loadFailed) return loadFailed
    values.push(value)
  }
  return { parameters, values }
}

function createParameterTarget(parameter: string, target: LoadTarget): LoadTarget {
  if (parameter === 'Map') return toUntypedMapTarget(target)
  if (parameter === 'List') return { ...withTargetType('List', target), typeArguments: ['Object'] }
  return withTargetType(unitTypes.has(parameter) ? 'String' : parameter, target)
}

/** Java's enums of units: the catalogue has only those that settings name themselves. */
const unitTypes = new Set(['TimeUnit', 'DataStorageSpec.DataStorageUnit', 'DataRateSpec.DataRateUnit'])

/** Of several constructors the first that takes the items as they are by themselves. */
function resolveOverload(
  candidates: readonly (readonly string[])[],
  node: YamlSequence,
  target: LoadTarget,
  context: ArgumentContext,
): ConstructorCall | typeof loadFailed {
  const values: LoadedValue[] = []
  for (const item of node.items) {
    const value = context.natural(item, target, context)
    if (value === loadFailed) return loadFailed
    if (value === null) return rejectValue('wrong-type', node, target, context)
    values.push(value)
  }
  const parameters = candidates.find(types =>
    types.every((parameter, i) => isAssignable(parameter, values[i]!, node.items[i])),
  )
  return parameters ? { parameters, values } : rejectValue('wrong-type', node, target, context)
}

/** Constructors of Java's own classes, as far as a list can reach them. */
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

/** Whether a value made without a wanted type can be passed for a parameter. */
function isAssignable(parameter: string, value: LoadedValue, node: YamlNode | undefined): boolean {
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
      return isInteger(value, node) && Math.abs(value as number) > 2147483647
    case 'double':
    case 'Double':
      return typeof value === 'number' && !isInteger(value, node)
    case 'List':
    case 'Collection':
      return Array.isArray(value)
    case 'Map':
      return isLoadedMap(value)
  }
  return false
}
/** Whether SnakeYAML made a whole number of it: `1.0` is none. */
function isInteger(value: LoadedValue, node: YamlNode | undefined): boolean {
  return typeof value === 'number' && node?.kind === 'scalar' && resolveImplicitType(node.text, 'snake-2') === 'int'
}

/** What a constructor makes of its arguments, or refuses. */
function invoke(call: ConstructorCall, node: YamlSequence, target: LoadTarget, context: LoadContext): LoadResult {
  const { type } = target
  const [first, second] = call.values
  if (type === 'String') return first ?? ''
  if (Object.hasOwn(javaConstructors, type)) {
    const value = typeof first === 'string' ? parseBoxedPrimitive(type, first) : first
    return value ?? rejectValue('wrong-type', node, target, context)
  }
  if (call.values.length === 1) return invokeUnary(call, node, target, context)
  if (findQuantityType(type)) return constructQuantity(call, node, target, context)
  if (type === 'ParameterizedClass' && first !== undefined && second !== undefined)
    return bean(type, { class_name: first, parameters: second }, context)
  return bean(type, {}, context)
}

/** `new Integer("5")` and its like; undefined where Java throws. */
function parseBoxedPrimitive(type: string, text: string): LoadedValue | undefined {
  if (type === 'Boolean') return text.toLowerCase() === 'true'
  if (type !== 'Integer' && type !== 'Long') return parseYamlFloat(text)
  return /^[+-]?\d+$/.test(text) ? Number(text) : undefined
}

function invokeUnary(call: ConstructorCall, node: YamlSequence, target: LoadTarget, context: LoadContext): LoadResult {
  const [parameter] = call.parameters
  const [value] = call.values
  if (value === undefined || value === null) return rejectValue('wrong-type', node, target, context)
  switch (parameter) {
    case 'Map':
      return constructFromClassMap(value, node, target, context)
    case target.type:
      return value
  }
  if (parameter === 'String' && typeof value === 'string') return constructFromString(value, node, target, context)
  if ((parameter === 'int' || parameter === 'long') && typeof value === 'number')
    return constructFromInteger(BigInt(Math.trunc(value)), node, target, context)
  if ((parameter === 'boolean' && typeof value === 'boolean') || (parameter === 'List' && isStringList(value)))
    return bean(target.type, {}, context)
  return rejectValue('wrong-type', node, target, context)
}

/** The one class that takes a list (SubnetGroups) makes a subnet of each text in it; null passes too. */
function isStringList(value: LoadedValue): boolean {
  return (
    Array.isArray(value) && (value as readonly LoadedValue[]).every(item => typeof item === 'string' || item === null)
  )
}

/** Words of the enums of units, as units are written. */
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

/** The constructor of a quantity that takes an amount and the word of a unit. */
function constructQuantity(
  call: ConstructorCall,
  node: YamlNode,
  target: LoadTarget,
  context: LoadContext,
): LoadResult {
  const type = findQuantityType(target.type)
  const [amount, constant] = call.values
  const unit =
    type && typeof constant === 'string' && Object.hasOwn(unitSymbols[type.kind], constant)
      ? unitSymbols[type.kind][constant]
      : undefined
  if (!type || unit === undefined || typeof amount !== 'number') return rejectValue('wrong-type', node, target, context)
  const quantity = createQuantity(BigInt(Math.trunc(amount)), unit, type)
  return quantity.ok ? toLoadedQuantity(quantity.value) : rejectQuantity(quantity.error, node, target, context)
}

/** The list form of a class setting: a map whose `parameters` is a list that begins with a map. */
function constructFromClassMap(
  value: LoadedValue,
  node: YamlSequence,
  target: LoadTarget,
  context: LoadContext,
): LoadResult {
  const { type } = target
  if (findClassSchema(context.series, type)?.map) return value
  if (!isLoadedMap(value)) return rejectValue('wrong-type', node, target, context)
  const name = value.entries.get('class_name')
  const parameters = extractParameters(value)
  // An inheriting class takes its parent's name as a text, whatever it is; without one the constructor fails.
  const inherits = type === 'InheritingClass' ? value.entries.get('inherits') : null
  const isValidName = name === undefined || name === unknownValue || typeof name === 'string'
  if (!isValidName || parameters === undefined || inherits === undefined)
    return rejectValue('wrong-type', node, target, context)
  const fields = { class_name: name ?? null, parameters }
  return bean(type, type === 'InheritingClass' ? { ...fields, inherits: String(inherits) } : fields, context)
}

/** The first block of `parameters`, null without any; undefined where the constructor fails. */
function extractParameters({ entries }: LoadedMap): LoadedValue | undefined {
  if (!entries.has('parameters')) return null
  const list = entries.get('parameters')
  if (list === unknownValue) return unknownValue
  const first = Array.isArray(list) ? (list as readonly LoadedValue[])[0] : undefined
  return first === null || first === unknownValue || isLoadedMap(first) ? first : undefined
}
