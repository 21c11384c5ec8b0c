/**
 * A text search for a keyspace in the places where no CQL is parsed: a query in a Makefile or a properties file,
 * `cqlsh -k shop`, `nodetool repair shop`, or `@Table(keyspace = "shop")`. A rename that skipped them would look
 * complete, and break the program.
 */

import { findTableRecipient } from '../../model/client/unchecked-recipients.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { isDocumentation } from '../../syntax/cql/script-mentions.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findCodeStatements } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { findSourceCodeStrings, mayBeExecuted } from '../../syntax/source-code/string-expressions.ts'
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
const sqlClientPattern = /\b(?:psql|mysql|mariadb|sqlite3|clickhouse)\b/i

const unsearchedKinds: ReadonlySet<ParsedFile['kind']> = new Set(['cql', 'foretell-yaml', 'saved-output', 'wireguard'])

export function findKeyspaceMentions(snapshot: Snapshot, parsed: ParsedFile, name: string): readonly KeyspaceMention[] {
  const { file } = parsed
  if (unsearchedKinds.has(parsed.kind) || !file.text.toLowerCase().includes(name.toLowerCase())) return []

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

/** The text around a word. `command` is the start of its line, with the lines that a backslash joins to it. */
interface Context {
  readonly before: string
  readonly command: string
  readonly after: string
}

/** Returns whether a word is certainly the keyspace, or undefined if nothing suggests that it is. */
function judgeMention(snapshot: Snapshot, parsed: ParsedFile, keyspace: string, span: Span): boolean | undefined {
  const { file, start, end } = span
  const before = file.text.slice(Math.max(0, start - contextLength), start)
  const command = before.replaceAll('\\\n', ' ').split('\n').at(-1)!
  const context = { before, command, after: file.text.slice(end, end + contextLength) }
  if (sqlClientPattern.test(command)) return undefined

  const table = /^["\\]{0,2}\.["\\]{0,2}(\w{0,99})/.exec(context.after)?.[1]
  if (table === undefined) return isKeyspaceValue(context) || undefined

  // These tools talk only to Cassandra.
  const isInStatement = tableKeywordPattern.test(before)
  const isDefined = isDefinedIn(snapshot, keyspace, table)
  if (isInStatement ? /cql/i.test(command) : isDefined && isNodetoolOperand(context)) return true

  // A program appends the table to `FROM shop.`. Outside a statement, `shop.orders` may be a topic or a module.
  const isTable = isInStatement ? isDefined || table === '' : isDefined && /table/i.test(command)
  const recipient = isTable && findTableRecipient(parsed, table, snapshot.parsed, getTableCatalog(snapshot))
  return recipient && recipient !== 'sql' ? recipient === 'unopposed' : undefined
}

function isKeyspaceValue(context: Context): boolean {
  const { command, after } = context
  // `shop-api`, `shop/` and `shop${ENV}` are other names.
  if (/^[-/${%@]/.test(after)) return false
  const isCqlshOption = command.includes('cqlsh') && cqlshOptionPattern.test(command)
  return labelPattern.test(command) || usePattern.test(command) || isCqlshOption || isNodetoolOperand(context)
}

/** `nodetool` must be in the same command of a list or a pipeline. */
function isNodetoolOperand({ command }: Context): boolean {
  const last = command.split(/[;|&>#]/).at(-1)!
  return last.includes('nodetool') && /[ "',]$/.test(last) && !nodetoolValuePattern.test(last)
}

const isDefinedIn = (snapshot: Snapshot, keyspace: string, object: string): boolean =>
  listDefinedNames(snapshot).some(
    ({ name, owner, keyspace: other = keyspace }) =>
      owner === undefined && other === keyspace && name.toLowerCase() === object.toLowerCase(),
  )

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
