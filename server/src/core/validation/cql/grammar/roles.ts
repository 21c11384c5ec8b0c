/** Grammar of roles, users and permissions, from after the first keywords of their statements. */

import { type CqlConstruct, hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import { consumeCqlSymbol, isCqlWord, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import { expectKeyspace, parseAlterIfExists, parseIfExists, parseIfNotExists } from './keyspaces-and-tables.ts'
import {
  type CqlGrammarCursor,
  type CqlSlot,
  consumeCqlPhrase,
  consumeCqlToken,
  expectCqlName,
  expectCqlPhrase,
  expectCqlQualifiedName,
  expectCqlString,
  expectCqlSymbol,
  failCqlSyntax,
  markCqlSlot,
  parseCqlAndList,
  parseCqlCommaList,
} from './parser-primitives.ts'
import { parseCqlOptionsMap } from './properties.ts'
import { parseSignature } from './schema-objects.ts'

type Parser = (cursor: CqlGrammarCursor) => boolean
/** A phrase, the parser of what follows it, and the construct that a version must have for it. */
type Choice = readonly [phrase: string, parse?: Parser | undefined, construct?: CqlConstruct]

/** Returns undefined if none of the phrases comes next. */
function parseChoice(cursor: CqlGrammarCursor, choices: readonly Choice[]): boolean | undefined {
  const choice = choices.find(
    ([phrase, , construct]) =>
      (!construct || hasCqlConstruct(construct, cursor.series)) && consumeCqlPhrase(cursor, ...phrase.split(' ')),
  )
  return choice && (choice[1]?.(cursor) ?? true)
}

/** Unlike other names, that of a role may be a string. */
function expectRole(cursor: CqlGrammarCursor, slot: CqlSlot = 'role'): boolean {
  markCqlSlot(cursor, slot)
  return peekCqlToken(cursor)?.kind === 'string' ? consumeCqlToken(cursor) : expectCqlName(cursor, 'a role')
}

const parsePassword: Parser = cursor => expectCqlSymbol(cursor, '=') && expectCqlString(cursor)

const parseSwitch: Parser = cursor =>
  expectCqlSymbol(cursor, '=') &&
  markCqlSlot(cursor, 'boolean') &&
  (isCqlWord(peekCqlToken(cursor), 'true', 'false') ? consumeCqlToken(cursor) : failCqlSyntax(cursor, 'a boolean'))

const parseStrings = (cursor: CqlGrammarCursor, slot: CqlSlot): boolean =>
  expectCqlSymbol(cursor, '{') &&
  parseCqlCommaList(cursor, '}', () => markCqlSlot(cursor, slot) && expectCqlString(cursor))

const roleOptions: readonly Choice[] = [
  ['password', parsePassword],
  ['login', parseSwitch],
  ['superuser', parseSwitch],
  ['hashed password', parsePassword, 'hashed-password'],
  ['generated password', undefined, 'generated-password'],
  ['access to datacenters', cursor => parseStrings(cursor, 'datacenter'), 'role-datacenters'],
  ['access to all datacenters', undefined, 'role-datacenters'],
  ['access from cidrs', cursor => parseStrings(cursor, 'cidr-group'), 'role-cidrs'],
  ['access from all cidrs', undefined, 'role-cidrs'],
  ['options', parseCqlOptionsMap],
]

const userPasswords: readonly Choice[] = [
  ['password', expectCqlString],
  ['hashed password', expectCqlString, 'hashed-password'],
]

function parseRoleName(cursor: CqlGrammarCursor, verb: string): boolean {
  if (verb === 'create') return parseIfNotExists(cursor) && expectRole(cursor, 'new-name')
  return (verb === 'alter' ? parseAlterIfExists(cursor) : parseIfExists(cursor)) && expectRole(cursor)
}

export function parseRoleStatement(cursor: CqlGrammarCursor, verb: string): boolean {
  if (!parseRoleName(cursor, verb)) return false
  if (verb === 'drop' || !consumeCqlPhrase(cursor, 'with')) return true
  return parseCqlAndList(cursor, () => parseChoice(cursor, roleOptions) ?? false)
}

export function parseUserStatement(cursor: CqlGrammarCursor, verb: string): boolean {
  if (!parseRoleName(cursor, verb)) return false
  if (verb === 'drop') return true
  if (consumeCqlPhrase(cursor, 'with') && !parseChoice(cursor, userPasswords)) return false
  return parseChoice(cursor, [['nosuperuser'], ['superuser']]) ?? true
}

const permissions: readonly Choice[] = [
  ...['select', 'modify', 'create', 'alter', 'drop', 'authorize', 'describe', 'execute'].map(word => [word] as const),
  ['unmask', undefined, 'masked-column'],
  ['select_masked', undefined, 'masked-column'],
]

/** Returns undefined if no permission comes next. */
function parsePermissions(cursor: CqlGrammarCursor): boolean | undefined {
  if (consumeCqlPhrase(cursor, 'all')) {
    consumeCqlPhrase(cursor, 'permissions')
    return true
  }
  if (!parseChoice(cursor, permissions)) return undefined

  consumeCqlPhrase(cursor, 'permission')
  while (hasCqlConstruct('wider-grants', cursor.series) && consumeCqlSymbol(cursor, ',')) {
    if (!parseChoice(cursor, permissions)) return false
    consumeCqlPhrase(cursor, 'permission')
  }
  return true
}

const expectTable: Parser = cursor => expectCqlQualifiedName(cursor, 'table')

/** A phrase comes before those that are a prefix of it. */
const resources: readonly Choice[] = [
  ['keyspace', expectKeyspace],
  ['table', expectTable],
  ['all keyspaces'],
  ['all tables in keyspace', expectKeyspace, 'wider-grants'],
  ['role', expectRole],
  ['all roles'],
  ['function', parseSignature],
  ['all functions in keyspace', expectKeyspace],
  ['all functions'],
  ['mbean', expectCqlString],
  ['mbeans', expectCqlString],
  ['all mbeans'],
]

/** The word TABLE may be left out. */
const parseResource: Parser = cursor => parseChoice(cursor, resources) ?? expectTable(cursor)

/** Parses the rest of `GRANT … TO role` or `REVOKE … FROM role`, for permissions or for another role. */
export function parseGrant(cursor: CqlGrammarCursor, preposition: 'to' | 'from'): boolean {
  const hasPermissions = parsePermissions(cursor)
  const isValid =
    hasPermissions === undefined
      ? expectRole(cursor)
      : hasPermissions && expectCqlPhrase(cursor, 'on') && parseResource(cursor)
  return isValid && expectCqlPhrase(cursor, preposition) && expectRole(cursor)
}

export function parseList(cursor: CqlGrammarCursor): boolean {
  if (consumeCqlPhrase(cursor, 'users')) return true

  if (!consumeCqlPhrase(cursor, 'roles')) {
    if (!parsePermissions(cursor)) return false
    if (consumeCqlPhrase(cursor, 'on') && !parseResource(cursor)) return false
  }
  if (consumeCqlPhrase(cursor, 'of') && !expectRole(cursor)) return false
  consumeCqlPhrase(cursor, 'norecursive')
  return true
}
