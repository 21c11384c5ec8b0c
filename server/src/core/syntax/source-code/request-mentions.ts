/**
 * Text searches for the source files that may concern a cluster. They run on every source file, so each starts with a
 * word that is quick to find; see `npm run bench -- source-scan`.
 */
import { mentionsCondition } from './code-statements.ts'

/** One pattern is fastest for words that start with a common letter, and `includes` for all others. */
const commonWordPattern = /keyspace|onsisten|session\.|ent\.exec|assandra|datastax/
const rareWords = ['KEYSP', 'Keysp', 'KeySp', 'ql/gocql', 'ql-driver', 'NSISTEN', 'Session.']

/** Checks for a word that every keyspace statement, import of a driver, key of a client and call of a session has. */
export const hasSourceKeyword = (text: string): boolean =>
  commonWordPattern.test(text) || rareWords.some(word => text.includes(word))

const matches = (pattern: RegExp) => (text: string) => pattern.test(text)
const mapperPattern = /\.if_(?:not_)?exists\(|[iI]f(?:Not)?Exists(?:\(|: true)/

/** Each test runs only on a text with its word. */
const tests: readonly (readonly [string, (text: string) => boolean])[] = [
  ['QUORUM', () => true],
  ['Quorum', matches(/(?:ocal|ach)Quorum/)],
  ['FILTERING', matches(/ALLOW FILTERING/)],
  ['IF ', mentionsCondition],
  ['pdate ', mentionsCondition],
  ['xists', text => mapperPattern.test(text) || mentionsCondition(text)],
  ['AS(', matches(/(?:Scan|Batch|Exec)CAS/)],
  ['L_', matches(/LOCAL_(?:ONE|SERIAL)/)],
  ['L.', matches(/\bCL\.[A-Z]{3}/)],
]

const namedLevelPattern = /consistenc[^;]{1,80}\b(?:any|one|two|three|all|quorum|serial|local\w{3,7})\b/i
const sessionCallPattern = /ession\.(?:execute|prepare|Query)|lient\.execute|assandra/
const statementPattern = /["'`]\s{0,99}(?:select|insert|update|delete|begin|create|alter)\s|\.iff\(/i

/** Checks for a level or a statement in a file that may get its session from another module. */
export function mentionsRequests(text: string, hasKeyword = hasSourceKeyword(text)): boolean {
  if (tests.some(([word, test]) => text.includes(word) && test(text))) return true
  return hasKeyword && (namedLevelPattern.test(text) || (sessionCallPattern.test(text) && statementPattern.test(text)))
}
