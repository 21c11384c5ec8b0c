/** A text search for the requests in a source file that gets its session from another module. */
import { mentionsCondition } from './code-statements.ts'

const levelPattern = /QUORUM|LOCAL_(?:ONE|SERIAL)|(?:ocal|ach)Quorum|\bCL\.[A-Z]{3}/
const namedLevelPattern = /consistenc[^;]{1,80}\b(?:any|one|two|three|all|quorum|serial|local\w{3,7})\b/i
const mapperPattern = /\.(?:if_not_exists|if_exists|iff)\(|[iI]f(?:Not)?Exists(?:\(|: true)|(?:Scan|Batch|Exec)CAS/
const driverCallPattern = /ession\.(?:execute|prepare|Query)|prepare: true|ALLOW FILTERING|APPLY BATCH/

export function mentionsRequests(text: string): boolean {
  return (
    [levelPattern, namedLevelPattern, mapperPattern].some(pattern => pattern.test(text)) ||
    (driverCallPattern.test(text) && /["'`]\s{0,99}(?:select|insert|update|delete|begin)\s/i.test(text)) ||
    mentionsCondition(text)
  )
}

const keywords = ['QUORUM', 'Quorum', 'LOCAL_', 'NSIST', 'onsisten', 'IF ', 'xists', 'CAS', 'pdate ', 'ssion.']

export const mayHaveRequests = (text: string): boolean =>
  keywords.some(word => text.includes(word)) && mentionsRequests(text)
