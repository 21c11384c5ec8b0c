/** Validates the values of the table options `speculative_retry` and `additional_write_policy`. */
import { isSince } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { parseJavaDouble } from '../../strings/java-number.ts'

const percentilePattern = /^([0-9.]+)p(?:ercentile)?$/i
const millisPattern = /^([0-9.]+)ms$/i

/** Checks whether a value is valid for `speculative_retry` or `additional_write_policy`. */
export function isValidSpeculativeRetry(text: string, series: VersionSeries): boolean {
  if (!isSince(series, '4.0')) {
    const upper = text.toUpperCase()
    if (upper === 'ALWAYS' || upper === 'NONE') return true
    if (upper.endsWith('MS')) return parseJavaDouble(text.slice(0, -2)) !== undefined
    const percentile = upper.endsWith('PERCENTILE') ? parseJavaDouble(text.slice(0, -'PERCENTILE'.length)) : undefined
    return percentile !== undefined && percentile >= 0 && percentile <= 100
  }
  if (/^(?:always|never|none)$/i.test(text)) return true
  const hybrid = /^(?:min|max)\(([0-9.]+[a-z]+)\s*,\s*([0-9.]+[a-z]+)\)$/i.exec(text)
  if (!hybrid) return isValidSinglePolicy(text)
  const [, first, second] = hybrid
  return (
    isValidSinglePolicy(first!) &&
    isValidSinglePolicy(second!) &&
    percentilePattern.test(first!) !== percentilePattern.test(second!)
  )
}

function isValidSinglePolicy(text: string): boolean {
  const match = percentilePattern.exec(text)
  if (!match) return parseJavaDouble(millisPattern.exec(text)?.[1] ?? '') !== undefined
  const percentile = parseJavaDouble(match[1]!)
  return percentile !== undefined && percentile > 0 && percentile < 100
}
