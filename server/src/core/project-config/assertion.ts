/**
 * Parser for the assertions of foretell.yaml. Examples:
 *
 *   shop LOCAL_QUORUM from dc1 survives any 1 rack
 *   shop lwt survives datacenter dc2 for 6h
 *   every keyspace survives any 1 rack and any 1 gateway
 *   every datacenter reaches every other without any 1 gateway
 *   node db1 reaches datacenter dc2
 *   shop LOCAL_QUORUM from dc1 stays local
 *   customers is stored only in paris and milan
 *   hints of a 2h loss of dc2 are delivered within 6h
 *   dc3 rebuilds within 1d
 *
 * Keywords are case-insensitive. Names are case-sensitive, and need quotes if they contain spaces. The parser never
 * throws: an invalid assertion yields the unexpected token and the likely correction.
 */
import { type ConsistencyLevel, consistencyLevels, listAllowedLevels } from '../analysis/requests/consistency-level.ts'
import { createSpan, type Located, located, type Span } from '../source/span.ts'
import { findClosestName } from '../strings/closest-name.ts'
import { applyAssertionTransition, assertionGrammar } from './assertion-grammar.ts'
import {
  type AssertedFailure,
  type AssertedOperation,
  type AssertedReachabilitySide,
  type AssertionDraft,
  type AssertionGrammarState,
  type AssertionToken,
  type AssertionTransition,
  createAssertionDraft,
} from './assertion-transitions.ts'

export type {
  AssertedFailure,
  AssertedOperation,
  AssertedReachabilitySide,
} from './assertion-transitions.ts'

export interface SurvivalAssertion {
  readonly kind: 'survives'
  /** Undefined means every keyspace. */
  readonly keyspace: Located<string> | undefined
  readonly operation: AssertedOperation | undefined
  readonly level: ConsistencyLevel | undefined
  /** The datacenters of the clients. If empty, those of the configured workload apply. */
  readonly clientDatacenters: readonly Located<string>[]
  readonly failure: AssertedFailure
  /** The duration of the outage, after which no repair may be needed. */
  readonly outageSeconds: number | undefined
}

export interface ReachabilityAssertion {
  readonly kind: 'reaches'
  readonly clientDatacenters: AssertedReachabilitySide
  readonly to: AssertedReachabilitySide
  readonly failure: AssertedFailure
}

/** Asserts that none of these requests waits for another datacenter. */
export interface LocalityAssertion extends Omit<SurvivalAssertion, 'kind' | 'outageSeconds'> {
  readonly kind: 'stays local'
}

/**
 * Asserts that hints are delivered in time after an outage of the given duration. It can be refuted, but never proven.
 */
export interface HintDeliveryAssertion {
  readonly kind: 'delivered'
  readonly failure: AssertedFailure
  readonly outageSeconds: number
  readonly withinSeconds: number
}

/** Asserts that all nodes of the named datacenter are rebuilt in time. It can be refuted, but never proven. */
export interface RebuildAssertion {
  readonly kind: 'rebuilt'
  readonly failure: AssertedFailure
  readonly withinSeconds: number
}

/** Asserts that no other datacenter has replicas. */
export interface ResidencyAssertion extends Pick<SurvivalAssertion, 'keyspace' | 'failure'> {
  readonly kind: 'stored only in'
  readonly datacenters: readonly Located<string>[]
}

export interface InvalidAssertion {
  readonly kind: 'unreadable'
  /** A description of the tokens that are valid at this position. */
  readonly expected: string
  readonly span: Span
  /** The likely correction for the text at `span`. */
  readonly replacement: string | undefined
}

export type ValidAssertion =
  | SurvivalAssertion
  | ReachabilityAssertion
  | LocalityAssertion
  | ResidencyAssertion
  | HintDeliveryAssertion
  | RebuildAssertion
export type Assertion = ValidAssertion | InvalidAssertion

export function parseAssertion(assertion: Located<string>): Assertion {
  const tokens = tokenize(assertion)
  const draft = createAssertionDraft()
  let state = chooseStartState(tokens)
  if (state === 'survival' && tokens[0] && lacksKeyspace(tokens[0])) return createMissingKeyspaceError(tokens[0])
  const visited: AssertionGrammarState[] = []
  for (const token of tokens) {
    const transition = applyAssertionTransition(state, draft, token)
    if (!transition) return createUnexpectedTokenError(tokens, visited, state)
    visited.push(state)
    state = transition.next
  }
  if (!assertionGrammar[state].isFinal)
    return {
      kind: 'unreadable',
      expected: assertionGrammar[state].expected,
      span: assertion.span,
      replacement: undefined,
    }
  return buildAssertion(draft, visited, state)
}

