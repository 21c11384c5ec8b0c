/** Completion for the options of keyspaces, tables, views and indexes, and for their values. */

import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { isSeriesBefore, isSince } from '../../catalog/cassandra-version.ts'
import { isIgnoredCompactionOption } from '../../catalog/cql-compaction-prose.ts'
import { hasReplicationBehavior, listKeyspaceProperties, usableStrategies } from '../../catalog/cql-replication.ts'
import { storageAttachedIndexSince } from '../../catalog/cql-schema-errors.ts'
import {
  type CqlMapOptionType,
  findTableMapOptions,
  legacyCompressionNames,
  listCompressors,
} from '../../catalog/cql-table-map-options.ts'
import { findTableOption, listCompactionStrategies, listTableOptionNames } from '../../catalog/cql-table-options.ts'
import { unique } from '../../collections/lists.ts'
import { pluralize } from '../../format/text-format.ts'
import { getDatacenterSize } from '../../model/cluster/cluster-extent.ts'
import { lacksAutoRepair } from '../../model/repair/auto-repair.ts'
import { isStorageAttached, saiOptions } from '../../validation/cql/schema/validate-dependents.ts'
import type { CompletionKind } from '../editor-types.ts'
import { type CqlMapLiteralContext, listCandidateDatacenters } from './cursor-context.ts'
import { type StatementContext, type Suggestion, suggestValues } from './suggestion.ts'

/** Escapes `$`, `}` and `\` for use in a snippet. */
function escapeSnippet(text: string): string {
  return text.replace(/[\\$}]/g, '\\$&')
}

function buildFactorsSnippet(datacenters: readonly string[]): string {
  const names = datacenters.length > 0 ? datacenters : ['dc1']
  return names.map((name, i) => `'${escapeSnippet(name.replaceAll("'", "''"))}': \${${i + 2}:3}`).join(', ')
}

/** Builds the snippet text for a replication map that lists every datacenter. */
export function buildReplicationSnippet({ snapshot, word }: StatementContext): string {
  return `{'class': 'NetworkTopologyStrategy', ${buildFactorsSnippet(listCandidateDatacenters(snapshot, word.file.path))}\\}`
}

const usualTableOptions = [
  'compaction',
  'default_time_to_live',
  'gc_grace_seconds',
  'comment',
  'compression',
  'caching',
]

/** Suggests the options that the statement does not have yet. */
export function suggestOptions(context: StatementContext): readonly Suggestion[] {
  const { tokens, trace, series } = context
  const isUnused = (name: string) =>
    !tokens.some(({ text }, index) => text === name && trace.slots.get(index) === 'option')

  if (trace.objectKind === 'keyspace')
    return listKeyspaceProperties(series)
      .filter(isUnused)
      .map((label, rank) => {
        const value = label === 'replication' ? buildReplicationSnippet(context) : '$0'
        return { label, kind: 'key', insertText: `${label} = ${value}`, snippet: true, rank }
      })

  // The rows of a view expire with those of its table.
  return unique([...usualTableOptions, ...listTableOptionNames(series)])
    .filter(name => name !== 'auto_repair' || !lacksAutoRepair(context.version))
    .filter(name => isUnused(name) && (trace.objectKind !== 'view' || name !== 'default_time_to_live'))
    .map((label, rank) => ({ label, kind: 'key', insertText: `${label} = `, detail: describeOptionType(label), rank }))
}

function describeOptionType(option: string): string | undefined {
  const value = findTableOption(option)?.value
  if (value?.kind === 'integer') return value.max === undefined ? 'integer' : `0 to ${value.max}`
  if (value?.kind === 'boolean') return 'true or false'
  return value?.kind === 'map' ? 'map' : undefined
}

export function suggestOptionValues(context: StatementContext): readonly Suggestion[] {
  const { tokens, series, inString } = context
  const option = tokens.at(-2)!.text
  const value = findTableOption(option)?.value
  const suggestQuoted = (labels: readonly string[]) =>
    suggestValues(labels.map(label => (inString ? label : `'${label}'`)))

  if (value?.kind === 'words') return suggestQuoted(value.words.map(keyword => keyword.toUpperCase()))
  if (value?.kind === 'speculation')
    return suggestQuoted(
      isSeriesBefore(series, '4.0') ? ['99PERCENTILE', '50ms', 'ALWAYS', 'NONE'] : ['99p', '50ms', 'ALWAYS', 'NEVER'],
    )
  if (inString) return []

  if (option === 'durable_writes' || value?.kind === 'boolean') return suggestValues(['true', 'false'])
  if (option === 'gc_grace_seconds')
    return suggestValues(['864000', '259200', '86400']).map(item => ({
      ...item,
      detail: `${Number(item.label) / 86400} d`,
    }))
  if (option !== 'replication') return []

  // A label with a `{` would stay in the list after that is typed, and Enter would accept it.
  const insertText = buildReplicationSnippet(context)
  return [
    {
      label: 'NetworkTopologyStrategy',
      kind: 'snippet',
      detail: 'a map with every datacenter',
      insertText,
      snippet: true,
    },
  ]
}

