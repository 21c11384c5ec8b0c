/**
 * Error-tolerant parser for a single CQL statement.
 *
 * It recovers names, keys and values despite missing commas, unquoted keys and placeholders, and returns a result for
 * any sequence of tokens. Whether the server accepts the statement is checked in validation/cql/grammar.
 */
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Located, located } from '../../source/span.ts'
import { noCqlColumns, parseCqlColumns } from './column-parser.ts'
import { consumeCqlWord, isCqlSymbol, isCqlWord, peekCqlToken } from './cursor.ts'
import type { CqlToken } from './lexer.ts'
import {
  type CqlParserState,
  consumeIfExists,
  getCqlTokenSpan,
  parseCqlName,
  parseCqlQualifiedName,
} from './name-parser.ts'
import { parseCqlProperties } from './property-parser.ts'
import type { CqlStatementRange } from './statement-splitter.ts'
import type {
  CqlDropOrUse,
  CqlKeyspaceStatement,
  CqlName,
  CqlRoleStatement,
  CqlShellCommand,
  CqlStatement,
  CqlTableStatement,
} from './syntax-tree.ts'
import { buildCqlTokenTree, isCqlClosingBracket, isCqlOpeningBracket } from './token-tree.ts'

/** Parses the statement in a range of a file. */
export function parseCqlStatement(file: SourceFile, range: CqlStatementRange): CqlStatement {
  const { kind, from, closed } = range
  const location = { span: createSpan(file, range.start, range.end), from, closed }
  if (kind === 'other' || kind === 'broken' || kind === 'data')
    return { ...location, placeholder: false, kind: kind === 'other' ? 'other' : 'broken' }
  const tree = buildCqlTokenTree(file.text, range)
  const parser: CqlParserState = { file, tokens: tree.tokens, index: tree.firstIndex }
  const base = { ...location, placeholder: tree.tokens.some((token, i) => i >= tree.firstIndex && isTemplated(token)) }
  switch (kind) {
    case 'create-keyspace':
    case 'alter-keyspace':
      return { ...base, kind, tree, ...parseKeyspaceStatement(parser) }
    case 'drop-keyspace':
    case 'use':
      return { ...base, kind, tree, ...parseDropOrUse(parser, kind) }
    case 'create-role':
    case 'alter-role':
      return { ...base, kind, ...parseRoleStatement(parser) }
    case 'cqlsh':
      return { ...base, kind, ...parseShellCommand(parser) }
    default:
      return { ...base, kind, tree, ...parseTableStatement(parser, kind) }
  }
}

/** Returns whether a token is or contains a template placeholder. */
function isTemplated({ kind, text }: CqlToken): boolean {
  return kind === 'placeholder' || ((kind === 'string' || kind === 'quoted-name') && containsPlaceholder(text))
}

/** The fields that are specific to one kind of statement. */
type StatementFields<S extends CqlStatement> = Omit<S, 'kind' | 'span' | 'from' | 'closed' | 'placeholder' | 'tree'>

function parseKeyspaceStatement(parser: CqlParserState): StatementFields<CqlKeyspaceStatement> {
  parser.index += 2
  const conditional = consumeIfExists(parser)
  const name = isCqlWord(peekCqlToken(parser), 'with') ? undefined : parseCqlName(parser)
  consumeCqlWord(parser, 'with')
  return { name, conditional, properties: parseCqlProperties(parser) }
}

function parseDropOrUse(parser: CqlParserState, kind: CqlDropOrUse['kind']): StatementFields<CqlDropOrUse> {
  parser.index += kind === 'use' ? 1 : 2
  const conditional = consumeIfExists(parser)
  return { conditional, name: parseCqlName(parser) }
}

function parseTableStatement(
  parser: CqlParserState,
  kind: CqlTableStatement['kind'],
): StatementFields<CqlTableStatement> {
  parser.index += kind.endsWith('view') ? 3 : 2
  const conditional = consumeIfExists(parser)
  const names = parseCqlQualifiedName(parser)
  const columns = kind === 'create-table' ? parseCqlColumns(parser) : noCqlColumns
  const clusteringOrder: CqlName[] = []
  const properties = skipToProperties(parser, kind) ? parseCqlProperties(parser, clusteringOrder) : []
  return { ...names, conditional, ...columns, clusteringOrder, properties }
}

/**
 * Advances past the WITH that introduces the properties, and returns whether there is one. A stray closing bracket
 * compensates for one that is missing later.
 */
function skipToProperties(parser: CqlParserState, kind: CqlTableStatement['kind']): boolean {
  if (kind.startsWith('drop')) return false
  if (kind === 'alter-table') return consumeCqlWord(parser, 'with')
  let depth = 0
  for (let token = peekCqlToken(parser); token; token = peekCqlToken(parser)) {
    parser.index++
    if (isCqlOpeningBracket(token)) depth++
    else if (isCqlClosingBracket(token)) depth--
    else if (depth <= 0 && isCqlWord(token, 'with')) return true
  }
  return false
}

function parseRoleStatement(parser: CqlParserState): StatementFields<CqlRoleStatement> {
  parser.index += 2
  consumeIfExists(parser)
  return { name: parseCqlName(parser), datacenters: parseDatacenters(parser) }
}

function parseDatacenters(parser: CqlParserState): CqlRoleStatement['datacenters'] {
  while (parser.index < parser.tokens.length) {
    if (consumeCqlWord(parser, 'all') && isCqlWord(peekCqlToken(parser), 'datacenters')) return 'all'
    if (consumeCqlWord(parser, 'datacenters')) return parseStringSet(parser)
    parser.index++
  }
  return undefined
}

/** Collects the strings up to the closing brace. */
function parseStringSet(parser: CqlParserState): readonly Located<string>[] {
  const strings: Located<string>[] = []
  for (let token = peekCqlToken(parser); token && !isCqlSymbol(token, '}'); token = peekCqlToken(parser)) {
    if (token.kind === 'string') strings.push(located(token.text, getCqlTokenSpan(parser, token)))
    parser.index++
  }
  return strings
}

/**
 * Parses a cqlsh command: CONSISTENCY and SERIAL CONSISTENCY with their level, and only the first word of any other
 * command.
 */
function parseShellCommand(parser: CqlParserState): StatementFields<CqlShellCommand> {
  const first = peekCqlToken(parser)
  const serial = isCqlWord(first, 'serial')
  const level = peekCqlToken(parser, serial ? 2 : 1)
  const isConsistency = isCqlWord(first, 'consistency') || (serial && isCqlWord(peekCqlToken(parser, 1), 'consistency'))
  return {
    command: serial ? 'serial consistency' : (first?.text ?? ''),
    level:
      isConsistency && level?.kind === 'word'
        ? located(level.text.toUpperCase(), getCqlTokenSpan(parser, level))
        : undefined,
  }
}
