/**
 * Reads what a statement says from its tokens, forgivingly: missing commas, unquoted keys and placeholders still give
 * names, keys and values. Any tokens have an answer. Whether the server takes the statement is judged elsewhere
 * (verdicts/cql/grammar).
 */
import { holdsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Located, located, spanOf } from '../../source/span.ts'
import { isSymbol, isWord, peek, takeWord } from './cursor.ts'
import type {
  CqlDropOrUse,
  CqlKeyspaceStatement,
  CqlName,
  CqlRoleStatement,
  CqlShellCommand,
  CqlStatement,
  CqlTableStatement,
} from './file.ts'
import type { CqlToken } from './lexer.ts'
import { noColumns, takeColumns } from './reader-columns.ts'
import { type CqlReader, takeConditional, takeName, takeQualifiedName, tokenSpan } from './reader-names.ts'
import { takeProperties } from './reader-properties.ts'
import type { CqlExtent } from './statements.ts'
import { isClosing, isOpening, tokenTree } from './token-tree.ts'

/** What the statement of an extent says. */
export function readStatement(file: SourceFile, extent: CqlExtent): CqlStatement {
  const { kind, from, closed } = extent
  const place = { span: spanOf(file, extent.start, extent.end), from, closed }
  if (kind === 'other' || kind === 'broken' || kind === 'data')
    return { ...place, placeholder: false, kind: kind === 'other' ? 'other' : 'broken' }
  const tree = tokenTree(file.text, extent)
  const reader: CqlReader = { file, tokens: tree.tokens, at: tree.first }
  const base = { ...place, placeholder: tree.tokens.some((token, i) => i >= tree.first && isUnknown(token)) }
  switch (kind) {
    case 'create-keyspace':
    case 'alter-keyspace':
      return { ...base, kind, tree, ...keyspaceStatement(reader) }
    case 'drop-keyspace':
    case 'use':
      return { ...base, kind, tree, ...dropOrUse(reader, kind) }
    case 'create-role':
    case 'alter-role':
      return { ...base, kind, ...roleStatement(reader) }
    case 'cqlsh':
      return { ...base, kind, ...shellCommand(reader) }
    default:
      return { ...base, kind, tree, ...tableStatement(reader, kind) }
  }
}

/** Whether a template fills in the token or a part of it. */
function isUnknown({ kind, text }: CqlToken): boolean {
  return kind === 'placeholder' || ((kind === 'string' || kind === 'quoted-name') && holdsPlaceholder(text))
}

/** What a kind of statement says beside what all of them do. */
type Said<S extends CqlStatement> = Omit<S, 'kind' | 'span' | 'from' | 'closed' | 'placeholder' | 'tree'>

function keyspaceStatement(reader: CqlReader): Said<CqlKeyspaceStatement> {
  reader.at += 2
  const conditional = takeConditional(reader)
  const name = isWord(peek(reader), 'with') ? undefined : takeName(reader)
  takeWord(reader, 'with')
  return { name, conditional, properties: takeProperties(reader) }
}

function dropOrUse(reader: CqlReader, kind: CqlDropOrUse['kind']): Said<CqlDropOrUse> {
  reader.at += kind === 'use' ? 1 : 2
  const conditional = takeConditional(reader)
  return { conditional, name: takeName(reader) }
}

function tableStatement(reader: CqlReader, kind: CqlTableStatement['kind']): Said<CqlTableStatement> {
  reader.at += kind.endsWith('view') ? 3 : 2
  const conditional = takeConditional(reader)
  const names = takeQualifiedName(reader)
  const columns = kind === 'create-table' ? takeColumns(reader) : noColumns
  const clusteringOrder: CqlName[] = []
  const properties = skipToProperties(reader, kind) ? takeProperties(reader, clusteringOrder) : []
  return { ...names, conditional, ...columns, clusteringOrder, properties }
}

/**
 * To after the WITH before the properties; whether there is one. A stray closing bracket makes up for one that is
 * missing later.
 */
function skipToProperties(reader: CqlReader, kind: CqlTableStatement['kind']): boolean {
  if (kind.startsWith('drop')) return false
  if (kind === 'alter-table') return takeWord(reader, 'with')
  let depth = 0
  for (let token = peek(reader); token; token = peek(reader)) {
    reader.at++
    if (isOpening(token)) depth++
    else if (isClosing(token)) depth--
    else if (depth <= 0 && isWord(token, 'with')) return true
  }
  return false
}

function roleStatement(reader: CqlReader): Said<CqlRoleStatement> {
  reader.at += 2
  takeConditional(reader)
  return { name: takeName(reader), datacenters: takeDatacenters(reader) }
}

function takeDatacenters(reader: CqlReader): CqlRoleStatement['datacenters'] {
  while (reader.at < reader.tokens.length) {
    if (takeWord(reader, 'all') && isWord(peek(reader), 'datacenters')) return 'all'
    if (takeWord(reader, 'datacenters')) return takeStrings(reader)
    reader.at++
  }
  return undefined
}

/** To the closing brace. */
function takeStrings(reader: CqlReader): readonly Located<string>[] {
  const strings: Located<string>[] = []
  for (let token = peek(reader); token && !isSymbol(token, '}'); token = peek(reader)) {
    if (token.kind === 'string') strings.push(located(token.text, tokenSpan(reader, token)))
    reader.at++
  }
  return strings
}

/** CONSISTENCY and SERIAL CONSISTENCY with their level, any other command by its first word. */
function shellCommand(reader: CqlReader): Said<CqlShellCommand> {
  const first = peek(reader)
  const serial = isWord(first, 'serial')
  const level = peek(reader, serial ? 2 : 1)
  const isConsistency = isWord(first, 'consistency') || (serial && isWord(peek(reader, 1), 'consistency'))
  return {
    command: serial ? 'serial consistency' : (first?.text ?? ''),
    level:
      isConsistency && level?.kind === 'word' ? located(level.text.toUpperCase(), tokenSpan(reader, level)) : undefined,
  }
}