/** Adds quotes unless a string is already open. */
function suggestStrings(
  { inString }: StatementContext,
  labels: readonly string[],
  kind: CompletionKind,
  detail?: string,
): readonly Suggestion[] {
  return labels.map((label, rank) => {
    const text = label.replaceAll("'", "''")
    return { label, kind, insertText: inString ? text : `'${text}'`, rank, detail }
  })
}

export function suggestIndexClasses(context: StatementContext): readonly Suggestion[] {
  const classes = isSince(context.series, storageAttachedIndexSince) ? ['sai', 'StorageAttachedIndex'] : []
  return suggestStrings(context, classes, 'value', 'storage-attached index')
}

/** Suggests the datacenters that the statement does not name yet. */
export function suggestDatacenters(context: StatementContext): readonly Suggestion[] {
  const { snapshot, tokens, word } = context
  const isNamed = (name: string) => tokens.some(({ kind, text }) => kind === 'string' && text === name)
  const names = listCandidateDatacenters(snapshot, word.file.path).filter(name => !isNamed(name))
  return suggestStrings(context, names, 'name', 'datacenter')
}

export function suggestInMap(context: StatementContext, map: CqlMapLiteralContext): readonly Suggestion[] {
  const { property, side, key, entries } = map
  // After a whole key or value, only punctuation can follow.
  if (context.tokens.at(-1)!.kind !== 'symbol') return []

  if (side === 'value' && key === 'class') return suggestClassNames(context, property)
  if (property === 'replication')
    return side === 'key' ? suggestReplicationKeys(context, map) : suggestFactors(context, key)
  if (property === 'options') return side === 'key' ? suggestIndexOptions(context, map) : []

  const options = findTableMapOptions(property, entries.get('class'), context.series)
  if (side === 'value') return suggestStrings(context, listKeywords(options?.get(key ?? '')), 'value')

  const needsClass = property === 'compaction' || property === 'compression'
  if (needsClass && !entries.has('class')) return suggestStrings(context, ['class'], 'key')

  const legacyNames = legacyCompressionNames.map(([name]) => name as string)
  const unusedNames = [...(options?.keys() ?? [])].filter(
    name => !entries.has(name) && !legacyNames.includes(name) && !isIgnoredCompactionOption(name, entries.get('class')),
  )
  return suggestStrings(context, unusedNames, 'key')
}

/** Lists the keywords of an option that accepts only a fixed set. */
function listKeywords(valueType: CqlMapOptionType | undefined): readonly string[] {
  if (valueType?.kind === 'boolean') return ['true', 'false']
  return valueType && 'words' in valueType ? (valueType.words ?? []) : []
}

function suggestClassNames(context: StatementContext, property: string): readonly Suggestion[] {
  const { series } = context
  if (property === 'replication') return suggestStrings(context, usableStrategies, 'value', 'replication strategy')
  if (property === 'compaction')
    return suggestStrings(context, listCompactionStrategies(series), 'value', 'compaction strategy')
  return property === 'compression' ? suggestStrings(context, listCompressors(series), 'value', 'compressor') : []
}

/** Only the options of a storage-attached index are known. */
function suggestIndexOptions(context: StatementContext, { entries }: CqlMapLiteralContext): readonly Suggestion[] {
  const { tokens, trace } = context
  const className = tokens.find((_, index) => trace.slots.get(index) === 'index-class')?.text
  const implementation = className?.split('.').at(-1)?.toLowerCase()
  return suggestStrings(
    context,
    isStorageAttached({ implementation }) ? saiOptions.filter(name => !entries.has(name)) : [],
    'key',
  )
}

function suggestReplicationKeys(context: StatementContext, { entries }: CqlMapLiteralContext): readonly Suggestion[] {
  const strategy = entries.get('class')
  if (strategy === undefined) return suggestStrings(context, ['class'], 'key')

  const factor = suggestStrings(context, entries.size === 1 ? ['replication_factor'] : [], 'key')
  if (strategy.endsWith('SimpleStrategy')) return factor

  // Datacenters come first, because one factor for all of them leaves the result to the cluster that runs it.
  const datacenters = suggestDatacenters(context)
  if (!hasReplicationBehavior('expands-replication-factor', context.series)) return datacenters
  return [
    ...datacenters,
    ...factor.map(item => ({ ...item, detail: 'for every datacenter', rank: datacenters.length })),
  ]
}

/** Suggests replication factors for a datacenter, up to its number of nodes. */
function suggestFactors({ snapshot, inString }: StatementContext, name: string | undefined): readonly Suggestion[] {
  if (inString || name === undefined) return []

  const size = snapshot.clusters.map(cluster => getDatacenterSize(cluster, name)).find(({ nodes }) => nodes > 0)
  const nodeCount = size?.isExact ? size.nodes : undefined
  const preferredRf = nodeCount === undefined ? 3 : Math.min(3, nodeCount)
  return unique([preferredRf, 3, 2, 1])
    .filter(rf => nodeCount === undefined || rf <= nodeCount)
    .map((rf, rank) => {
      const quorum = `quorum ${computeQuorum(rf)}`
      const detail = nodeCount === undefined ? quorum : `${quorum}, datacenter has ${pluralize(nodeCount, 'node')}`
      return { label: String(rf), kind: 'value', detail, insertText: String(rf), rank }
    })
}
