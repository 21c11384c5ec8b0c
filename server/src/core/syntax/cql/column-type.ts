/** Parses the type of a column or field into a tree. */

import { classifyCqlWord } from '../../catalog/cql-keywords.ts'
import { latestSeries } from '../../catalog/versions/version-series.ts'
import { inputLimits } from '../../source/limits.ts'
import { type CqlCursor, consumeCqlSymbol } from './cursor.ts'

export interface CqlType {
  /** `other` is a vector, a Java class, or text that is no type. */
  readonly kind: 'native' | 'collection' | 'tuple' | 'user' | 'other'
  /** Such as `int`, `list` or the name of a user-defined type. */
  readonly name: string
  /** Everything inside `frozen<>` or a tuple is frozen. */
  readonly isFrozen: boolean
  readonly parameters: readonly CqlType[]
  /** Set for a vector. */
  readonly dimensions?: number
}

const otherType: CqlType = { kind: 'other', name: '', isFrozen: true, parameters: [] }
const collectionNames: ReadonlySet<string> = new Set(['list', 'set', 'map'])

export function parseCqlType(cursor: CqlCursor, isFrozen = false, depth = 0): CqlType {
  const token = cursor.tokens[cursor.index++]
  if (depth > inputLimits.cqlDepth.max || (token?.kind !== 'word' && token?.kind !== 'quoted-name')) return otherType

  const name = token.text
  // A name with a keyspace, such as `shop.address`, can only be a user-defined type.
  if (consumeCqlSymbol(cursor, '.'))
    return { kind: 'user', name: cursor.tokens[cursor.index++]?.text ?? '', isFrozen, parameters: [] }

  if (!consumeCqlSymbol(cursor, '<')) {
    const isNative = token.kind === 'word' && classifyCqlWord(name, latestSeries) === 'native-type'
    return { kind: isNative ? 'native' : 'user', name, isFrozen, parameters: [] }
  }

  // Only a list, set or map leaves its parameters unfrozen. `frozen<list<int>>` becomes a list with `isFrozen`.
  const isCollection = collectionNames.has(name)
  const parameters: CqlType[] = []
  do parameters.push(parseCqlType(cursor, isFrozen || !isCollection, depth + 1))
  while (consumeCqlSymbol(cursor, ','))
  if (!consumeCqlSymbol(cursor, '>')) return otherType

  if (isCollection) return { kind: 'collection', name, isFrozen, parameters }
  if (name === 'vector')
    return {
      ...otherType,
      name,
      parameters: parameters.slice(0, 1),
      // In `vector<float, 3>`, the dimensions are the token before the `>`.
      dimensions: Number(cursor.tokens[cursor.index - 2]!.text),
    }
  if (name === 'tuple') return { kind: 'tuple', name, isFrozen: true, parameters }
  return name === 'frozen' ? parameters[0]! : otherType
}

/** Checks for a collection or user-defined type that is not frozen, whose elements Cassandra stores separately. */
export function isMultiCell({ kind, isFrozen }: CqlType): boolean {
  return !isFrozen && (kind === 'collection' || kind === 'user')
}

export function isNativeType(type: CqlType | undefined, name: string): boolean {
  return type?.kind === 'native' && type.name === name
}

/** Lists a type and all types inside it, except for the elements of a vector. */
export function flattenCqlType(type: CqlType): readonly CqlType[] {
  return type.kind === 'other' ? [type] : [type, ...type.parameters.flatMap(flattenCqlType)]
}

export function formatCqlType(
  { kind, name, isFrozen, parameters, dimensions }: CqlType,
  isInsideFrozen = false,
): string {
  const parts = [
    ...parameters.map(parameter => formatCqlType(parameter, isFrozen)),
    ...(dimensions ? [dimensions] : []),
  ]
  const text = parts.length > 0 ? `${name}<${parts.join(', ')}>` : name || 'custom'
  return isFrozen && !isInsideFrozen && (kind === 'collection' || kind === 'user') ? `frozen<${text}>` : text
}
