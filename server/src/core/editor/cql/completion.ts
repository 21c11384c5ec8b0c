/**
 * Completion inside CQL: statements, properties, strategies, options and their values, datacenters and keyspaces of the
 * workspace.
 */

import { keyspacePropertiesOf, usableStrategies } from '../../catalog/cql-replication.ts'
import {
  compressorsOf,
  type MapOptionValue,
  oldCompressionNames,
  tableMapOptions,
} from '../../catalog/cql-table-maps.ts'
import { compactionStrategiesOf, tableOption, tableOptionNames } from '../../catalog/cql-table-options.ts'
import { nameInCql } from '../../catalog/cql-words.ts'
import { isBefore } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { count } from '../../format/words.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem, CompletionKind } from '../editor-types.ts'
import { namesToWrite } from './names-to-write.ts'
import { type Cut, cqlAt, cutAt, datacentersFor, keyspaceAt, type MapPlace, mapPlaceOf } from './places.ts'

/** Levels of cqlsh's CONSISTENCY, most useful first. */
const levels = [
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

/** Where CQL is being written. */
interface CqlContext {
  readonly snapshot: Snapshot
  readonly path: string
  /** The release that the statement is read as. */
  readonly line: ReleaseLine
  readonly cut: Cut
}

export function cqlCompletionsAt(snapshot: Snapshot, path: string, offset: number): readonly CompletionItem[] {
  const parsed = cqlAt(snapshot, path)
  if (!parsed) return []
  const cut = cutAt(parsed, offset)
  const context: CqlContext = { snapshot, path, line: lineOf(snapshot, path, offset), cut }
  const place = mapPlaceOf(cut.tokens)
  if (place) return inMap(context, place)
  const words = cut.tokens.filter(({ kind }) => kind === 'word').map(({ text }) => text)
  const last = cut.tokens.at(-1)
  if (cut.tokens.length === 0) return cut.inString ? [] : beginnings(snapshot, path, cut.word)
  if (words[0] === 'consistency' && cut.tokens.length === 1) return items(levels, 'value', cut.word)
  const about = words[1] ?? ''
  if (
    words[0] === 'use' ||
    (/^(?:alter|drop)$/.test(words[0]!) &&
      /^(?:keyspace|schema)$/.test(about) &&
      cut.tokens.length <= 4 &&
      last?.kind === 'word' &&
      /^(?:keyspace|schema|exists)$/.test(last.text))
  )
    return items([...new Set(snapshot.keyspaces.map(({ name }) => name as string))].map(nameInCql), 'name', cut.word)
  const afterWith = last?.kind === 'word' && (last.text === 'with' || last.text === 'and') && words.includes('with')
  if (afterWith) return propertyNames(context, about)
  const property = last?.text === '=' ? cut.tokens.at(-2)?.text : undefined
  if (property !== undefined) return propertyValues(context, property)
  return namesToWrite(snapshot, context.line, cut.tokens).map(item => ({ ...item, replace: cut.word }))
}

function lineOf(snapshot: Snapshot, path: string, offset: number): ReleaseLine {
  const keyspace =
    keyspaceAt(snapshot, path, offset) ?? snapshot.keyspaces.find(({ statement }) => statement.file.path === path)
  return (keyspace?.release ?? snapshot.releaseOfOthers(path)).line
}

function items(
  labels: readonly string[],
  kind: CompletionKind,
  replace: Span,
  detail?: (label: string) => string | undefined,
): readonly CompletionItem[] {
  return labels.map((label, rank) => {
    const said = detail?.(label)
    return { label, kind, insertText: label, replace, rank, ...(said ? { detail: said } : {}) }
  })
}

/** A snippet's text: `$`, `}` and `\` stand for themselves. */
function escaped(text: string): string {
  return text.replace(/[\\$}]/g, '\\$&')
}

function factorsSnippet(datacenters: readonly string[]): string {
  const names = datacenters.length > 0 ? datacenters : ['dc1']
  return names.map((name, i) => `'${escaped(name.replaceAll("'", "''"))}': \${${i + 2}:3}`).join(', ')
}

/** A replication map of every datacenter, to be put into a snippet. */
function mapSnippet(snapshot: Snapshot, path: string): string {
  return `{'class': 'NetworkTopologyStrategy', ${factorsSnippet(datacentersFor(snapshot, path))}\\}`
}

function beginnings(snapshot: Snapshot, path: string, replace: Span): readonly CompletionItem[] {
  const map = mapSnippet(snapshot, path)
  const snippets: readonly (readonly [string, string, string])[] = [
    [
      'CREATE KEYSPACE',
      'with every datacenter of the workspace',
      `CREATE KEYSPACE \${1:name} WITH replication = ${map};$0`,
    ],
    [
      'ALTER KEYSPACE',
      'to every datacenter of the workspace',
      `ALTER KEYSPACE \${1:name} WITH replication = ${map};$0`,
    ],
    [
      'CREATE TABLE',
      'with a primary key',
      `CREATE TABLE \${1:keyspace}.\${2:table} (\n  \${3:id uuid},\n  PRIMARY KEY (\${4:id})\n);$0`,
    ],
    ['USE', 'a keyspace', `USE \${1:name};$0`],
    ['CONSISTENCY', 'cqlsh: the level of what follows', `CONSISTENCY \${1:LOCAL_QUORUM}$0`],
  ]
  return snippets.map(([label, detail, insertText], rank) => ({
    label,
    kind: 'snippet',
    detail,
    insertText,
    snippet: true,
    replace,
    rank,
  }))
}

