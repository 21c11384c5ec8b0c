/** The CQL of a workspace: its scripts, and the statements in source code, shell scripts and deployments. */

import { memoize, memoizeWithKey } from '../../../cache/memoize.ts'
import { groupBy } from '../../../collections/group-by.ts'
import { unique } from '../../../collections/lists.ts'
import { findCqlshInput } from '../../../deployments/embedded-cql/cql-in-shell.ts'
import { isShellScript, toSchemaFiles } from '../../../deployments/embedded-cql/schemas-in-scripts.ts'
import { findFileKeyspace } from '../../../model/client/checked-statements.ts'
import { isSentToCassandra } from '../../../model/client/unchecked-recipients.ts'
import { parseSchemaStatement } from '../../../model/keyspace/program-tables.ts'
import { findSelectedKeyspace } from '../../../model/keyspace/scripted-operations.ts'
import { getTableCatalog } from '../../../model/keyspace/table-catalog.ts'
import type { QueryPosition } from '../../../model/keyspace/table-lookup.ts'
import { LimitExceededError } from '../../../source/limits.ts'
import { mapWholeFile } from '../../../source/mapped-text.ts'
import { listOriginFiles, resolveOrigin } from '../../../source/rendered-file.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../../source/span.ts'
import { parseCql } from '../../../syntax/cql/parser.ts'
import type { ParsedCql } from '../../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../../syntax/parsed-file.ts'
import { type CodeStatement, findCodeStatements } from '../../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../../syntax/source-code/languages.ts'
import type { Snapshot } from '../../../workspace/snapshot.ts'
import { listCheckedStatements } from '../placed-queries.ts'

export interface CqlSource {
  readonly script: ParsedCql
  /** The file that decides its cluster: the script if the model has it, or else the file that contains it. */
  readonly file: SourceFile
  readonly position: QueryPosition
}

/** Lists the CQL that is written in a file, or that takes some text from it. A script comes before its renderings. */
export const listFileSources = memoizeWithKey(
  (snapshot: Snapshot, parsed: ParsedFile): readonly CqlSource[] => [
    ...listSchemaSources(snapshot, parsed),
    ...(detectProgrammingLanguage(parsed.file.path) ? listQueriesInCode(snapshot, parsed).map(toCodeSource) : []),
  ],
  (snapshot, parsed) => [snapshot, parsed],
)

/** Like `listFileSources`, but without the queries in source code, which take long to tell from SQL. */
export function listSchemaSources(snapshot: Snapshot, parsed: ParsedFile): readonly CqlSource[] {
  const { file } = parsed
  const rendered = (groupRenderedScripts(snapshot).get(file.path) ?? []).map(({ script }) => script)
  const scripts = [...(parsed.kind === 'cql' ? [parsed] : []), ...rendered].map(script => {
    const { path } = script.file
    const keyspace = findSelectedKeyspace(snapshot.selectedKeyspaces, path)
    return { script, file: script.file, position: { path, keyspace } }
  })
  if (isShellScript(file.path))
    return [...scripts, ...parseShellInput(file).map(script => ({ script, file, position: {} }))]

  const { schemaStatements = [] } = findCodeStatements(file)
  const inCode = schemaStatements.filter(statement => isSentToCassandra(statement, getTableCatalog(snapshot)))
  return [...scripts, ...inCode.map(toCodeSource)]
}

function toCodeSource(statement: CodeStatement): CqlSource {
  const { file } = statement.span
  const position = { keyspace: findFileKeyspace(file), codePath: file.path }
  return { script: parseSchemaStatement(statement), file, position }
}

const groupRenderedScripts = memoize(({ renderedFiles }: Snapshot) =>
  groupBy(
    renderedFiles.flatMap(script =>
      script.kind === 'cql' ? listOriginFiles(script.file).map(({ path }) => ({ path, script })) : [],
    ),
    ({ path }) => path,
  ),
)

/** The model has only the texts with schema statements. */
const parseShellInput = memoize((file: SourceFile): readonly ParsedCql[] => {
  try {
    return toSchemaFiles(findCqlshInput(mapWholeFile(file)), file.path).map(parseCql)
  } catch (error) {
    // The model reports the limit.
    if (error instanceof LimitExceededError) return []
    throw error
  }
})

function listQueriesInCode(snapshot: Snapshot, parsed: ParsedFile): readonly CodeStatement[] {
  const checked = listCheckedStatements(snapshot, parsed)
  const isDecided = new Map(checked.map(query => [query.statement, query.uncheckedBecause !== 'undecided-recipient']))

  // USE and TRUNCATE are not among the checked statements.
  return findCodeStatements(parsed.file).statements.filter(
    statement =>
      statement.string && (isDecided.get(statement) ?? isSentToCassandra(statement, getTableCatalog(snapshot))),
  )
}

export const spellsName = (span: Span, name: string): boolean =>
  getSpanText(span) === name || getSpanText(span).toLowerCase() === name

/**
 * Returns where a name of a source is written in the workspace, without its quotes. If it is computed, the span does
 * not spell it.
 */
export function locateName({ name, span }: { readonly name: string; readonly span: Span }): Span {
  const { file, start, end } = span
  const isQuoted = end - start > 2 && `"'`.includes(file.text[start]!) && file.text[end - 1] === file.text[start]
  const origin = resolveOrigin(isQuoted ? createSpan(file, start + 1, end - 1) : span)
  return spellsName(origin, name) ? origin : (findInConstant(origin, name) ?? origin)
}

/** Follows `{TABLE}` in a query to the name in `TABLE = "shop.orders"`. */
function findInConstant({ file, start }: Span, name: string): Span | undefined {
  const { statements, schemaStatements = [] } = findCodeStatements(file)
  const literals = [...statements, ...schemaStatements].flatMap(({ string }) =>
    string?.parts.some(part => part.start <= start && start < part.end)
      ? string.constants.map(({ start }) => start)
      : [],
  )
  const spans = unique(literals).flatMap(literal => {
    const [, quote = '', value = ''] =
      /^(\w{0,2}["'`]{1,3})([\w.]{1,99})["'`]/.exec(file.text.slice(literal, literal + 110)) ?? []
    const offset = `.${value.toLowerCase()}.`.indexOf(`.${name.toLowerCase()}.`)
    const nameStart = literal + quote.length + offset
    return offset < 0 ? [] : createSpan(file, nameStart, nameStart + name.length)
  })
  return spans.length === 1 ? spans[0] : undefined
}
