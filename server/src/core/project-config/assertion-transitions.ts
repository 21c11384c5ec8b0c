/**
 * Building blocks of the assertion grammar. Each transition defines the tokens that it accepts, what it records in the
 * draft, and the next state.
 */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { failureKinds } from '../analysis/network/failure-kinds.ts'
import {
  type ConsistencyLevel,
  consistencyLevels,
  isConsistencyLevel,
  type RequestOperation,
} from '../analysis/requests/consistency-level.ts'
import { type Located, located, type Span } from '../source/span.ts'
import { parseConfigDuration } from './foretell-yaml-values.ts'

export type AssertedOperation = Exclude<RequestOperation, 'truncate'>

/** The failure in an assertion: any given number of each unit, and the named targets, all at the same time. */
export interface AssertedFailure {
  readonly any: readonly { readonly count: number; readonly unit: FailureKind }[]
  readonly named: readonly { readonly unit: FailureKind; readonly name: Located<string> }[]
}

/**
 * One side of a reachability assertion: `every` datacenter or node, or `one` by name. If `unit` is undefined, the name
 * may be of either kind.
 */
export type AssertedReachabilitySide =
  | { readonly kind: 'every'; readonly unit: 'datacenter' | 'node' }
  | { readonly kind: 'one'; readonly unit: 'datacenter' | 'node' | undefined; readonly name: Located<string> }

export interface AssertionToken {
  readonly text: string
  readonly lower: string
  readonly quoted: boolean
  readonly span: Span
}

/** An assertion while it is being parsed. */
export interface AssertionDraft {
  keyspace: Located<string> | undefined
  operation: Located<AssertedOperation> | undefined
  level: Located<ConsistencyLevel> | undefined
  readonly clientDatacenters: Located<string>[]
  readonly endpoints: AssertedReachabilitySide[]
  readonly any: AssertedFailure['any'][number][]
  readonly named: AssertedFailure['named'][number][]
  outageMillis: Located<number> | undefined
  withinMillis: Located<number> | undefined
  /** The count in the failure clause that is being parsed. `unit` is its unit. */
  count: number
  unit: FailureKind | undefined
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

export type AssertionGrammarState =
  | 'survival'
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
  | 'stored'
  | 'only'
  | 'only in'
  | 'residence'
  | 'after a residence'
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

export interface AssertionTransition {
  /** The keywords that the transition accepts. Empty if it accepts names, numbers or durations. */
  readonly keywords: readonly string[]
  /** The keywords that completion offers. The others are synonyms. */
  readonly completions: readonly string[]
  /** The kind of value that the transition accepts instead of keywords. */
  readonly valueKind?: 'keyspace' | 'datacenter' | 'datacenter or node' | 'thing of the unit' | 'number' | 'duration'
  readonly next: AssertionGrammarState
  /** Records the token in the draft. Returns false if the transition does not accept it. */
  readonly accept: (draft: AssertionDraft, token: AssertionToken) => boolean
}

export interface AssertionStateDefinition {
  /** A description of the valid tokens, to follow the word "expected" in a message. */
  readonly expected: string
  readonly transitions: readonly AssertionTransition[]
  /** The assertion may end in this state. */
  readonly isFinal?: true
}

const unitWords: Readonly<Record<string, FailureKind>> = {
  node: 'node',
  nodes: 'node',
  rack: 'rack',
  racks: 'rack',
  datacenter: 'datacenter',
  datacenters: 'datacenter',
  dc: 'datacenter',
  dcs: 'datacenter',
  zone: 'zone',
  zones: 'zone',
  link: 'link',
  links: 'link',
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
/** Words that can be used as a name only in quotes. */
const reservedWords = new Set(['survives', 'survive', 'reaches', 'reach', 'from', 'any', 'and', ',', 'without', 'for'])

const isReserved = ({ quoted, lower }: AssertionToken) => !quoted && reservedWords.has(lower)
const lookUpWord = <V>(table: Readonly<Record<string, V>>, { quoted, lower }: AssertionToken): V | undefined =>
  !quoted && Object.hasOwn(table, lower) ? table[lower] : undefined

/** Creates a transition that accepts one of the keywords. Completion offers the first. */
export function createKeywordTransition(
  keywords: readonly string[],
  next: AssertionGrammarState,
  onAccept: (draft: AssertionDraft) => void = () => undefined,
): AssertionTransition {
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

/** Creates a transition that accepts a name. A name that is a reserved word must be quoted. */
export function createNameTransition(
  valueKind: Exclude<AssertionTransition['valueKind'], undefined | 'number' | 'duration'>,
  next: AssertionGrammarState,
  onAccept: (draft: AssertionDraft, name: Located<string>) => void,
): AssertionTransition {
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

/** Creates a transition that accepts a failure unit, which a name may follow. */
export function acceptFailureUnit(
  next: AssertionGrammarState,
  onAccept: (draft: AssertionDraft) => void = () => undefined,
): AssertionTransition {
  return {
    keywords: Object.keys(unitWords),
    completions: failureKinds,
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

export const assertedCountTransition: AssertionTransition = {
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

export const addCountedFailureToAssertion = (draft: AssertionDraft) => {
  draft.any.push({ count: draft.count, unit: draft.unit! })
  draft.count = 1
}
export const addNamedFailureToAssertion = (draft: AssertionDraft, name: Located<string>) => {
  draft.named.push({ unit: draft.unit!, name })
}

export const assertedOperationTransition: AssertionTransition = {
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

export const assertedLevelTransition: AssertionTransition = {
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

export function acceptAssertionDuration(
  next: AssertionGrammarState,
  onAccept: (draft: AssertionDraft, millis: Located<number>) => void,
): AssertionTransition {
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
export const createOutageDurationTransition = (next: AssertionGrammarState) =>
  acceptAssertionDuration(next, (draft, millis) => {
    draft.outageMillis = millis
  })