function propertyNames({ snapshot, path, line, cut }: CqlContext, about: string): readonly CompletionItem[] {
  const replace = cut.word
  if (about === 'keyspace' || about === 'schema')
    return keyspacePropertiesOf(line).map((label, rank) => ({
      label,
      kind: 'key',
      replace,
      rank,
      snippet: true,
      insertText: label === 'replication' ? `replication = ${mapSnippet(snapshot, path)}` : `${label} = $0`,
    }))
  return tableOptionNames(line).map(label => ({
    label,
    kind: 'key',
    insertText: `${label} = `,
    replace,
    ...(describe(label) ? { detail: describe(label)! } : {}),
  }))
}

function describe(option: string): string | undefined {
  const value = tableOption(option)?.value
  if (value?.kind === 'integer') return value.most === undefined ? 'whole number' : `0 to ${value.most}`
  if (value?.kind === 'boolean') return 'true or false'
  return value?.kind === 'map' ? 'map' : undefined
}

function propertyValues(context: CqlContext, property: string): readonly CompletionItem[] {
  const { snapshot, path, line } = context
  const { word, inString } = context.cut
  if (property === 'durable_writes') return inString ? [] : items(['true', 'false'], 'value', word)
  if (property === 'replication' && !inString)
    return [
      {
        label: "{'class': 'NetworkTopologyStrategy', …}",
        kind: 'snippet',
        insertText: mapSnippet(snapshot, path),
        snippet: true,
        replace: word,
      },
    ]
  const value = tableOption(property)?.value
  const text = (label: string) => (inString ? label : `'${label}'`)
  if (value?.kind === 'boolean') return items(['true', 'false'], 'value', word)
  if (value?.kind === 'words')
    return items(
      value.words.map(each => text(each.toUpperCase())),
      'value',
      word,
    )
  if (value?.kind === 'speculation')
    return items(
      (isBefore(line, '4.0') ? ['99PERCENTILE', '50ms', 'ALWAYS', 'NONE'] : ['99p', '50ms', 'ALWAYS', 'NEVER']).map(
        text,
      ),
      'value',
      word,
    )
  if (property === 'gc_grace_seconds')
    return items(['864000', '259200', '86400'], 'value', word, seconds => `${Number(seconds) / 86400} d`)
  return []
}

function inMap(context: CqlContext, place: MapPlace): readonly CompletionItem[] {
  const { property, side, key, entries } = place
  if (side === 'value' && key === 'class') return classesIn(context, property)
  if (property === 'replication') return side === 'key' ? replicationKeys(context, place) : factorsFor(context, key)
  const options = tableMapOptions(property, entries.get('class'), context.line)
  if (side === 'value') return offer(context, wordsOf(options?.get(key ?? '')), 'value')
  const isOfClass = property === 'compaction' || property === 'compression'
  if (isOfClass && !entries.has('class')) return offer(context, ['class'], 'key')
  const old = oldCompressionNames.map(([name]) => name as string)
  const known = [...(options?.keys() ?? [])].filter(name => !entries.has(name) && !old.includes(name))
  return offer(context, known, 'key')
}

/** Words that an option takes, where it takes no others. */
function wordsOf(takes: MapOptionValue | undefined): readonly string[] {
  if (takes?.kind === 'boolean') return ['true', 'false']
  return takes && 'words' in takes ? (takes.words ?? []) : []
}

/** Texts of a map, in quotes where none is open. */
function offer(
  { cut: { word, inString } }: CqlContext,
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

function classesIn(context: CqlContext, property: string): readonly CompletionItem[] {
  if (property === 'replication') return offer(context, usableStrategies, 'value', 'replication strategy')
  if (property === 'compaction')
    return offer(context, compactionStrategiesOf(context.line), 'value', 'compaction strategy')
  if (property === 'compression') return offer(context, compressorsOf(context.line), 'value', 'compressor')
  return []
}

function replicationKeys(context: CqlContext, { entries }: MapPlace): readonly CompletionItem[] {
  if (!entries.has('class')) return offer(context, ['class'], 'key')
  if (entries.get('class') === 'SimpleStrategy')
    return entries.has('replication_factor') ? [] : offer(context, ['replication_factor'], 'key')
  const missing = datacentersFor(context.snapshot, context.path).filter(name => !entries.has(name))
  return offer(context, missing, 'name', 'datacenter')
}

/** Copies in a datacenter: not more than it has nodes. */
function factorsFor({ snapshot, cut }: CqlContext, name: string | undefined): readonly CompletionItem[] {
  if (cut.inString || name === undefined) return []
  const datacenters = snapshot.clusters.flatMap(cluster => cluster.datacenters)
  const nodes = datacenters.find(datacenter => datacenter.name === name)?.nodes.length
  const most = nodes === undefined ? 3 : Math.min(3, nodes)
  return [...new Set([most, 3, 2, 1])]
    .filter(factor => nodes === undefined || factor <= nodes)
    .map((factor, rank) => {
      const quorum = `quorum ${Math.floor(factor / 2) + 1}`
      const detail = nodes === undefined ? quorum : `${quorum}, ${count(nodes, 'node')}`
      return { label: String(factor), kind: 'value', detail, insertText: String(factor), replace: cut.word, rank }
    })
}