function buildAssertion(
  draft: AssertionDraft,
  visited: readonly AssertionGrammarState[],
  finalState: AssertionGrammarState,
): Assertion {
  const { any, named, outageMillis, withinMillis } = draft
  const failure = { any, named }
  const withinSeconds = (withinMillis?.value ?? 0) / 1000
  if (visited.includes('reaches')) return buildReachabilityAssertion(draft, finalState)
  if (visited.includes('delivered'))
    return { kind: 'delivered', failure, outageSeconds: (outageMillis?.value ?? 0) / 1000, withinSeconds }
  if (visited.includes('stored'))
    return { kind: 'stored only in', keyspace: draft.keyspace, datacenters: draft.clientDatacenters, failure }
  if (visited.includes('rebuilds')) return { kind: 'rebuilt', failure, withinSeconds }
  const survival = buildSurvivalAssertion(draft)
  if (survival.kind === 'unreadable' || !visited.includes('local')) return survival
  const { outageSeconds: _, ...request } = survival
  return { ...request, kind: 'stays local' }
}

/** Chooses the start state. Assertions of different kinds begin with a name, so later tokens must distinguish them. */
function chooseStartState(tokens: readonly AssertionToken[]): AssertionGrammarState {
  if (isReachabilityAssertion(tokens)) return 'first end'
  const [first, second] = tokens
  if (first && second && isOneOf(first, ['hints']) && isOneOf(second, ['of'])) return 'hints'
  return tokens.some(token => isOneOf(token, ['rebuilds'])) ? 'rebuilt' : 'survival'
}

/** The parser state of an assertion that is still being typed. */
export interface PartialAssertion {
  readonly state: AssertionGrammarState
  readonly draft: AssertionDraft
}

/**
 * Returns every way to parse a text as the start of an assertion. The result is empty if no assertion starts that way.
 */
export function parsePartialAssertion(text: string): readonly PartialAssertion[] {
  const file = { path: '', text: '' }
  return (['survival', 'first end', 'hints', 'rebuilt'] as const).flatMap(startState => {
    const draft = createAssertionDraft()
    let state: AssertionGrammarState = startState
    for (const token of tokenize(located(text, createSpan(file, 0, 0)))) {
      const transition = applyAssertionTransition(state, draft, token)
      if (!transition) return []
      state = transition.next
    }
    return [{ state, draft }]
  })
}

/** Checks whether a token may come next, without modifying the draft. */
export function canContinueAssertion(
  { draft }: PartialAssertion,
  transition: AssertionTransition,
  text: string,
): boolean {
  const { clientDatacenters, endpoints, any, named: namedTargets } = draft
  const trial: AssertionDraft = {
    ...draft,
    clientDatacenters: [...clientDatacenters],
    endpoints: [...endpoints],
    any: [...any],
    named: [...namedTargets],
  }
  const [token] = tokenize(located(text, createSpan({ path: '', text: '' }, 0, 0)))
  if (!token || !transition.accept(trial, token)) return false
  return !trial.operation || !trial.level || listAllowedLevels(trial.operation.value).includes(trial.level.value)
}

/** Maps each quorum level to the serial level that a conditional update uses instead, and vice versa. */
const serialCounterparts: { readonly [L in ConsistencyLevel]?: ConsistencyLevel } = {
  QUORUM: 'SERIAL',
  LOCAL_QUORUM: 'LOCAL_SERIAL',
  SERIAL: 'QUORUM',
  LOCAL_SERIAL: 'LOCAL_QUORUM',
}

function buildSurvivalAssertion(draft: AssertionDraft): SurvivalAssertion | InvalidAssertion {
  const { keyspace, operation, level, clientDatacenters, any, named, outageMillis } = draft
  const allowed = operation ? listAllowedLevels(operation.value) : consistencyLevels
  if (operation && level && !allowed.includes(level.value))
    return {
      kind: 'unreadable',
      expected: `a consistency level that is valid for ${operation.value} (${allowed.join(', ')})`,
      span: level.span,
      replacement: serialCounterparts[level.value],
    }
  return {
    kind: 'survives',
    keyspace,
    operation: operation?.value,
    level: level?.value,
    clientDatacenters,
    failure: { any, named },
    outageSeconds: outageMillis && outageMillis.value / 1000,
  }
}

