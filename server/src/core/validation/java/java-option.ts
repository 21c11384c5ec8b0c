/**
 * What `java` says to one option before it runs anything: facts, no words. It stops at the first that it does not take.
 */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memo, once } from '../../cache/memo.ts'
import {
  firstJavaWith,
  flagIn,
  isOfSomeBuilds,
  type JavaFlag,
  javaFlagNames,
  javasLike,
} from '../../catalog/java-flags.ts'
import { addTo } from '../../collections/groups.ts'
import { editDistance } from '../../strings/nearest-name.ts'
import { type PlainRefusal, refusalOfPlainOption } from './plain-option.ts'

export type OptionRefusal =
  /** No Java has it; another name is near. */
  | { readonly kind: 'misspelt'; readonly name: string; readonly nearest: string }
  /** An older Java had it. */
  | { readonly kind: 'gone'; readonly name: string }
  | { readonly kind: 'too-new'; readonly name: string; readonly since: number }
  | { readonly kind: 'locked'; readonly name: string; readonly lock: NonNullable<JavaFlag['lock']> }
  /** A switch without its + or -. */
  | { readonly kind: 'without-sign'; readonly name: string }
  /** A switch with a value behind it, or a value with a sign before it. */
  | { readonly kind: 'sign-and-value'; readonly name: string; readonly isSwitch: boolean }
  | { readonly kind: 'malformed'; readonly name: string; readonly value: string; readonly type: JavaFlag['type'] }
  | ({ readonly kind: 'out-of-range'; readonly name: string; readonly value: string } & Pick<
      JavaFlag,
      'least' | 'most'
    >)
  | { readonly kind: 'malformed-size'; readonly name: string; readonly value: string }
  | { readonly kind: 'too-small'; readonly name: string; readonly value: string; readonly least: string }
  | PlainRefusal

/** What stands before an option on the same command line. */
export interface OptionsBefore {
  readonly ignoresUnknown: boolean
  readonly unlocked: ReadonlySet<NonNullable<JavaFlag['lock']>>
}

/**
 * The refusal that all of the Javas which may read the option agree on. `text` is one word, or two where the second is
 * what the first one wants.
 */
export function refusalOfOption(
  text: string,
  javas: readonly number[],
  before: OptionsBefore,
): OptionRefusal | undefined {
  const size = /^-X(mx|ms|mn|ss)(.*)$/.exec(text)
  if (size) return refusalOfSize(`-X${size[1]}`, size[2]!)
  const asked = askedFor(javas)
  if (asked.length === 0) return undefined
  const refusals = asked.map(java => refusalBy(java, text, before))
  return refusals.every(one => one?.kind === refusals[0]?.kind) ? refusals[0] : undefined
}

const askedFor = memo((javas: readonly number[]) => [...new Set(javas.flatMap(javasLike))])

function refusalBy(java: number, text: string, before: OptionsBefore): OptionRefusal | undefined {
  const flag = /^-XX:([+-]?)([A-Za-z]\w*)(?:=(.*))?$/s.exec(text)
  // No flag has such a letter in its name.
  if (!flag && text.startsWith('-XX:')) return { kind: 'unknown-option', name: text }
  if (!flag) return refusalOfName(java, text)
  const [, sign = '', name = '', value] = flag
  const answer = flagIn(java, name)
  if (answer === 'ignored' || (typeof answer === 'string' && isOfSomeBuilds(name))) return undefined
  if (answer === 'unknown') return before.ignoresUnknown || java < 11 ? undefined : misspelt(name)
  if (answer === 'none') return before.ignoresUnknown ? undefined : missingIn(java, name)
  if (answer.lock && !before.unlocked.has(answer.lock)) return { kind: 'locked', name, lock: answer.lock }
  if (value === undefined && valueless.has(name)) return undefined
  const refusal = refusalOfForm(name, sign, value, answer)
  // Java 8 reads `300ms` as 300m and checks bounds flag by flag.
  return refusal ?? (value === undefined || java < 11 ? undefined : refusalOfValue(name, value, answer))
}

/** Switches have a sign and no value, all others a value and no sign. */
function refusalOfForm(
  name: string,
  sign: string,
  value: string | undefined,
  { type }: JavaFlag,
): OptionRefusal | undefined {
  const isSwitch = type === 'boolean'
  if (isSwitch && sign === '') return { kind: 'without-sign', name }
  const isWrong = isSwitch === (value !== undefined) || isSwitch !== (sign !== '')
  return isWrong ? { kind: 'sign-and-value', name, isSwitch } : undefined
}

/** No switches, and yet taken without a value. */
const valueless: ReadonlySet<string> = new Set(['StartFlightRecording'])

function missingIn(java: number, name: string): OptionRefusal {
  const since = firstJavaWith(name)
  return since !== undefined && since > java ? { kind: 'too-new', name, since } : { kind: 'gone', name }
}

