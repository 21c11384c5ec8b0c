/** The words of promises: what each takes, what it enters into a promise that is being read, and what comes next. */
import {
  type ConsistencyLevel,
  consistencyLevels,
  isConsistencyLevel,
  type Operation,
} from '../../analysis/requests/consistency-level.ts'
import { type Located, located, type Span } from '../../source/span.ts'
import { readDurationMillis } from './foretell-yaml-values.ts'

export type AssertedUnit = 'node' | 'rack' | 'datacenter' | 'tunnel' | 'gateway'
export type PromisedOperation = Exclude<Operation, 'truncate'>

/** What is lost: any so many of each kind, and the named ones, all at once. */
export interface AssertedLoss {
  readonly any: readonly { readonly number: number; readonly unit: AssertedUnit }[]
  readonly named: readonly { readonly unit: AssertedUnit; readonly name: Located<string> }[]
}

/** A datacenter or a node; `every`: each of them. `unit` undefined: whichever has that name. */
export type AssertedEnd =
  | { readonly kind: 'every'; readonly unit: 'datacenter' | 'node' }
  | { readonly kind: 'one'; readonly unit: 'datacenter' | 'node' | undefined; readonly name: Located<string> }

export interface Word {
  readonly text: string
  readonly lower: string
  readonly quoted: boolean
  readonly span: Span
}

/** A promise while it is read. */
export interface Draft {
  keyspace: Located<string> | undefined
  operation: Located<PromisedOperation> | undefined
  level: Located<ConsistencyLevel> | undefined
  readonly from: Located<string>[]
  readonly ends: AssertedEnd[]
  readonly any: AssertedLoss['any'][number][]
  readonly named: AssertedLoss['named'][number][]
  forMillis: Located<number> | undefined
  withinMillis: Located<number> | undefined
  /** Of the loss that is being read. */
  number: number
  unit: AssertedUnit | undefined
}

export const emptyDraft = (): Draft => ({
  keyspace: undefined,
  operation: undefined,
  level: undefined,
  from: [],
  ends: [],
  any: [],
  named: [],
  forMillis: undefined,
  withinMillis: undefined,
  number: 1,
  unit: undefined,
})

export type Place =
  | 'promise'
  | 'keyspace'
  | 'name of a keyspace'
  | 'use'
  | 'clients'
  | 'after clients'
  | 'loss'
  | 'number'
  | 'unit'
  | 'name of a thing'
  | 'after a thing'
  | 'further thing'
  | 'after a loss'
  | 'duration'
  | 'first end'
  | 'every end'
  | 'name of an end'
  | 'reaches'
  | 'second end'
  | 'every other end'
  | 'every other'
  | 'name of the second end'
  | 'without'
  | 'local'
  | 'hints'
  | 'hints of'
  | 'length of a loss'
  | 'a loss'
  | 'what is lost'
  | 'name of what is lost'
  | 'delivered'
  | 'rebuilt'
  | 'rebuilds'
  | 'within'
  | 'time'
  | 'end'

export interface Step {
  /** Keywords that it takes; none for a step that takes names, numbers or durations. */
  readonly words: readonly string[]
  /** Those of them that are offered to whoever writes; others say the same. */
  readonly offered: readonly string[]
  /** What it takes instead of keywords. */
  readonly takes?: 'keyspace' | 'datacenter' | 'datacenter or node' | 'thing of the unit' | 'number' | 'duration'
  readonly next: Place
  /** Enters what the word says; false: the word does not belong here. */
  readonly take: (draft: Draft, word: Word) => boolean
}

export interface Expectation {
  /** In words, for a sentence that begins with "expected". */
  readonly expected: string
  readonly steps: readonly Step[]
  /** The promise may be over here. */
  readonly mayEnd?: true
}

