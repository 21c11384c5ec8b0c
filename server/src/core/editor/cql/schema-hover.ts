/**
 * Hovers for tables, and for the CQL properties and replication strategies whose description does not depend on
 * context.
 */
import { findCqlOptionDescription } from '../../catalog/cql-options-prose.ts'
import { stripLocatorPackage } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatBold } from '../../format/escape.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Table } from '../../model/cluster/cluster.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { CqlStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { findTableOccurrences } from './table-occurrences.ts'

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

export function getTableHover(snapshot: Snapshot, parsed: ParsedCql, offset: number): Hover | undefined {
  const occurrence = findTableOccurrences(snapshot, parsed.file.path, offset)?.current
  if (!occurrence) return undefined
  for (const keyspace of snapshot.keyspaces)
    for (const table of keyspace.tables)
      if (occurrence.tableKey === `${keyspace.name}\n${table.name.value}`)
        return { span: occurrence.span, markdown: renderTableHover(keyspace.name, table) }
  return undefined
}

function renderTableHover(keyspace: string, { name, statements, gcGraceSeconds, options }: Table): string {
  const createStatement = statements.find(({ kind }) => kind === 'create-table')
  const formatColumns = (names: readonly { readonly text: string }[]) =>
    names.map(({ text }) => `\`${text}\``).join(', ')
  const graceSeconds = knownValue(gcGraceSeconds)
  const ttlSeconds = Number(options.get('default_time_to_live')?.value ?? 0)
  return [
    `Table ${formatBold(name.value)} in keyspace ${formatBold(keyspace)}`,
    createStatement && createStatement.partitionKey.length > 0
      ? `${pluralize(createStatement.columns.length, 'column')}` +
        ` · partition key: ${formatColumns(createStatement.partitionKey)}` +
        (createStatement.clusteringKey.length > 0
          ? ` · clustering key: ${formatColumns(createStatement.clusteringKey)}`
          : '')
      : '',
    graceSeconds === undefined
      ? ''
      : `Tombstones are kept for ${formatDuration(graceSeconds * 1000)} (gc_grace_seconds).`,
    ttlSeconds > 0 ? `By default, rows expire after ${formatDuration(ttlSeconds * 1000)} (default_time_to_live).` : '',
  ]
    .filter(Boolean)
    .join('\n\n')
}