/** A name that no Java has is judged only where another one is near: builds of some makers have flags of their own. */
function misspelt(name: string): OptionRefusal | undefined {
  const nearest = name.length > 60 ? '' : nearestFlag(name)
  return nearest === '' ? undefined : { kind: 'misspelt', name, nearest }
}

/** Empty where none is near. Each Java asks the same. */
const nearestFlag = memoizeByText(10_000, name => {
  const lower = name.toLowerCase()
  const alike = [-1, 0, 1].flatMap(more => endsOf(name, more).flatMap(end => flagsByEnds().get(end) ?? [])).sort()
  const same = alike.find(one => one.toLowerCase() === lower)
  return same ?? alike.find(one => name.length >= 8 && editDistance(one, name, 2) < 2) ?? ''
})

/** One slip leaves the first letters of a name or its last ones as they are. With the length that is looked for. */
const endsOf = (name: string, more = 0) => [
  `${name.slice(0, 3)} ${name.length + more}`.toLowerCase(),
  `${name.length + more} ${name.slice(-4)}`,
]

const flagsByEnds = once(() => {
  const flags = new Map<string, string[]>()
  for (const name of javaFlagNames()) for (const end of endsOf(name)) addTo(flags, end, name)
  return flags
})

/** Of flags that take a few words only. */
const wordsOf: { readonly [name: string]: readonly string[] } = { NativeMemoryTracking: ['off', 'summary', 'detail'] }

/** Of the widest type, without a sign. */
const largest = 2 ** 64

const whole = /^-?(?:0[xX][\da-fA-F]+|\d+)([kKmMgGtT]?)$/

function refusalOfValue(name: string, value: string, { type, least, most }: JavaFlag): OptionRefusal | undefined {
  const words = wordsOf[name]
  if (words && !words.includes(value)) return { kind: 'unknown-word', name, value, words }
  if (type === 'text') return undefined
  const isReadable = type === 'number' ? whole.test(value) : /^[-+]?[\d.]+(?:[eE][-+]?\d+)?$/.test(value)
  if (!isReadable) return { kind: 'malformed', name, value, type }
  const number = type === 'number' ? bytesOf(value) : Number(value)
  if (name === 'ObjectAlignmentInBytes' && Math.log2(number) % 1 !== 0)
    return { kind: 'unknown-word', name, value, words: ['8', '16', '32', '64', '128', '256'] }
  const isInside = number >= (least ?? -largest) && number <= (most ?? largest)
  if (isInside || Number.isNaN(number)) return undefined
  return { kind: 'out-of-range', name, value, ...(least === undefined ? {} : { least }), ...(most ? { most } : {}) }
}

const powers: { readonly [unit: string]: number } = { '': 0, k: 1, m: 2, g: 3, t: 4 }

function bytesOf(text: string): number {
  const unit = whole.exec(text)?.[1] ?? ''
  return Number(unit === '' ? text : text.slice(0, -1)) * 1024 ** powers[unit.toLowerCase()]!
}

/** The least that no Java on no machine goes below. */
const leastSizes: { readonly [name: string]: readonly [number, string] } = {
  '-Xmx': [2 ** 21, '2m'],
  '-Xss': [136 * 1024, '136k'],
}

function refusalOfSize(name: string, value: string): OptionRefusal | undefined {
  if (!whole.test(value) || value.startsWith('-')) return { kind: 'malformed-size', name, value }
  const least = leastSizes[name]
  return least && bytesOf(value) < least[0] ? { kind: 'too-small', name, value, least: least[1] } : undefined
}

/** Whether java takes the next word for the value of this one. */
export function takesNextWord(word: string): boolean {
  return /^-(?:cp|classpath|p|m|jar)$|^--(?:add-|limit-|patch-|upgrade-|module|class-path|enable-native|source)[\w-]*$/.test(
    word,
  )
}

/** Options that are no `-XX` flags: those that came and went, and sizes in another case. */
function refusalOfName(java: number, text: string): OptionRefusal | undefined {
  // The class that java runs instead of Cassandra's.
  if (!text.startsWith('-')) return { kind: 'unknown-option', name: text }
  const name = /^-{1,2}[A-Za-z][\w-]*/.exec(text)?.[0] ?? text
  const size = /^-x(m[xsn]|ss)(?=\d)/i.exec(text)
  if (size) return { kind: 'misspelt', name: size[0], nearest: `-X${size[1]!.toLowerCase()}` }
  if (java >= 11 && /^-d(?:32|64)$/.test(text)) return { kind: 'gone', name }
  const isNewer = /^(?:-Xlog|--add-(?:opens|exports|modules|reads))$/.test(name)
  if (isNewer && java < 9) return { kind: 'too-new', name, since: 11 }
  return java < 9 ? undefined : refusalOfPlainOption(text)
}
