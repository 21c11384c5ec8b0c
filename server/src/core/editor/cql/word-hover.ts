/** Hovers of words in CQL that have one meaning everywhere, and of tables. */
import { meaningInCql } from '../../catalog/cql-options-prose.ts'
import { strategyName } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { boldName } from '../../format/names-as-data.ts'
import { count } from '../../format/words.ts'
import type { Table } from '../../model/cluster/cluster.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { CqlStatement, ParsedCql } from '../../syntax/cql/file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { samePlacesAt } from './table-places.ts'

const holds = ({ start, end }: Span, offset: number) => start <= offset && offset <= end

/** Names of properties, and the class of a replication. */
export function wordHoverIn(statement: CqlStatement, offset: number): Hover | undefined {
  if (!('properties' in statement)) return undefined
  for (const { name, value } of statement.properties) {
    if (holds(name.span, offset)) return meaningAt(name.value, name.span)
    const strategy =
      name.value === 'replication' && value?.kind === 'map'
        ? value.entries.find(({ key }) => key.text === 'class')?.value
        : undefined
    if (strategy && holds(strategy.span, offset)) return meaningAt(strategyName(strategy.text) ?? '', strategy.span)
  }
  return undefined
}

function meaningAt(name: string, span: Span): Hover | undefined {
  const meaning = meaningInCql(name)
  return meaning === undefined ? undefined : { span, markdown: `**${name}**\n\n${meaning}` }
}

export function tableHoverAt(snapshot: Snapshot, parsed: ParsedCql, offset: number): Hover | undefined {
  const here = samePlacesAt(snapshot, parsed.file.path, offset)?.here
  if (!here) return undefined
  for (const keyspace of snapshot.keyspaces)
    for (const table of keyspace.tables)
      if (here.table === `${keyspace.name}\n${table.name.value}`)
        return { span: here.span, markdown: tableMarkdown(keyspace.name, table) }
  return undefined
}

function tableMarkdown(keyspace: string, { name, statements, gcGraceSeconds, options }: Table): string {
  const created = statements.find(({ kind }) => kind === 'create-table')
  const keys = (names: readonly { readonly text: string }[]) => names.map(({ text }) => `\`${text}\``).join(', ')
  const grace = knownValue(gcGraceSeconds)
  const expiry = Number(options.get('default_time_to_live')?.value ?? 0)
  return [
    `Table ${boldName(name.value)} of keyspace ${boldName(keyspace)}`,
    created && created.partitionKey.length > 0
      ? `${count(created.columns.length, 'column')}; a partition for each ${keys(created.partitionKey)}` +
        (created.clusteringKey.length > 0 ? `, its rows in order of ${keys(created.clusteringKey)}` : '')
      : '',
    grace === undefined ? '' : `Deletions are remembered for ${formatDuration(grace * 1000)} (gc_grace_seconds).`,
    expiry > 0 ? `Rows expire after ${formatDuration(expiry * 1000)} (default_time_to_live).` : '',
  ]
    .filter(Boolean)
    .join('\n\n')
}
