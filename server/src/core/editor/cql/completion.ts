/**
 * Completion for CQL: statements, properties, strategies, options and their values, and the datacenters and keyspaces
 * of the workspace.
 */

import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { isSeriesBefore } from '../../catalog/cassandra-version.ts'
import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { listKeyspaceProperties, usableStrategies } from '../../catalog/cql-replication.ts'
import {
  type CqlMapOptionType,
  findTableMapOptions,
  legacyCompressionNames,
  listCompressors,
} from '../../catalog/cql-table-map-options.ts'
import { findTableOption, listCompactionStrategies, listTableOptionNames } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { unique } from '../../collections/lists.ts'
import { pluralize } from '../../format/text-format.ts'
import { getDatacenterSize } from '../../model/cluster/cluster-extent.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem, CompletionKind } from '../editor-types.ts'
import {
  type CqlMapLiteralContext,
  type CqlStatementPrefix,
  findCqlFile,
  findKeyspaceAtOffset,
  findMapLiteralContext,
  getCqlStatementPrefix,
  listCandidateDatacenters,
  resolveKeyspaceName,
} from './cursor-context.ts'
import { followsOpenBatch, suggestInQuery } from './query-completion.ts'
import { suggestNextCqlWords } from './statement-completion.ts'

/** The consistency levels of cqlsh's CONSISTENCY command, most useful first. */
const consistencyLevels = [
  'LOCAL_QUORUM',
  'QUORUM',
  'EACH_QUORUM',
  'LOCAL_ONE',
  'ONE',
  'TWO',
  'THREE',
  'ALL',
  'ANY',
  'SERIAL',
  'LOCAL_SERIAL',
] as const

/** The context of a completion request in a CQL file. */
interface CqlCompletionContext {
  readonly snapshot: Snapshot
  readonly path: string
  readonly parsed: ParsedCql
  /** The version series that the statement is parsed for. */
  readonly series: VersionSeries
  readonly prefix: CqlStatementPrefix
}

export function getCqlCompletions(snapshot: Snapshot, path: string, offset: number): readonly CompletionItem[] {
  const parsed = findCqlFile(snapshot, path)
  if (!parsed) return []
  const prefix = getCqlStatementPrefix(parsed, offset)
  const context: CqlCompletionContext = {
    snapshot,
    path,
    parsed,
    series: resolveSeries(snapshot, path, offset),
    prefix,
  }
  const inQuery = prefix.tokens.length > 0 ? suggestInQuery(snapshot, parsed, prefix.word, context.series) : undefined
  return inQuery?.map(item => ({ ...item, replace: prefix.word })) ?? completeOutsideQueries(context)
}

function completeOutsideQueries(context: CqlCompletionContext): readonly CompletionItem[] {
  const { snapshot, parsed, series, prefix } = context
  const mapContext = findMapLiteralContext(prefix.tokens)
  if (mapContext) return completeInMap(context, mapContext)
  const words = prefix.tokens.filter(({ kind }) => kind === 'word').map(({ text }) => text)
  const last = prefix.tokens.at(-1)
  if (prefix.tokens.length === 0) return prefix.inString ? [] : completeStatementStart(context)
  if (words[0] === 'consistency' && prefix.tokens.length === 1)
    return createItems(consistencyLevels, 'value', prefix.word)
  const objectType = words[1] ?? ''
  if (
    words[0] === 'use' ||
    (/^(?:alter|drop)$/.test(words[0]!) &&
      /^(?:keyspace|schema)$/.test(objectType) &&
      prefix.tokens.length <= 4 &&
      last?.kind === 'word' &&
      /^(?:keyspace|schema|exists)$/.test(last.text))
  )
    return createItems(
      unique(snapshot.keyspaces.map(({ name }) => name as string)).map(formatCqlIdentifier),
      'name',
      prefix.word,
    )
  const afterWith = last?.kind === 'word' && (last.text === 'with' || last.text === 'and') && words.includes('with')
  if (afterWith) return completePropertyNames(context, objectType)
  const property = last?.text === '=' ? prefix.tokens.at(-2)?.text : undefined
  if (property !== undefined) return completePropertyValues(context, property)
  const { tokens, word } = prefix
  const use = parsed.statements.findLast(({ kind, span }) => kind === 'use' && span.start < word.start)
  const keyspace = use && resolveKeyspaceName(parsed, use)
  const statement = { snapshot, series, file: parsed.file, tokens, offset: word.start, keyspace }
  return suggestNextCqlWords(statement).map(item => ({ ...item, replace: word }))
}

function resolveSeries(snapshot: Snapshot, path: string, offset: number): VersionSeries {
  const keyspace =
    findKeyspaceAtOffset(snapshot, path, offset) ??
    snapshot.keyspaces.find(({ statement }) => statement.file.path === path)
  return (keyspace?.version ?? snapshot.getFallbackVersion(path)).series
}

