/** Joins each CQL script to the database that reads it, by the ranks of evidence in docs/internals.md. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { type Basis, certain, type ForeignEvidence, foreign, likely, undecided } from '../../source/basis.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import { getLanguageSigns } from '../../syntax/cql/detection.ts'
import { isNumberedSql } from '../../syntax/cql/schema-candidates.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import { getCqlSchemaPath, listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import type { VersionOverride } from '../node/draft-version.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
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
import { type BaseScripts, getScriptGroup, isSql, listClaimedScripts } from './stated-histories.ts'

/** What the user says about scripts outside the files. */
export interface StatedReaders {
  readonly getOverride: VersionOverride
  readonly baseScripts: BaseScripts | undefined
}

/** The files under one foretell.yaml, and what they declare. */
export interface ScriptSurroundings extends StatedReaders {
  readonly config: ProjectConfig
  readonly files: readonly ParsedFile[]
  readonly nodes: readonly Node[]
  readonly databases: readonly DeclaredDatabase[]
}

interface Context extends ScriptSurroundings {
  readonly scripts: readonly ParsedCql[]
  /** Lists the programs that commands send a script to. */
  readonly listRecipients: (script: ParsedCql) => readonly string[]
  readonly getMentionedImage: () => string | undefined
  /** The scripts that a stated Cassandra version would claim. */
  readonly claimable: ReadonlySet<ParsedCql>
  /** Lists the scripts that are run together with one, including itself. */
  readonly listGroup: (script: ParsedCql) => readonly ParsedCql[]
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
  const groups = groupBy(scripts, ({ file }) => getScriptGroup(file.path))
  const listGroup = ({ file }: ParsedCql) => groups.get(getScriptGroup(file.path))!
  const claimable = new Set(listClaimedScripts(scripts))
  const context = { ...surroundings, scripts, listRecipients, getMentionedImage, claimable, listGroup }

  const own = new Map(scripts.map(script => [script, judgeAlone(script, context)]))
  const creators = scripts.filter(script => listCreatedKeyspaces(script).length > 0)

  return new Map(
    scripts.flatMap(script => {
      const isDecided = creators.includes(script) || listRecipients(script).length > 0
      const relatives = (isDecided ? [] : findKeyspaceCreators(script, creators))
        .map(creator => own.get(creator)!)
        .filter(
          basis => !findStatedBasis(script, context) || (basis.kind === 'foreign' && basis.evidence === 'command'),
        )
      const basis = followKeyspaces(own.get(script)!, relatives, context)
      return basis.kind === 'certain' ? [] : [[script.file, basis] as const]
    }),
  )
}

const mentionsOtherReader = memoize(({ text }: SourceFile): boolean =>
  /scylla|cassandra-cli|cqlsh-expansion|ycqlsh|cassandra[\w.-]{1,40}\.amazonaws/i.test(text),
)

const hasOtherSyntax = ({ file }: ParsedCql): boolean => getLanguageSigns(file).otherDatabase !== undefined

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
  // The strongest evidence is a command that runs the script. The databases beside it and its syntax come next.
  const recipients = context.listRecipients(script)
  if (recipients.includes(cassandra)) return certain
  const shareWith = (program: string) => likely({ kind: 'shared-script', program })
  const giveTo = (program: string, evidence: ForeignEvidence) =>
    pointsToCassandra(script, context) ? shareWith(program) : foreign(program, evidence)
  if (recipients[0] !== undefined) return giveTo(recipients[0], 'command')

  const nearest = listNearestPrograms(getCqlSchemaPath(script), context.databases)
  const neighbor = nearest.includes(cassandra) ? undefined : nearest[0]
  const stated = findStatedBasis(script, context)
  if (stated && neighbor === undefined) return stated
  // The edit may move the scripts to the other database, or only add one.
  if (neighbor !== undefined && context.baseScripts?.has(getScriptGroup(script.file.path))) return shareWith(neighbor)

  const { nodes, listGroup } = context
  // One tool runs all scripts of a history. Beside Cassandra nodes, the odd one may be a mistake instead.
  const example = [script, ...(nodes.length === 0 ? listGroup(script) : [])].find(hasOtherSyntax)
  if (example) {
    const { program } = getLanguageSigns(example.file).otherDatabase!
    const isOddOne = isBesideNodes(script, context) && !listGroup(script).every(hasOtherSyntax)
    return isOddOne ? shareWith(program) : giveTo(program, 'syntax')
  }

  if (neighbor !== undefined) return giveTo(neighbor, 'neighbors')
  const mentioned = context.getMentionedImage()
  return findSqlBasis(script, context) ?? (mentioned === undefined ? certain : shareWith(mentioned))
}

/** Checks whether Cassandra is the only database that runs, and the scripts create no keyspace for another. */
const isBesideNodes = (script: ParsedCql, { nodes, databases, listGroup }: Context): boolean =>
  nodes.length > 0 &&
  databases.every(({ program }) => program === cassandra) &&
  !listGroup(script).some(({ file }) => getLanguageSigns(file).otherDatabase?.isKeyspace)

/** Returns the basis of a script that is SQL, or may be. */
function findSqlBasis(script: ParsedCql, context: Context): Basis | undefined {
  const isOnlyCql = ({ file }: ParsedCql) => getLanguageSigns(file).isOnlyCql
  if (isNumberedSql(script.file.path) && !isOnlyCql(script) && context.listGroup(script).some(isSql))
    return foreign('an SQL database', isSql(script) ? 'syntax' : 'neighbors')
  return isSql(script) && !listSiblings(script, context).some(isOnlyCql) ? undecided('dialect') : undefined
}

/** Returns the basis that a stated version or the base of a `diff` gives. No statement in the script overrules it. */
function findStatedBasis(script: ParsedCql, context: Context): Basis | undefined {
  const { path } = script.file
  const { config, nodes, claimable, baseScripts, getOverride } = context
  const isVersionStated =
    [config, ...config.clusters.values()].some(({ version }) => version) ||
    getOverride(path) !== undefined ||
    (isBesideNodes(script, context) && nodes.some(({ version }) => version.stated))
  if (isVersionStated && claimable.has(script)) return certain
  const base = baseScripts?.get(getScriptGroup(path))
  return base && (base.kind === 'likely' && base.assumption.kind === 'shared-script' ? base : certain)
}

const listSiblings = ({ file }: ParsedCql, { scripts }: Context): readonly ParsedCql[] =>
  scripts.filter(other => dirName(other.file.path) === dirName(file.path))

/**
 * Checks whether a script names a datacenter of the nodes, or is the only one that can give them a keyspace. It takes
 * both if Cassandra could not even create that keyspace.
 */
function pointsToCassandra(script: ParsedCql, { nodes, scripts, databases }: Context): boolean {
  const names = listSchemaDatacenters(script).filter(name => name !== 'datacenter1')
  const namesDatacenter = nodes.some(node => names.includes(getNodeDatacenter(node) ?? ''))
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
