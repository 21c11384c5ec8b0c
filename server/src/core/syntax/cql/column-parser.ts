/** Error-tolerant parser for the columns and primary key of CREATE TABLE. */
import { createSpan } from '../../source/span.ts'
import { consumeCqlSymbol, consumeCqlWordPair, isCqlSymbol, isCqlWord, peekCqlToken } from './cursor.ts'
import type { CqlToken } from './lexer.ts'
import { type CqlParserState, parseCqlName } from './name-parser.ts'
import type { CqlColumn, CqlName, CqlTableStatement } from './syntax-tree.ts'

export type CqlColumns = Pick<CqlTableStatement, 'columns' | 'partitionKey' | 'clusteringKey'>

export const noCqlColumns: CqlColumns = { columns: [], partitionKey: [], clusteringKey: [] }

interface MutableColumns {
  readonly columns: CqlColumn[]
  readonly partitionKey: CqlName[]
  readonly clusteringKey: CqlName[]
}

/** Parses the column list, from its opening parenthesis to the closing one. */
export function parseCqlColumns(parser: CqlParserState): CqlColumns {
  return consumeCqlSymbol(parser, '(') ? parseCqlColumnDefinitions(parser) : noCqlColumns
}

/** Parses column definitions up to a closing parenthesis or the last token. */
export function parseCqlColumnDefinitions(parser: CqlParserState): CqlColumns {
  const result: MutableColumns = { columns: [], partitionKey: [], clusteringKey: [] }
  while (parser.index < parser.tokens.length && !consumeCqlSymbol(parser, ')')) {
    if (consumeCqlSymbol(parser, ',')) continue
    if (consumeCqlWordPair(parser, 'primary', 'key')) parsePrimaryKey(parser, result)
    else parseColumn(parser, result)
  }
  return result
}

/** Parses the list after PRIMARY KEY, such as `((a, b), c)`. The first element is the partition key. */
function parsePrimaryKey(parser: CqlParserState, { partitionKey, clusteringKey }: MutableColumns): void {
  if (!consumeCqlSymbol(parser, '(')) return
  let isFirst = true
  while (parser.index < parser.tokens.length && !consumeCqlSymbol(parser, ')')) {
    if (isFirst && consumeCqlSymbol(parser, '(')) {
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

/** Parses names up to the closing parenthesis. The opening one has been consumed. */
function parseNameList(parser: CqlParserState, names: CqlName[]): void {
  while (parser.index < parser.tokens.length && !consumeCqlSymbol(parser, ')')) {
    const name = parseCqlName(parser)
    if (name) names.push(name)
    else parser.index++
  }
}

/** The keywords that end a column's type. */
const typeTerminators: ReadonlySet<string> = new Set(['static', 'primary', 'masked', 'check'])

/**
 * Parses `name type`, followed by STATIC, PRIMARY KEY or anything else before the comma. Consumes at least one token.
 */
function parseColumn(parser: CqlParserState, result: MutableColumns): void {
  const name = parseCqlName(parser)
  if (!name) {
    parser.index++
    return
  }
  const start = peekCqlToken(parser)?.start ?? name.span.end
  let end = start
  let isStatic = false
  let inType = true
  let depth = 0
  for (let token = peekCqlToken(parser); token; token = peekCqlToken(parser)) {
    if (depth === 0 && (isCqlSymbol(token, ',') || isCqlSymbol(token, ')'))) break
    depth += getDepthChange(token)
    if (depth === 0 && token.kind === 'word' && typeTerminators.has(token.text)) {
      inType = false
      if (token.text === 'static') isStatic = true
      if (token.text === 'primary' && isCqlWord(peekCqlToken(parser, 1), 'key')) result.partitionKey.push(name)
    }
    if (inType) end = token.end
    parser.index++
  }
  result.columns.push({ name, type: createSpan(parser.file, start, end), isStatic })
}

/** Returns how a token changes the nesting depth. Angle brackets count too, because they occur in types. */
function getDepthChange(token: CqlToken): -1 | 0 | 1 {
  if (token.kind !== 'symbol') return 0
  if ('(<{['.includes(token.text)) return 1
  return ')>}]'.includes(token.text) ? -1 : 0
}
