/**
 * A text search for a keyspace in the places where no CQL is parsed: a query in a Makefile or a properties file,
 * `cqlsh -k shop`, `nodetool repair shop`, or `@Table(keyspace = "shop")`. A rename that skipped them would look
 * complete, and break the program.
 */

import { hasSqlDatabase, isOnlyForSql, isSqlScript } from '../../model/joins/query-recipients.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { isDocumentation } from '../../syntax/cql/script-mentions.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findCodeStatements } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { findSourceCodeStrings, mayBeExecuted } from '../../syntax/source-code/string-expressions.ts'
import { listCreatedTables } from '../../syntax/table-users.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { listDefinedNames } from '../cql/names/name-index.ts'
import { getTableCatalog } from '../cql/query-context.ts'

export interface KeyspaceMention {
  readonly span: Span
  /** False if the name may be a schema of another database. */
  readonly isCertain: boolean
}

/** The patterns below match the text before the name, which is cut to this length. */
const contextLength = 200

/** `keyspace = "`, `KEYSPACE_NAME:-`, `--keyspace ` and `set_keyspace('`. */
const labelPattern =
  /key_?space(?:[_.-]?name)?_{0,2}["'\\]{0,2}(?:: ?str(?:ing)?)? {0,9}(?::[-=]|[:=(, ]) {0,9}["'\\]{0,3}$/i
const usePattern = /(?:\bUSE|["';] ?use) {1,9}["\\]{0,2}$/
const cqlshOptionPattern = /[\s"']-k["', ]{0,9}$/
/** These options of nodetool take a value that is no keyspace. */
const nodetoolValuePattern = /\s(?:-(?:h|u|pw|t|dc|cf|hosts)|--(?:host|username|password|tag|in-dc|table))["', ]{1,9}$/
const tableKeywordPattern = /\b(?:from|into|update|table|truncate|exists|on|copy|view|type|index)\s{1,99}["\\]{0,2}$/i
/** `TABLE = "`, `table: ` and `ordersTable("`. */
const tableLabelPattern = /table\w{0,30}["']? {0,9}[:=(, ] {0,9}["'`]?$/i
const sqlClientPattern = /\b(?:psql|mysql|mariadb|sqlite3|clickhouse)\b/i

const unsearchedKinds: ReadonlySet<ParsedFile['kind']> = new Set(['cql', 'foretell-yaml', 'saved-output', 'wireguard'])

export function findKeyspaceMentions(snapshot: Snapshot, parsed: ParsedFile, name: string): readonly KeyspaceMention[] {
  const { file } = parsed
  if (unsearchedKinds.has(parsed.kind) || !file.text.toLowerCase().includes(name.toLowerCase())) return []
  if (isOnlyForSql(file)) return []

  const isExecuted = createExecutionTest(file)
  const mentions = [...file.text.matchAll(/\w+/g)].flatMap(({ 0: word, index }) => {
    if ((word !== name && word.toLowerCase() !== name) || !isExecuted(index)) return []
    const span = createSpan(file, index, index + word.length)
    const isCertain = judgeMention(snapshot, parsed, name, span)
    return isCertain === undefined ? [] : { span, isCertain }
  })

  // A sentence in a README breaks nothing, so it must not prevent a rename.
  return mentions.filter(({ isCertain }) => isCertain || !isDocumentation(file.path))
}

/** Returns whether a word is certainly the keyspace, or undefined if nothing suggests that it is. */
function judgeMention(snapshot: Snapshot, parsed: ParsedFile, keyspace: string, span: Span): boolean | undefined {
  const { file, start, end } = span
  const before = file.text.slice(Math.max(0, start - contextLength), start)
  const command = before.replaceAll('\\\n', ' ').split('\n').at(-1)!
  const after = file.text.slice(end, end + contextLength)
  if (sqlClientPattern.test(command)) return undefined

  const isNodetoolOperand =
    command
      .split(/[;|&>#]/)
      .at(-1)!
      .includes('nodetool') &&
    /[ "',]$/.test(command) &&
    !nodetoolValuePattern.test(command)
  const qualified = /^["\\]{0,2}\.["\\]{0,2}(\w{0,99})/.exec(after)?.[1]
  if (qualified === undefined) {
    // `shop-api`, `shop/` and `shop${ENV}` are other names.
    if (/^[-/${%@]/.test(after)) return undefined
    const isCqlshOption = command.includes('cqlsh') && cqlshOptionPattern.test(command)
    return labelPattern.test(command) || usePattern.test(command) || isCqlshOption || isNodetoolOperand || undefined
  }

  const isKnown = listDefinedNames(snapshot).some(
    ({ name, owner, keyspace: other = keyspace }) =>
      owner === undefined && other === keyspace && name.toLowerCase() === qualified.toLowerCase(),
  )
  const isInStatement = tableKeywordPattern.test(before)
  if (isInStatement ? /cql/i.test(command) : isKnown && isNodetoolOperand) return true
  // Without a name after the dot, the program appends one.
  if (isInStatement ? !isKnown && qualified !== '' : !isKnown || !tableLabelPattern.test(command)) return undefined

  // An SQL database may have a schema and a table of the same names.
  const { signs } = getTableCatalog(snapshot)
  if (!isSqlScript(parsed)) return !hasSqlDatabase(signs)
  const sqlTables = [...snapshot.parsed.values()].filter(isSqlScript).flatMap(({ file }) => listCreatedTables(file))
  return sqlTables.includes(qualified.toLowerCase()) ? undefined : false
}

/** Returns a test for offsets outside comments. In source code, they must be in a string that may reach Cassandra. */
function createExecutionTest(file: SourceFile): (offset: number) => boolean {
  const { path, text } = file
  const language = detectProgrammingLanguage(path)
  if (!language)
    return offset => !/^[ \t]{0,99}(?:#|-- |\/\/)/.test(text.slice(text.lastIndexOf('\n', offset) + 1, offset))

  const { statements, schemaStatements = [] } = findCodeStatements(file)
  const forSql = [...statements, ...schemaStatements].filter(({ recipient }) => recipient.kind === 'sql')
  const literals = findSourceCodeStrings(text, language)
    .filter(mayBeExecuted)
    .flatMap(({ parts }) => parts.filter(({ kind }) => kind === 'text'))
  return offset => {
    const hasOffset = ({ start, end }: Pick<Span, 'start' | 'end'>) => start <= offset && offset < end
    return literals.some(hasOffset) && !forSql.some(({ span }) => hasOffset(span))
  }
}
