/**
 * A YAML node becomes a Java value of a wanted type, as SnakeYAML's constructors would make it: scalars by type, lists
 * as arguments of constructors, blocks as beans. Driven by the catalogue's types and constructors alone.
 */

import { quantityType } from '../../../catalog/quantity.ts'
import { classShape, type FoundProperty, findProperty } from '../../../catalog/settings-catalogue.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { keysOf } from '../../../syntax/yaml/yaml-tree.ts'
import { fromArguments } from './construct-arguments.ts'
import { fromScalar, isNull, naturalScalar, scalarType } from './construct-scalar.ts'
import {
  type Constructed,
  type Construction,
  isPrimitive,
  refusalOf,
  refuse,
  refused,
  type Target,
  targetOfAnyMap,
  targetOfType,
} from './construction.ts'
import { convertOldValue, nullOfOldName } from './convert-old-name.ts'
import { type LoadedField, type LoadedValue, unknownValue } from './loaded-value.ts'

const listTypes = new Set(['List', 'Collection', 'Iterable', 'ArrayList', 'CopyOnWriteArrayList'])
const setTypes = new Set(['Set', 'HashSet', 'LinkedHashSet', 'TreeSet', 'SortedSet'])
const mapTypes = new Set(['Map', 'ConcurrentMap', 'LinkedHashMap', 'HashMap', 'TreeMap'])
/** Maps that SnakeYAML makes by Cassandra's own factory, a concurrent map: no null in them. */
const nullFreeMaps = new Set(['Map', 'ConcurrentMap'])
/** A value of the wanted type; `null` where the node is null (whether that is allowed is the property's matter). */
export function construct(node: YamlNode | undefined, target: Target, context: Construction): Constructed {
  if (node === undefined) return null
  if (node.kind === 'scalar') {
    if (node.placeholder) return unknownValue
    if (scalarType(node, context.snake) === 'null') return null
    return fromScalar(node, target, context)
  }
  if (target.type === 'Object') return natural(node, target, context)
  return node.kind === 'sequence' ? fromSequence(node, target, context) : fromMapping(node, target, context)
}

/** A value whose type is not known: by its implicit type. */
export function natural(node: YamlNode | undefined, target: Target, context: Construction): Constructed {
  if (node === undefined) return null
  if (node.kind === 'scalar') {
    if (node.placeholder) return unknownValue
    return naturalScalar(node, target, context)
  }
  if (node.kind === 'sequence') {
    const items: LoadedValue[] = []
    for (const item of node.items) {
      const value = natural(item, target, context)
      if (value === refused) return refused
      items.push(value)
    }
    return items
  }
  return mapFrom(node, targetOfAnyMap(target), context)
}

function fromSequence(node: YamlSequence, target: Target, context: Construction): Constructed {
  const { type } = target
  const isArray = type.endsWith('[]')
  const isSet = setTypes.has(type)
  if (!isArray && !isSet && !listTypes.has(type)) return fromArguments(node, target, { ...context, construct, natural })
  const itemTarget = targetOfType(isArray ? type.slice(0, -2) : (target.of?.[0] ?? 'Object'), target)
  const nullFree = isSet || isPrimitive(itemTarget.type)
  const items: LoadedValue[] = []
  let failed = false
  for (const one of node.items) {
    const value = itemTarget.type === 'Object' ? natural(one, itemTarget, context) : construct(one, itemTarget, context)
    if (value === refused) failed = true
    else if (value === null && nullFree) failed = refuse('wrong-type', one ?? node, target, context) === refused
    else items.push(value)
  }
  return failed ? refused : items
}

function fromMapping(node: YamlMapping, target: Target, context: Construction): Constructed {
  const { type } = target
  const shape = classShape(context.line, type)
  if (mapTypes.has(type) || shape?.map) return mapFrom(node, target, context)
  if (setTypes.has(type)) return setOfKeys(node, target, context)
  if (type === 'String' && node.entries.length === 0) return ''
  const hasDefault = shape?.constructors.some(parameters => parameters.length === 0) ?? false
  if (!shape || shape.abstract || !hasDefault || quantityType(type)) return refuse('wrong-type', node, target, context)
  return fillBean(node, type, target.path, context)
}

function setOfKeys(node: YamlMapping, target: Target, context: Construction): Constructed {
  const itemTarget = targetOfType(target.of?.[0] ?? 'Object', target)
  const items: LoadedValue[] = []
  for (const entry of lastEntries(node)) {
    const value = construct(entry.key, itemTarget, context)
    if (value === refused) return refused
    if (value === null) return refuse('wrong-type', node, target, context)
    items.push(value)
  }
  return items
}