function createItems(
  labels: readonly string[],
  kind: CompletionKind,
  replace: Span,
  getDetail?: (label: string) => string | undefined,
): readonly CompletionItem[] {
  return labels.map((label, rank) => {
    const detail = getDetail?.(label)
    return { label, kind, insertText: label, replace, rank, ...(detail ? { detail } : {}) }
  })
}

/** Escapes `$`, `}` and `\` for use in a snippet. */
function escapeSnippet(text: string): string {
  return text.replace(/[\\$}]/g, '\\$&')
}

function buildFactorsSnippet(datacenters: readonly string[]): string {
  const names = datacenters.length > 0 ? datacenters : ['dc1']
  return names.map((name, i) => `'${escapeSnippet(name.replaceAll("'", "''"))}': \${${i + 2}:3}`).join(', ')
}

/** Builds the snippet text for a replication map that lists every datacenter. */
function buildReplicationSnippet(snapshot: Snapshot, path: string): string {
  return `{'class': 'NetworkTopologyStrategy', ${buildFactorsSnippet(listCandidateDatacenters(snapshot, path))}\\}`
}

type Snippet = readonly [label: string, detail: string, insertText: string]

const writeSnippets: readonly Snippet[] = [
  ['INSERT', 'write a row', 'INSERT INTO $1 ($2) VALUES ($0);'],
  ['UPDATE', 'change a row', 'UPDATE $1 SET $2 WHERE $0;'],
  ['DELETE', 'delete rows', 'DELETE FROM $1 WHERE $0;'],
]
const batchSnippets: readonly Snippet[] = [...writeSnippets, ['APPLY BATCH', 'end the batch', 'APPLY BATCH;']]

function completeStatementStart({ snapshot, path, parsed, prefix }: CqlCompletionContext): readonly CompletionItem[] {
  const replace = prefix.word
  const map = buildReplicationSnippet(snapshot, path)
  const snippets: readonly Snippet[] = [
    [
      'CREATE KEYSPACE',
      'replicated to every datacenter in the workspace',
      `CREATE KEYSPACE \${1:name} WITH replication = ${map};$0`,
    ],
    [
      'ALTER KEYSPACE',
      'replicate to every datacenter in the workspace',
      `ALTER KEYSPACE \${1:name} WITH replication = ${map};$0`,
    ],
    [
      'CREATE TABLE',
      'with a primary key',
      `CREATE TABLE \${1:keyspace}.\${2:table} (\n  \${3:id uuid},\n  PRIMARY KEY (\${4:id})\n);$0`,
    ],
    ['CREATE INDEX', 'on one column', 'CREATE INDEX ON $1 ($2);$0'],
    ['USE', 'select a keyspace', `USE \${1:name};$0`],
    ['CONSISTENCY', 'set the consistency level in cqlsh', `CONSISTENCY \${1:LOCAL_QUORUM}$0`],
    ['SELECT', 'read rows', 'SELECT ${2:*} FROM $1 WHERE $0;'],
    ...writeSnippets,
    ['BEGIN BATCH', 'apply several writes together', 'BEGIN BATCH\n  $0\nAPPLY BATCH;'],
  ]
  return (followsOpenBatch(parsed, replace.start) ? batchSnippets : snippets).map(
    ([label, detail, insertText], rank) => ({
      label,
      kind: 'snippet',
      detail,
      insertText,
      snippet: true,
      replace,
      rank,
    }),
  )
}

function completePropertyNames(
  { snapshot, path, series, prefix }: CqlCompletionContext,
  objectType: string,
): readonly CompletionItem[] {
  const replace = prefix.word
  if (objectType === 'keyspace' || objectType === 'schema')
    return listKeyspaceProperties(series).map((label, rank) => ({
      label,
      kind: 'key',
      replace,
      rank,
      snippet: true,
      insertText:
        label === 'replication' ? `replication = ${buildReplicationSnippet(snapshot, path)}` : `${label} = $0`,
    }))
  const options = listTableOptionNames(series).map(
    (label): CompletionItem => ({
      label,
      kind: 'key',
      insertText: `${label} = `,
      replace,
      detail: describeOptionType(label),
    }),
  )
  const label = 'CLUSTERING ORDER BY'
  const order: CompletionItem = { label, kind: 'snippet', insertText: `${label} ($1)`, snippet: true, replace }
  return prefix.tokens[0]!.text === 'create' ? [order, ...options] : options
}

function describeOptionType(option: string): string | undefined {
  const value = findTableOption(option)?.value
  if (value?.kind === 'integer') return value.max === undefined ? 'integer' : `0 to ${value.max}`
  if (value?.kind === 'boolean') return 'true or false'
  return value?.kind === 'map' ? 'map' : undefined
}

