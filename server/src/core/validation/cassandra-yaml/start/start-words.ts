/** What would be taken in place of a refused value, as messages say it. The checks beside it give facts alone. */
import { type Range, type RangeUnit, unitSizes } from './setting-range.ts'
import type { WantedForm, WantedValue } from './start-refusal.ts'

/** `between 5 and 16`, `at least 2`, `auto or direct`: goes after `must be` or a colon. */
export function wantedWords(wanted: WantedValue): string {
  switch (wanted.kind) {
    case 'range':
      return rangeWords(wanted.range)
    case 'names':
      return wanted.names.join(', ')
    case 'words':
      return oneOf(wanted.words)
    case 'token-of':
      return wanted.partitioner
    case 'form':
      return forms[wanted.form]
  }
}

const forms: { readonly [F in WantedForm]: string } = {
  'seed-list': 'one text, its addresses separated by commas',
  seed: 'host or host:port with a port up to 65535',
  'name-with-package': 'the full name',
  'back-pressure': 'high_ratio above 0 up to 1, factor from 1, flow FAST or SLOW',
  'count-guardrail': 'more than 0, or -1 to switch it off',
  'percentage-guardrail': 'between 1 and 100, or -1 to switch it off',
  'size-guardrail': 'more than 0 (leave it empty to switch it off)',
  'flush-writers': 'at most 99 while memtable_cleanup_threshold is not set',
  version: 'a version such as 4.17.0',
  'duration-from-seconds': 'a duration such as 30d, not below seconds',
}

function oneOf(words: readonly string[]): string {
  return `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`
}

/** Bounds that are checked in one way and better said in another. */
const ownWords: { readonly [setting: string]: string } = {
  memtable_flush_writers: 'at least 1',
  storage_port: 'between 1 and 65535',
  native_transport_max_negotiable_protocol_version: '3, 4 or 5',
}

/** What a range takes: bounds in its unit, the last byte below a round number said as that number. */
export function rangeWords({ setting, least, most, above, below, also, unit }: Range): string {
  if (Object.hasOwn(ownWords, setting)) return ownWords[setting]!
  if (also !== undefined && least !== undefined) return `${also} or at least ${measured(least, unit)}`
  if (least !== undefined && most !== undefined) return `between ${least} and ${measured(most, unit)}`
  if (above !== undefined && below !== undefined)
    return `between ${above + 1} and ${measured(below - sizeOf(unit), unit)}`
  if (least !== undefined) return least > 0 ? `at least ${measured(least, unit)}` : `${least} or more`
  if (above !== undefined) return `more than ${above}`
  if (below !== undefined) return `less than ${measured(below, unit)}`
  return `${most! % sizeOf(unit) === 0 ? 'at most' : 'less than'} ${measured(most!, unit)}`
}

function measured(amount: number, unit: RangeUnit | undefined): string {
  return unit === undefined ? String(amount) : `${Math.ceil(amount / unitSizes[unit])} ${unit}`
}

function sizeOf(unit: RangeUnit | undefined): number {
  return unit === undefined ? 1 : unitSizes[unit]
}