function mapFrom(node: YamlMapping, target: Target, context: Construction): Constructed {
  const entries = new Map<string, LoadedValue>()
  let failed = false
  for (const entry of lastEntries(node)) {
    if (entry.key.placeholder) continue
    const made = mapEntry(entry, target, context)
    if (made === refused) failed = true
    else entries.set(made.key, made.value)
  }
  if (failed) return refused
  return node.entries.some(entry => entry.key.placeholder) ? unknownValue : { kind: 'map', entries }
}

function mapEntry(
  entry: YamlEntry,
  target: Target,
  context: Construction,
): { readonly key: string; readonly value: LoadedValue } | typeof refused {
  const [path, owner, keySpan] = [`${target.path}.${entry.key.text}`, target.owner, entry.key.span]
  const keyTarget: Target = { type: target.of?.[0] ?? 'Object', path, owner, keySpan }
  const valueTarget: Target = { type: target.of?.[1] ?? 'Object', path, owner, keySpan }
  const key = construct(entry.key, keyTarget, context)
  const value = construct(entry.value, valueTarget.type === 'Map' ? targetOfAnyMap(valueTarget) : valueTarget, context)
  if (key === refused || value === refused) return refused
  if ((key === null || value === null) && nullFreeMaps.has(target.type))
    return refuse('null-value', entry.value ?? entry.key, valueTarget, context)
  return { key: key === unknownValue ? entry.key.text : String(key), value }
}

/** Of equal keys the last one. */
export function lastEntries({ entries }: Pick<YamlMapping, 'entries'>): readonly YamlEntry[] {
  if (entries.length < 2) return entries
  const { last } = keysOf(entries)
  return last.size === entries.length ? entries : entries.filter(({ key }, at) => last.get(key.text) === at)
}

/** Sets the properties of a nested class; refusals carry the path of keys. */
export function fillBean(node: YamlMapping, className: string, path: string, context: Construction): Constructed {
  const fields = new Map<string, LoadedField>()
  const prefix = path === '' ? '' : `${path}.`
  for (const entry of lastEntries(node)) {
    if (entry.key.placeholder) continue
    const found = findProperty(context.line, className, entry.key.text)
    const settled = setProperty(entry, found, { path: prefix + entry.key.text, owner: className }, context)
    if (found && settled) fields.set(found.name, settled)
  }
  return node.entries.some(entry => entry.key.placeholder) ? unknownValue : { kind: 'bean', className, fields }
}

/** The field that an entry sets; undefined where it is refused, which stands among the refusals then. */
export function setProperty(
  { key, value: node }: YamlEntry,
  found: FoundProperty | undefined,
  { path, owner }: { readonly path: string; readonly owner: string },
  context: Construction,
): LoadedField | undefined {
  if (!found || found.property.readOnly) {
    context.refusals.push({ kind: 'unknown-key', path, owner, at: key.span, keySpan: key.span })
    return undefined
  }
  const target: Target = { type: found.type, of: found.of, path, owner, keySpan: key.span }
  const value = construct(node, target, context)
  if (value === refused) return undefined
  const field: LoadedField = node
    ? { value, key: key.text, keySpan: key.span, node, span: node.span }
    : { value, key: key.text, keySpan: key.span, span: key.span }
  if (value === null) return settleNull(field, found, target, context)
  if (found.renamed?.converter === undefined || value === unknownValue) return field
  return settleOldName(field, found, target, context)
}

/** A property keeps null, or refuses it. */
function settleNull(
  field: LoadedField,
  { property, renamed }: FoundProperty,
  target: Target,
  context: Construction,
): LoadedField | undefined {
  const hasValue = renamed?.converter
    ? nullOfOldName(renamed.converter, property.default)
    : property.default !== undefined
  const takesNull = !isPrimitive(property.type) && !property.unreadable && (!hasValue || property.nullable === true)
  if (takesNull) return field
  const { node, span } = field
  const { type, path, owner, keySpan } = target
  context.refusals.push({
    kind: node === undefined || isNull(node, context.snake) ? 'null-value' : 'wrong-type',
    path,
    owner,
    at: span ?? keySpan,
    keySpan,
    type,
    ...(node?.kind === 'scalar' ? { text: node.text, node } : {}),
  })
  return undefined
}

/** The value of an old name becomes the new one's. */
function settleOldName(
  field: LoadedField,
  { property, renamed }: FoundProperty,
  target: Target,
  context: Construction,
): LoadedField | undefined {
  const converted = convertOldValue(field.value, renamed?.converter, property.type, context.line)
  if (converted.ok) return { ...field, value: converted.value }
  if (!field.node) return undefined
  const plain = { ...target, of: undefined }
  if (converted.error === 'never-converted') refuse('never-converted', field.node, plain, context)
  else
    context.refusals.push({
      ...refusalOf('too-large', field.node, plain),
      quantityProblem: converted.error,
    })
  return undefined
}
