/** `WITH name = value AND …` as the forgiving reader takes it: constants, maps and the order of clustering columns. */
import { holdsPlaceholder } from '../../source/placeholder.ts'
import { located, spanOf } from '../../source/span.ts'
import { isSymbol, isWord, peek, skipGroup, takeSymbol, takeTwoWords, takeWord } from './cursor.ts'
import type { CqlConstant, CqlMap, CqlMapEntry, CqlName, CqlProperty } from './file.ts'
import type { CqlToken } from './lexer.ts'
import { type CqlReader, takeName, tokenSpan } from './reader-names.ts'
import { isClosing, isOpening } from './token-tree.ts'

function constantOf(reader: CqlReader, token: CqlToken): CqlConstant {
  const isString = token.kind === 'string' || token.kind === 'quoted-name'
  const raw = reader.file.text.slice(token.start, token.end)
  return {
    kind: 'constant',
    text: isString ? token.text : raw,
    isString,
    placeholder: token.kind === 'placeholder' || (isString && holdsPlaceholder(token.text)),
    span: tokenSpan(reader, token),
  }
}

/** A constant; glued tokens with a placeholder among them (`{{a}}{{b}}`, `$RF$`) are one unknown. */
function takeConstant(reader: CqlReader): CqlConstant | undefined {
  const token = peek(reader)
  return token && token.kind !== 'symbol' ? constantAt(reader, token) : undefined
}

function constantAt(reader: CqlReader, token: CqlToken): CqlConstant {
  reader.at++
  const next = peek(reader)
  if (
    next &&
    next.start === token.end &&
    (next.kind === 'placeholder' || token.kind === 'placeholder') &&
    next.kind !== 'symbol'
  ) {
    let last = next
    while (peek(reader)?.start === last.end && peek(reader)?.kind !== 'symbol') last = reader.tokens[reader.at++]!
    return {
      kind: 'constant',
      text: reader.file.text.slice(token.start, last.end),
      isString: false,
      placeholder: true,
      span: spanOf(reader.file, token.start, last.end),
    }
  }
  return constantOf(reader, token)
}

/** From its opening bracket, which may be of any kind, to its closing one or to the next property. */
function takeMap(reader: CqlReader, open: CqlToken): CqlMap {
  reader.at++
  const entries: CqlMapEntry[] = []
  let { end } = open
  for (let token = peek(reader); token; token = peek(reader)) {
    end = token.end
    if (token.kind !== 'symbol') {
      if (isWord(token, 'and', 'with') && isSymbol(peek(reader, 2), '=')) break
      entries.push(takeEntry(reader, token))
      end = reader.tokens[reader.at - 1]!.end
    } else if (isOpening(token)) skipGroup(reader)
    else {
      reader.at++
      if (isClosing(token) || token.text === ';') break
    }
  }
  return { kind: 'map', entries, span: spanOf(reader.file, open.start, end) }
}

/** `key: value`; a value in brackets is stepped over. */
function takeEntry(reader: CqlReader, first: CqlToken): CqlMapEntry {
  const key = constantAt(reader, first)
  let value: CqlConstant | undefined
  if (takeSymbol(reader, ':') || takeSymbol(reader, '=')) {
    value = takeConstant(reader)
    const next = peek(reader)
    if (!value && next && isOpening(next)) skipGroup(reader)
  } else if (key.isString && peek(reader)?.kind === 'string') value = takeConstant(reader)
  return { key, value, span: spanOf(reader.file, key.span.start, (value ?? key).span.end) }
}

/** After CLUSTERING ORDER: `BY (a ASC, b DESC)`. */
function takeClusteringOrder(reader: CqlReader, order: CqlName[]): void {
  takeWord(reader, 'by')
  if (!takeSymbol(reader, '(')) return
  while (reader.at < reader.tokens.length && !takeSymbol(reader, ')')) {
    const name = takeName(reader)
    if (name) {
      order.push(name)
      takeWord(reader, 'asc', 'desc')
    } else reader.at++
  }
}

/** To the end of the statement. Columns of CLUSTERING ORDER BY are put to `clusteringOrder`. */
export function takeProperties(reader: CqlReader, clusteringOrder: CqlName[] = []): readonly CqlProperty[] {
  const properties: CqlProperty[] = []
  for (;;) {
    takeWord(reader, 'and', 'with')
    const first = peek(reader)
    if (!first) return properties
    if (takeTwoWords(reader, 'compact', 'storage')) continue
    if (takeTwoWords(reader, 'clustering', 'order')) {
      takeClusteringOrder(reader, clusteringOrder)
      continue
    }
    const property = takeProperty(reader, first)
    if (property) properties.push(property)
  }
}

/** `name = value`, also with `:` or with nothing before a map. Takes a token at least. */
function takeProperty(reader: CqlReader, name: CqlToken): CqlProperty | undefined {
  reader.at++
  if (name.kind !== 'word' && name.kind !== 'quoted-name' && name.kind !== 'string') return undefined
  const sign = peek(reader)
  if (!sign || !(takeSymbol(reader, '=') || takeSymbol(reader, ':') || isSymbol(sign, '{'))) return undefined
  const opened = peek(reader)
  const value = opened && isOpening(opened) ? takeMap(reader, opened) : takeConstant(reader)
  return {
    name: located(name.text, tokenSpan(reader, name)),
    value,
    span: spanOf(reader.file, name.start, value?.span.end ?? sign.end),
  }
}
