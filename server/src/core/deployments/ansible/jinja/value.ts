/**
 * What a variable or an expression of Ansible comes to. Values know where they are written, so that the texts made of
 * them do. `undefined` is what no file sets; `unknown` is what files cannot tell: facts, secrets, results of tasks.
 */
import type { Span } from '../../../source/span.ts'

interface BaseValue {
  /** Where it is written: in a file of variables, an inventory, a template. Missing for what is computed. */
  readonly span?: Span | undefined
}

export interface StringValue extends BaseValue {
  readonly kind: 'text'
  readonly text: string
  /** What it is put together from, in order; each has its own place. */
  readonly parts?: readonly StringValue[] | undefined
  /** Placeholders stand in it for what is not known: it may be written, but nothing may be concluded from it. */
  readonly isPartial?: boolean | undefined
}
/** A text of a variable that Ansible fills in when the variable is read. */
export interface TemplateValue extends BaseValue {
  readonly kind: 'template'
  readonly text: string
  /** The very characters: offsets in the text are offsets from here. */
  readonly span: Span
  readonly isExact: boolean
}
export interface IntegerValue extends BaseValue {
  readonly kind: 'whole'
  readonly value: bigint
}
export interface FloatValue extends BaseValue {
  readonly kind: 'fraction'
  readonly value: number
}
export interface BooleanValue extends BaseValue {
  readonly kind: 'truth'
  readonly value: boolean
}
export interface NoneValue extends BaseValue {
  readonly kind: 'nothing'
}
/** How much a list or a dictionary holds, and how deep: one may stand in another many times over. */
interface CollectionSize {
  readonly size: number
  readonly depth: number
}

export interface ListValue extends BaseValue, CollectionSize {
  readonly kind: 'list'
  readonly items: readonly JinjaValue[]
}
export interface DictValue extends BaseValue, CollectionSize {
  readonly kind: 'dictionary'
  readonly entries: ReadonlyMap<string, JinjaValue>
  /** Where the keys are written. */
  readonly keys?: ReadonlyMap<string, JinjaValue> | undefined
}
/** Answers by name without being a dictionary: `hostvars`, a host, `loop`. */
export interface ObjectValue extends BaseValue {
  readonly kind: 'thing'
  readonly get: (name: string) => JinjaValue
  readonly names: () => readonly string[]
}
export interface FunctionValue extends BaseValue {
  readonly kind: 'routine'
  readonly call: (args: CallArguments) => JinjaValue
}
export interface UndefinedValue extends BaseValue {
  readonly kind: 'undefined'
}
export interface UnknownValue extends BaseValue {
  readonly kind: 'unknown'
  /** Why it may not be there at all: a machine may lack the fact, a file that cannot be read may not set it. */
  readonly maybeUndefined?: 'fact' | 'file'
}

export type JinjaValue =
  | StringValue
  | TemplateValue
  | IntegerValue
  | FloatValue
  | BooleanValue
  | NoneValue
  | ListValue
  | DictValue
  | ObjectValue
  | FunctionValue
  | UndefinedValue
  | UnknownValue

/** What a filter, a test or a routine is called with. */
export interface CallArguments {
  readonly positional: readonly JinjaValue[]
  readonly named: ReadonlyMap<string, JinjaValue>
}

export const unknownValue: UnknownValue = { kind: 'unknown' }
export const undefinedValue: UndefinedValue = { kind: 'undefined' }
export const noneValue: NoneValue = { kind: 'nothing' }

export const stringValue = (value: string, span?: Span): StringValue => ({ kind: 'text', text: value, span })
export const integerValue = (value: bigint | number, span?: Span): IntegerValue => ({
  kind: 'whole',
  value: BigInt(value),
  span,
})
export const booleanValue = (value: boolean, span?: Span): BooleanValue => ({ kind: 'truth', value, span })

const limits = { size: 200_000, depth: 60, parts: 50_000 }

/** Undefined for more than anybody means to write. */
function measureCollection(values: Iterable<JinjaValue>): CollectionSize | undefined {
  let [size, depth] = [1, 0]
  for (const value of values) {
    const isCollection = value.kind === 'list' || value.kind === 'dictionary'
    size += isCollection ? value.size : 1 + (value.kind === 'text' ? value.text.length >> 6 : 0)
    depth = Math.max(depth, isCollection ? value.depth : 0)
  }
  return size > limits.size || depth >= limits.depth ? undefined : { size, depth: depth + 1 }
}