function buildReachabilityAssertion(
  { endpoints, any, named, outageMillis }: AssertionDraft,
  state: AssertionGrammarState,
): ReachabilityAssertion | InvalidAssertion {
  const [clientDatacenters, to = { kind: 'every', unit: clientDatacenters?.unit ?? 'datacenter' } as const] = endpoints
  if (outageMillis || !clientDatacenters)
    return {
      kind: 'unreadable',
      expected: assertionGrammar[state].expected,
      span: outageMillis!.span,
      replacement: undefined,
    }
  return { kind: 'reaches', clientDatacenters, to, failure: { any, named } }
}

// Error reporting

const isOneOf = (token: AssertionToken, keywords: readonly string[]) => !token.quoted && keywords.includes(token.lower)

/** Checks for a reachability assertion: it contains "reaches", or a misspelling of it and no "survives". */
function isReachabilityAssertion(tokens: readonly AssertionToken[]): boolean {
  if (tokens.some(token => isOneOf(token, ['reaches', 'reach']))) return true
  if (tokens.some(token => isOneOf(token, ['survives', 'survive', 'stored']))) return false
  return tokens.some(token => !token.quoted && findClosestName(token.lower, ['reaches', 'survives']) === 'reaches')
}

/**
 * Checks whether the first token shows that the keyspace is missing. In CQL, a keyspace name is lowercase unless it is
 * quoted.
 */
function lacksKeyspace({ quoted, lower, text }: AssertionToken): boolean {
  if (quoted) return false
  const isLevel = consistencyLevels.some(
    level => level === text || (level.includes('_') && level === text.toUpperCase()),
  )
  return isLevel || ['from', 'survives', 'survive'].includes(lower)
}

function createMissingKeyspaceError({ text, span }: AssertionToken): InvalidAssertion {
  return {
    kind: 'unreadable',
    expected: `a keyspace, or "every keyspace", before ${text}`,
    span,
    replacement: `every keyspace ${text}`,
  }
}

/**
 * Reports the token after the `visited` states, which is invalid in `state`. Reports the previous token instead if that
 * one was misspelled.
 */
function createUnexpectedTokenError(
  tokens: readonly AssertionToken[],
  visited: readonly AssertionGrammarState[],
  state: AssertionGrammarState,
): InvalidAssertion {
  const token = tokens[visited.length]!
  const suggestion = suggestKeyword(state, token)
  const previousToken = tokens[visited.length - 1]
  if (suggestion === undefined && previousToken) {
    const previousState = visited.at(-1)!
    const previousSuggestion = suggestKeyword(previousState, previousToken, token)
    if (previousSuggestion !== undefined)
      return {
        kind: 'unreadable',
        expected: assertionGrammar[previousState].expected,
        span: previousToken.span,
        replacement: previousSuggestion,
      }
  }
  return { kind: 'unreadable', expected: assertionGrammar[state].expected, span: token.span, replacement: suggestion }
}

/**
 * Finds the keyword of a state that is closest to a token. If `following` is given, only keywords that it may follow
 * are considered.
 */
function suggestKeyword(
  state: AssertionGrammarState,
  token: AssertionToken,
  following?: AssertionToken,
): string | undefined {
  if (token.quoted) return undefined
  const transitions = assertionGrammar[state].transitions.filter(
    ({ next }) => !following || applyAssertionTransition(next, createAssertionDraft(), following),
  )
  const suggestion = findClosestName(
    token.lower,
    transitions.flatMap(({ keywords }) => keywords),
  )
  return suggestion?.toLowerCase() === token.lower ? undefined : suggestion
}

/** Splits an assertion into tokens with spans. A comma is a token of its own. */
function tokenize({ value, span }: Located<string>): readonly AssertionToken[] {
  const raw = span.file.text.slice(span.start, span.end)
  const quoteOffset = raw.slice(1, -1) === value ? 1 : undefined
  const offset = raw === value ? 0 : quoteOffset
  return [...value.matchAll(/"([^"]*)"|,|[^\s",]+/g)].map(match => ({
    text: match[1] ?? match[0],
    lower: match[0].toLowerCase(),
    quoted: match[1] !== undefined,
    span:
      offset === undefined
        ? span
        : createSpan(span.file, span.start + offset + match.index, span.start + offset + match.index + match[0].length),
  }))
}
