/** Lists the SELECT statements of a revision that Cassandra accepts, to find those that a new index would serve. */

import { keepBest } from '../../collections/lists.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { parseIndexDefinition } from '../../syntax/cql/definitions.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import { listRestrictions, planRead } from '../../validation/cql/query/read-plan.ts'
import { findQueryRejection } from '../../validation/cql/query/validate-query.ts'
import { getSequence } from '../keyspace/migration-name.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'
import { mayBeIn, type ScriptedOperation } from '../keyspace/scripted-operations.ts'
import { getTableCatalog, type TableCatalog } from '../keyspace/table-catalog.ts'
import { type QueryPosition, resolveTable } from '../keyspace/table-lookup.ts'
import { checkStatements, findFileKeyspace, mayUseTables } from './checked-statements.ts'
import type { CodeRevision } from './table-uses.ts'

interface Read {
  readonly span: Span
  readonly text: string
  readonly position: QueryPosition
}

/** Returns a function that lists the places of the queries that work without an index, and would use it. */
export function createIndexUserSearch(revision: CodeRevision): (creation: ScriptedOperation) => readonly Span[] {
  const tables = getTableCatalog(revision)
  const reads = [...revision.parsed.values()]
    .filter(({ file }) => revision.getPurpose(file.path) !== 'fixture')
    .flatMap(parsed => listReads(parsed, revision, tables))
  return creation => {
    const index = parseIndexDefinition(creation)
    return reads.flatMap(({ span, text, position }) => {
      const version = revision.getFallbackVersion(span.file.path)
      const query = parseCqlQuery(text, version.series)?.query
      if (!index || query?.kind !== 'select' || query.table?.name.text !== index.table.text) return []
      if (!index.targets.some(({ column }) => listRestrictions(query, column.text).length > 0)) return []

      // If several scripts define the table, the one that gets the index counts.
      const keyspace = position.keyspace ?? creation.keyspace
      const { definitions, variants } = resolveTable(tables, query.table, { ...position, keyspace })
      const sequence = getSequence(creation.script.file.path)
      const usesIndex =
        variants.some(({ droppedAt }) => !droppedAt) &&
        keepBest(definitions, ({ span }) => getSequence(span.file.path) === sequence).every(
          table =>
            mayBeIn(creation, table.keyspace) &&
            !findQueryRejection(text, version, () => table) &&
            planRead(query, { ...table, indexes: [index] }).usesIndex !== false,
        )
      return usesIndex ? span : []
    })
  }
}

/** A query in a migration has run already. */
function listReads(
  parsed: ParsedFile,
  { getPurpose, getFallbackVersion }: CodeRevision,
  tables: TableCatalog,
): readonly Read[] {
  const { file } = parsed
  if (parsed.kind === 'cql')
    return isNumberedScript(file.path)
      ? []
      : listQueryRanges(parsed)
          .filter(({ start }) => /^select/i.test(file.text.slice(start, start + 'select'.length)))
          .map(({ start, end, session }) => ({
            span: createSpan(file, start, end),
            text: file.text.slice(start, end),
            position: { keyspace: session.keyspace, path: file.path, offset: session.offset },
          }))
  if (!mayUseTables(file, getPurpose)) return []
  return checkStatements({ parsed, version: getFallbackVersion(file.path), tables })
    .filter(({ uncheckedBecause }) => !uncheckedBecause || uncheckedBecause === 'uncertain-table')
    .map(({ statement: { span }, text }) => ({
      span,
      text,
      position: { keyspace: findFileKeyspace(file), codePath: file.path },
    }))
}
