/** Joins each CQL script to the database that reads it. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { type Basis, certain, foreign, likely, open } from '../../source/basis.ts'
import { knownValue } from '../../source/fact.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import { getLanguageSigns } from '../../syntax/cql/detection.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import { getCqlSchemaPath, listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'
import type { Node } from '../node/node.ts'
import {
  cassandra,
  type DeclaredDatabase,
  findMentionedImage,
  listAddressedPrograms,
  listNearestPrograms,
} from './databases.ts'
import { findKeyspaceCreators } from './keyspace-creators.ts'
import { listCommands } from './script-commands.ts'
import { listNamedScripts, listPossibleUsers } from './script-use.ts'

/** The files under one foretell.yaml, and what they declare. */
export interface ScriptSurroundings {
  readonly files: readonly ParsedFile[]
  readonly nodes: readonly Node[]
  readonly databases: readonly DeclaredDatabase[]
}

interface Context extends ScriptSurroundings {
  readonly scripts: readonly ParsedCql[]
  /** Lists the programs that commands send a script to. */
  readonly listRecipients: (script: ParsedCql) => readonly string[]
  readonly getMentionedImage: () => string | undefined
}

/** Returns the basis of each script that is not certain to be Cassandra's. */
export function joinScriptsToReaders(
  scripts: readonly ParsedCql[],
  surroundings: ScriptSurroundings,
): ReadonlyMap<SourceFile, Basis> {
  if (scripts.length === 0) return new Map()
  const users = listPossibleUsers(surroundings.files)
  const getMentionedImage = lazy(() =>
    surroundings.databases.length > 0 ? undefined : findMentionedImage(surroundings.files.map(({ file }) => file)),
  )
  const isUnusual =
    surroundings.databases.some(({ program }) => program !== cassandra) ||
    scripts.some(script => hasOtherSyntax(script) || isSql(script)) ||
    users.some(mentionsOtherReader)
  if (!isUnusual && getMentionedImage() === undefined) return new Map()
  const listRecipients = indexRecipients(scripts, users, surroundings.databases)
  const context = { ...surroundings, scripts, listRecipients, getMentionedImage }
  const own = new Map(scripts.map(script => [script, judgeAlone(script, context)]))
  const creators = scripts.filter(script => listCreatedKeyspaces(script).length > 0)
  return new Map(
    scripts.flatMap(script => {
      const isDecided = creators.includes(script) || listRecipients(script).length > 0
      const relatives = isDecided ? [] : findKeyspaceCreators(script, creators).map(creator => own.get(creator)!)
      const basis = followKeyspaces(own.get(script)!, relatives, context)
      return basis.kind === 'certain' ? [] : [[script.file, basis] as const]
    }),
  )
}

const mentionsOtherReader = memoize(({ text }: SourceFile): boolean =>
  /scylla|cassandra-cli|cqlsh-expansion|ycqlsh|cassandra[\w.-]{1,40}\.amazonaws/i.test(text),
)

const hasOtherSyntax = ({ file }: ParsedCql): boolean => getLanguageSigns(file).otherDatabase !== undefined

function isSql({ file }: ParsedCql): boolean {
  const { isOnlyCql, sqlSigns } = getLanguageSigns(file)
  return !isOnlyCql && sqlSigns > 1
}

/** A script is in a command by its name, or by its text. */
function indexRecipients(
  scripts: readonly ParsedCql[],
  users: readonly SourceFile[],
  databases: readonly DeclaredDatabase[],
): Context['listRecipients'] {
  const paths = scripts.flatMap(({ file }) => (isRendered(file) ? [] : file.path))
  const byPath = new Map<string, string[]>()
  for (const command of users.filter(file => listNamedScripts(file, paths).length > 0).flatMap(listCommands))
    for (const path of listNamedScripts(command, paths))
      for (const program of listAddressedPrograms(command, databases)) addToGroup(byPath, path, program)
  return memoize(({ file }: ParsedCql) => {
    if (!isRendered(file) || file.embedding) return byPath.get(file.path) ?? []
    const origin = resolveOrigin(file.declaration)
    const command = listCommands(origin.file).findLast(({ start }) => start <= origin.start)
    return command ? listAddressedPrograms(command, databases) : []
  })
}

function judgeAlone(script: ParsedCql, context: Context): Basis {
  if (context.listRecipients(script).includes(cassandra)) return certain
  const basis = findOtherReader(script, context)
  if (basis?.kind === 'foreign')
    return pointsToCassandra(script, context) ? likely({ kind: 'shared-script', program: basis.program }) : basis
  if (isSql(script) && !listSiblings(script, context).some(({ file }) => getLanguageSigns(file).isOnlyCql))
    return open('dialect')
  const program = context.getMentionedImage()
  return program === undefined ? certain : likely({ kind: 'shared-script', program })
}

const listSiblings = ({ file }: ParsedCql, { scripts }: Context): readonly ParsedCql[] =>
  scripts.filter(other => dirName(other.file.path) === dirName(file.path))

function findOtherReader(script: ParsedCql, context: Context): Basis | undefined {
  const [recipient] = context.listRecipients(script)
  if (recipient !== undefined) return foreign(recipient, 'command')
  // One tool runs all numbered scripts of a folder. Beside Cassandra nodes, the odd one may be a mistake instead.
  const isInHistory = ({ file }: ParsedCql) => isNumberedScript(file.path) && context.nodes.length === 0
  const history = isInHistory(script) ? listSiblings(script, context).filter(isInHistory) : []
  const example = [script, ...history].find(hasOtherSyntax)
  if (example) return foreign(getLanguageSigns(example.file).otherDatabase!.program, 'syntax')
  const nearest = listNearestPrograms(getCqlSchemaPath(script), context.databases)
  return nearest.length > 0 && !nearest.includes(cassandra) ? foreign(nearest[0]!, 'neighbors') : undefined
}

/**
 * Checks whether a script names a datacenter of the nodes, or is the only one that can give them a keyspace. It takes
 * both if Cassandra could not even create that keyspace.
 */
function pointsToCassandra(script: ParsedCql, { nodes, scripts, databases }: Context): boolean {
  const names = listSchemaDatacenters(script).filter(name => name !== 'datacenter1')
  const namesDatacenter = nodes.some(({ location }) => names.includes(knownValue(location.datacenter) ?? ''))
  const creators = scripts.filter(other => listCreatedKeyspaces(other).length > 0)
  const isOnlySchema =
    nodes.length > 0 &&
    creators.includes(script) &&
    creators.every(hasOtherSyntax) &&
    databases.every(({ program }) => program === cassandra)
  return getLanguageSigns(script.file).otherDatabase?.isKeyspace
    ? namesDatacenter && isOnlySchema
    : namesDatacenter || isOnlySchema
}

/** A script goes where its keyspaces are. */
function followKeyspaces(own: Basis, creators: readonly Basis[], { nodes }: Context): Basis {
  const [first] = creators
  if (!first) return own
  if (first.kind === 'foreign' && creators.every(({ kind }) => kind === 'foreign'))
    return own.kind === 'foreign' ? own : foreign(first.program, 'neighbors')
  const isOnCassandra = nodes.length > 0 && creators.every(({ kind }) => kind !== 'foreign')
  return own.kind === 'foreign' && isOnCassandra ? likely({ kind: 'shared-script', program: own.program }) : own
}
