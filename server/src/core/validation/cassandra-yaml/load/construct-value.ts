/**
 * Converts a YAML node to a Java value of the target type, as SnakeYAML's constructors do.
 *
 * Scalars are converted by type, sequences become constructor arguments, and mappings become beans. The conversion
 * depends only on the types and constructors in the catalog.
 */

import { findQuantityType } from '../../../catalog/quantity.ts'
import {
  findClassSchema,
  findConfigClassProperty,
  type ResolvedSettingSchema,
} from '../../../catalog/settings-catalog.ts'
import { redactSetting } from '../../../source/redact-secrets.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { getYamlKeyIndex } from '../../../syntax/yaml/yaml-tree.ts'
import { constructJavaFromArguments } from './construct-arguments.ts'
import { constructJavaScalar, constructUntypedJavaScalar, isNullNode, resolveScalarType } from './construct-scalar.ts'
import { convertLegacySettingValue, hasLegacyDefault } from './legacy-converters.ts'
import {
  createSettingLoadError,
  isJavaPrimitive,
  rejectSettingValue,
  type SettingLoadContext,
  type SettingLoadResult,
  type SettingLoadTarget,
  settingLoadFailed,
  toUntypedMapLoadTarget,
  withLoadTargetType,
} from './load-context.ts'
import { type LoadedSettingField, type LoadedSettingValue, unknownLoadedValue } from './loaded-value.ts'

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
export function constructJavaValue(
  node: YamlNode | undefined,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  if (node === undefined) return null
  if (node.kind === 'scalar') {
    if (node.placeholder) return unknownLoadedValue
    if (resolveScalarType(node, context.snakeYaml) === 'null') return null
    return constructJavaScalar(node, target, context)
  }
  if (target.type === 'Object') return constructUntypedYamlValue(node, target, context)
  return node.kind === 'sequence' ? constructSequence(node, target, context) : constructMapping(node, target, context)
}

/** Constructs a value that has no target type, according to its implicit type. */
export function constructUntypedYamlValue(
  node: YamlNode | undefined,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  if (node === undefined) return null
  if (node.kind === 'scalar') {
    if (node.placeholder) return unknownLoadedValue
    return constructUntypedJavaScalar(node, target, context)
  }
  if (node.kind === 'sequence') {
    const items: LoadedSettingValue[] = []
    for (const item of node.items) {
      const value = constructUntypedYamlValue(item, target, context)
      if (value === settingLoadFailed) return settingLoadFailed
      items.push(value)
    }
    return items
  }
  return constructMap(node, toUntypedMapLoadTarget(target), context)
}

function constructSequence(
  node: YamlSequence,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const { type } = target
  const isArray = type.endsWith('[]')
  const isSet = setTypes.has(type)
  if (!isArray && !isSet && !listTypes.has(type))
    return constructJavaFromArguments(node, target, {
      ...context,
      construct: constructJavaValue,
      natural: constructUntypedYamlValue,
    })

  const itemTarget = withLoadTargetType(isArray ? type.slice(0, -2) : (target.typeArguments?.[0] ?? 'Object'), target)
  const rejectsNull = isSet || isJavaPrimitive(itemTarget.type)

  const items: LoadedSettingValue[] = []
  let failed = false
  for (const item of node.items) {
    const value =
      itemTarget.type === 'Object'
        ? constructUntypedYamlValue(item, itemTarget, context)
        : constructJavaValue(item, itemTarget, context)
    if (value === settingLoadFailed) failed = true
    else if (value === null && rejectsNull)
      failed = rejectSettingValue('wrong-type', item ?? node, target, context) === settingLoadFailed
    else items.push(value)
  }

  return failed ? settingLoadFailed : items
}

function constructMapping(
  node: YamlMapping,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): SettingLoadResult {
  const { type } = target
  const shape = findClassSchema(context.series, type)
  if (mapTypes.has(type) || shape?.map) return constructMap(node, target, context)
  if (setTypes.has(type)) return constructSet(node, target, context)
  if (type === 'String' && node.entries.length === 0) return ''
  const hasNoArgConstructor = shape?.constructors.some(parameters => parameters.length === 0) ?? false
  if (!shape || shape.abstract || !hasNoArgConstructor || findQuantityType(type))
    return rejectSettingValue('wrong-type', node, target, context)
  return constructJavaBean(node, type, target.path, context)
}

function constructSet(node: YamlMapping, target: SettingLoadTarget, context: SettingLoadContext): SettingLoadResult {
  const itemTarget = withLoadTargetType(target.typeArguments?.[0] ?? 'Object', target)
  const items: LoadedSettingValue[] = []
  for (const entry of dedupeYamlEntries(node)) {
    const value = constructJavaValue(entry.key, itemTarget, context)
    if (value === settingLoadFailed) return settingLoadFailed
    if (value === null) return rejectSettingValue('wrong-type', node, target, context)
    items.push(value)
  }
  return items
}

