/**
 * Text searches for the source files that may concern a cluster. They run on every source file, so each starts with a
 * word that is quick to find; see `npm run bench -- source-scan`.
 */

import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { listConditionConstants, mentionsCondition } from './code-statements.ts'
import type { ProgrammingLanguage } from './languages.ts'

interface Keywords {
  /** One pattern is fastest for a few words that start with a common letter, and `includes` for all others. */
  readonly pattern: RegExp
  readonly words: readonly string[]
}

const pattern = /onsisten|ession(?:\(\))?\.|assandra/
const words = ['yspace', 'YSPACE', 'KeySp', 'NSISTEN']
const jvm: Keywords = { pattern: /onsisten|ession(?:\(\))?\.|assandra|datastax/, words }
const keywords: { readonly [L in ProgrammingLanguage]: Keywords } = {
  python: { pattern, words: [...words, 'CL.'] },
  javascript: { pattern, words: [...words, 'prepare: true', 'lient.execute'] },
  go: { pattern, words: [...words, 'ql/gocql', 'ql-driver', 'CAS'] },
  java: jvm,
  kotlin: jvm,
  scala: { ...jvm, words: [...words, 'outworkers'] },
  csharp: { pattern, words },
}

/** Checks for a word that every keyspace statement, import of a driver, key of a client and call of a session has. */
export const hasSourceKeyword = (text: string, language: ProgrammingLanguage): boolean =>
  keywords[language].pattern.test(text) || keywords[language].words.some(word => text.includes(word))

const matches = (expected: RegExp) => (text: string) => expected.test(text)
const mapperPattern = /\.if_(?:not_)?exists\(|[iI]f(?:Not)?Exists(?:\(|: true)/

/** Each test runs only on a text with its word. */
const tests: readonly (readonly [string, (text: string) => boolean])[] = [
  ['QUORUM', () => true],
  ['W FILTERING', () => true],
  ['Quorum', matches(/(?:ocal|ach)Quorum/)],
  ['.cql', matches(/\.cql["'`]|go:embed/)],
  ['BLE ', text => text.includes('CREATE TABLE ') && text.includes('PRIMARY KEY')],
  ['IF ', text => mentionsCondition(text) || listConditionConstants(text).length > 0],
  ['pdate ', mentionsCondition],
  ['xists', text => mapperPattern.test(text) || mentionsCondition(text) || listConditionConstants(text).length > 0],
]

const namedLevelPattern = /consistenc[^;]{1,80}\b(?:any|one|two|three|all|quorum|serial|local\w{3,7})\b/i
const driverNamePattern = /(?:Scan|Batch|Exec)CAS|LOCAL_(?:ONE|SERIAL)|\bCL\.[A-Z]{3}/
const sessionCallPattern = /ession(?:\(\))?\.(?:[eE]xecute|[pP]repare|Query)|prepare: true|lient\.execute|assandra/
const statementPattern =
  /["'`\n][ \t|]*(?:select|insert|update|delete|begin|create|alter|truncate)\s|\*\/ ?(?:select|insert|update|delete|begin|truncate)\s|\.iff\(/i

/** Checks the name of a file and of its folder. The folders above may be named after the whole project. */
export const isNamedAfterCassandra = (path: string): boolean =>
  /cassandra|cql/i.test(baseName(path)) || /^(?:cassandra|cql)$/i.test(baseName(dirName(path)))

/** Checks for a level or a statement in a file that may get its session from another module. */
export function mentionsRequests({ path, text }: SourceFile, hasKeyword: boolean): boolean {
  if (tests.some(([word, test]) => text.includes(word) && test(text))) return true
  if (isNamedAfterCassandra(path) && statementPattern.test(text)) return true
  return (
    hasKeyword &&
    (namedLevelPattern.test(text) ||
      driverNamePattern.test(text) ||
      (sessionCallPattern.test(text) && statementPattern.test(text)))
  )
}