const units: Readonly<Record<string, AssertedUnit>> = {
  node: 'node',
  nodes: 'node',
  rack: 'rack',
  racks: 'rack',
  datacenter: 'datacenter',
  datacenters: 'datacenter',
  dc: 'datacenter',
  dcs: 'datacenter',
  tunnel: 'tunnel',
  tunnels: 'tunnel',
  gateway: 'gateway',
  gateways: 'gateway',
}
const operationWords: Readonly<Record<string, PromisedOperation>> = {
  read: 'read',
  reads: 'read',
  write: 'write',
  writes: 'write',
  lwt: 'lwt',
  lwts: 'lwt',
  batch: 'batch',
  batches: 'batch',
  counter: 'counter',
  counters: 'counter',
  scan: 'scan',
  scans: 'scan',
}
const numberWords: Readonly<Record<string, number>> = { one: 1, two: 2, three: 3, four: 4, five: 5, a: 1, single: 1 }
/** Words that are never a bare name: in quotes they are. */
const keywords = new Set(['survives', 'survive', 'reaches', 'reach', 'from', 'any', 'and', ',', 'without', 'for'])

const isKeyword = ({ quoted, lower }: Word) => !quoted && keywords.has(lower)
const valueIn = <V>(words: Readonly<Record<string, V>>, { quoted, lower }: Word): V | undefined =>
  !quoted && Object.hasOwn(words, lower) ? words[lower] : undefined

/** The first word is the one that is offered. */
export function keyword(words: readonly string[], next: Place, also: (draft: Draft) => void = () => undefined): Step {
  return {
    words,
    offered: words.slice(0, 1),
    next,
    take: (draft, word) => {
      if (word.quoted || !words.includes(word.lower)) return false
      also(draft)
      return true
    },
  }
}

/** A name as it is; in quotes where it is a keyword. */
export function name(
  takes: Exclude<Step['takes'], undefined | 'number' | 'duration'>,
  next: Place,
  enter: (draft: Draft, name: Located<string>) => void,
): Step {
  return {
    words: [],
    offered: [],
    takes,
    next,
    take: (draft, word) => {
      if (isKeyword(word)) return false
      enter(draft, located(word.text, word.span))
      return true
    },
  }
}

/** The unit of a loss; behind it may stand a name. */
export function unit(next: Place, also: (draft: Draft) => void = () => undefined): Step {
  return {
    words: Object.keys(units),
    offered: ['node', 'rack', 'datacenter', 'tunnel', 'gateway'],
    next,
    take: (draft, word) => {
      const found = valueIn(units, word)
      if (found === undefined) return false
      draft.unit = found
      also(draft)
      return true
    },
  }
}

export const number: Step = {
  words: [],
  offered: [],
  takes: 'number',
  next: 'unit',
  take: (draft, word) => {
    const found = /^[1-9]\d{0,3}$/.test(word.text) ? Number(word.text) : valueIn(numberWords, word)
    if (found === undefined) return false
    draft.number = found
    return true
  },
}

export const countUnits = (draft: Draft) => {
  draft.any.push({ number: draft.number, unit: draft.unit! })
  draft.number = 1
}
export const nameUnit = (draft: Draft, called: Located<string>) => {
  draft.named.push({ unit: draft.unit!, name: called })
}

export const operation: Step = {
  words: Object.keys(operationWords),
  offered: ['read', 'write', 'lwt', 'batch', 'counter', 'scan'],
  next: 'use',
  take: (draft, word) => {
    const found = valueIn(operationWords, word)
    if (found === undefined || draft.operation) return false
    draft.operation = located(found, word.span)
    return true
  },
}

export const level: Step = {
  words: consistencyLevels,
  offered: consistencyLevels,
  next: 'use',
  take: (draft, word) => {
    const upper = word.text.toUpperCase()
    if (word.quoted || !isConsistencyLevel(upper) || draft.level) return false
    draft.level = located(upper, word.span)
    return true
  },
}

export function duration(next: Place, enter: (draft: Draft, millis: Located<number>) => void): Step {
  return {
    words: [],
    offered: [],
    takes: 'duration',
    next,
    take: (draft, word) => {
      const millis = readDurationMillis(word.text)
      if (millis === undefined) return false
      enter(draft, located(millis, word.span))
      return true
    },
  }
}
export const lasting = (next: Place) =>
  duration(next, (draft, millis) => {
    draft.forMillis = millis
  })
