/** Columns and keys of CREATE TABLE as the forgiving reader takes them. */
import { spanOf } from '../../source/span.ts'
import { isSymbol, isWord, peek, takeSymbol, takeTwoWords } from './cursor.ts'
import type { CqlColumn, CqlName, CqlTableStatement } from './file.ts'
import type { CqlToken } from './lexer.ts'
import { type CqlReader, takeName } from './reader-names.ts'

export type CqlColumns = Pick<CqlTableStatement, 'columns' | 'partitionKey' | 'clusteringKey'>

export const noColumns: CqlColumns = { columns: [], partitionKey: [], clusteringKey: [] }

interface ColumnDraft {
  readonly columns: CqlColumn[]
  readonly partitionKey: CqlName[]
  readonly clusteringKey: CqlName[]
}

/** From the opening parenthesis to its closing one. */
export function takeColumns(reader: CqlReader): CqlColumns {
  if (!takeSymbol(reader, '(')) return noColumns
  const draft: ColumnDraft = { columns: [], partitionKey: [], clusteringKey: [] }
  while (reader.at < reader.tokens.length && !takeSymbol(reader, ')')) {
    if (takeSymbol(reader, ',')) continue
    if (takeTwoWords(reader, 'primary', 'key')) takePrimaryKey(reader, draft)
    else takeColumn(reader, draft)
  }
  return draft
}

/** `(a, (b, c), d)` after PRIMARY KEY: the first part is the partition key. */
function takePrimaryKey(reader: CqlReader, { partitionKey, clusteringKey }: ColumnDraft): void {
  if (!takeSymbol(reader, '(')) return
  let first = true
  while (reader.at < reader.tokens.length && !takeSymbol(reader, ')')) {
    if (first && takeSymbol(reader, '(')) {
      takeNames(reader, partitionKey)
      first = false
      continue
    }
    const name = takeName(reader)
    if (name) {
      const key = first ? partitionKey : clusteringKey
      key.push(name)
      first = false
    } else reader.at++
  }
}

/** After an opening parenthesis: names to the closing one. */
function takeNames(reader: CqlReader, names: CqlName[]): void {
  while (reader.at < reader.tokens.length && !takeSymbol(reader, ')')) {
    const name = takeName(reader)
    if (name) names.push(name)
    else reader.at++
  }
}

/** What ends a column's type. */
const afterType: ReadonlySet<string> = new Set(['static', 'primary', 'masked', 'check'])

/** `name type`, STATIC or PRIMARY KEY and what else stands before the comma. Takes a token at least. */
function takeColumn(reader: CqlReader, draft: ColumnDraft): void {
  const name = takeName(reader)
  if (!name) {
    reader.at++
    return
  }
  const start = peek(reader)?.start ?? name.span.end
  let end = start
  let isStatic = false
  let inType = true
  let depth = 0
  for (let token = peek(reader); token; token = peek(reader)) {
    if (depth === 0 && (isSymbol(token, ',') || isSymbol(token, ')'))) break
    depth += nesting(token)
    if (depth === 0 && token.kind === 'word' && afterType.has(token.text)) {
      inType = false
      if (token.text === 'static') isStatic = true
      if (token.text === 'primary' && isWord(peek(reader, 1), 'key')) draft.partitionKey.push(name)
    }
    if (inType) end = token.end
    reader.at++
  }
  draft.columns.push({ name, type: spanOf(reader.file, start, end), isStatic })
}

/** How a token changes the depth; in a type, angles are brackets too. */
function nesting(token: CqlToken): -1 | 0 | 1 {
  if (token.kind !== 'symbol') return 0
  if ('(<{['.includes(token.text)) return 1
  return ')>}]'.includes(token.text) ? -1 : 0
}
