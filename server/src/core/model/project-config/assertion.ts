/**
 * Promises of foretell.yaml as written:
 *   shop LOCAL_QUORUM from dc1 survives any 1 rack · shop lwt survives datacenter dc2 for 6h
 *   every keyspace survives any 1 rack and any 1 gateway
 *   every datacenter reaches every other without any 1 gateway · node db1 reaches datacenter dc2
 *   shop LOCAL_QUORUM from dc1 stays local · hints of a 2h loss of dc2 are delivered within 6h · dc3 rebuilds within 1d
 * Keywords in any case, names as they are, in quotes where they hold blanks. Total: what cannot be read is told with
 * the word that does not fit, and with the one that is meant.
 */
import { allowedLevels, type ConsistencyLevel, consistencyLevels } from '../../analysis/requests/consistency-level.ts'
import { type Located, located, type Span, spanOf } from '../../source/span.ts'
import { nearestName } from '../../strings/nearest-name.ts'
import { grammar, stepFor } from './promise-grammar.ts'
import {
  type AssertedEnd,
  type AssertedLoss,
  type Draft,
  emptyDraft,
  type Place,
  type PromisedOperation,
  type Step,
  type Word,
} from './promise-steps.ts'

export type { AssertedEnd, AssertedLoss, AssertedUnit, PromisedOperation } from './promise-steps.ts'

export interface Survival {
  readonly kind: 'survives'
  /** Undefined: every keyspace. */
  readonly keyspace: Located<string> | undefined
  readonly operation: PromisedOperation | undefined
  readonly level: ConsistencyLevel | undefined
  /** Datacenters of the clients; none: as declared. */
  readonly from: readonly Located<string>[]
  readonly loss: AssertedLoss
  /** So long, and no repair is owed afterwards. */
  readonly forSeconds: number | undefined
}

export interface Reach {
  readonly kind: 'reaches'
  readonly from: AssertedEnd
  readonly to: AssertedEnd
  readonly loss: AssertedLoss
}

/** No request of these waits for another datacenter. */
export interface Locality extends Omit<Survival, 'kind' | 'forSeconds'> {
  readonly kind: 'stays local'
}

/** After a loss of so long hints are delivered in time. It can be refuted, never proven. */
export interface Delivery {
  readonly kind: 'delivered'
  readonly loss: AssertedLoss
  readonly lossSeconds: number
  readonly withinSeconds: number
}

/** All nodes of the named datacenter are rebuilt in time. It can be refuted, never proven. */
export interface Rebuild {
  readonly kind: 'rebuilt'
  readonly loss: AssertedLoss
  readonly withinSeconds: number
}

export interface UnreadablePromise {
  readonly kind: 'unreadable'
  /** What may stand at the place. */
  readonly expected: string
  readonly at: Span
  /** What is meant instead of the text there, it seems. */
  readonly instead: string | undefined
}

export type ReadablePromise = Survival | Reach | Locality | Delivery | Rebuild
export type Assertion = ReadablePromise | UnreadablePromise

export function parseAssertion(assertion: Located<string>): Assertion {
  const words = wordsOf(assertion)
  const draft = emptyDraft()
  let place = firstPlace(words)
  if (place === 'promise' && words[0] && lacksKeyspace(words[0])) return keyspaceMissing(words[0])
  const passed: Place[] = []
  for (const word of words) {
    const step = stepFor(place, draft, word)
    if (!step) return misfit(words, passed, place)
    passed.push(place)
    place = step.next
  }
  if (!grammar[place].mayEnd)
    return { kind: 'unreadable', expected: grammar[place].expected, at: assertion.span, instead: undefined }
  return promiseOf(draft, passed, place)
}

function promiseOf(draft: Draft, passed: readonly Place[], last: Place): Assertion {
  const { any, named, forMillis, withinMillis } = draft
  const loss = { any, named }
  const withinSeconds = (withinMillis?.value ?? 0) / 1000
  if (passed.includes('reaches')) return reachOf(draft, last)
  if (passed.includes('delivered'))
    return { kind: 'delivered', loss, lossSeconds: (forMillis?.value ?? 0) / 1000, withinSeconds }
  if (passed.includes('rebuilds')) return { kind: 'rebuilt', loss, withinSeconds }
  const survival = survivalOf(draft)
  if (survival.kind === 'unreadable' || !passed.includes('local')) return survival
  const { forSeconds: _, ...use } = survival
  return { ...use, kind: 'stays local' }
}

/** Promises of different kinds begin with names: words further on tell them apart. */
function firstPlace(words: readonly Word[]): Place {
  if (isReach(words)) return 'first end'
  const [first, second] = words
  if (first && second && named(first, ['hints']) && named(second, ['of'])) return 'hints'
  return words.some(word => named(word, ['rebuilds'])) ? 'rebuilt' : 'promise'
}

/** Where a promise stands that is still being written. */
export interface BegunPromise {
  readonly place: Place
  readonly draft: Draft
}

/** Each way in which a text may begin a promise; none where no promise begins so. */
export function beginningsOf(text: string): readonly BegunPromise[] {
  const file = { path: '', text: '' }
  return (['promise', 'first end', 'hints', 'rebuilt'] as const).flatMap(first => {
    const draft = emptyDraft()
    let place: Place = first
    for (const word of wordsOf(located(text, spanOf(file, 0, 0)))) {
      const step = stepFor(place, draft, word)
      if (!step) return []
      place = step.next
    }
    return [{ place, draft }]
  })
}