export function listValue(items: readonly JinjaValue[], span?: Span): ListValue | UnknownValue {
  const measured = measureCollection(items)
  return measured ? { kind: 'list', items, span, ...measured } : unknownValue
}

export function dictValue(
  entries: ReadonlyMap<string, JinjaValue>,
  keys?: ReadonlyMap<string, JinjaValue>,
  span?: Span,
): DictValue | UnknownValue {
  const measured = measureCollection(entries.values())
  return measured ? { kind: 'dictionary', entries, keys, span, ...measured } : unknownValue
}

/** Longer texts are not made: whoever asks for them means harm. */
export const maxStringLength = 1_000_000

/** A text of others behind one another. */
export function concatStrings(parts: readonly StringValue[]): JinjaValue {
  if (parts.reduce((sum, part) => sum + (part.parts?.length ?? 1), 0) > limits.parts) return unknownValue
  const flatParts = parts.flatMap(part => part.parts ?? (part.text === '' ? [] : [part]))
  if (flatParts.length < 2) return flatParts[0] ?? stringValue('')
  let length = 0
  for (const part of flatParts) length += part.text.length
  if (length > maxStringLength) return unknownValue
  const isPartial = flatParts.some(part => part.isPartial) || undefined
  return { kind: 'text', text: flatParts.map(part => part.text).join(''), parts: flatParts, isPartial }
}

/** As Python's `replace`. */
export function replaceSubstring(value: StringValue, old: string, replacement: string): JinjaValue {
  if ((value.text.split(old).length - 1) * replacement.length > maxStringLength) return unknownValue
  return stringValue(
    value.text.replaceAll(old, () => replacement),
    value.span,
  )
}

/** Neither known nor decidedly absent: nothing may be concluded from it. */
export function isIndeterminate(value: JinjaValue): boolean {
  return value.kind === 'unknown' || value.kind === 'undefined' || (value.kind === 'text' && value.isPartial === true)
}

/** Whether Python takes it for true; undefined where that is not known. */
export function isTruthy(value: JinjaValue): boolean | undefined {
  switch (value.kind) {
    case 'text':
      return value.text !== ''
    case 'whole':
      return value.value !== 0n
    case 'fraction':
      return value.value !== 0
    case 'truth':
      return value.value
    case 'nothing':
      return false
    case 'list':
      return value.items.length > 0
    case 'dictionary':
      return value.entries.size > 0
    case 'thing':
    case 'routine':
      return true
    default:
      return undefined
  }
}

/** Whether Python's `==` holds; undefined where that is not known. */
export function areValuesEqual(a: JinjaValue, b: JinjaValue): boolean | undefined {
  if (isIndeterminate(a) || isIndeterminate(b) || a.kind === 'template' || b.kind === 'template') return undefined
  const [x, y] = [toPythonNumber(a), toPythonNumber(b)]
  if (x !== undefined && y !== undefined) return typeof x === typeof y ? x === y : Number(x) === Number(y)
  if (a.kind !== b.kind) return false
  if (a.kind === 'text') return a.text === (b as StringValue).text
  if (a.kind === 'nothing') return true
  if (a.kind === 'list') return areItemsEqual(a.items, (b as ListValue).items)
  if (a.kind !== 'dictionary') return undefined
  const otherEntries = (b as DictValue).entries
  if (a.entries.size !== otherEntries.size) return false
  const keys = [...a.entries.keys()]
  if (keys.some(key => !otherEntries.has(key))) return false
  return areItemsEqual(
    [...a.entries.values()],
    keys.map(key => otherEntries.get(key)!),
  )
}

function areItemsEqual(a: readonly JinjaValue[], b: readonly JinjaValue[]): boolean | undefined {
  if (a.length !== b.length) return false
  let result: boolean | undefined = true
  for (const [i, value] of a.entries()) {
    const equal = areValuesEqual(value, b[i]!)
    if (equal === false) return false
    if (equal === undefined) result = undefined
  }
  return result
}

/** Numbers and truth values, as Python counts with them. */
export function toPythonNumber(value: JinjaValue): bigint | number | undefined {
  if (value.kind === 'whole' || value.kind === 'fraction') return value.value
  return value.kind === 'truth' ? BigInt(value.value) : undefined
}

/** Whether something unknown stands anywhere in it. */
export function containsUnknown(value: JinjaValue): boolean {
  if (value.kind === 'list') return value.items.some(containsUnknown)
  if (value.kind === 'dictionary') return [...value.entries.values()].some(containsUnknown)
  return isIndeterminate(value) || value.kind === 'thing' || value.kind === 'routine' || value.kind === 'template'
}
