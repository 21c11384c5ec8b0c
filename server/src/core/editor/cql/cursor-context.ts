/** Lookups by offset in a CQL file: the enclosing statement, its keyspace, and the tokens before the cursor. */

import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { unique } from '../../collections/lists.ts'
import { detachFromEmptyCluster, type Keyspace, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import {
  type CqlConstant,
  type CqlName,
  type CqlStatement,
  isTableStatement,
  type ParsedCql,
} from '../../syntax/cql/syntax-tree.ts'
import { detectFileKindByName } from '../../syntax/file-kind.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { findQueryRange } from './query-context.ts'

/** Returns the parsed file at a path, if it is CQL. */
export function findCqlFile(snapshot: Snapshot, path: string): ParsedCql | undefined {
  const parsed = snapshot.findFile(path)
  if (
    parsed?.kind === 'unrecognised' &&
    detectFileKindByName(path) === 'cql' &&
    isPartialFirstStatement(parsed.file.text)
  )
    return parseCql(parsed.file)
  return parsed?.kind === 'cql' ? parsed : undefined
}

/**
 * Checks whether the text looks like the first statement of a new file, which cannot be recognized as Cassandra CQL
 * yet.
 */
function isPartialFirstStatement(text: string): boolean {
  const first = /^\s*([a-z]*)(?=\s|$)/i.exec(text.slice(0, 200))?.[1]?.toLowerCase()
  return first !== undefined && text.length < 1000 && statementKeywords.some(word => word.startsWith(first))
}

const statementKeywords = [
  'create',
  'alter',
  'drop',
  'use',
  'consistency',
  'select',
  'insert',
  'update',
  'delete',
  'truncate',
]

/** Finds the statement that contains an offset. An offset after the `;` is outside the statement. */
export function findCqlStatementAtOffset(parsed: ParsedCql, offset: number): CqlStatement | undefined {
  return parsed.statements.find(
    ({ span, closed }) => span.start <= offset && (closed ? offset < span.end : offset <= span.end),
  )
}

/** Returns the span of a name without its quotes. */
export function getUnquotedCqlSpan(name: CqlName | CqlConstant): Span {
  const { file, start, end } = name.span
  const quote = file.text[start]
  const quoted = end - start >= 2 && (quote === "'" || quote === '"') && file.text[end - 1] === quote
  return quoted ? createSpan(file, start + 1, end - 1) : name.span
}

/**
 * Returns the name of the keyspace that a statement applies to: the keyspace that it names, the qualifier of its table,
 * or the keyspace of the last preceding USE.
 */
export function resolveKeyspaceName(parsed: ParsedCql, statement: CqlStatement): string | undefined {
  switch (statement.kind) {
    case 'create-keyspace':
    case 'alter-keyspace':
    case 'drop-keyspace':
    case 'use':
      return statement.name?.text
    default: {
      if (!isTableStatement(statement)) return undefined
      if (statement.keyspace) return statement.keyspace.text
      const lastUse = parsed.statements.findLast(
        candidate => candidate.kind === 'use' && candidate.span.start < statement.span.start,
      )
      return lastUse?.kind === 'use' ? lastUse.name?.text : undefined
    }
  }
}

/**
 * Finds the model's keyspace for the statement at an offset. If several clusters have that keyspace, returns the first.
 */
export function findKeyspaceAtOffset(snapshot: Snapshot, path: string, offset: number): Keyspace | undefined {
  const parsed = findCqlFile(snapshot, path)
  const statement = parsed && findCqlStatementAtOffset(parsed, offset)
  const name = statement && resolveKeyspaceName(parsed, statement)
  if (name === undefined) return undefined
  const found =
    snapshot.keyspaces.find(
      keyspace => keyspace.name === name && keyspace.statements.some(run => run.statement.span.file.path === path),
    ) ?? snapshot.keyspaces.find(keyspace => keyspace.name === name)
  return found && detachFromEmptyCluster(found)
}

/**
 * Lists the datacenters that a file's keyspaces can replicate to: those of their clusters, or else those of all
 * clusters.
 */
export function listCandidateDatacenters(snapshot: Snapshot, path: string): readonly string[] {
  const ownClusters = new Set(
    snapshot.keyspaces
      .filter(keyspace => keyspace.statement.file.path === path)
      .flatMap(keyspace => keyspace.cluster ?? []),
  )
  const clusters = ownClusters.size > 0 ? [...ownClusters] : snapshot.clusters
  const names = clusters.flatMap(cluster => completeCluster(cluster).datacenters.map(({ name }): string => name))
  return unique(names).filter(name => name !== unnamedDatacenter)
}

/** The tokens of a statement before the cursor, and the word that contains or ends at the cursor. */
export interface CqlStatementPrefix {
  readonly tokens: readonly CqlToken[]
  /** The incomplete word or string at the cursor, or an empty span if there is none. */
  readonly word: Span
  readonly inString: boolean
}

/** Tokenizes the text from the start of the statement to the cursor. */
export function getCqlStatementPrefix(parsed: ParsedCql, offset: number): CqlStatementPrefix {
  const { file } = parsed
  const current = findCqlStatementAtOffset(parsed, offset)?.span ?? findQueryRange(parsed, offset)
  let start = current?.start ?? 0
  if (!current)
    for (const { end } of [...parsed.statements.map(({ span }) => span), ...listQueryRanges(parsed)])
      if (end <= offset) start = Math.max(start, end)
  const tokens = tokenizeCql(file.text, start, offset)
  const last = tokens.at(-1)
  if (last?.kind === 'refused' && /^['"]$/.test(last.text)) {
    const restOfString = /^[^'"\r\n,:}]*/.exec(file.text.slice(offset, offset + 200))![0]
    return {
      tokens: tokens.slice(0, -1),
      word: createSpan(file, last.start + 1, offset + restOfString.length),
      inString: true,
    }
  }
  if (last && last.end === offset && (last.kind === 'word' || last.kind === 'integer')) {
    const rest = /^\w*/.exec(file.text.slice(offset, offset + 200))![0]
    return { tokens: tokens.slice(0, -1), word: createSpan(file, last.start, offset + rest.length), inString: false }
  }
  return { tokens, word: createSpan(file, offset, offset), inString: false }
}

/** The position of the cursor within a map literal. */
export interface CqlMapLiteralContext {
  /** The property whose value is the map, such as `replication` or `compaction`. */
  readonly property: string
  readonly side: 'key' | 'value'
  /** The key before the colon, when the cursor is in a value. */
  readonly key: string | undefined
  /** The complete entries before the cursor. */
  readonly entries: ReadonlyMap<string, string>
}

/** Finds the map literal that contains the cursor, if any. */
export function findMapLiteralContext(tokens: readonly CqlToken[]): CqlMapLiteralContext | undefined {
  // The cursor is in a map if the last brace before it is the `{` of `property = {`.
  const braceIndex = tokens.findLastIndex(
    token => token.kind === 'symbol' && (token.text === '{' || token.text === '}'),
  )
  if (braceIndex < 2 || tokens[braceIndex]!.text !== '{' || tokens[braceIndex - 1]!.text !== '=') return undefined
  const property = tokens[braceIndex - 2]!
  if (property.kind !== 'word' && property.kind !== 'quoted-name') return undefined

  // Read the entries so far. After `{'class': 'SimpleStrategy', 'replication_factor':`, there is one entry, and the
  // cursor is on the value side of the key `replication_factor`.
  const entries = new Map<string, string>()
  let key: string | undefined
  let side: CqlMapLiteralContext['side'] = 'key'
  for (const token of tokens.slice(braceIndex + 1)) {
    if (token.kind === 'symbol' && token.text === ':') side = 'value'
    else if (token.kind === 'symbol' && token.text === ',') {
      side = 'key'
      key = undefined
    } else if (side === 'key') key = token.text
    else if (key !== undefined) entries.set(key, token.text)
  }

  return { property: property.text, side, key: side === 'value' ? key : undefined, entries }
}

export function resolveVersion(snapshot: Snapshot, path: string, offset: number): CassandraVersion {
  const keyspace =
    findKeyspaceAtOffset(snapshot, path, offset) ??
    snapshot.keyspaces.find(({ statement }) => statement.file.path === path)
  return keyspace?.version ?? snapshot.getFallbackVersion(path)
}
