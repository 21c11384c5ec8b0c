/**
 * Hovers for tables, and for the CQL properties and replication strategies whose description does not depend on
 * context.
 */

import { findCqlOptionDescription } from '../../catalog/cql-options-prose.ts'
import { stripLocatorPackage } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatBold, formatCodeSpan } from '../../format/escape.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Table } from '../../model/cluster/cluster.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { CqlStatement } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { findSchemaName } from './query-names.ts'

const touchesOffset = ({ start, end }: Span, offset: number) => start <= offset && offset <= end

/** Returns the hover for a property name or for the class of a replication map. */
export function getCqlPropertyHover(statement: CqlStatement, offset: number): Hover | undefined {
  if (!('properties' in statement)) return undefined
  for (const { name, value } of statement.properties) {
    if (touchesOffset(name.span, offset)) return createDescriptionHover(name.value, name.span)
    const strategy =
      name.value === 'replication' && value?.kind === 'map'
        ? value.entries.find(({ key }) => key.text === 'class')?.value
        : undefined
    if (strategy && touchesOffset(strategy.span, offset))
      return createDescriptionHover(stripLocatorPackage(strategy.text) ?? '', strategy.span)
  }
  return undefined
}

function createDescriptionHover(name: string, span: Span): Hover | undefined {
  const description = findCqlOptionDescription(name)
  return description === undefined ? undefined : { span, markdown: `**${name}**\n\n${description}` }
}

export function getTableHover(snapshot: Snapshot, parsed: ParsedFile, offset: number): Hover | undefined {
  const name = findSchemaName(snapshot, parsed.file.path, offset)
  if (!name || name.column !== undefined) return undefined
  const definition = name.tables[0]!
  const table = snapshot.keyspaces
    .flatMap(keyspace => (keyspace.name === definition.keyspace ? keyspace.tables : []))
    .find(candidate => candidate.name.value === definition.name)
  return { span: name.span, markdown: renderTableHover(definition, table) }
}

function renderTableHover(definition: QueryTable, table: Table | undefined): string {
  const { name, keyspace, isView, columns, partitionKey, clusteringKey } = definition
  const formatColumns = (names: readonly string[]) => names.map(formatCodeSpan).join(', ')
  const graceSeconds = table && knownValue(table.gcGraceSeconds)
  const ttlSeconds = Number(table?.options.get('default_time_to_live')?.value ?? 0)
  return [
    `${isView ? 'View' : 'Table'} ${formatBold(name)}${keyspace === undefined ? '' : ` in keyspace ${formatBold(keyspace)}`}`,
    partitionKey.length > 0 && columns.size > 0
      ? `${pluralize(columns.size, 'column')} · partition key: ${formatColumns(partitionKey)}` +
        (clusteringKey.length > 0 ? ` · clustering key: ${formatColumns(clusteringKey)}` : '')
      : '',
    graceSeconds === undefined
      ? ''
      : `Tombstones are kept for ${formatDuration(graceSeconds * 1000)} (gc_grace_seconds).`,
    ttlSeconds > 0 ? `By default, rows expire after ${formatDuration(ttlSeconds * 1000)} (default_time_to_live).` : '',
  ]
    .filter(Boolean)
    .join('\n\n')
}
