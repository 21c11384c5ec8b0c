/**
 * Converts a YAML node to a Java value of the target type, as SnakeYAML's constructors do.
 *
 * Scalars are converted by type, sequences become constructor arguments, and mappings become beans. The conversion
 * depends only on the types and constructors in the catalog.
 */

import { findQuantityType } from '../../../catalog/quantity.ts'
import { findClassSchema, findConfigProperty, type ResolvedProperty } from '../../../catalog/settings-catalog.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { getMappingKeys } from '../../../syntax/yaml/yaml-tree.ts'
import { constructFromArguments } from './construct-arguments.ts'
import { constructScalar, constructUntypedScalar, isNullNode, resolveScalarType } from './construct-scalar.ts'
import { convertLegacyValue, hasLegacyDefault } from './legacy-converters.ts'
import {
  createLoadError,
  isJavaPrimitive,
  type LoadContext,
  type LoadResult,
  type LoadTarget,
  loadFailed,
  rejectValue,
  toUntypedMapTarget,
  withTargetType,
} from './load-context.ts'
import { type LoadedField, type LoadedValue, unknownValue } from './loaded-value.ts'

const listTypes = new Set(['List', 'Collection', 'Iterable', 'ArrayList', 'CopyOnWriteArrayList'])
const setTypes = new Set(['Set', 'HashSet', 'LinkedHashSet', 'TreeSet', 'SortedSet'])
const mapTypes = new Set(['Map', 'ConcurrentMap', 'LinkedHashMap', 'HashMap', 'TreeMap'])
/**
 * Map types that SnakeYAML creates through Cassandra's factory. The factory returns a concurrent map, which rejects
 * null.
 */
const nonNullMapTypes = new Set(['Map', 'ConcurrentMap'])
/**
 * Constructs a value of the target type. Returns null for a null node, and leaves it to the property whether null is
 * allowed.
 */
export function constructValue(node: YamlNode | undefined, target: LoadTarget, context: LoadContext): LoadResult {
  if (node === undefined) return null
  if (node.kind === 'scalar') {
    if (node.placeholder) return unknownValue
    if (resolveScalarType(node, context.snakeYaml) === 'null') return null
    return constructScalar(node, target, context)
  }
  if (target.type === 'Object') return constructUntyped(node, target, context)
  return node.kind === 'sequence' ? constructSequence(node, target, context) : constructMapping(node, target, context)
}

/** Constructs a value that has no target type, according to its implicit type. */
export function constructUntyped(node: YamlNode | undefined, target: LoadTarget, context: LoadContext): LoadResult {
  if (node === undefined) return null
  if (node.kind === 'scalar') {
    if (node.placeholder) return unknownValue
    return constructUntypedScalar(node, target, context)
  }
  if (node.kind === 'sequence') {
    const items: LoadedValue[] = []
    for (const item of node.items) {
      const value = constructUntyped(item, target, context)
      if (value === loadFailed) return loadFailed
      items.push(value)
    }
    return items
  }
  return constructMap(node, toUntypedMapTarget(target), context)
}

function constructSequence(node: YamlSequence, target: LoadTarget, context: LoadContext): LoadResult {
  const { type } = target
  const isArray = type.endsWith('[]')
  const isSet = setTypes.has(type)
  if (!isArray && !isSet && !listTypes.has(type))
    return constructFromArguments(node, target, { ...context, construct: constructValue, natural: constructUntyped })
  const itemTarget = withTargetType(isArray ? type.slice(0, -2) : (target.typeArguments?.[0] ?? 'Object'), target)
  const rejectsNull = isSet || isJavaPrimitive(itemTarget.type)
  const items: LoadedValue[] = []
  let failed = false
  for (const item of node.items) {
    const value =
      itemTarget.type === 'Object'
        ? constructUntyped(item, itemTarget, context)
        : constructValue(item, itemTarget, context)
    if (value === loadFailed) failed = true
    else if (value === null && rejectsNull)
      failed = rejectValue('wrong-type', item ?? node, target, context) === loadFailed
    else items.push(value)
  }
  return failed ? loadFailed : items
}

function constructMapping(node: YamlMapping, target: LoadTarget, context: LoadContext): LoadResult {
  const { type } = target
  const shape = findClassSchema(context.series, type)
  if (mapTypes.has(type) || shape?.map) return constructMap(node, target, context)
  if (setTypes.has(type)) return constructSet(node, target, context)
  if (type === 'String' && node.entries.length === 0) return ''
  const hasNoArgConstructor = shape?.constructors.some(parameters => parameters.length === 0) ?? false
  if (!shape || shape.abstract || !hasNoArgConstructor || findQuantityType(type))
    return rejectValue('wrong-type', node, target, context)
  return constructBean(node, type, target.path, context)
}

function constructSet(node: YamlMapping, target: LoadTarget, context: LoadContext): LoadResult {
  const itemTarget = withTargetType(target.typeArguments?.[0] ?? 'Object', target)
  const items: LoadedValue[] = []
  for (const entry of dedupeEntries(node)) {
    const value = constructValue(entry.key, itemTarget, context)
    if (value === loadFailed) return loadFailed
    if (value === null) return rejectValue('wrong-type', node, target, context)
    items.push(value)
  }
  return items
}

