/** Decides which database gets a query in source code. Its call decides first, then its text, then its file. */
import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { hasCqlOnlyClause } from '../cql/query-tokens.ts'
import { type Code, getText, joinTokens } from './call-arguments.ts'
import { findAssignment, listUses, readLineBefore } from './constants.ts'
import { listImportedNames } from './imported-names.ts'
import type { ProgrammingLanguage } from './languages.ts'
import { type ReceivingCall, senderPattern } from './receiving-calls.ts'
import { isNamedAfterCassandra } from './request-mentions.ts'

export interface QueryRecipient {
  /** `either`: there are signs of SQL, but they do not settle it. `unstated`: the file has no sign that applies. */
  readonly kind: 'cassandra' | 'sql' | 'either' | 'unstated'
  /** The modules that its function or session is imported from. One that uses a driver settles an open case. */
  readonly modules?: readonly string[]
  /** Only an import of its file or the name `session` points to Cassandra. */
  readonly isWeak?: true
}

export const mayBeSql = ({ kind }: QueryRecipient): boolean => kind === 'sql' || kind === 'either'

interface CodeFile extends Code {
  readonly file: SourceFile
  readonly language: ProgrammingLanguage
}

const importLinePattern = /^\s{0,99}(?:import |from |using |\} from |(?:\w{1,30} )?"[\w./-]{1,99}"\s?$)|require\(/
const cassandraNamePattern = /cassandra|cql/i
/** Libraries whose queries look like CQL. A Cassandra client may well use `java.sql.Timestamp`. */
const sqlLibraryPatterns: readonly RegExp[] = [
  /sqlalchemy|sqlmodel|psycopg|asyncpg|peewee|django\.db|pyspark|pyflink|apache\.spark|flink\.table/i,
  /mysql|mariadb|sqlite|libsql|duckdb|clickhouse|postgres|snowflake|bigquery|influx|couchbase|cosmos/i,
  /[jo]dbc|r2dbc|javax?\.sql(?!\.(?:Time|Date))|(?:javax|jakarta)\.persistence|hibernate|ibatis|database\/sql/i,
  /\b(?:pgx?|sqlx|[gx]orm|knex|sequelize|typeorm|prisma|drizzle|mssql|oracledb|trino|jpa|jooq|jdbi|slick|doobie|anorm)\b/i,
  /Dapper|Npgsql|SqlClient|EntityFramework|System\.Data/,
]
/** SQLAlchemy and xorm have sessions too, and their calls show it where the import is in another file. */
const otherSessionPattern =
  /sqlalchemy|sqlmodel|xorm\.io|ession\.(?:commit|rollback|flush|add|query|scalars?)\(|\.(?:fetch(?:all|one)|scalars?)\(/
/** `$1`, and words that CQL lacks. A query with them may have reached a library that is not in the list. */
const sqlTextPattern = /[=(,] ?\$1\b|\b(?:join|returning|on conflict|on duplicate)\b/i

/** The first row that matches the name of a call, or the function that created its receiver, applies. */
const recipientsByName: readonly (readonly ['cassandra' | 'sql', RegExp])[] = [
  ['sql', /(?:^|\.)(?:sql|text|read_sql\w{0,9}|create(?:Native|SQL)?Query|executemany|QueryRow\w{0,9})$/],
  ['cassandra', /cassandra|cql|(?:^|[._])cass(?![a-z])|SimpleStatement|cluster\.connect$/i],
  ['sql', /(?<!no)sql|jdbc|psycopg|postgres|clickhouse|duckdb|knex|sequelize|prisma|entityManager|sessionmaker/i],
  ['sql', /(?:^|[._])(?:cur|cursor|spark|pg(?:[A-Z_]\w{0,30})?)(?:\.|$)|[cC]onn(?:ection)?\.prepareStatement$/],
  ['cassandra', /session\.(?:prepare(?:_?async)?|execute_async)$|\.eachRow$/i],
]

const sessionCallPattern = /session\w{0,9}\.(?:execute(?:Async|Reactive)?|query)$/i
/** In gocql, `Query` returns one value with these methods. In database/sql, it returns rows and an error. */
const gocqlMethodPattern = /^\.(?:Iter|Exec|(?:Map)?Scan|WithContext|(?:Serial)?Consistency|Bind|PageS)/

const findByName = (name: string) => recipientsByName.find(([, pattern]) => pattern.test(name))?.[0]

/** Returns `psycopg2.connect` for `db.execute(…)` if `db = psycopg2.connect(…)` is the last assignment before it. */
function findCreator(code: Code, { first, open }: ReceivingCall): string {
  const receiver = open - 3
  const value = (receiver < first ? [] : listUses(code, receiver))
    .flatMap(use => findAssignment(code, use) ?? [])
    .findLast(({ end }) => end <= first)
  const words = value ? joinTokens(code, value, ' ').split(' (', 1)[0]! : ''
  return words.replace(/^(?:await|new) /, '').replaceAll(' ', '')
}

function findByCall(code: CodeFile, call: ReceivingCall, text: string): 'cassandra' | 'sql' | undefined {
  const created = findByName(findCreator(code, call))
  // A session may have any name, even `cursor`.
  const named = (senderPattern.test(call.name) ? created : undefined) ?? findByName(call.name) ?? created
  if (named) return named
  const close = code.closing.get(call.open) ?? call.open
  if (code.language === 'go' && call.name.endsWith('.Query')) {
    if (gocqlMethodPattern.test(getText(code, close + 1) + getText(code, close + 2))) return 'cassandra'
    if (getText(code, close + 1) !== '.' && /, \w{1,30} (?:: )?=$/.test(readLineBefore(code, call.first))) return 'sql'
  }
  const isPrepared = joinTokens(code, { first: Math.max(call.open, close - 20), end: close }).includes('prepare:true')
  // SQLAlchemy's sessions take `:name`, and the Python driver takes `%s`.
  const isFormatted = joinTokens(code, { first: call.open, end: close }).includes('"%')
  const hasDriverMarker = sessionCallPattern.test(call.name) && /[=(,] ?%[s(]/.test(text) && !isFormatted
  return isPrepared || hasDriverMarker ? 'cassandra' : undefined
}

/** Lists the modules that the receiver of a call comes from. A session may come from any import with that word. */
function listModules(code: CodeFile, call: ReceivingCall, isOnSession: boolean): readonly string[] {
  const imported = listImportedNames(code, code.language)
  const roots = [call.name, findCreator(code, call)].map(name => name.split('.', 1)[0]!)
  const own = roots.flatMap(root => imported.get(root) ?? [])
  if (own.length > 0 || !isOnSession) return own
  return [...imported].flatMap(([name, modules]) => (/(?<!spark|client)session/i.test(name) ? modules : []))
}

const listImportLines = memoize(({ source }: Pick<Code, 'source'>) =>
  source.split('\n').filter(line => importLinePattern.test(line)),
)

export const importsSqlLibrary = (code: Pick<Code, 'source'>): boolean =>
  listImportLines(code).some(line => sqlLibraryPatterns.some(pattern => pattern.test(line)))

/** A file such as `mysql/orders.go` or `JdbcOrders.java`, unless it is also named after Cassandra. */
const isNamedAfterSql = (path: string): boolean =>
  /(?<!no)sql|postgres|jdbc|mariadb/i.test(path.split('/').slice(-2).join('/')) && !isNamedAfterCassandra(path)

const readFileSigns = memoize((code: CodeFile) => ({
  namesCassandra:
    isNamedAfterCassandra(code.file.path) || listImportLines(code).some(line => cassandraNamePattern.test(line)),
  hasSql: importsSqlLibrary(code) || isNamedAfterSql(code.file.path),
  hasOtherSession: otherSessionPattern.test(code.source),
}))

interface SourceQuery {
  /** The word before its opening quote, which is a call too: sql`…` or cql"…". */
  readonly tag: string
  readonly text: string
  readonly calls: readonly ReceivingCall[]
}

/** Decides by the signs in the file, for a query whose call and text do not show its database. */
function findByFile(code: CodeFile, { text, calls }: SourceQuery, importsDriver: boolean): QueryRecipient {
  const { namesCassandra, hasSql, hasOtherSession } = readFileSigns(code)
  const isOnSession = calls.some(({ name }) => sessionCallPattern.test(name))
  if (isOnSession && importsDriver && !hasOtherSession) return { kind: 'cassandra' }
  if (importsDriver && !hasSql && calls.some(({ name }) => name === '@Query')) return { kind: 'cassandra' }

  // The called object may be imported, as in `from db import session`. Unless the name of the module settles it, the
  // modules are returned, so that the caller can check whether one of them uses a driver.
  const modules = calls.flatMap(call => listModules(code, call, isOnSession))
  if (modules.some(module => cassandraNamePattern.test(module))) return { kind: 'cassandra' }
  // `id = :id` is how SQLAlchemy's sessions mark a value. The Python driver takes `%s`.
  const hasSqlMarker = code.language === 'python' && isOnSession && /= ?:\w/.test(text)
  const isDoubted = hasOtherSession || hasSqlMarker || sqlTextPattern.test(text)
  if (modules.length > 0) return { kind: hasSql || isDoubted ? 'either' : 'unstated', modules }

  // Only weak signs are left: a receiver named `session`, and the imports and the name of the file.
  const cassandra: QueryRecipient = {
    kind: 'cassandra',
    ...(!isNamedAfterCassandra(code.file.path) && { isWeak: true }),
  }
  if (isOnSession && !isDoubted) return cassandra
  const hasCassandra = importsDriver || namesCassandra
  if (hasSql && !hasCassandra) return { kind: 'sql' }
  if (hasSql || isDoubted) return { kind: 'either' }
  return hasCassandra ? cassandra : { kind: 'unstated' }
}

export function findRecipient(code: CodeFile, query: SourceQuery, importsDriver: boolean): QueryRecipient {
  const { tag, text, calls } = query
  const shown = [findByName(tag), ...calls.map(call => findByCall(code, call, text))]
  const kind = (['cassandra', 'sql'] as const).find(candidate => shown.includes(candidate))
  return kind || hasCqlOnlyClause(text) ? { kind: kind ?? 'cassandra' } : findByFile(code, query, importsDriver)
}
