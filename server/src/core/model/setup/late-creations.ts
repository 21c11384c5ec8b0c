/** Finds the program that creates its keyspace through a session which needs that keyspace in order to connect. */

import type { SourceFile } from '../../source/source-file.ts'
import { removeCommentLines } from '../../syntax/comments/comment-lines.ts'
import { isConditional } from '../../syntax/source-code/conditions.ts'
import type { DriverTraits } from '../../syntax/source-code/driver-table.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import type { Client } from '../client/client.ts'

/** The calls that open a session, or that may reach the cluster without one. */
const openerPatterns: { readonly [F in DriverTraits['family']]: RegExp } = {
  python: /\.connect\(|connection\.setup\(|cqlsh/g,
  node: /\bClient\(|cqlsh/g,
  go: /(?:Create|New)Session\(|cqlsh/g,
  java: /\.connect(?:Async)?\(|CqlSession\.builder\(|\.newSession\(|KeyspaceSpecification|cqlsh/g,
}

/** Checks that the keyspace is always set before the session connects, unlike with Python's `set_keyspace`. */
function connectsToKeyspace(file: SourceFile, family: DriverTraits['family']): boolean {
  const values = findDriverUse(file)?.values ?? []
  const [keyspace, second] = values.filter(
    ({ setting, span }) =>
      setting === 'keyspace' &&
      !/(?:const|let|var) \w{1,30} = $/.test(file.text.slice(Math.max(0, span.start - 40), span.start)),
  )
  if (!keyspace || second) return false
  const { start } = keyspace.span
  const opener = file.text.search(openerPatterns[family])
  if (family === 'go') return start < opener && !isConditional(file.text, start, opener)
  const isInSession = values.some(
    ({ setting, span }) => setting === 'session' && span.start < start && start < span.end,
  )
  return isInSession || /^\.connect\((?:keyspace=)?$/.test(file.text.slice(opener, start))
}

/** Lists the files that can reach Cassandra only through this client's session, if that opens a keyspace. */
export function listFilesBehindSession(
  { codeFile, driver }: Client,
  files: readonly SourceFile[],
): readonly SourceFile[] {
  if (!codeFile || !driver || !connectsToKeyspace(codeFile, driver.family)) return []
  const program = files.filter(
    ({ path }) => detectProgrammingLanguage(path) === detectProgrammingLanguage(codeFile.path),
  )
  const openers = program
    .filter(file => findDriverUse(file)?.isIndirect !== true || /keyspace/i.test(file.text))
    .flatMap(({ text }) => removeCommentLines(text).match(openerPatterns[driver.family]) ?? [])
  return openers.length === 1 ? program : []
}