function constructMap(node: YamlMapping, target: LoadTarget, context: LoadContext): LoadResult {
  const entries = new Map<string, LoadedValue>()
  let failed = false
  for (const entry of dedupeEntries(node)) {
    if (entry.key.placeholder) continue
    const pair = constructMapEntry(entry, target, context)
    if (pair === loadFailed) failed = true
    else entries.set(pair.key, pair.value)
  }
  if (failed) return loadFailed
  return node.entries.some(entry => entry.key.placeholder) ? unknownValue : { kind: 'map', entries }
}

function constructMapEntry(
  entry: YamlEntry,
  target: LoadTarget,
  context: LoadContext,
): { readonly key: string; readonly value: LoadedValue } | typeof loadFailed {
  const [path, owner, keySpan] = [`${target.path}.${entry.key.text}`, target.owner, entry.key.span]
  const keyTarget: LoadTarget = { type: target.typeArguments?.[0] ?? 'Object', path, owner, keySpan }
  const valueTarget: LoadTarget = { type: target.typeArguments?.[1] ?? 'Object', path, owner, keySpan }
  const key = constructValue(entry.key, keyTarget, context)
  const value = constructValue(
    entry.value,
    valueTarget.type === 'Map' ? toUntypedMapTarget(valueTarget) : valueTarget,
    context,
  )
  if (key === loadFailed || value === loadFailed) return loadFailed
  if ((key === null || value === null) && nonNullMapTypes.has(target.type))
    return rejectValue('null-value', entry.value ?? entry.key, valueTarget, context)
  return { key: key === unknownValue ? entry.key.text : String(key), value }
}

/** Returns the entries of a mapping, keeping only the last entry for each duplicate key. */
export function dedupeEntries({ entries }: Pick<YamlMapping, 'entries'>): readonly YamlEntry[] {
  if (entries.length < 2) return entries
  const { lastIndexByKey } = getMappingKeys(entries)
  return lastIndexByKey.size === entries.length
    ? entries
    : entries.filter(({ key }, index) => lastIndexByKey.get(key.text) === index)
}

/** Constructs a nested class and sets its properties. Errors include the key path. */
export function constructBean(node: YamlMapping, className: string, path: string, context: LoadContext): LoadResult {
  const fields = new Map<string, LoadedField>()
  const prefix = path === '' ? '' : `${path}.`
  for (const entry of dedupeEntries(node)) {
    if (entry.key.placeholder) continue
    const match = findConfigProperty(context.series, className, entry.key.text)
    const field = loadProperty(entry, match, { path: prefix + entry.key.text, owner: className }, context)
    if (match && field) fields.set(match.name, field)
  }
  return node.entries.some(entry => entry.key.placeholder) ? unknownValue : { kind: 'bean', className, fields }
}

/** Loads the field that an entry sets. If the entry is rejected, records the error and returns undefined. */
export function loadProperty(
  { key, value: node }: YamlEntry,
  match: ResolvedProperty | undefined,
  { path, owner }: { readonly path: string; readonly owner: string },
  context: LoadContext,
): LoadedField | undefined {
  if (!match || match.property.readOnly) {
    context.errors.push({ kind: 'unknown-key', path, owner, span: key.span, keySpan: key.span })
    return undefined
  }
  const target: LoadTarget = { type: match.type, typeArguments: match.of, path, owner, keySpan: key.span }
  const value = constructValue(node, target, context)
  if (value === loadFailed) return undefined
  const field: LoadedField = node
    ? { value, key: key.text, keySpan: key.span, node, span: node.span }
    : { value, key: key.text, keySpan: key.span, span: key.span }
  if (value === null) return validateNull(field, match, target, context)
  if (match.renamed?.converter === undefined || value === unknownValue) return field
  return convertRenamedField(field, match, target, context)
}

/** Returns the field if the property accepts null. Otherwise records an error. */
function validateNull(
  field: LoadedField,
  { property, renamed }: ResolvedProperty,
  target: LoadTarget,
  context: LoadContext,
): LoadedField | undefined {
  const hasDefaultValue = renamed?.converter
    ? hasLegacyDefault(renamed.converter, property.default)
    : property.default !== undefined
  const acceptsNull =
    !isJavaPrimitive(property.type) && !property.unreadable && (!hasDefaultValue || property.nullable === true)
  if (acceptsNull) return field
  const { node, span } = field
  const { type, path, owner, keySpan } = target
  context.errors.push({
    kind: node === undefined || isNullNode(node, context.snakeYaml) ? 'null-value' : 'wrong-type',
    path,
    owner,
    span: span ?? keySpan,
    keySpan,
    type,
    ...(node?.kind === 'scalar' ? { text: node.text, node } : {}),
  })
  return undefined
}

/** Converts a value that is set under an old name to the type of the new setting. */
function convertRenamedField(
  field: LoadedField,
  { property, renamed }: ResolvedProperty,
  target: LoadTarget,
  context: LoadContext,
): LoadedField | undefined {
  const converted = convertLegacyValue(field.value, renamed?.converter, property.type, context.series)
  if (converted.ok) return { ...field, value: converted.value }
  if (!field.node) return undefined
  const rawTarget = { ...target, typeArguments: undefined }
  if (converted.error === 'never-converted') rejectValue('never-converted', field.node, rawTarget, context)
  else
    context.errors.push({
      ...createLoadError('too-large', field.node, rawTarget),
      quantityProblem: converted.error,
    })
  return undefined
}
