/** `WITH name = value AND …` as the forgiving reader takes it: constants, maps and the order of clustering columns. */
import { containsPlaceholder } from '../../source/placeholder.ts'
import { createSpan, located } from '../../source/span.ts'
import { consumeSymbol, consumeWord, consumeWordPair, isSymbol, isWord, peek, skipGroup } from './cursor.ts'
import type { CqlConstant, CqlMap, CqlMapEntry, CqlName, CqlProperty } from './file.ts'
import type { CqlToken } from './lexer.ts'
import { type CqlParserState, getTokenSpan, parseCqlName } from './reader-names.ts'
import { isClosingBracket, isOpeningBracket } from './token-tree.ts'

function createConstant(parser: CqlParserState, token: CqlToken): CqlConstant {
  const isString = token.kind === 'string' || token.kind === 'quoted-name'
  const raw = parser.file.text.slice(token.start, token.end)
  return {
    kind: 'constant',
    text: isString ? token.text : raw,
    isString,
    placeholder: token.kind === 'placeholder' || (isString && containsPlaceholder(token.text)),
    span: getTokenSpan(parser, token),
  }
}

/** A constant; glued tokens with a placeholder among them (`{{a}}{{b}}`, `$RF$`) are one unknown. */
function tryParseConstant(parser: CqlParserState): CqlConstant | undefined {
  const token = peek(parser)
  return token && token.kind !== 'symbol' ? parseConstant(parser, token) : undefined
}

function parseConstant(parser: CqlParserState, token: CqlToken): CqlConstant {
  parser.index++
  const next = peek(parser)
  if (
    next &&
    next.start === token.end &&
    (next.kind === 'placeholder' || token.kind === 'placeholder') &&
    next.kind !== 'symbol'
  ) {
    let last = next
    while (peek(parser)?.start === last.end && peek(parser)?.kind !== 'symbol') last = parser.tokens[parser.index++]!
    return {
      kind: 'constant',
      text: parser.file.text.slice(token.start, last.end),
      isString: false,
      placeholder: true,
      span: createSpan(parser.file, token.start, last.end),
    }
  }
  return createConstant(parser, token)
}

/** From its opening bracket, which may be of any kind, to its closing one or to the next property. */
function parseMap(parser: CqlParserState, open: CqlToken): CqlMap {
  parser.index++
  const entries: CqlMapEntry[] = []
  let { end } = open
  for (let token = peek(parser); token; token = peek(parser)) {
    end = token.end
    if (token.kind !== 'symbol') {
      if (isWord(token, 'and', 'with') && isSymbol(peek(parser, 2), '=')) break
      entries.push(parseMapEntry(parser, token))
      end = parser.tokens[parser.index - 1]!.end
    } else if (isOpeningBracket(token)) skipGroup(parser)
    else {
      parser.index++
      if (isClosingBracket(token) || token.text === ';') break
    }
  }
  return { kind: 'map', entries, span: createSpan(parser.file, open.start, end) }
}

/** `key: value`; a value in brackets is stepped over. */
function parseMapEntry(parser: CqlParserState, first: CqlToken): CqlMapEntry {
  const key = parseConstant(parser, first)
  let value: CqlConstant | undefined
  if (consumeSymbol(parser, ':') || consumeSymbol(parser, '=')) {
    value = tryParseConstant(parser)
    const next = peek(parser)
    if (!value && next && isOpeningBracket(next)) skipGroup(parser)
  } else if (key.isString && peek(parser)?.kind === 'string') value = tryParseConstant(parser)
  return { key, value, span: createSpan(parser.file, key.span.start, (value ?? key).span.end) }
}

/** After CLUSTERING ORDER: `BY (a ASC, b DESC)`. */
function parseClusteringOrder(parser: CqlParserState, order: CqlName[]): void {
  consumeWord(parser, 'by')
  if (!consumeSymbol(parser, '(')) return
  while (parser.index < parser.tokens.length && !consumeSymbol(parser, ')')) {
    const name = parseCqlName(parser)
    if (name) {
      order.push(name)
      consumeWord(parser, 'asc', 'desc')
    } else parser.index++
  }
}

/** To the end of the statement. Columns of CLUSTERING ORDER BY are put to `clusteringOrder`. */
export function parseCqlProperties(parser: CqlParserState, clusteringOrder: CqlName[] = []): readonly CqlProperty[] {
  const properties: CqlProperty[] = []
  for (;;) {
    consumeWord(parser, 'and', 'with')
    const first = peek(parser)
    if (!first) return properties
    if (consumeWordPair(parser, 'compact', 'storage')) continue
    if (consumeWordPair(parser, 'clustering', 'order')) {
      parseClusteringOrder(parser, clusteringOrder)
      continue
    }
    const property = parseProperty(parser, first)
    if (property) properties.push(property)
  }
}

/** `name = value`, also with `:` or with nothing before a map. Takes a token at least. */
function parseProperty(parser: CqlParserState, name: CqlToken): CqlProperty | undefined {
  parser.index++
  if (name.kind !== 'word' && name.kind !== 'quoted-name' && name.kind !== 'string') return undefined
  const separator = peek(parser)
  if (!separator || !(consumeSymbol(parser, '=') || consumeSymbol(parser, ':') || isSymbol(separator, '{')))
    return undefined
  const next = peek(parser)
  const value = next && isOpeningBracket(next) ? parseMap(parser, next) : tryParseConstant(parser)
  return {
    name: located(name.text, getTokenSpan(parser, name)),
    value,
    span: createSpan(parser.file, name.start, value?.span.end ?? separator.end),
  }
}
