/**
 * Promises of foretell.yaml as written:
 *   shop LOCAL_QUORUM from dc1 survives any 1 rack · shop lwt survives datacenter dc2 for 6h
 *   every keyspace survives any 1 rack and any 1 gateway
 *   every datacenter reaches every other without any 1 gateway · node db1 reaches datacenter dc2
 *   shop LOCAL_QUORUM from dc1 stays local · hints of a 2h loss of dc2 are delivered within 6h · dc3 rebuilds within 1d
 * Keywords in any case, names as they are, in quotes where they hold blanks. Total: what cannot be read is told with
 * the word that does not fit, and with the one that is meant.
 */
import {
  type ConsistencyLevel,
  consistencyLevels,
  listAllowedLevels,
} from '../../analysis/requests/consistency-level.ts'
import { createSpan, type Located, located, type Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/nearest-name.ts'
import { applyTransition, assertionGrammar } from './promise-grammar.ts'
import {
  type AssertedEndpoint,
  type AssertedFailure,
  type AssertedOperation,
  type AssertionDraft,
  type AssertionToken,
  createAssertionDraft,
  type GrammarState,
  type GrammarTransition,
} from './promise-steps.ts'

export type { AssertedEndpoint, AssertedFailure, AssertedOperation, AssertedUnit } from './promise-steps.ts'

export interface SurvivalAssertion {
  readonly kind: 'survives'
  /** Undefined: every keyspace. */
  readonly keyspace: Located<string> | undefined
  readonly operation: AssertedOperation | undefined
  readonly level: ConsistencyLevel | undefined
  /** Datacenters of the clients; none: as declared. */
  readonly clientDatacenters: readonly Located<string>[]
  readonly failure: AssertedFailure
  /** So long, and no repair is owed afterwards. */
  readonly outageSeconds: number | undefined
}

export interface ReachabilityAssertion {
  readonly kind: 'reaches'
  readonly clientDatacenters: AssertedEndpoint
  readonly to: AssertedEndpoint
  readonly failure: AssertedFailure
}

/** No request of these waits for another datacenter. */
export interface LocalityAssertion extends Omit<SurvivalAssertion, 'kind' | 'outageSeconds'> {
  readonly kind: 'stays local'
}

/** After a loss of so long hints are delivered in time. It can be refuted, never proven. */
export interface HintDeliveryAssertion {
  readonly kind: 'delivered'
  readonly failure: AssertedFailure
  readonly outageSeconds: number
  readonly withinSeconds: number
}

/** All nodes of the named datacenter are rebuilt in time. It can be refuted, never proven. */
export interface RebuildAssertion {
  readonly kind: 'rebuilt'
  readonly failure: AssertedFailure
  readonly withinSeconds: number
}

export interface InvalidAssertion {
  readonly kind: 'unreadable'
  /** What may stand at the place. */
  readonly expected: string
  readonly span: Span
  /** What is meant instead of the text there, it seems. */
  readonly replacement: string | undefined
}

export type ValidAssertion =
  | SurvivalAssertion
  | ReachabilityAssertion
  | LocalityAssertion
  | HintDeliveryAssertion
  | RebuildAssertion
export type Assertion = ValidAssertion | InvalidAssertion

export function parseAssertion(assertion: Located<string>): Assertion {
  const tokens = tokenize(assertion)
  const draft = createAssertionDraft()
  let state = chooseStartState(tokens)
  if (state === 'promise' && tokens[0] && lacksKeyspace(tokens[0])) return createMissingKeyspaceError(tokens[0])
  const visited: GrammarState[] = []
  for (const token of tokens) {
    const transition = applyTransition(state, draft, token)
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

function buildAssertion(draft: AssertionDraft, visited: readonly GrammarState[], finalState: GrammarState): Assertion {
  const { any, named, outageMillis, withinMillis } = draft
  const failure = { any, named }
  const withinSeconds = (withinMillis?.value ?? 0) / 1000
  if (visited.includes('reaches')) return buildReachabilityAssertion(draft, finalState)
  if (visited.includes('delivered'))
    return { kind: 'delivered', failure, outageSeconds: (outageMillis?.value ?? 0) / 1000, withinSeconds }
  if (visited.includes('rebuilds')) return { kind: 'rebuilt', failure, withinSeconds }
  const survival = buildSurvivalAssertion(draft)
  if (survival.kind === 'unreadable' || !visited.includes('local')) return survival
  const { outageSeconds: _, ...request } = survival
  return { ...request, kind: 'stays local' }
}

/** Promises of different kinds begin with names: words further on tell them apart. */
function chooseStartState(tokens: readonly AssertionToken[]): GrammarState {
  if (isReachabilityAssertion(tokens)) return 'first end'
  const [first, second] = tokens
  if (first && second && isOneOf(first, ['hints']) && isOneOf(second, ['of'])) return 'hints'
  return tokens.some(token => isOneOf(token, ['rebuilds'])) ? 'rebuilt' : 'promise'
}

/** Where a promise stands that is still being written. */
export interface PartialAssertion {
  readonly state: GrammarState
  readonly draft: AssertionDraft
}

/** Each way in which a text may begin a promise; none where no promise begins so. */
export function parsePartialAssertion(text: string): readonly PartialAssertion[] {
  const file = { path: '', text: '' }
  return (['promise', 'first end', 'hints', 'rebuilt'] as const).flatMap(startState => {
    const draft = createAssertionDraft()
    let state: GrammarState = startState
    for (const token of tokenize(located(text, createSpan(file, 0, 0)))) {
      const transition = applyTransition(state, draft, token)
      if (!transition) return []
      state = transition.next
    }
    return [{ state, draft }]
  })
}

/** Whether a word may come next; the draft stays as it is. */
export function canFollow({ draft }: PartialAssertion, transition: GrammarTransition, text: string): boolean {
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

/** What a conditional update takes where others take a quorum, and the other way round. */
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
      expected: `a level that ${operation.value} takes: ${allowed.join(', ')}`,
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
  state: GrammarState,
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

// Mistakes

const isOneOf = (token: AssertionToken, keywords: readonly string[]) => !token.quoted && keywords.includes(token.lower)

/** "reaches" makes it one, or a word near it where nothing "survives". */
function isReachabilityAssertion(tokens: readonly AssertionToken[]): boolean {
  if (tokens.some(token => isOneOf(token, ['reaches', 'reach']))) return true
  if (tokens.some(token => isOneOf(token, ['survives', 'survive']))) return false
  return tokens.some(token => !token.quoted && findClosestName(token.lower, ['reaches', 'survives']) === 'reaches')
}

/** CQL writes a keyspace's name in small letters, unless it is in quotes. */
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

/** The word behind `passed`, which does not fit at its place; or the one before it, when that was misspelt. */
function createUnexpectedTokenError(
  tokens: readonly AssertionToken[],
  visited: readonly GrammarState[],
  state: GrammarState,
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

/** The keyword of a place that a word is near to; with `behind`, only where that word fits behind it. */
function suggestKeyword(state: GrammarState, token: AssertionToken, following?: AssertionToken): string | undefined {
  if (token.quoted) return undefined
  const transitions = assertionGrammar[state].transitions.filter(
    ({ next }) => !following || applyTransition(next, createAssertionDraft(), following),
  )
  const suggestion = findClosestName(
    token.lower,
    transitions.flatMap(({ keywords }) => keywords),
  )
  return suggestion?.toLowerCase() === token.lower ? undefined : suggestion
}

/** Words with their places; a comma is a word of its own. */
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
