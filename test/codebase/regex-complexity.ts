/**
 * Checks with `recheck` that a regular expression runs in linear time. Uses automaton analysis where the automaton can
 * be built, and otherwise fuzzes for a slow input.
 */
import { createRequire } from 'node:module'

interface RecheckResult {
  readonly status: 'safe' | 'vulnerable' | 'unknown'
  readonly checker: 'automaton' | 'fuzz'
}
interface Recheck {
  check(source: string, flags: string, limits: object): Promise<RecheckResult>
}

/** `proven`: automaton analysis shows that the time is linear. `searched`: fuzzing found no slow input. */
export type RegexVerdict = 'proven' | 'searched' | 'slow' | 'unknown'

/** Raises the limits of `recheck`, whose defaults are meant for untrusted patterns. */
const automatonOptions = {
  checker: 'automaton',
  maxRepeatCount: 1e6,
  maxNFASize: 1e7,
  maxPatternSize: 1e5,
  timeout: 15_000,
}

export async function checkRegexComplexity(expression: string): Promise<RegexVerdict> {
  // Avoid `import`, so that type checking works where `recheck` is not installed.
  const { check } = createRequire(import.meta.url)('recheck') as Recheck
  const closingSlash = expression.lastIndexOf('/')
  // `recheck` does not know the flag `d`, which only adds offsets to a match.
  const [source, flags] = [expression.slice(1, closingSlash), expression.slice(closingSlash + 1).replace('d', '')]
  const result = await check(source, flags, { timeout: 30_000 })
  if (result.status === 'vulnerable') return 'slow'
  if (result.status === 'safe' && result.checker === 'automaton') return 'proven'
  for (const variant of [source, removeLookarounds(source)])
    if (variant !== undefined && (await check(variant, flags, automatonOptions)).status === 'safe') return 'proven'
  return result.status === 'safe' ? 'searched' : 'unknown'
}

/**
 * Removes the lookaround assertions from a pattern and appends a character that no input contains. The result tries at
 * least every path that the original tries. Returns undefined if a lookaround is unbounded or the pattern has a
 * backreference.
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

/** Returns the offset after the escape, character class or single character at `offset`. */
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
