/** What speculative_retry and additional_write_policy take. */
import { isSince } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { javaDouble } from '../../strings/java-number.ts'

const percentile = /^([0-9.]+)p(?:ercentile)?$/i
const milliseconds = /^([0-9.]+)ms$/i

/** Whether speculative_retry or additional_write_policy takes a value. */
export function takesSpeculation(text: string, line: ReleaseLine): boolean {
  if (!isSince(line, '4.0')) {
    const upper = text.toUpperCase()
    if (upper === 'ALWAYS' || upper === 'NONE') return true
    if (upper.endsWith('MS')) return javaDouble(text.slice(0, -2)) !== undefined
    const share = upper.endsWith('PERCENTILE') ? javaDouble(text.slice(0, -'PERCENTILE'.length)) : undefined
    return share !== undefined && share >= 0 && share <= 100
  }
  if (/^(?:always|never|none)$/i.test(text)) return true
  const both = /^(?:min|max)\(([0-9.]+[a-z]+)\s*,\s*([0-9.]+[a-z]+)\)$/i.exec(text)
  if (!both) return takesSingleSpeculation(text)
  const [, one, other] = both
  return (
    takesSingleSpeculation(one!) && takesSingleSpeculation(other!) && percentile.test(one!) !== percentile.test(other!)
  )
}

function takesSingleSpeculation(text: string): boolean {
  const share = percentile.exec(text)
  if (!share) return javaDouble(milliseconds.exec(text)?.[1] ?? '') !== undefined
  const number = javaDouble(share[1]!)
  return number !== undefined && number > 0 && number < 100
}
