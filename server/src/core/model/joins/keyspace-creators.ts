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

const indexCreators = memoize((creators: readonly ParsedCql[]) =>
  creators.map(script => ({
    script,
    folder: dirName(getCqlSchemaPath(script)),
    names: listCreatedKeyspaces(script).map(({ text }) => text.toLowerCase()),
  })),
)

/**
 * The creators in the script's own folder count first. A script that names no keyspace belongs to those, or to the
 * keyspace that its folder is named after.
 */
export function findKeyspaceCreators(script: ParsedCql, creators: readonly ParsedCql[]): readonly ParsedCql[] {
  const folder = dirName(getCqlSchemaPath(script))
  const [all, words] = [indexCreators(creators), listKeyspaceWords(script)]
  const named = all.filter(({ names }) => names.some(name => words.has(name)))
  const near = (named.length > 0 ? named : all).filter(other => other.folder === folder)
  const folderName = baseName(folder).toLowerCase()
  const found = [near, named].find(({ length }) => length > 0) ?? all.filter(({ names }) => names.includes(folderName))
  return found.map(creator => creator.script)
}
