/** Completion in queries. The parser reads the query with a probe at the cursor, and shows what can stand there. */
import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { Span } from '../../source/span.ts'
import { formatCqlType } from '../../syntax/cql/column-type.ts'
import { type CqlClauseName, type CqlQuery, listSingleQueries } from '../../syntax/cql/query-tree.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import { isEqualityOrIn, listRestrictions } from '../../validation/cql/query/read-plan.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { findQueryRange, getQueryPosition, listQueryTables } from './query-context.ts'
import { describeColumnRole } from './query-hover.ts'
import { type Suggestion, suggestTables } from './statement-completion.ts'

/** `word` is the word at the cursor. Returns undefined if it is not in a query. */
export function suggestInQuery(
  snapshot: Snapshot,
  script: ParsedCql,
  word: Span,
  series: VersionSeries,
): readonly Suggestion[] | undefined {
  const range = findQueryRange(script, word.start)
  if (!range) return undefined
  const { text } = script.file
  const parsed = parseCqlQuery(`${text.slice(range.start, word.start)}probe ${text.slice(word.end, range.end)}`, series)
  if (!parsed) return undefined
  const probe = word.start - range.start
  for (const query of listSingleQueries(parsed.query)) {
    const { keyspace, name } = query.table ?? {}
    if (name?.start === probe) return suggestTables(snapshot, keyspace?.text, range.session.keyspace)
    const clause = query.mentions.find(mention => mention.name.start === probe)?.clause
    if (!clause) continue
    const [table] = listQueryTables(snapshot, query, getQueryPosition(script, range))
    const isFirst = query.mentions.find(mention => mention.clause === clause)!.name.start === probe
    return [
      ...suggestKeywords(isFirst ? openingKeywords[clause] : []),
      ...(table ? suggestColumns(query, clause, table) : []),
    ]
  }
  return parsed.error?.start === probe ? suggestKeywords(parsed.error.keywords) : []
}

/** What a clause can have in place of its columns. */
const openingKeywords: { readonly [Name in CqlClauseName]?: readonly string[] } = { DELETE: ['FROM'], IF: ['EXISTS'] }

function suggestKeywords(keywords: readonly string[] = []): readonly Suggestion[] {
  return keywords.map((label, rank) => ({
    label,
    kind: 'keyword',
    detail: label === 'ALLOW FILTERING' ? 'scans rows, and may read the whole table' : undefined,
    insertText: label,
    rank,
  }))
}

function suggestColumns(query: CqlQuery, clause: CqlClauseName, table: QueryTable): readonly Suggestion[] {
  return listUsableColumns(query, clause, table).flatMap((name, i) => {
    const column = table.columns.get(name)
    if (!column) return []
    const label = formatCqlIdentifier(name)
    return {
      label,
      kind: 'key',
      detail: `${formatCqlType(column.type)} · ${describeColumnRole(table, name)}`,
      insertText: label,
      rank: i + 1,
    }
  })
}

/** Key columns come first, in their order, so after WHERE the next one to restrict is at the top. */
function listUsableColumns(query: CqlQuery, clause: CqlClauseName, table: QueryTable): readonly string[] {
  const key = [...table.partitionKey, ...table.clusteringKey]
  const others = [...table.columns.keys()].filter(name => !key.includes(name))
  const isUnused = (name: string) =>
    !query.mentions.some(mention => mention.clause === clause && mention.name.text === name)
  switch (clause) {
    case 'WHERE': {
      const indexed = table.indexes.flatMap(({ targets }) => targets.map(({ column }) => column.text))
      const names = query.kind === 'select' ? [...new Set([...key, ...indexed, ...others])] : key
      return names.filter(name => !listRestrictions(query, name).some(isEqualityOrIn))
    }
    case 'ORDER BY':
      return [...table.clusteringKey, ...others.filter(name => table.columns.get(name)!.type.dimensions)].filter(
        isUnused,
      )
    case 'GROUP BY':
      return key.filter(isUnused)
    case 'INSERT INTO':
      return [...key, ...others].filter(isUnused)
    case 'SELECT':
      return [...key, ...others]
    default:
      return others
  }
}
