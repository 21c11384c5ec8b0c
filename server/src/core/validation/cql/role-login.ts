/** Finds the roles of scripts that nobody can log in as, or not by the name that is written. */

import { memoize } from '../../cache/memoize.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { isCqlWord } from '../../syntax/cql/cursor.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { CqlName, CqlStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'

export interface RoleWithoutLogin {
  readonly script: ParsedCql
  readonly name: CqlName
  /** The place after WITH. Undefined if the statement sets LOGIN to false. */
  readonly insertAt: Span | undefined
}

const tokenize = ({ span }: CqlStatement): readonly CqlToken[] => tokenizeCql(span.file.text, span.start, span.end)

export function listRolesWithoutLogin(scripts: readonly ParsedCql[]): readonly RoleWithoutLogin[] {
  const created = scripts.flatMap(listCreatedWithoutLogin)
  if (created.length === 0) return []

  const settled = scripts.flatMap(({ statements }) => statements.flatMap(statement => findSettledRole(statement) ?? []))
  // A placeholder may stand for any role.
  if (settled.some(({ kind }) => kind === 'placeholder')) return []
  return created.filter(({ name }) => !settled.some(({ text }) => text === name.text))
}

const listCreatedWithoutLogin = memoize((script: ParsedCql): readonly RoleWithoutLogin[] =>
  script.statements.flatMap(statement => {
    if (statement.kind !== 'create-role' || !statement.name || statement.name.placeholder) return []
    const { name, span } = statement
    const tokens = tokenize(statement)
    const [first, ...options] = tokens.filter(({ start }) => start >= name.span.end)
    // CREATE USER always allows logins.
    if (!isCqlWord(tokens[1], 'role') || !isCqlWord(first, 'with')) return []
    if (!options.some(token => isCqlWord(token, 'password'))) return []
    if (options.some((token, index) => token.kind === 'placeholder' && !isCqlWord(options[index - 2], 'password')))
      return []

    const login = options.findIndex(token => isCqlWord(token, 'login'))
    if (login < 0) return { script, name, insertAt: createSpan(span.file, first!.end, first!.end) }
    return isCqlWord(options[login + 2], 'false') ? { script, name, insertAt: undefined } : []
  }),
)

/** Finds the role that a name with capitals was meant to be, unless a script may create it with them. */
export function findLowercasedRole(scripts: readonly ParsedCql[], user: string): CqlName | undefined {
  const roles = scripts.flatMap(({ statements }) =>
    statements.flatMap(statement => {
      if (statement.kind !== 'create-role' || !statement.name) return []
      // CREATE USER keeps the capitals without quotes too (Parser.g, createUserStatement).
      const { name } = statement
      const keepsCase = !name.quoted && isCqlWord(tokenize(statement)[1], 'user')
      return { name, stored: keepsCase ? getSpanText(name.span) : name.text }
    }),
  )
  if (roles.some(({ name, stored }) => name.placeholder || stored === user)) return undefined
  return roles.find(({ name, stored }) => !name.quoted && stored === user.toLowerCase())?.name
}

/** Finds the role whose LOGIN a statement alters, or that it drops or grants to another role. */
function findSettledRole(statement: CqlStatement): CqlToken | undefined {
  const verb = getSpanText(statement.span).slice(0, 4).toLowerCase()
  if (statement.kind !== 'alter-role' && verb !== 'gran' && verb !== 'drop') return undefined

  const tokens = tokenize(statement)
  if (statement.kind === 'alter-role')
    return tokens.some(token => isCqlWord(token, 'login'))
      ? tokens.find(({ start }) => start === statement.name?.span.start)
      : undefined
  if (verb === 'gran') return isCqlWord(tokens[2], 'to') ? tokens[1] : undefined
  return isCqlWord(tokens[1], 'role', 'user') ? tokens[isCqlWord(tokens[2], 'if') ? 4 : 2] : undefined
}