function constructMap(node: YamlMapping, target: SettingLoadTarget, context: SettingLoadContext): SettingLoadResult {
  const entries = new Map<string, LoadedSettingValue>()
  let failed = false
  for (const entry of dedupeYamlEntries(node)) {
    if (entry.key.placeholder) continue
    const pair = constructMapEntry(entry, target, context)
    if (pair === settingLoadFailed) failed = true
    else entries.set(pair.key, pair.value)
  }
  if (failed) return settingLoadFailed
  return node.entries.some(entry => entry.key.placeholder) ? unknownLoadedValue : { kind: 'map', entries }
}

function constructMapEntry(
  entry: YamlEntry,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): { readonly key: string; readonly value: LoadedSettingValue } | typeof settingLoadFailed {
  const [path, owner, keySpan] = [`${target.path}.${entry.key.text}`, target.owner, entry.key.span]
  const keyTarget: SettingLoadTarget = { type: target.typeArguments?.[0] ?? 'Object', path, owner, keySpan }
  const valueTarget: SettingLoadTarget = { type: target.typeArguments?.[1] ?? 'Object', path, owner, keySpan }
  const key = constructJavaValue(entry.key, keyTarget, context)
  const value = constructJavaValue(
    entry.value,
    valueTarget.type === 'Map' ? toUntypedMapLoadTarget(valueTarget) : valueTarget,
    context,
  )
  if (key === settingLoadFailed || value === settingLoadFailed) return settingLoadFailed
  if ((key === null || value === null) && nonNullMapTypes.has(target.type))
    return rejectSettingValue('null-value', entry.value ?? entry.key, valueTarget, context)
  return { key: key === unknownLoadedValue ? entry.key.text : String(key), value }
}

/** Returns the entries of a mapping, keeping only the last entry for each duplicate key. */
export function dedupeYamlEntries({ entries }: Pick<YamlMapping, 'entries'>): readonly YamlEntry[] {
  if (entries.length < 2) return entries
  const { lastIndexByKey } = getYamlKeyIndex(entries)
  return lastIndexByKey.size === entries.length
    ? entries
    : entries.filter(({ key }, index) => lastIndexByKey.get(key.text) === index)
}

/** Constructs a nested class and sets its properties. Errors include the key path. */
export function constructJavaBean(
  node: YamlMapping,
  className: string,
  path: string,
  context: SettingLoadContext,
): SettingLoadResult {
  const fields = new Map<string, LoadedSettingField>()
  const prefix = path === '' ? '' : `${path}.`
  for (const entry of dedupeYamlEntries(node)) {
    if (entry.key.placeholder) continue
    const match = findConfigClassProperty(context.series, className, entry.key.text)
    const field = loadBeanProperty(entry, match, { path: prefix + entry.key.text, owner: className }, context)
    if (match && field) fields.set(match.name, field)
  }
  return node.entries.some(entry => entry.key.placeholder) ? unknownLoadedValue : { kind: 'bean', className, fields }
}

/** Loads the field that an entry sets. If the entry is rejected, records the error and returns undefined. */
export function loadBeanProperty(
  { key, value: node }: YamlEntry,
  match: ResolvedSettingSchema | undefined,
  { path, owner }: { readonly path: string; readonly owner: string },
  context: SettingLoadContext,
): LoadedSettingField | undefined {
  if (!match || match.property.readOnly) {
    // Without its colon, a password is a part of the key.
    const shownPath = path.slice(0, path.length - key.text.length) + redactSetting(key.text)
    context.errors.push({ kind: 'unknown-key', path: shownPath, owner, span: key.span, keySpan: key.span })
    return undefined
  }
  const target: SettingLoadTarget = { type: match.type, typeArguments: match.of, path, owner, keySpan: key.span }
  const value = constructJavaValue(node, target, context)
  if (value === settingLoadFailed) return undefined
  const field: LoadedSettingField = node
    ? { value, key: key.text, keySpan: key.span, node, span: node.span }
    : { value, key: key.text, keySpan: key.span, span: key.span }
  if (value === null) return validateNull(field, match, target, context)
  if (match.renamed?.converter === undefined || value === unknownLoadedValue) return field
  return convertRenamedField(field, match, target, context)
}

/** Returns the field if the property accepts null. Otherwise records an error. */
function validateNull(
  field: LoadedSettingField,
  { property, renamed }: ResolvedSettingSchema,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): LoadedSettingField | undefined {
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
  field: LoadedSettingField,
  { property, renamed }: ResolvedSettingSchema,
  target: SettingLoadTarget,
  context: SettingLoadContext,
): LoadedSettingField | undefined {
  const converted = convertLegacySettingValue(field.value, renamed?.converter, property.type, context.series)
  if (converted.ok) return { ...field, value: converted.value }
  if (!field.node) return undefined
  const rawTarget = { ...target, typeArguments: undefined }
  if (converted.error === 'never-converted') rejectSettingValue('never-converted', field.node, rawTarget, context)
  else
    context.errors.push({
      ...createSettingLoadError('too-large', field.node, rawTarget),
      quantityProblem: converted.error,
    })
  return undefined
}
