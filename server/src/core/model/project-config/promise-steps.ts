/** The words of promises: what each takes, what it enters into a promise that is being read, and what comes next. */
import {
  type ConsistencyLevel,
  consistencyLevels,
  isConsistencyLevel,
  type Operation,
} from '../../analysis/requests/consistency-level.ts'
import { type Located, located, type Span } from '../../source/span.ts'
import { parseConfigDuration } from './foretell-yaml-values.ts'

export type AssertedUnit = 'node' | 'rack' | 'datacenter' | 'tunnel' | 'gateway'
export type AssertedOperation = Exclude<Operation, 'truncate'>

/** What is lost: any so many of each kind, and the named ones, all at once. */
export interface AssertedFailure {
  readonly any: readonly { readonly count: number; readonly unit: AssertedUnit }[]
  readonly named: readonly { readonly unit: AssertedUnit; readonly name: Located<string> }[]
}

/** A datacenter or a node; `every`: each of them. `unit` undefined: whichever has that name. */
export type AssertedEndpoint =
  | { readonly kind: 'every'; readonly unit: 'datacenter' | 'node' }
  | { readonly kind: 'one'; readonly unit: 'datacenter' | 'node' | undefined; readonly name: Located<string> }

export interface AssertionToken {
  readonly text: string
  readonly lower: string
  readonly quoted: boolean
  readonly span: Span
}

/** A promise while it is read. */
export interface AssertionDraft {
  keyspace: Located<string> | undefined
  operation: Located<AssertedOperation> | undefined
  level: Located<ConsistencyLevel> | undefined
  readonly clientDatacenters: Located<string>[]
  readonly endpoints: AssertedEndpoint[]
  readonly any: AssertedFailure['any'][number][]
  readonly named: AssertedFailure['named'][number][]
  outageMillis: Located<number> | undefined
  withinMillis: Located<number> | undefined
  /** Of the loss that is being read. */
  count: number
  unit: AssertedUnit | undefined
}

export const createAssertionDraft = (): AssertionDraft => ({
  keyspace: undefined,
  operation: undefined,
  level: undefined,
  clientDatacenters: [],
  endpoints: [],
  any: [],
  named: [],
  outageMillis: undefined,
  withinMillis: undefined,
  count: 1,
  unit: undefined,
})

export type GrammarState =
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

export interface GrammarTransition {
  /** Keywords that it takes; none for a step that takes names, numbers or durations. */
  readonly keywords: readonly string[]
  /** Those of them that are offered to whoever writes; others say the same. */
  readonly completions: readonly string[]
  /** What it takes instead of keywords. */
  readonly valueKind?: 'keyspace' | 'datacenter' | 'datacenter or node' | 'thing of the unit' | 'number' | 'duration'
  readonly next: GrammarState
  /** Enters what the word says; false: the word does not belong here. */
  readonly accept: (draft: AssertionDraft, token: AssertionToken) => boolean
}

export interface StateDefinition {
  /** In words, for a sentence that begins with "expected". */
  readonly expected: string
  readonly transitions: readonly GrammarTransition[]
  /** The promise may be over here. */
  readonly isFinal?: true
}

const unitWords: Readonly<Record<string, AssertedUnit>> = {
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
const operationWords: Readonly<Record<string, AssertedOperation>> = {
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
const reservedWords = new Set(['survives', 'survive', 'reaches', 'reach', 'from', 'any', 'and', ',', 'without', 'for'])

const isReserved = ({ quoted, lower }: AssertionToken) => !quoted && reservedWords.has(lower)
const lookUpWord = <V>(table: Readonly<Record<string, V>>, { quoted, lower }: AssertionToken): V | undefined =>
  !quoted && Object.hasOwn(table, lower) ? table[lower] : undefined

/** The first word is the one that is offered. */
export function acceptKeyword(
  keywords: readonly string[],
  next: GrammarState,
  onAccept: (draft: AssertionDraft) => void = () => undefined,
): GrammarTransition {
  return {
    keywords,
    completions: keywords.slice(0, 1),
    next,
    accept: (draft, token) => {
      if (token.quoted || !keywords.includes(token.lower)) return false
      onAccept(draft)
      return true
    },
  }
}

/** A name as it is; in quotes where it is a keyword. */
export function acceptName(
  valueKind: Exclude<GrammarTransition['valueKind'], undefined | 'number' | 'duration'>,
  next: GrammarState,
  onAccept: (draft: AssertionDraft, name: Located<string>) => void,
): GrammarTransition {
  return {
    keywords: [],
    completions: [],
    valueKind,
    next,
    accept: (draft, token) => {
      if (isReserved(token)) return false
      onAccept(draft, located(token.text, token.span))
      return true
    },
  }
}

/** The unit of a loss; behind it may stand a name. */
export function acceptUnit(
  next: GrammarState,
  onAccept: (draft: AssertionDraft) => void = () => undefined,
): GrammarTransition {
  return {
    keywords: Object.keys(unitWords),
    completions: ['node', 'rack', 'datacenter', 'tunnel', 'gateway'],
    next,
    accept: (draft, token) => {
      const value = lookUpWord(unitWords, token)
      if (value === undefined) return false
      draft.unit = value
      onAccept(draft)
      return true
    },
  }
}

export const acceptCount: GrammarTransition = {
  keywords: [],
  completions: [],
  valueKind: 'number',
  next: 'unit',
  accept: (draft, token) => {
    const value = /^[1-9]\d{0,3}$/.test(token.text) ? Number(token.text) : lookUpWord(numberWords, token)
    if (value === undefined) return false
    draft.count = value
    return true
  },
}

export const addCountedFailure = (draft: AssertionDraft) => {
  draft.any.push({ count: draft.count, unit: draft.unit! })
  draft.count = 1
}
export const addNamedFailure = (draft: AssertionDraft, name: Located<string>) => {
  draft.named.push({ unit: draft.unit!, name })
}

export const acceptOperation: GrammarTransition = {
  keywords: Object.keys(operationWords),
  completions: ['read', 'write', 'lwt', 'batch', 'counter', 'scan'],
  next: 'use',
  accept: (draft, token) => {
    const value = lookUpWord(operationWords, token)
    if (value === undefined || draft.operation) return false
    draft.operation = located(value, token.span)
    return true
  },
}

export const acceptLevel: GrammarTransition = {
  keywords: consistencyLevels,
  completions: consistencyLevels,
  next: 'use',
  accept: (draft, token) => {
    const upper = token.text.toUpperCase()
    if (token.quoted || !isConsistencyLevel(upper) || draft.level) return false
    draft.level = located(upper, token.span)
    return true
  },
}

export function acceptDuration(
  next: GrammarState,
  onAccept: (draft: AssertionDraft, millis: Located<number>) => void,
): GrammarTransition {
  return {
    keywords: [],
    completions: [],
    valueKind: 'duration',
    next,
    accept: (draft, token) => {
      const millis = parseConfigDuration(token.text)
      if (millis === undefined) return false
      onAccept(draft, located(millis, token.span))
      return true
    },
  }
}
export const acceptOutageDuration = (next: GrammarState) =>
  acceptDuration(next, (draft, millis) => {
    draft.outageMillis = millis
  })
