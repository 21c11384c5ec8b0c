/**
 * Validates the retry strategy syntax of some Cassandra 6.0 settings, such as `0ms ... 100ms * 2^attempts <=
 * 1s,retries=10`.
 *
 * A strategy is a single wait or a range of two waits, with optional bounds, followed by comma-separated modifiers.
 */

const durationPattern = /^(?:0|[0-9]+[mu]?s)$/
/** A duration or a latency percentile, optionally multiplied by a factor and growing with the number of attempts. */
const waitPattern =
  /^(?:(?<percentile>p[0-9]+(?:\((?:rw|wr|r|w)\))?)|(?<base>0|[0-9]+[mu]?s))?(?:\s*[*]\s*(?<times>[0-9.]+))?(?:\s*(?<attempts>[*^]\s*attempts?))?$/
const randomizerPattern = /^(?:uniform|(?:q(?:uantized)?)?exp(?:onential)?[(](?<power>[0-9.]+)[)])$/
/** The combinations of digits and dots that `Double.parseDouble` accepts. */
const doublePattern = /^(?:\d+(?:\.\d*)?|\.\d+)$/
const maxInt = 2147483647

/** Checks whether Cassandra 6.0 parses the text as a retry strategy. A very long text is assumed to be valid. */
export function isRetryStrategy(text: string): boolean {
  if (text.length > 300) return true
  const [waits = '', ...modifiers] = text.split(',')
  const kinds = modifiers.map(classifyModifier)
  if (kinds.includes('unreadable')) return false
  const randomizerCount = kinds.filter(kind => kind === 'rnd').length
  return randomizerCount < 2 && isValidWaitRange(waits, randomizerCount === 1)
}

/** Classifies a modifier such as `retries=10`, `attempts=3` or `rnd=uniform`. */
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

/** Parses `1ms <= wait <= 2ms`, where both bounds are optional. Returns undefined for any other text. */
function parseBoundedWait(text: string): BoundedWait | undefined {
  const parts = text.split('<=')
  const hasMin = parts.length > 1 && durationPattern.test(parts[0]!.trim())
  const [wait = '', max] = hasMin ? parts.slice(1) : parts
  if (wait === '' || parts.length > (hasMin ? 3 : 2) || parts.some(part => part.includes('='))) return undefined
  if (max !== undefined && !durationPattern.test(max.trimStart())) return undefined
  return { min: hasMin ? parts[0]!.trim() : undefined, wait, max: max?.trim() }
}

/** Checks `lower ... upper` or a single wait, which counts as `upper`. Each has the form `min <= wait <= max`. */
function isValidWaitRange(text: string, randomized: boolean): boolean {
  // The number before the ellipsis may end with a dot, which makes four dots.
  const ellipsisIndex = text.lastIndexOf('...')
  const first = text.slice(0, Math.max(0, ellipsisIndex)).trimEnd()
  // A closing parenthesis may follow the upper bound of the first wait.
  const endsWithParen = first.includes('<=') && first.endsWith(')') && !/p\d/.test(first.slice(first.lastIndexOf('<')))
  const lower = ellipsisIndex < 0 ? undefined : parseBoundedWait(endsWithParen ? first.slice(0, -1).trimEnd() : first)
  const upper = parseBoundedWait(ellipsisIndex < 0 ? text : text.slice(ellipsisIndex + 3))
  if (!upper || (ellipsisIndex >= 0 && !lower)) return false

  if (![lower?.min, lower?.max, upper.min, upper.max].every(bound => bound === undefined || fitsInt(bound)))
    return false

  // In a range, only the lower wait can have a minimum.
  if (lower && upper.min !== undefined) return false
  const upperKind = classifyWait(upper.wait)
  if (upperKind === undefined || (upperKind === 'fixed' && upper.max !== undefined)) return false
  // The modifier `rnd` picks a value between two waits, so it needs a range.
  if (!lower) return !randomized

  // A fixed wait cannot have bounds, except for a minimum of zero.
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
