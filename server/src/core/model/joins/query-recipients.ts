/** Settles which database gets a statement in code, where its own file leaves that undecided, from the other files. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { mentionsCqlSchema } from '../../syntax/cql/schema-candidates.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { type CodeStatement, findCodeStatements, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { isSqlClient, listCreatedTables, listMentionedTables } from '../../syntax/table-users.ts'

/** Modules are paths as an import writes them: without the extension, `/index` or `/__init__`. */
export interface DatabaseSigns {
  /** The source files that use a driver and no SQL library. */
  readonly driverModules: readonly string[]
  readonly sqlModules: readonly string[]
  /** The tables that SQL scripts create, or that code for an SQL database names. */
  readonly sqlTables: readonly string[]
  /** The constants and functions through which some file adds a clause to a query. */
  readonly extendingNames: readonly string[]
}

export const isSqlScript = ({ kind, file }: ParsedFile): boolean =>
  kind === 'unrecognised' &&
  /\.sql$/i.test(file.path) &&
  !(mentionsCqlSchema(file.path, file.text) && /keyspace/i.test(file.text))

/** The file is for an SQL database, and has no sign of Cassandra. */
export const isOnlyForSql = memoize(
  (file: SourceFile): boolean =>
    isSqlClient(file) &&
    !/cassandra|cql|datastax/i.test(file.path + file.text) &&
    !findDriverUse(file)?.statements.some(({ recipient }) => recipient.kind === 'cassandra' || recipient.modules),
)

const mayAddClause = memoize(
  (file: SourceFile) => /["'`}s] ?(?:and|where|allow) /i.test(file.text) && !isOnlyForSql(file),
)

const toModule = ({ path }: SourceFile): string => path.replace(/(?:\/index|\/__init__)?\.\w{1,3}$/, '')

export function collectDatabaseSigns(files: readonly ParsedFile[]): DatabaseSigns {
  const code = files.flatMap(({ kind, file }) => (kind === 'unrecognised' ? file : []))
  const sqlClients = code.filter(isSqlClient)
  return {
    driverModules: code.filter(file => findDriverUse(file)?.isOnlyForCassandra).map(toModule),
    extendingNames: unique(code.flatMap(file => (mayAddClause(file) && findCodeStatements(file).extendingNames) || [])),
    sqlModules: sqlClients.map(toModule),
    sqlTables: unique([
      ...files.filter(isSqlScript).flatMap(({ file }) => listCreatedTables(file)),
      ...sqlClients.filter(isOnlyForSql).flatMap(listMentionedTables),
    ]),
  }
}

export const hasSqlDatabase = ({ sqlModules, sqlTables }: DatabaseSigns): boolean =>
  sqlModules.length + sqlTables.length > 0

/** `importer` is the path of the file that imports `module`. */
function includesModule(paths: readonly string[], importer: string, module: string): boolean {
  if (module.startsWith('.')) return paths.includes(joinPath(dirName(importer), module))
  // Each service of a repository may have its own `db`, so a plain name must be beside the importer or above it.
  return paths.some(
    path =>
      `/${path}`.endsWith(`/${module}`) && (module.includes('/') || importer.startsWith(path.slice(0, -module.length))),
  )
}

/**
 * `cassandra`: its call, text or module shows it. `probable`: its file points to Cassandra. `unopposed`: nothing points
 * anywhere, so its table decides. `undecided`: there are signs of SQL.
 */
export type Recipient = 'cassandra' | 'probable' | 'unopposed' | 'undecided' | 'sql'

export function findStatementRecipient(
  { recipient: { kind, modules = [], isWeak }, span, isBesideDriver }: CodeStatement,
  tables: readonly string[],
  { driverModules, sqlModules, sqlTables }: DatabaseSigns,
): Recipient {
  const imports = (paths: readonly string[]) => modules.some(module => includesModule(paths, span.file.path, module))
  if (kind === 'sql') return kind
  if ((kind === 'cassandra' && !isWeak) || imports(driverModules)) return 'cassandra'
  if (kind === 'either' || imports(sqlModules) || tables.some(name => sqlTables.includes(name.toLowerCase())))
    return 'undecided'
  return isWeak && (isBesideDriver || driverModules.length > 0) ? 'probable' : 'unopposed'
}
