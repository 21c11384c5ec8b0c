/** Grammar of CQL types: native types, collections, tuples, user-defined types and quoted Java class names. */
import { hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import { classifyCqlWord, reservedTypeNames } from '../../../catalog/cql-keywords.ts'
import { marshalTypes } from '../../../catalog/cql-marshal-types.ts'
import { isCqlSymbol, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import {
  type CqlGrammarCursor,
  consumeCqlToken,
  expectCqlName,
  expectCqlSymbol,
  failCqlSyntax,
  failCqlSyntaxWithoutResult,
  markCqlSlot,
  parseNestedCql,
} from './parser-primitives.ts'

const collectionArity: Readonly<Record<string, number>> = { map: 2, list: 1, set: 1 }

/** Parses the type of a column. */
export function parseColumnType(cursor: CqlGrammarCursor): boolean {
  return parseType(cursor) !== undefined
}

type TypeCategory = 'plain' | 'freezable'

export function parseCqlNativeType(cursor: CqlGrammarCursor): boolean {
  const token = peekCqlToken(cursor)
  if (token?.kind === 'word' && classifyCqlWord(token.text, cursor.series) === 'native-type')
    return consumeCqlToken(cursor)
  return failCqlSyntax(cursor, 'a CQL type')
}

function parseType(cursor: CqlGrammarCursor): TypeCategory | undefined {
  return parseNestedCql<TypeCategory | undefined>(cursor, () => parseTypeBody(cursor), undefined)
}

function parseTypeBody(cursor: CqlGrammarCursor): TypeCategory | undefined {
  markCqlSlot(cursor, 'type')
  const token = peekCqlToken(cursor)

  if (token?.kind === 'string') {
    if (!isMarshalType(token.text))
      return failCqlSyntaxWithoutResult(cursor, {
        expected: 'a CQL type',
        note: 'a type in quotes must be the name of a Java class',
      })
    cursor.index++
    return 'plain'
  }

  if (token?.kind === 'quoted-name') return parseUserType(cursor)
  if (token?.kind !== 'word') return failCqlSyntaxWithoutResult(cursor, { expected: 'a type', wanted: 'type' })

  // `list`, `tuple` and the like are keywords only before `<`. Otherwise they are read as names.
  const hasParameters = isCqlSymbol(peekCqlToken(cursor, 1), '<')
  if (hasParameters && Object.hasOwn(collectionArity, token.text))
    return parseTypeParameters(cursor, collectionArity[token.text]!, collectionArity[token.text]!)
  if (hasParameters && token.text === 'tuple') return parseTypeParameters(cursor, 1, 1000)
  if (hasParameters && token.text === 'frozen') return parseFrozen(cursor)
  if (hasParameters && token.text === 'vector' && hasCqlConstruct('vector-type', cursor.series))
    return parseVector(cursor)

  // In `date.range`, the name of a native type is the keyspace of a user-defined type.
  if (classifyCqlWord(token.text, cursor.series) === 'native-type' && !isCqlSymbol(peekCqlToken(cursor, 1), '.')) {
    cursor.index++
    return 'plain'
  }
  return parseUserType(cursor)
}

function parseTypeParameters(cursor: CqlGrammarCursor, min: number, max: number): TypeCategory | undefined {
  cursor.index += 2
  for (let count = 1; ; count++) {
    if (parseType(cursor) === undefined) return undefined
    if (count < max && (count < min || isCqlSymbol(peekCqlToken(cursor), ','))) {
      if (!expectCqlSymbol(cursor, ',')) return undefined
    } else return expectCqlSymbol(cursor, '>') ? 'freezable' : undefined
  }
}

function parseFrozen(cursor: CqlGrammarCursor): TypeCategory | undefined {
  cursor.index += 2
  const innerToken = peekCqlToken(cursor)
  const category = parseType(cursor)
  if (category === undefined || !expectCqlSymbol(cursor, '>')) return undefined
  return category === 'freezable'
    ? category
    : failCqlSyntaxWithoutResult(cursor, 'a collection, a tuple or a user-defined type inside `frozen<>`', innerToken)
}

function parseVector(cursor: CqlGrammarCursor): TypeCategory | undefined {
  cursor.index += 2
  if (parseType(cursor) === undefined || !expectCqlSymbol(cursor, ',')) return undefined
  const size = peekCqlToken(cursor)
  if (size?.kind !== 'integer' || Math.abs(Number(size.text)) > 2_147_483_647)
    return failCqlSyntaxWithoutResult(cursor, 'the number of dimensions')
  cursor.index++
  return expectCqlSymbol(cursor, '>') ? 'freezable' : undefined
}

/**
 * Parses `type` or `keyspace.type`. The keywords of native types and a few reserved names cannot name a user-defined
 * type.
 */
function parseUserType(cursor: CqlGrammarCursor): TypeCategory | undefined {
  if (isCqlSymbol(peekCqlToken(cursor, 1), '.')) {
    if (!expectCqlName(cursor, 'a keyspace')) return undefined
    cursor.index++
  }
  const token = peekCqlToken(cursor)
  if (token?.kind === 'quoted-name') {
    cursor.index++
    return 'freezable'
  }
  if (token?.kind !== 'word') return failCqlSyntaxWithoutResult(cursor, 'a type')
  const wordClass = classifyCqlWord(token.text, cursor.series)
  if (wordClass !== 'identifier' && wordClass !== 'unreserved') return failCqlSyntaxWithoutResult(cursor, 'a type')
  if (wordClass === 'identifier' && reservedTypeNames.has(cursor.text.slice(token.start, token.end)))
    return failCqlSyntaxWithoutResult(cursor, 'another type, because this name is reserved')
  cursor.index++
  return 'freezable'
}

const cassandraPackage = 'org.apache.cassandra.'
const marshalPackage = `${cassandraPackage}db.marshal.`

/**
 * Checks whether a string names one of Cassandra's type classes, with only such classes as parameters. Classes from
 * other packages are accepted because they may be installed. An empty string means the bytes type.
 */
function isMarshalType(text: string): boolean {
  const className = /^\s*([-+\w.&]*)/.exec(text)![1]!
  if (className === '') return true
  const isResolvable = className.includes('.') || marshalTypes.has(className)
  const cassandraClasses = (text.match(/[-+\w.&]+/g) ?? []).filter(name => name.startsWith(cassandraPackage))
  return isResolvable && cassandraClasses.every(name => marshalTypes.has(stripMarshalPackage(name)))
}

const stripMarshalPackage = (name: string): string =>
  name.startsWith(marshalPackage) ? name.slice(marshalPackage.length) : name
