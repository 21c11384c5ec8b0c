/** Columns and keys of CREATE TABLE as the forgiving reader takes them. */
import { createSpan } from '../../source/span.ts'
import { consumeSymbol, consumeWordPair, isSymbol, isWord, peek } from './cursor.ts'
import type { CqlColumn, CqlName, CqlTableStatement } from './file.ts'
import type { CqlToken } from './lexer.ts'
import { type CqlParserState, parseCqlName } from './reader-names.ts'

export type CqlColumns = Pick<CqlTableStatement, 'columns' | 'partitionKey' | 'clusteringKey'>

export const noColumns: CqlColumns = { columns: [], partitionKey: [], clusteringKey: [] }

interface MutableColumns {
  readonly columns: CqlColumn[]
  readonly partitionKey: CqlName[]
  readonly clusteringKey: CqlName[]
}

/** From the opening parenthesis to its closing one. */
export function parseColumns(parser: CqlParserState): CqlColumns {
  if (!consumeSymbol(parser, '(')) return noColumns
  const result: MutableColumns = { columns: [], partitionKey: [], clusteringKey: [] }
  while (parser.index < parser.tokens.length && !consumeSymbol(parser, ')')) {
    if (consumeSymbol(parser, ',')) continue
    if (consumeWordPair(parser, 'primary', 'key')) parsePrimaryKey(parser, result)
    else parseColumn(parser, result)
  }
  return result
}

/** `(a, (b, c), d)` after PRIMARY KEY: the first part is the partition key. */
function parsePrimaryKey(parser: CqlParserState, { partitionKey, clusteringKey }: MutableColumns): void {
  if (!consumeSymbol(parser, '(')) return
  let isFirst = true
  while (parser.index < parser.tokens.length && !consumeSymbol(parser, ')')) {
    if (isFirst && consumeSymbol(parser, '(')) {
      parseNameList(parser, partitionKey)
      isFirst = false
      continue
    }
    const name = parseCqlName(parser)
    if (name) {
      const key = isFirst ? partitionKey : clusteringKey
      key.push(name)
      isFirst = false
    } else parser.index++
  }
}

/** After an opening parenthesis: names to the closing one. */
function parseNameList(parser: CqlParserState, names: CqlName[]): void {
  while (parser.index < parser.tokens.length && !consumeSymbol(parser, ')')) {
    const name = parseCqlName(parser)
    if (name) names.push(name)
    else parser.index++
  }
}

/** What ends a column's type. */
const typeTerminators: ReadonlySet<string> = new Set(['static', 'primary', 'masked', 'check'])

/** `name type`, STATIC or PRIMARY KEY and what else stands before the comma. Takes a token at least. */
function parseColumn(parser: CqlParserState, result: MutableColumns): void {
  const name = parseCqlName(parser)
  if (!name) {
    parser.index++
    return
  }
  const start = peek(parser)?.start ?? name.span.end
  let end = start
  let isStatic = false
  let inType = true
  let depth = 0
  for (let token = peek(parser); token; token = peek(parser)) {
    if (depth === 0 && (isSymbol(token, ',') || isSymbol(token, ')'))) break
    depth += getDepthChange(token)
    if (depth === 0 && token.kind === 'word' && typeTerminators.has(token.text)) {
      inType = false
      if (token.text === 'static') isStatic = true
      if (token.text === 'primary' && isWord(peek(parser, 1), 'key')) result.partitionKey.push(name)
    }
    if (inType) end = token.end
    parser.index++
  }
  result.columns.push({ name, type: createSpan(parser.file, start, end), isStatic })
}

/** How a token changes the depth; in a type, angles are brackets too. */
function getDepthChange(token: CqlToken): -1 | 0 | 1 {
  if (token.kind !== 'symbol') return 0
  if ('(<{['.includes(token.text)) return 1
  return ')>}]'.includes(token.text) ? -1 : 0
}
