/** Follows a half-written value such as `[{street: 'a', ` to the user-defined type whose field comes next. */

import type { CqlType } from '../../syntax/cql/column-type.ts'
import { isCqlSymbol } from '../../syntax/cql/cursor.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import { isCqlClosingBracket, isCqlOpeningBracket } from '../../syntax/cql/token-tree.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'

/** A bracket that is not closed yet. */
export interface OpenBracket {
  readonly token: CqlToken
  /** The number of finished items. */
  position: number
  /** The text before each colon, by the position of its item. */
  readonly keys: string[]
}

/** Lists the brackets of a literal from the outermost, if a field can follow the tokens. Otherwise returns none. */
export function listLiteralBrackets(tokens: readonly CqlToken[]): readonly OpenBracket[] {
  const open: OpenBracket[] = []
  for (const [index, token] of tokens.entries()) {
    const innermost = open.at(-1)
    if (isCqlOpeningBracket(token)) open.push({ token, position: 0, keys: [] })
    else if (isCqlClosingBracket(token)) open.pop()
    else if (innermost && isCqlSymbol(token, ',')) innermost.position++
    else if (innermost && isCqlSymbol(token, ':')) innermost.keys[innermost.position] ??= tokens[index - 1]!.text
  }

  const startsItem = isCqlSymbol(tokens.at(-1), '{') || isCqlSymbol(tokens.at(-1), ',')
  if (!startsItem || open.at(-1)?.token.text !== '{') return []
  // The parenthesis of VALUES is no part of the literal.
  return open.slice(open.findIndex(({ token }) => token.text !== '('))
}

/** Returns the type of the innermost bracket, given that of the outermost. */
export function findInnermostType(
  outermost: CqlType | undefined,
  brackets: readonly OpenBracket[],
  { types }: QueryTable,
): CqlType | undefined {
  let type = outermost
  for (const { position, keys } of brackets.slice(0, -1)) {
    const key = keys[position]
    if (type?.kind === 'user') type = types.get(type.name)?.find(({ name }) => name === key)?.type
    else if (type?.kind === 'tuple') type = type.parameters[position]
    else type = type?.parameters[key === undefined ? 0 : 1]
  }
  return type
}
