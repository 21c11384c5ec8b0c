/** Decides how much of a statement or script its template placeholders leave unknown. */

import { memoize } from '../../cache/memoize.ts'
import { containsControlStructure, containsPlaceholder } from '../../source/placeholder.ts'
import { isCqlSymbol, isCqlWord } from './cursor.ts'
import type { CqlToken } from './lexer.ts'
import type { CqlTableStatement, ParsedCql } from './syntax-tree.ts'

/** Checks for conditions, loops and merge conflicts, whose statements may be alternatives. */
export const hasBranches = memoize(
  ({ template, file, problems }: ParsedCql): boolean =>
    problems.length > 0 || (template && containsControlStructure(file.text)),
)

/** Checks whether a template may add or rename columns or parts of the key. The name of the table does not matter. */
export function hasTemplatedColumns({ placeholder, name, tree, clusteringOrder, span }: CqlTableStatement): boolean {
  if (!placeholder) return false
  const options = tree.tokens.find(token => isCqlWord(token, 'with'))?.start ?? tree.end
  const isInColumns = ({ start }: CqlToken) => start >= (name?.span.end ?? 0) && start < options
  return (
    tree.tokens.some(
      token => isInColumns(token) && (token.kind === 'placeholder' || containsPlaceholder(token.text)),
    ) ||
    clusteringOrder.some(column => column.placeholder) ||
    containsControlStructure(span.file.text.slice(span.start, span.end))
  )
}

/** Makes one token of a placeholder and the name that it is part of, as in `${env}_shop`. */
export function joinPlaceholders(tokens: readonly CqlToken[]): readonly CqlToken[] {
  const joined: CqlToken[] = []
  const isNamePart = ({ kind, text }: CqlToken) =>
    kind !== 'symbol' && kind !== 'string' && (kind !== 'refused' || text === '_')
  for (const token of tokens) {
    const previous = joined.at(-1)
    const isJoined =
      previous?.end === token.start &&
      [previous, token].every(isNamePart) &&
      [previous, token].some(({ kind }) => kind === 'placeholder')
    if (isJoined)
      joined[joined.length - 1] = { ...previous, kind: 'placeholder', end: token.end, text: previous.text + token.text }
    else joined.push(token)
  }
  return joined
}

/** Reads each placeholder as a constant if it is a key or a value, and otherwise as a name. */
export const fillPlaceholders = (tokens: readonly CqlToken[]): readonly CqlToken[] =>
  tokens.map((token, i) => {
    if (token.kind !== 'placeholder') return token
    const isConstant =
      isCqlSymbol(tokens[i - 1], '=') || isCqlSymbol(tokens[i - 1], ':') || isCqlSymbol(tokens[i + 1], ':')
    return { ...token, kind: isConstant ? 'string' : 'quoted-name' }
  })

/** In `({{ more_columns }} id uuid`, a parser that takes the placeholder for a name stops two tokens later. */
const placeholderReach = 2

/**
 * Checks whether a template may be the cause of a syntax error at an offset. A placeholder that the parser got well
 * past was a name or a value, and so is one that stands where only a name can.
 */
export function mayBeTemplateSyntax(tokens: readonly CqlToken[], offset: number): boolean {
  if (!tokens.some(token => token.kind === 'placeholder' || isCutTag(token))) return false
  const index = tokens.findLastIndex(({ start }) => start <= offset)
  return tokens.slice(0, index + placeholderReach + 1).some((token, i) => {
    // A template with one kind of placeholder may have another that the lexer does not know, such as `%s`.
    if (i === index && (token.kind === 'refused' || (token.kind === 'symbol' && '{%<[?:'.includes(token.text))))
      return true
    if (token.kind !== 'placeholder') return isCutTag(token)
    if (token.text.startsWith('{#') || containsControlStructure(token.text)) return true
    return i >= index - placeholderReach && (i === index || !isName(tokens, i))
  })
}

/** In `CREATE TABLE {{ if_not_exists }} orders (`, the name is the next word instead. */
function isName(tokens: readonly CqlToken[], index: number): boolean {
  const [previous, next, afterNext] = [tokens[index - 1], tokens[index + 1], tokens[index + 2]]
  const followsName = isCqlWord(afterNext, 'with') || ['(', '.', ';'].some(symbol => isCqlSymbol(afterNext, symbol))
  const precedesName =
    ['keyspace', 'table', 'exists', 'use'].some(word => isCqlWord(previous, word)) || isCqlSymbol(previous, '.')
  return isCqlSymbol(next, '.') || (precedesName && next?.kind === 'word' && afterNext !== undefined && !followsName)
}

/** Checks for a string that ends inside a tag, as in `'{{ hosts['db1'] }}'`. */
const isCutTag = ({ kind, text }: CqlToken): boolean =>
  kind === 'string' && tagDelimiters.some(([open, close]) => text.lastIndexOf(open) > text.lastIndexOf(close))

const tagDelimiters = [
  ['{{', '}}'],
  ['{%', '%}'],
  ['<%', '%>'],
  ['${', '}'],
  ['$(', ')'],
] as const