function completePropertyValues(context: CqlCompletionContext, property: string): readonly CompletionItem[] {
  const { snapshot, path, series } = context
  const { word, inString } = context.prefix
  if (property === 'durable_writes') return inString ? [] : createItems(['true', 'false'], 'value', word)
  if (property === 'replication' && !inString)
    return [
      {
        label: "{'class': 'NetworkTopologyStrategy', …}",
        kind: 'snippet',
        insertText: buildReplicationSnippet(snapshot, path),
        snippet: true,
        replace: word,
      },
    ]
  const value = findTableOption(property)?.value
  const quote = (label: string) => (inString ? label : `'${label}'`)
  if (value?.kind === 'boolean') return createItems(['true', 'false'], 'value', word)
  if (value?.kind === 'words')
    return createItems(
      value.words.map(keyword => quote(keyword.toUpperCase())),
      'value',
      word,
    )
  if (value?.kind === 'speculation')
    return createItems(
      (isSeriesBefore(series, '4.0')
        ? ['99PERCENTILE', '50ms', 'ALWAYS', 'NONE']
        : ['99p', '50ms', 'ALWAYS', 'NEVER']
      ).map(quote),
      'value',
      word,
    )
  if (property === 'gc_grace_seconds')
    return createItems(['864000', '259200', '86400'], 'value', word, seconds => `${Number(seconds) / 86400} d`)
  return []
}

function completeInMap(context: CqlCompletionContext, mapContext: CqlMapLiteralContext): readonly CompletionItem[] {
  const { property, side, key, entries } = mapContext
  if (side === 'value' && key === 'class') return completeClassNames(context, property)
  if (property === 'replication')
    return side === 'key' ? completeReplicationKeys(context, mapContext) : completeReplicationFactors(context, key)
  const options = findTableMapOptions(property, entries.get('class'), context.series)
  if (side === 'value') return createStringItems(context, listKeywords(options?.get(key ?? '')), 'value')
  const needsClass = property === 'compaction' || property === 'compression'
  if (needsClass && !entries.has('class')) return createStringItems(context, ['class'], 'key')
  const legacyNames = legacyCompressionNames.map(([name]) => name as string)
  const unusedNames = [...(options?.keys() ?? [])].filter(name => !entries.has(name) && !legacyNames.includes(name))
  return createStringItems(context, unusedNames, 'key')
}

/** Lists the keywords of an option that accepts only a fixed set. */
function listKeywords(valueType: CqlMapOptionType | undefined): readonly string[] {
  if (valueType?.kind === 'boolean') return ['true', 'false']
  return valueType && 'words' in valueType ? (valueType.words ?? []) : []
}

/** Creates items for the strings of a map, and adds quotes unless a string is already open. */
function createStringItems(
  { prefix: { word, inString } }: CqlCompletionContext,
  labels: readonly string[],
  kind: CompletionKind,
  detail?: string,
): readonly CompletionItem[] {
  return labels.map((label, rank) => {
    const text = label.replaceAll("'", "''")
    const insertText = inString ? text : `'${text}'`
    return { label, kind, insertText, replace: word, rank, ...(detail ? { detail } : {}) }
  })
}

function completeClassNames(context: CqlCompletionContext, property: string): readonly CompletionItem[] {
  if (property === 'replication') return createStringItems(context, usableStrategies, 'value', 'replication strategy')
  if (property === 'compaction')
    return createStringItems(context, listCompactionStrategies(context.series), 'value', 'compaction strategy')
  if (property === 'compression')
    return createStringItems(context, listCompressors(context.series), 'value', 'compressor')
  return []
}

function completeReplicationKeys(
  context: CqlCompletionContext,
  { entries }: CqlMapLiteralContext,
): readonly CompletionItem[] {
  if (!entries.has('class')) return createStringItems(context, ['class'], 'key')
  if (entries.get('class') === 'SimpleStrategy')
    return entries.has('replication_factor') ? [] : createStringItems(context, ['replication_factor'], 'key')
  const missing = listCandidateDatacenters(context.snapshot, context.path).filter(name => !entries.has(name))
  return createStringItems(context, missing, 'name', 'datacenter')
}

/** Suggests replication factors for a datacenter, up to its number of nodes. */
function completeReplicationFactors(
  { snapshot, prefix }: CqlCompletionContext,
  name: string | undefined,
): readonly CompletionItem[] {
  if (prefix.inString || name === undefined) return []
  const size = snapshot.clusters.map(cluster => getDatacenterSize(cluster, name)).find(({ nodes }) => nodes > 0)
  const nodeCount = size?.isExact ? size.nodes : undefined
  const preferredRf = nodeCount === undefined ? 3 : Math.min(3, nodeCount)
  return unique([preferredRf, 3, 2, 1])
    .filter(rf => nodeCount === undefined || rf <= nodeCount)
    .map((rf, rank) => {
      const quorum = `quorum ${computeQuorum(rf)}`
      const detail = nodeCount === undefined ? quorum : `${quorum}, datacenter has ${pluralize(nodeCount, 'node')}`
      return { label: String(rf), kind: 'value', detail, insertText: String(rf), replace: prefix.word, rank }
    })
}
