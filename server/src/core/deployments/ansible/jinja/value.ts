/**
 * What a variable or an expression of Ansible comes to. Values know where they are written, so that the texts made of
 * them do. `undefined` is what no file sets; `unknown` is what files cannot tell: facts, secrets, results of tasks.
 */
import type { Span } from '../../../source/span.ts'

interface Placed {
  /** Where it is written: in a file of variables, an inventory, a template. Missing for what is computed. */
  readonly at?: Span | undefined
}

export interface Text extends Placed {
  readonly kind: 'text'
  readonly text: string
  /** What it is put together from, in order; each has its own place. */
  readonly parts?: readonly Text[] | undefined
  /** Placeholders stand in it for what is not known: it may be written, but nothing may be concluded from it. */
  readonly isPartial?: boolean | undefined
}
/** A text of a variable that Ansible fills in when the variable is read. */
export interface TextTemplate extends Placed {
  readonly kind: 'template'
  readonly text: string
  /** The very characters: offsets in the text are offsets from here. */
  readonly at: Span
  readonly isExact: boolean
}
export interface Whole extends Placed {
  readonly kind: 'whole'
  readonly value: bigint
}
export interface Fraction extends Placed {
  readonly kind: 'fraction'
  readonly value: number
}
export interface Truth extends Placed {
  readonly kind: 'truth'
  readonly value: boolean
}
export interface Nothing extends Placed {
  readonly kind: 'nothing'
}
/** How much a list or a dictionary holds, and how deep: one may stand in another many times over. */
interface Extents {
  readonly size: number
  readonly depth: number
}

export interface List extends Placed, Extents {
  readonly kind: 'list'
  readonly items: readonly Value[]
}
export interface Dictionary extends Placed, Extents {
  readonly kind: 'dictionary'
  readonly entries: ReadonlyMap<string, Value>
  /** Where the keys are written. */
  readonly keys?: ReadonlyMap<string, Value> | undefined
}
/** Answers by name without being a dictionary: `hostvars`, a host, `loop`. */
export interface Thing extends Placed {
  readonly kind: 'thing'
  readonly get: (name: string) => Value
  readonly names: () => readonly string[]
}
export interface Routine extends Placed {
  readonly kind: 'routine'
  readonly call: (given: Given) => Value
}
export interface Undefined extends Placed {
  readonly kind: 'undefined'
}
export interface Unknown extends Placed {
  readonly kind: 'unknown'
  /** Why it may not be there at all: a machine may lack the fact, a file that cannot be read may not set it. */
  readonly doubt?: 'fact' | 'file'
}

export type Value =
  | Text
  | TextTemplate
  | Whole
  | Fraction
  | Truth
  | Nothing
  | List
  | Dictionary
  | Thing
  | Routine
  | Undefined
  | Unknown

/** What a filter, a test or a routine is called with. */
export interface Given {
  readonly positional: readonly Value[]
  readonly named: ReadonlyMap<string, Value>
}

export const unknownValue: Unknown = { kind: 'unknown' }
export const undefinedValue: Undefined = { kind: 'undefined' }
export const nothing: Nothing = { kind: 'nothing' }

export const text = (value: string, at?: Span): Text => ({ kind: 'text', text: value, at })
export const whole = (value: bigint | number, at?: Span): Whole => ({ kind: 'whole', value: BigInt(value), at })
export const truth = (value: boolean, at?: Span): Truth => ({ kind: 'truth', value, at })

const most = { size: 200_000, depth: 60, parts: 50_000 }

/** Undefined for more than anybody means to write. */
function extentsOf(values: Iterable<Value>): Extents | undefined {
  let [size, depth] = [1, 0]
  for (const value of values) {
    const isWhole = value.kind === 'list' || value.kind === 'dictionary'
    size += isWhole ? value.size : 1 + (value.kind === 'text' ? value.text.length >> 6 : 0)
    depth = Math.max(depth, isWhole ? value.depth : 0)
  }
  return size > most.size || depth >= most.depth ? undefined : { size, depth: depth + 1 }
}

