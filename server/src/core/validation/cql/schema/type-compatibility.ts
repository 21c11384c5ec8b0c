/** Decides whether a dropped column can return with a type. Its old values may still be on disk. */

import { type CqlType, isMultiCell, isNativeType } from '../../../syntax/cql/column-type.ts'

/** For each native type, the others that can read its values. */
const readersByType: ReadonlyMap<string, readonly string[]> = new Map([
  ['ascii', ['text', 'varchar']],
  ['text', ['varchar']],
  ['varchar', ['text']],
  ['bigint', ['timestamp']],
  ['timestamp', ['bigint']],
  ['timeuuid', ['uuid']],
])

/** These are stored without a length, so not even a blob can read them. */
const fixedLengthTypes: ReadonlySet<string> = new Set(
  'bigint boolean double float int timestamp timeuuid uuid'.split(' '),
)

/**
 * Returns true if in doubt, as for the parts of a tuple. Cassandra remembers a user-defined type as a tuple, which no
 * user-defined type can replace.
 */
export function mayReplaceType(dropped: CqlType, added: CqlType): boolean {
  if (dropped.kind === 'other' || added.kind === 'other') return true

  // A blob can read any value that is stored in one cell with its length. That excludes types such as int, and
  // collections that are not frozen.
  if (isNativeType(added, 'blob'))
    return dropped.kind === 'native'
      ? !fixedLengthTypes.has(dropped.name)
      : dropped.kind === 'user' || !isMultiCell(dropped)

  switch (added.kind) {
    case 'native':
      return (
        dropped.kind === 'native' &&
        (dropped.name === added.name || !!readersByType.get(dropped.name)?.includes(added.name))
      )
    case 'tuple':
      return dropped.kind === 'tuple' || dropped.kind === 'user'
    case 'user':
      return false
    case 'collection':
      return (
        dropped.kind === 'collection' &&
        dropped.name === added.name &&
        dropped.isFrozen === added.isFrozen &&
        dropped.parameters.every((part, i) => mayReplaceType(part, added.parameters[i] ?? part))
      )
  }
}
