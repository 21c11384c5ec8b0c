/**
 * The little language of waits and retries that some settings of 6.0 take: `0ms ... 100ms * 2^attempts <=
 * 1s,retries=10`. A range of two waits, or one wait; bounds of the whole; modifiers after commas.
 */

const time = /^(?:0|[0-9]+[mu]?s)$/
/** A time; or a percentile of latencies, or a time, that is multiplied and grows with the attempts. */
const wait =
  /^(?:(?<percentile>p[0-9]+(?:\((?:rw|wr|r|w)\))?)|(?<base>0|[0-9]+[mu]?s))?(?:\s*[*]\s*(?<times>[0-9.]+))?(?:\s*(?<attempts>[*^]\s*attempts?))?$/
const randomizer = /^(?:uniform|(?:q(?:uantized)?)?exp(?:onential)?[(](?<power>[0-9.]+)[)])$/
/** What Double.parseDouble reads of digits and dots. */
const double = /^(?:\d+(?:\.\d*)?|\.\d+)$/
const largestInt = 2147483647

/** Whether 6.0 reads the text as a strategy. Long texts are taken to be one. */
export function isRetryStrategy(text: string): boolean {
  if (text.length > 300) return true
  const [waits = '', ...modifiers] = text.split(',')
  const keys = modifiers.map(readModifier)
  if (keys.includes('unreadable')) return false
  const randomizers = keys.filter(key => key === 'rnd').length
  return randomizers < 2 && isRangeOfWaits(waits, randomizers === 1)
}

/** `retries=10`, `attempts=3`, `rnd=uniform`. */
function readModifier(modifier: string): 'count' | 'rnd' | 'unreadable' {
  const equals = modifier.indexOf('=')
  const key = modifier.slice(0, Math.max(0, equals)).trim()
  const value = modifier.slice(equals + 1).trim()
  if (key === 'retries' || key === 'attempts')
    return /^\+?\d{1,10}$/.test(value) && Number(value) <= largestInt ? 'count' : 'unreadable'
  const match = key === 'rnd' ? randomizer.exec(value) : null
  if (!match) return 'unreadable'
  const power = match.groups?.power
  return power === undefined || double.test(power) ? 'rnd' : 'unreadable'
}

interface Bounds {
  readonly least: string | undefined
  readonly wait: string
  readonly most: string | undefined
}

/** `1ms <= wait <= 2ms`, with either bound or none; undefined where it is something else. */
function readBounds(text: string): Bounds | undefined {
  const parts = text.split('<=')
  const hasLeast = parts.length > 1 && time.test(parts[0]!.trim())
  const [wait = '', most] = hasLeast ? parts.slice(1) : parts
  if (wait === '' || parts.length > (hasLeast ? 3 : 2) || parts.some(part => part.includes('='))) return undefined
  if (most !== undefined && !time.test(most.trimStart())) return undefined
  return { least: hasLeast ? parts[0]!.trim() : undefined, wait, most: most?.trim() }
}

function isRangeOfWaits(text: string, randomized: boolean): boolean {
  // A number may end with a fourth dot.
  const dots = text.lastIndexOf('...')
  const first = text.slice(0, Math.max(0, dots)).trimEnd()
  // Behind the upper bound of the first wait a bracket may close.
  const isClosed = first.includes('<=') && first.endsWith(')') && !/p\d/.test(first.slice(first.lastIndexOf('<')))
  const lower = dots < 0 ? undefined : readBounds(isClosed ? first.slice(0, -1).trimEnd() : first)
  const upper = readBounds(dots < 0 ? text : text.slice(dots + 3))
  if (!upper || (dots >= 0 && !lower)) return false
  if (![lower?.least, lower?.most, upper.least, upper.most].every(one => one === undefined || fitsInt(one)))
    return false
  if (lower && upper.least !== undefined) return false
  const greatest = kindOfWait(upper.wait)
  if (greatest === undefined || (greatest === 'fixed' && upper.most !== undefined)) return false
  if (!lower) return !randomized
  // A fixed wait is not bounded once more, but for a least of nothing.
  const isBounded = lower.most !== undefined || (lower.least !== undefined && !/^0+[mu]?s?$/.test(lower.least))
  const smallest = kindOfWait(lower.wait)
  return smallest === 'changing' || (smallest === 'fixed' && !isBounded)
}

function kindOfWait(text: string): 'fixed' | 'changing' | undefined {
  const match = wait.exec(text.trim())
  if (!match) return undefined
  const { percentile, base, times, attempts } = match.groups!
  const hasBase = base === undefined ? percentile !== undefined : fitsInt(base)
  const isReadable = times === undefined ? attempts?.startsWith('^') !== true : double.test(times)
  if (!hasBase || !isReadable) return undefined
  return base !== undefined && times === undefined && attempts === undefined ? 'fixed' : 'changing'
}

function fitsInt(text: string): boolean {
  return Number.parseInt(text, 10) <= largestInt
}
