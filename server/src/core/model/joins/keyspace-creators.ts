/** Finds the scripts that create the keyspaces that another script uses. */

import { memoize } from '../../cache/memoize.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { getCqlSchemaPath, listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'

/** Lists the words that may be keyspaces, in lower case: qualifiers, and the names after USE and KEYSPACE. */
const listKeyspaceWords = memoize(({ file }: ParsedCql): ReadonlySet<string | undefined> => {
  const matches = file.text.toLowerCase().matchAll(/\b(?:use|keyspace)\s{1,9}"?(\w+)|\b(\w+)"?\."?[a-z]/g)
  return new Set(Array.from(matches, ([, selected, qualifier]) => selected ?? qualifier))
})

/**
 * The creators in the script's own folder count first. A script that names no keyspace belongs to those, or to the
 * keyspace that its folder is named after.
 */
export function findKeyspaceCreators(script: ParsedCql, creators: readonly ParsedCql[]): readonly ParsedCql[] {
  const folder = dirName(getCqlSchemaPath(script))
  const creating = (isWanted: (name: string) => boolean) =>
    creators.filter(other => listCreatedKeyspaces(other).some(({ text }) => isWanted(text.toLowerCase())))
  const named = creating(name => listKeyspaceWords(script).has(name))
  const near = (named.length > 0 ? named : creators).filter(other => dirName(getCqlSchemaPath(other)) === folder)
  if (near.length > 0) return near
  return named.length > 0 ? named : creating(name => name === baseName(folder).toLowerCase())
}
