/** Where the forgiving reader stands, and names of keyspaces, tables and columns as it takes them. */
import { holdsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import { type CqlCursor, isWord, peek, takeSymbol } from './cursor.ts'
import type { CqlName } from './file.ts'
import type { CqlToken, CqlTokenKind } from './lexer.ts'

export interface CqlReader extends CqlCursor {
  readonly file: SourceFile
}

export function tokenSpan(reader: CqlReader, token: CqlToken): Span {
  return spanOf(reader.file, token.start, token.end)
}

const nameKinds: ReadonlySet<CqlTokenKind> = new Set([
  'word',
  'quoted-name',
  'placeholder',
  'string',
  'integer',
  'refused',
  'duration',
])

/** A name; tokens glued to each other (`my-ks`, `$KEYSPACE$_x`, `1ks`) are one name. */
export function takeName(reader: CqlReader): CqlName | undefined {
  const first = peek(reader)
  if (!first || !nameKinds.has(first.kind)) return undefined
  const quoted = first.kind === 'quoted-name' || first.kind === 'string'
  const from = reader.at++
  let last = first
  for (let next = peek(reader); !quoted && next && isGlued(last, next); next = peek(reader)) {
    last = next
    reader.at++
  }
  const raw = reader.file.text.slice(first.start, last.end)
  const placeholder =
    reader.tokens.slice(from, reader.at).some(token => token.kind === 'placeholder') || holdsPlaceholder(raw)
  return {
    text: quoted ? first.text : raw.toLowerCase(),
    quoted,
    placeholder,
    span: spanOf(reader.file, first.start, last.end),
  }
}

/** Whether a token goes on with the name that another one ends. */
function isGlued(last: CqlToken, next: CqlToken): boolean {
  if (next.start !== last.end || next.kind === 'string') return false
  return next.kind !== 'symbol' || next.text === '-'
}

/** `table` or `keyspace.table`. */
export function takeQualifiedName(reader: CqlReader): {
  readonly keyspace: CqlName | undefined
  readonly name: CqlName | undefined
} {
  const first = takeName(reader)
  if (first && takeSymbol(reader, '.')) return { keyspace: first, name: takeName(reader) }
  return { keyspace: undefined, name: first }
}

/** Steps over IF EXISTS or IF NOT EXISTS, also with EXIST; whether one stands here. */
export function takeConditional(reader: CqlReader): boolean {
  if (!isWord(peek(reader), 'if')) return false
  const negated = isWord(peek(reader, 1), 'not')
  if (!isWord(peek(reader, negated ? 2 : 1), 'exists', 'exist')) return false
  reader.at += negated ? 3 : 2
  return true
}
