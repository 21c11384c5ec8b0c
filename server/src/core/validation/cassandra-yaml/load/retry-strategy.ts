/**
 * The little language of waits and retries that some settings of 6.0 take: `0ms ... 100ms * 2^attempts <=
 * 1s,retries=10`. A range of two waits, or one wait; bounds of the whole; modifiers after commas.
 */

const durationPattern = /^(?:0|[0-9]+[mu]?s)$/
/** A time; or a percentile of latencies, or a time, that is multiplied and grows with the attempts. */
const waitPattern =
  /^(?:(?<percentile>p[0-9]+(?:\((?:rw|wr|r|w)\))?)|(?<base>0|[0-9]+[mu]?s))?(?:\s*[*]\s*(?<times>[0-9.]+))?(?:\s*(?<attempts>[*^]\s*attempts?))?$/
const randomizerPattern = /^(?:uniform|(?:q(?:uantized)?)?exp(?:onential)?[(](?<power>[0-9.]+)[)])$/
/** What Double.parseDouble reads of digits and dots. */
const doublePattern = /^(?:\d+(?:\.\d*)?|\.\d+)$/
const maxInt = 2147483647

/** Whether 6.0 reads the text as a strategy. Long texts are taken to be one. */
export function isRetryStrategy(text: string): boolean {
  if (text.length > 300) return true
  const [waits = '', ...modifiers] = text.split(',')
  const kinds = modifiers.map(classifyModifier)
  if (kinds.includes('unreadable')) return false
  const randomizerCount = kinds.filter(kind => kind === 'rnd').length
  return randomizerCount < 2 && isValidWaitRange(waits, randomizerCount === 1)
}

/** `retries=10`, `attempts=3`, `rnd=uniform`. */
function classifyModifier(modifier: string): 'count' | 'rnd' | 'unreadable' {
  const equalsIndex = modifier.indexOf('=')
  const key = modifier.slice(0, Math.max(0, equalsIndex)).trim()
  const value = modifier.slice(equalsIndex + 1).trim()
  if (key === 'retries' || key === 'attempts')
    return /^\+?\d{1,10}$/.test(value) && Number(value) <= maxInt ? 'count' : 'unreadable'
  const match = key === 'rnd' ? randomizerPattern.exec(value) : null
  if (!match) return 'unreadable'
  const power = match.groups?.power
  return power === undefined || doublePattern.test(power) ? 'rnd' : 'unreadable'
}

interface BoundedWait {
  readonly min: string | undefined
  readonly wait: string
  readonly max: string | undefined
}

/** `1ms <= wait <= 2ms`, with either bound or none; undefined where it is something else. */
function parseBoundedWait(text: string): BoundedWait | undefined {
  const parts = text.split('<=')
  const hasMin = parts.length > 1 && durationPattern.test(parts[0]!.trim())
  const [wait = '', max] = hasMin ? parts.slice(1) : parts
  if (wait === '' || parts.length > (hasMin ? 3 : 2) || parts.some(part => part.includes('='))) return undefined
  if (max !== undefined && !durationPattern.test(max.trimStart())) return undefined
  return { min: hasMin ? parts[0]!.trim() : undefined, wait, max: max?.trim() }
}

function isValidWaitRange(text: string, randomized: boolean): boolean {
  // A number may end with a fourth dot.
  const ellipsisIndex = text.lastIndexOf('...')
  const first = text.slice(0, Math.max(0, ellipsisIndex)).trimEnd()
  // Behind the upper bound of the first wait a bracket may close.
  const endsWithParen = first.includes('<=') && first.endsWith(')') && !/p\d/.test(first.slice(first.lastIndexOf('<')))
  const lower = ellipsisIndex < 0 ? undefined : parseBoundedWait(endsWithParen ? first.slice(0, -1).trimEnd() : first)
  const upper = parseBoundedWait(ellipsisIndex < 0 ? text : text.slice(ellipsisIndex + 3))
  if (!upper || (ellipsisIndex >= 0 && !lower)) return false
  if (![lower?.min, lower?.max, upper.min, upper.max].every(bound => bound === undefined || fitsInt(bound)))
    return false
  if (lower && upper.min !== undefined) return false
  const upperKind = classifyWait(upper.wait)
  if (upperKind === undefined || (upperKind === 'fixed' && upper.max !== undefined)) return false
  if (!lower) return !randomized
  // A fixed wait is not bounded once more, but for a least of nothing.
  const isBounded = lower.max !== undefined || (lower.min !== undefined && !/^0+[mu]?s?$/.test(lower.min))
  const lowerKind = classifyWait(lower.wait)
  return lowerKind === 'changing' || (lowerKind === 'fixed' && !isBounded)
}

function classifyWait(text: string): 'fixed' | 'changing' | undefined {
  const match = waitPattern.exec(text.trim())
  if (!match) return undefined
  const { percentile, base, times, attempts } = match.groups!
  const hasBase = base === undefined ? percentile !== undefined : fitsInt(base)
  const hasValidGrowth = times === undefined ? attempts?.startsWith('^') !== true : doublePattern.test(times)
  if (!hasBase || !hasValidGrowth) return undefined
  return base !== undefined && times === undefined && attempts === undefined ? 'fixed' : 'changing'
}

function fitsInt(text: string): boolean {
  return Number.parseInt(text, 10) <= maxInt
}