/** Whether a word may come next; the draft stays as it is. */
export function mayFollow({ draft }: BegunPromise, step: Step, text: string): boolean {
  const { from, ends, any, named: things } = draft
  const tried: Draft = { ...draft, from: [...from], ends: [...ends], any: [...any], named: [...things] }
  const [word] = wordsOf(located(text, spanOf({ path: '', text: '' }, 0, 0)))
  if (!word || !step.take(tried, word)) return false
  return !tried.operation || !tried.level || allowedLevels(tried.operation.value).includes(tried.level.value)
}

/** What a conditional update takes where others take a quorum, and the other way round. */
const counterparts: { readonly [L in ConsistencyLevel]?: ConsistencyLevel } = {
  QUORUM: 'SERIAL',
  LOCAL_QUORUM: 'LOCAL_SERIAL',
  SERIAL: 'QUORUM',
  LOCAL_SERIAL: 'LOCAL_QUORUM',
}

function survivalOf(draft: Draft): Survival | UnreadablePromise {
  const { keyspace, operation, level, from, any, named, forMillis } = draft
  const allowed = operation ? allowedLevels(operation.value) : consistencyLevels
  if (operation && level && !allowed.includes(level.value))
    return {
      kind: 'unreadable',
      expected: `a level that ${operation.value} takes: ${allowed.join(', ')}`,
      at: level.span,
      instead: counterparts[level.value],
    }
  return {
    kind: 'survives',
    keyspace,
    operation: operation?.value,
    level: level?.value,
    from,
    loss: { any, named },
    forSeconds: forMillis && forMillis.value / 1000,
  }
}

function reachOf({ ends, any, named, forMillis }: Draft, place: Place): Reach | UnreadablePromise {
  const [from, to = { kind: 'every', unit: from?.unit ?? 'datacenter' } as const] = ends
  if (forMillis || !from)
    return { kind: 'unreadable', expected: grammar[place].expected, at: forMillis!.span, instead: undefined }
  return { kind: 'reaches', from, to, loss: { any, named } }
}

// Mistakes

const named = (word: Word, list: readonly string[]) => !word.quoted && list.includes(word.lower)

/** "reaches" makes it one, or a word near it where nothing "survives". */
function isReach(words: readonly Word[]): boolean {
  if (words.some(word => named(word, ['reaches', 'reach']))) return true
  if (words.some(word => named(word, ['survives', 'survive']))) return false
  return words.some(word => !word.quoted && nearestName(word.lower, ['reaches', 'survives']) === 'reaches')
}

/** CQL writes a keyspace's name in small letters, unless it is in quotes. */
function lacksKeyspace({ quoted, lower, text }: Word): boolean {
  if (quoted) return false
  const isLevel = consistencyLevels.some(
    level => level === text || (level.includes('_') && level === text.toUpperCase()),
  )
  return isLevel || ['from', 'survives', 'survive'].includes(lower)
}

function keyspaceMissing({ text, span }: Word): UnreadablePromise {
  return {
    kind: 'unreadable',
    expected: `a keyspace, or "every keyspace", before ${text}`,
    at: span,
    instead: `every keyspace ${text}`,
  }
}

/** The word behind `passed`, which does not fit at its place; or the one before it, when that was misspelt. */
function misfit(words: readonly Word[], passed: readonly Place[], place: Place): UnreadablePromise {
  const word = words[passed.length]!
  const near = nearestAt(place, word)
  const before = words[passed.length - 1]
  if (near === undefined && before) {
    const earlier = passed.at(-1)!
    const meant = nearestAt(earlier, before, word)
    if (meant !== undefined)
      return { kind: 'unreadable', expected: grammar[earlier].expected, at: before.span, instead: meant }
  }
  return { kind: 'unreadable', expected: grammar[place].expected, at: word.span, instead: near }
}

/** The keyword of a place that a word is near to; with `behind`, only where that word fits behind it. */
function nearestAt(place: Place, word: Word, behind?: Word): string | undefined {
  if (word.quoted) return undefined
  const steps = grammar[place].steps.filter(({ next }) => !behind || stepFor(next, emptyDraft(), behind))
  const near = nearestName(
    word.lower,
    steps.flatMap(({ words }) => words),
  )
  return near?.toLowerCase() === word.lower ? undefined : near
}

/** Words with their places; a comma is a word of its own. */
function wordsOf({ value, span }: Located<string>): readonly Word[] {
  const raw = span.file.text.slice(span.start, span.end)
  const inQuotes = raw.slice(1, -1) === value ? 1 : undefined
  const offset = raw === value ? 0 : inQuotes
  return [...value.matchAll(/"([^"]*)"|,|[^\s",]+/g)].map(match => ({
    text: match[1] ?? match[0],
    lower: match[0].toLowerCase(),
    quoted: match[1] !== undefined,
    span:
      offset === undefined
        ? span
        : spanOf(span.file, span.start + offset + match.index, span.start + offset + match.index + match[0].length),
  }))
}
