/**
 * Reads any statement about the schema or about roles, and tells what each token is and what may follow the last one.
 * Completion and formatting rest on this. Findings do not: they come from validate-syntax.ts, which uses the same
 * grammar for keyspaces and tables, and judges no other statement by it.
 */

import { hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import { consumeCqlSymbol } from '../../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import { expectKeyspace, parseIfExists, parseKeyspaceStatement, parseTableStatement } from './keyspaces-and-tables.ts'
import { type CqlGrammarCursor, type CqlTrace, consumeCqlPhrase, expectCqlQualifiedName } from './parser-primitives.ts'
import { parseGrant, parseList, parseRoleStatement, parseUserStatement } from './roles.ts'
import {
  parseAlterType,
  parseAlterView,
  parseCreateAggregate,
  parseCreateFunction,
  parseCreateIndex,
  parseCreateTrigger,
  parseCreateType,
  parseCreateView,
  parseDrop,
  parseDropTrigger,
  parseSignature,
} from './schema-objects.ts'

export type CqlObjectKind = 'keyspace' | 'table' | 'type' | 'index' | 'view' | 'role' | 'function' | 'trigger'

export interface TracedStatement extends CqlTrace {
  /** What a CREATE, ALTER or DROP is about. */
  readonly objectKind: CqlObjectKind | undefined
  /** The tokens are one whole statement without a mistake. */
  readonly isValid: boolean
}

type Verb = 'create' | 'alter' | 'drop'
type Parser = (cursor: CqlGrammarCursor, verb: string) => boolean
type ObjectGrammar = readonly [phrase: string, kind: CqlObjectKind, parsers: { readonly [V in Verb]?: Parser }]

const forEachVerb = (parse: Parser) => ({ create: parse, alter: parse, drop: parse })
const parseDropFunction: Parser = cursor => parseIfExists(cursor) && parseSignature(cursor)

/** What can follow CREATE, ALTER and DROP, with the most common first. */
const objects: readonly ObjectGrammar[] = [
  ['keyspace', 'keyspace', forEachVerb(parseKeyspaceStatement)],
  ['table', 'table', forEachVerb(parseTableStatement)],
  ['type', 'type', { create: parseCreateType, alter: parseAlterType, drop: cursor => parseDrop(cursor, 'user-type') }],
  ['index', 'index', { create: parseCreateIndex, drop: cursor => parseDrop(cursor, 'index') }],
  ['custom index', 'index', { create: parseCreateIndex }],
  [
    'materialized view',
    'view',
    { create: parseCreateView, alter: parseAlterView, drop: cursor => parseDrop(cursor, 'view') },
  ],
  ['role', 'role', forEachVerb(parseRoleStatement)],
  ['user', 'role', forEachVerb(parseUserStatement)],
  ['function', 'function', { create: parseCreateFunction, drop: parseDropFunction }],
  ['aggregate', 'function', { create: parseCreateAggregate, drop: parseDropFunction }],
  ['or replace function', 'function', { create: parseCreateFunction }],
  ['or replace aggregate', 'function', { create: parseCreateAggregate }],
  ['trigger', 'trigger', { create: parseCreateTrigger, drop: parseDropTrigger }],
  ['columnfamily', 'table', forEachVerb(parseTableStatement)],
  ['schema', 'keyspace', forEachVerb(parseKeyspaceStatement)],
]

const otherStatements: readonly (readonly [verb: string, parse: Parser])[] = [
  ['use', cursor => expectKeyspace(cursor)],
  ['truncate', parseTruncate],
  ['grant', cursor => parseGrant(cursor, 'to')],
  ['revoke', cursor => parseGrant(cursor, 'from')],
  ['list', parseList],
]

function parseTruncate(cursor: CqlGrammarCursor): boolean {
  consumeCqlPhrase(cursor, 'table')
  return expectCqlQualifiedName(cursor, 'table')
}

/** `tokens` may be only the start of a statement. */
export function traceCqlStatement(text: string, tokens: readonly CqlToken[], series: VersionSeries): TracedStatement {
  const trace: CqlTrace = { keywords: new Set(), slots: new Map(), nextPhrases: new Set() }
  const end = tokens.at(-1)?.end ?? 0
  const cursor: CqlGrammarCursor = { text, tokens, index: 0, series, end, error: undefined, depth: 0, trace }

  const { objectKind, parse } = parseHead(cursor) ?? {}
  const isParsed = parse?.(cursor, tokens[0]!.text) ?? false
  if (isParsed) consumeCqlSymbol(cursor, ';')
  return { ...trace, objectKind, isValid: isParsed && !cursor.error && cursor.index === tokens.length }
}

/** Consumes the keywords that tell the kind of a statement, and returns the parser of the rest. */
function parseHead(cursor: CqlGrammarCursor): { objectKind?: CqlObjectKind; parse: Parser } | undefined {
  const verb = (['create', 'alter', 'drop'] as const).find(word => consumeCqlPhrase(cursor, word))
  if (!verb) {
    const other = otherStatements.find(([word]) => consumeCqlPhrase(cursor, word))
    return other && { parse: other[1] }
  }

  for (const [phrase, objectKind, { [verb]: parse }] of objects) {
    if (phrase === 'schema' && !hasCqlConstruct('schema-for-keyspace', cursor.series)) continue
    if (parse && consumeCqlPhrase(cursor, ...phrase.split(' '))) return { objectKind, parse }
  }
  return undefined
}