export function list(items: readonly Value[], at?: Span): List | Unknown {
  const extents = extentsOf(items)
  return extents ? { kind: 'list', items, at, ...extents } : unknownValue
}

export function dictionary(
  entries: ReadonlyMap<string, Value>,
  keys?: ReadonlyMap<string, Value>,
  at?: Span,
): Dictionary | Unknown {
  const extents = extentsOf(entries.values())
  return extents ? { kind: 'dictionary', entries, keys, at, ...extents } : unknownValue
}

/** Longer texts are not made: whoever asks for them means harm. */
export const longestText = 1_000_000

/** A text of others behind one another. */
export function joinedText(parts: readonly Text[]): Value {
  if (parts.reduce((sum, part) => sum + (part.parts?.length ?? 1), 0) > most.parts) return unknownValue
  const kept = parts.flatMap(part => part.parts ?? (part.text === '' ? [] : [part]))
  if (kept.length < 2) return kept[0] ?? text('')
  let length = 0
  for (const part of kept) length += part.text.length
  if (length > longestText) return unknownValue
  const isPartial = kept.some(part => part.isPartial) || undefined
  return { kind: 'text', text: kept.map(part => part.text).join(''), parts: kept, isPartial }
}

/** As Python's `replace`. */
export function replacedText(value: Text, old: string, next: string): Value {
  if ((value.text.split(old).length - 1) * next.length > longestText) return unknownValue
  return text(
    value.text.replaceAll(old, () => next),
    value.at,
  )
}

/** Neither known nor decidedly absent: nothing may be concluded from it. */
export function isOpen(value: Value): boolean {
  return value.kind === 'unknown' || value.kind === 'undefined' || (value.kind === 'text' && value.isPartial === true)
}

/** Whether Python takes it for true; undefined where that is not known. */
export function truthOf(value: Value): boolean | undefined {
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
export function isEqual(a: Value, b: Value): boolean | undefined {
  if (isOpen(a) || isOpen(b) || a.kind === 'template' || b.kind === 'template') return undefined
  const [x, y] = [numberOf(a), numberOf(b)]
  if (x !== undefined && y !== undefined) return typeof x === typeof y ? x === y : Number(x) === Number(y)
  if (a.kind !== b.kind) return false
  if (a.kind === 'text') return a.text === (b as Text).text
  if (a.kind === 'nothing') return true
  if (a.kind === 'list') return areEqual(a.items, (b as List).items)
  if (a.kind !== 'dictionary') return undefined
  const other = (b as Dictionary).entries
  if (a.entries.size !== other.size) return false
  const keys = [...a.entries.keys()]
  if (keys.some(key => !other.has(key))) return false
  return areEqual(
    [...a.entries.values()],
    keys.map(key => other.get(key)!),
  )
}

function areEqual(a: readonly Value[], b: readonly Value[]): boolean | undefined {
  if (a.length !== b.length) return false
  let answer: boolean | undefined = true
  for (const [i, value] of a.entries()) {
    const same = isEqual(value, b[i]!)
    if (same === false) return false
    if (same === undefined) answer = undefined
  }
  return answer
}

/** Numbers and truth values, as Python counts with them. */
export function numberOf(value: Value): bigint | number | undefined {
  if (value.kind === 'whole' || value.kind === 'fraction') return value.value
  return value.kind === 'truth' ? BigInt(value.value) : undefined
}

/** Whether something unknown stands anywhere in it. */
export function holdsUnknown(value: Value): boolean {
  if (value.kind === 'list') return value.items.some(holdsUnknown)
  if (value.kind === 'dictionary') return [...value.entries.values()].some(holdsUnknown)
  return isOpen(value) || value.kind === 'thing' || value.kind === 'routine' || value.kind === 'template'
}
