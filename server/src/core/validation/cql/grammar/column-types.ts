/** The grammar of types: CQL's own, collections, tuples, user types and Java classes in quotes. */
import { grammarHas } from '../../../catalog/cql-grammar-changes.ts'
import { marshalTypes } from '../../../catalog/cql-marshal-types.ts'
import { cqlWordClass, reservedTypeNames } from '../../../catalog/cql-words.ts'
import { isSymbol, peek } from '../../../syntax/cql/cursor.ts'
import { consumed, expectName, expectSymbol, fail, type GrammarCursor, nested, refuse } from './expectations.ts'

const collections: Readonly<Record<string, number>> = { map: 2, list: 1, set: 1 }

/** A column's type. */
export function comparatorType(cursor: GrammarCursor): boolean {
  return typeOf(cursor) !== undefined
}

type TypeShape = 'plain' | 'freezable'

export function nativeType(cursor: GrammarCursor): boolean {
  const token = peek(cursor)
  if (token?.kind === 'word' && cqlWordClass(token.text, cursor.line) === 'native-type') return consumed(cursor)
  return fail(cursor, 'a type of CQL')
}

function typeOf(cursor: GrammarCursor): TypeShape | undefined {
  return nested<TypeShape | undefined>(cursor, () => typeHere(cursor), undefined)
}

function typeHere(cursor: GrammarCursor): TypeShape | undefined {
  const token = peek(cursor)
  if (token?.kind === 'string') {
    if (!isMarshalType(token.text)) return refuse(cursor, 'a type of CQL; a type in quotes is the name of a Java class')
    cursor.at++
    return 'plain'
  }
  if (token?.kind === 'quoted-name') return userType(cursor)
  if (token?.kind !== 'word') return refuse(cursor, 'a type')
  const opens = isSymbol(peek(cursor, 1), '<')
  if (opens && Object.hasOwn(collections, token.text))
    return parameters(cursor, collections[token.text]!, collections[token.text]!)
  if (opens && token.text === 'tuple') return parameters(cursor, 1, 1000)
  if (opens && token.text === 'frozen') return frozen(cursor)
  if (opens && token.text === 'vector' && grammarHas('vector-type', cursor.line)) return vector(cursor)
  if (cqlWordClass(token.text, cursor.line) === 'native-type' && !isSymbol(peek(cursor, 1), '.')) {
    cursor.at++
    return 'plain'
  }
  return userType(cursor)
}

function parameters(cursor: GrammarCursor, least: number, most: number): TypeShape | undefined {
  cursor.at += 2
  for (let count = 1; ; count++) {
    if (typeOf(cursor) === undefined) return undefined
    if (count < most && (count < least || isSymbol(peek(cursor), ','))) {
      if (!expectSymbol(cursor, ',')) return undefined
    } else return expectSymbol(cursor, '>') ? 'freezable' : undefined
  }
}

function frozen(cursor: GrammarCursor): TypeShape | undefined {
  cursor.at += 2
  const inner = peek(cursor)
  const shape = typeOf(cursor)
  if (shape === undefined || !expectSymbol(cursor, '>')) return undefined
  return shape === 'freezable' ? shape : refuse(cursor, 'a collection, a tuple or a user type in `frozen<>`', inner)
}

function vector(cursor: GrammarCursor): TypeShape | undefined {
  cursor.at += 2
  if (typeOf(cursor) === undefined || !expectSymbol(cursor, ',')) return undefined
  const size = peek(cursor)
  if (size?.kind !== 'integer' || Math.abs(Number(size.text)) > 2_147_483_647)
    return refuse(cursor, 'the number of dimensions')
  cursor.at++
  return expectSymbol(cursor, '>') ? 'freezable' : undefined
}

/** `type` or `keyspace.type`; keywords that are types of CQL, and a few names, are none. */
function userType(cursor: GrammarCursor): TypeShape | undefined {
  if (isSymbol(peek(cursor, 1), '.')) {
    if (!expectName(cursor, 'a keyspace')) return undefined
    cursor.at++
  }
  const token = peek(cursor)
  if (token?.kind === 'quoted-name') {
    cursor.at++
    return 'freezable'
  }
  if (token?.kind !== 'word') return refuse(cursor, 'a type')
  const wordClass = cqlWordClass(token.text, cursor.line)
  if (wordClass !== 'identifier' && wordClass !== 'unreserved') return refuse(cursor, 'a type')
  if (wordClass === 'identifier' && reservedTypeNames.has(cursor.text.slice(token.start, token.end)))
    return refuse(cursor, 'another type; this name is reserved')
  cursor.at++
  return 'freezable'
}

const cassandraPackage = 'org.apache.cassandra.'
const marshalPackage = `${cassandraPackage}db.marshal.`

/**
 * Whether a text names a class of Cassandra's types, and only such as parameters; classes of other packages count, as
 * they may be installed. An empty text stands for bytes.
 */
function isMarshalType(text: string): boolean {
  const className = /^\s*([-+\w.&]*)/.exec(text)![1]!
  if (className === '') return true
  const isNamed = className.includes('.') || marshalTypes.has(className)
  const own = (text.match(/[-+\w.&]+/g) ?? []).filter(name => name.startsWith(cassandraPackage))
  return isNamed && own.every(name => marshalTypes.has(withoutMarshalPackage(name)))
}

const withoutMarshalPackage = (name: string): string =>
  name.startsWith(marshalPackage) ? name.slice(marshalPackage.length) : name
