/** Error-tolerant parser for `WITH name = value AND …` clauses: constants, maps and the clustering order. */
import { containsPlaceholder } from '../../source/placeholder.ts'
import { createSpan, located } from '../../source/span.ts'
import {
  consumeCqlSymbol,
  consumeCqlWord,
  consumeCqlWordPair,
  isCqlSymbol,
  isCqlWord,
  peekCqlToken,
  skipCqlBracketGroup,
} from './cursor.ts'
import type { CqlToken } from './lexer.ts'
import { type CqlParserState, getCqlTokenSpan, parseCqlName } from './name-parser.ts'
import type { CqlConstant, CqlMap, CqlMapEntry, CqlName, CqlProperty } from './syntax-tree.ts'
import { isCqlClosingBracket, isCqlOpeningBracket } from './token-tree.ts'

function createConstant(parser: CqlParserState, token: CqlToken): CqlConstant {
  const isString = token.kind === 'string' || token.kind === 'quoted-name'
  const raw = parser.file.text.slice(token.start, token.end)
  return {
    kind: 'constant',
    text: isString ? token.text : raw,
    isString,
    placeholder: token.kind === 'placeholder' || (isString && containsPlaceholder(token.text)),
    span: getCqlTokenSpan(parser, token),
  }
}

/** Parses a constant. Adjacent tokens that include a placeholder (`{{a}}{{b}}`, `$RF$`) form a single unknown value. */
function tryParseConstant(parser: CqlParserState): CqlConstant | undefined {
  const token = peekCqlToken(parser)
  return token && token.kind !== 'symbol' ? parseConstant(parser, token) : undefined
}

function parseConstant(parser: CqlParserState, token: CqlToken): CqlConstant {
  parser.index++
  const next = peekCqlToken(parser)
  if (
    next &&
    next.start === token.end &&
    (next.kind === 'placeholder' || token.kind === 'placeholder') &&
    next.kind !== 'symbol'
  ) {
    let last = next
    while (peekCqlToken(parser)?.start === last.end && peekCqlToken(parser)?.kind !== 'symbol')
      last = parser.tokens[parser.index++]!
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

/** Parses a map from its opening bracket, which may be of any kind, to the closing bracket or the next property. */
function parseMap(parser: CqlParserState, open: CqlToken): CqlMap {
  parser.index++
  const entries: CqlMapEntry[] = []
  let { end } = open
  for (let token = peekCqlToken(parser); token; token = peekCqlToken(parser)) {
    end = token.end
    if (token.kind !== 'symbol') {
      if (isCqlWord(token, 'and', 'with') && isCqlSymbol(peekCqlToken(parser, 2), '=')) break
      entries.push(parseMapEntry(parser, token))
      end = parser.tokens[parser.index - 1]!.end
    } else if (isCqlOpeningBracket(token)) skipCqlBracketGroup(parser)
    else {
      parser.index++
      if (isCqlClosingBracket(token) || token.text === ';') break
    }
  }
  return { kind: 'map', entries, span: createSpan(parser.file, open.start, end) }
}

/** Parses `key: value`. A value in brackets is skipped. */
function parseMapEntry(parser: CqlParserState, first: CqlToken): CqlMapEntry {
  const key = parseConstant(parser, first)
  let value: CqlConstant | undefined
  if (consumeCqlSymbol(parser, ':') || consumeCqlSymbol(parser, '=')) {
    value = tryParseConstant(parser)
    const next = peekCqlToken(parser)
    if (!value && next && isCqlOpeningBracket(next)) skipCqlBracketGroup(parser)
  } else if (key.isString && peekCqlToken(parser)?.kind === 'string') value = tryParseConstant(parser)
  return { key, value, span: createSpan(parser.file, key.span.start, (value ?? key).span.end) }
}

/** Parses `BY (a ASC, b DESC)` after CLUSTERING ORDER. */
function parseClusteringOrder(parser: CqlParserState, order: CqlName[]): void {
  consumeCqlWord(parser, 'by')
  if (!consumeCqlSymbol(parser, '(')) return
  while (parser.index < parser.tokens.length && !consumeCqlSymbol(parser, ')')) {
    const name = parseCqlName(parser)
    if (name) {
      order.push(name)
      consumeCqlWord(parser, 'asc', 'desc')
    } else parser.index++
  }
}

/**
 * Parses properties up to the end of the statement. Appends the columns of CLUSTERING ORDER BY to
 * `parseClusteringOrder`.
 */
export function parseCqlProperties(parser: CqlParserState, clusteringOrder: CqlName[] = []): readonly CqlProperty[] {
  const properties: CqlProperty[] = []
  for (;;) {
    consumeCqlWord(parser, 'and', 'with')
    const first = peekCqlToken(parser)
    if (!first) return properties
    if (consumeCqlWordPair(parser, 'compact', 'storage')) continue
    if (consumeCqlWordPair(parser, 'clustering', 'order')) {
      parseClusteringOrder(parser, clusteringOrder)
      continue
    }
    const property = parseProperty(parser, first)
    if (property) properties.push(property)
  }
}

/**
 * Parses `name = value`. Also accepts `:` as the separator, or no separator before a map. Consumes at least one token.
 */
function parseProperty(parser: CqlParserState, name: CqlToken): CqlProperty | undefined {
  parser.index++
  if (name.kind !== 'word' && name.kind !== 'quoted-name' && name.kind !== 'string') return undefined
  const separator = peekCqlToken(parser)
  if (!separator || !(consumeCqlSymbol(parser, '=') || consumeCqlSymbol(parser, ':') || isCqlSymbol(separator, '{')))
    return undefined
  const next = peekCqlToken(parser)
  const value = next && isCqlOpeningBracket(next) ? parseMap(parser, next) : tryParseConstant(parser)
  return {
    name: located(name.text, getCqlTokenSpan(parser, name)),
    value,
    span: createSpan(parser.file, name.start, value?.span.end ?? separator.end),
  }
}
