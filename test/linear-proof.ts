/**
 * Whether a regular expression takes time that grows with the text, as `recheck` proves it: by its automaton, where that
 * can be built, else by a search for a text that it is slow on.
 */
import { createRequire } from 'node:module'

interface RecheckResult {
  readonly status: 'safe' | 'vulnerable' | 'unknown'
  readonly checker: 'automaton' | 'fuzz'
}
interface Recheck {
  check(source: string, flags: string, limits: object): Promise<RecheckResult>
}

/** `proven`: by its automaton. `searched`: no slow text was found. */
export type RegexVerdict = 'proven' | 'searched' | 'slow' | 'unknown'

/** Its own limits are for patterns that strangers send. */
const automatonOptions = {
  checker: 'automaton',
  maxRepeatCount: 1e6,
  maxNFASize: 1e7,
  maxPatternSize: 1e5,
  timeout: 15_000,
}

export async function checkRegexComplexity(expression: string): Promise<RegexVerdict> {
  // Not by `import`, so that types are checked where it is not installed.
  const { check } = createRequire(import.meta.url)('recheck') as Recheck
  const closingSlash = expression.lastIndexOf('/')
  const [source, flags] = [expression.slice(1, closingSlash), expression.slice(closingSlash + 1)]
  const result = await check(source, flags, { timeout: 30_000 })
  if (result.status === 'vulnerable') return 'slow'
  if (result.status === 'safe' && result.checker === 'automaton') return 'proven'
  for (const variant of [source, removeLookarounds(source)])
    if (variant !== undefined && (await check(variant, flags, automatonOptions)).status === 'safe') return 'proven'
  return result.status === 'safe' ? 'searched' : 'unknown'
}

/**
 * The expression without what it asks of the text around a place, and with an end that no text has: it tries at least
 * every way that the whole one tries. Undefined where an assertion is not bounded, or refers back.
 */
export function removeLookarounds(source: string): string | undefined {
  let stripped = ''
  for (let offset = 0; offset < source.length; ) {
    const lookaround = /^\(\?<?[=!]/.exec(source.slice(offset, offset + 4))
    const end = lookaround ? findGroupEnd(source, offset) : findItemEnd(source, offset)
    const item = source.slice(offset, end)
    if (lookaround && /[^\\](?:[*+]|\{\d+,\})/.test(item)) return undefined
    if (/^\\[1-9k]/.test(item)) return undefined
    stripped += lookaround ? '' : item
    offset = end
  }
  return `(?:${stripped})\u{FFFF}`
}

/** After an escape, a class of characters, or one character. */
function findItemEnd(source: string, offset: number): number {
  if (source[offset] === '\\') return offset + 2
  if (source[offset] !== '[') return offset + 1
  let end = offset + 1
  while (source[end] !== ']') end += source[end] === '\\' ? 2 : 1
  return end + 1
}

function findGroupEnd(source: string, start: number): number {
  let depth = 0
  for (let offset = start; ; offset = findItemEnd(source, offset)) {
    if (source[offset] === '(') depth++
    if (source[offset] === ')' && --depth === 0) return offset + 1
  }
}
