/**
 * The index of the keyspaces, tables, types, columns and fields that CQL names anywhere in a workspace. Definitions,
 * references, highlights, symbols, hovers and rename all ask it.
 *
 * It is filled on demand, because a dump has tens of thousands of statements. A search reads only the statements that
 * contain its word, and only the names of schema statements are kept.
 */

import { memoize } from '../../../cache/memoize.ts'
import { groupBy } from '../../../collections/group-by.ts'
import { getSpanKey, getSpanText, type Span } from '../../../source/span.ts'
import type { ParsedFile } from '../../../syntax/parsed-file.ts'
import type { Snapshot } from '../../../workspace/snapshot.ts'
import { type CqlSource, listFileSources, listSchemaSources, locateName, spellsName } from './sources.ts'
import { findScriptStatement, listScriptStatements, type ScriptStatement } from './statements.ts'
import { listKeyspaceNames, listWrittenNames, type WrittenName } from './written-names.ts'

export interface IndexedName extends WrittenName {
  /** In a file of the workspace, without quotes. */
  readonly span: Span
  readonly isQuoted: boolean
  /** Undefined if no file says which it is. */
  readonly keyspace: string | undefined
  readonly source: CqlSource
  readonly statement: ScriptStatement
}

const listSchemaNames = memoize(listWrittenNames)

const listStatementNames = (statement: ScriptStatement): readonly WrittenName[] =>
  statement.parsed ? listSchemaNames(statement) : listWrittenNames(statement)

const toIndexedName = (source: CqlSource, statement: ScriptStatement, written: WrittenName): IndexedName => ({
  ...written,
  span: locateName(written),
  isQuoted: written.span.file.text[written.span.start] === '"',
  keyspace: (written.keyspace ?? source.position.keyspace) || undefined,
  source,
  statement,
})

/** Finds the name at an offset. The offset just after a name, or on its quotes, counts as part of it. */
export function findNameAtOffset(snapshot: Snapshot, path: string, offset: number): IndexedName | undefined {
  const parsed = snapshot.parsed.get(path)
  const sources = parsed ? listFileSources(snapshot, parsed) : []
  const isAtOffset = ({ file, start, end }: Span) => file.path === path && start <= offset && offset <= end

  if (parsed?.kind === 'cql') {
    const statement = findScriptStatement(parsed, offset)
    const written = statement && listStatementNames(statement).find(({ span }) => isAtOffset(span))
    return written && toIndexedName(sources[0]!, statement, written)
  }

  // A keyspace that a variable computes still has a hover there. Any other expression belongs to its own language.
  return listEmbeddedNames(sources).find(
    ({ kind, name, span }) =>
      isAtOffset(span) && (kind === 'keyspace' || getSpanText(span).toLowerCase().endsWith(name.toLowerCase())),
  )
}

const listEmbeddedNames = memoize((sources: readonly CqlSource[]): readonly IndexedName[] =>
  sources.flatMap(source =>
    listScriptStatements(source.script).flatMap(statement =>
      listStatementNames(statement).map(written => toIndexedName(source, statement, written)),
    ),
  ),
)

/** A rendered script is listed for each file that it takes some text from. */
const removeDuplicates = (sources: readonly CqlSource[]): readonly CqlSource[] => [
  ...new Map(sources.map(source => [source.script, source])).values(),
]

/** Lists every name of one kind and spelling in some files, whatever it belongs to. */
export function searchNames(
  snapshot: Snapshot,
  { kind, name }: Pick<WrittenName, 'kind' | 'name'>,
  files: Iterable<ParsedFile> = snapshot.parsed.values(),
): readonly IndexedName[] {
  // A quote in a name is doubled.
  const word = name.toLowerCase().split('"', 1)[0]!
  const readNames = kind === 'keyspace' ? listKeyspaceNames : listStatementNames
  // A rename must also see a keyspace whose name is joined from two strings.
  const searched = [...files].filter(({ file }) => kind === 'keyspace' || file.text.toLowerCase().includes(word))

  return removeDuplicates(searched.flatMap(parsed => listFileSources(snapshot, parsed))).flatMap(source =>
    listScriptStatements(source.script)
      .filter(({ span }) => getSpanText(span).toLowerCase().includes(word))
      .flatMap(statement =>
        readNames(statement)
          .filter(written => written.kind === kind && written.name === name)
          .map(written => toIndexedName(source, statement, written)),
      ),
  )
}

/** Lists the names that statements create, add or introduce with a rename, even if a later one drops them. */
export const listDefinedNames = memoize((snapshot: Snapshot): readonly IndexedName[] => {
  const sources = [...snapshot.parsed.values()].flatMap(parsed => listSchemaSources(snapshot, parsed))
  const names = removeDuplicates(sources).flatMap(source =>
    listScriptStatements(source.script).flatMap(statement =>
      (statement.operation ? listStatementNames(statement) : [])
        .filter(({ isDefinition }) => isDefinition)
        .map(written => toIndexedName(source, statement, written)),
    ),
  )
  const written = names.filter(({ span, name }) => spellsName(span, name))
  return [...groupBy(written, ({ span }) => getSpanKey(span)).values()].map(([first]) => first!)
})
