/** The statements that a client's code loads from other files. They count as if they stood in that code. */

import { memoize } from '../../cache/memoize.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { isSpringConfigName } from '../../syntax/client-config.ts'
import { listQueryRanges, mayHaveQueries } from '../../syntax/cql/query-ranges.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findStatementForm } from '../../syntax/source-code/code-statements.ts'
import type { CodeStatement, DriverUse } from '../../syntax/source-code/driver-use.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import type { NamedFile } from '../../syntax/source-code/query-files.ts'
import { findDemandingStatements } from '../../syntax/source-code/query-files.ts'
import { isForTests, type PurposeLookup } from '../joins/file-purpose.ts'
import { countCommonFolders } from '../node/node-layout.ts'
import { skipTransactions } from './skip-client.ts'

interface LoadedStatements {
  readonly statements: readonly CodeStatement[]
  readonly skipped: readonly SkippedInput[]
}

export interface QueryFiles {
  /** The files with statements that code may load. */
  readonly holders: readonly ParsedFile[]
  /** The names of all CQL files that code names, with or without queries. */
  readonly cqlNames: readonly string[]
}

/** Leaves out the CQL files that no code can mean, so that an edit of one keeps the clients. */
export function selectQueryFiles(files: readonly ParsedFile[], getPurpose: PurposeLookup): QueryFiles {
  const code = files.filter(({ file }) => !isForTests(getPurpose(file.path)))
  const names = new Set(code.flatMap(({ file }) => findDriverUse(file)?.namedFiles?.map(({ name }) => name) ?? []))

  const isNamed = ({ file: { path } }: ParsedFile): boolean => names.has(baseName(path)) || names.has(path.slice(-4))
  const scripts = files.filter(parsed => parsed.kind === 'cql').filter(isNamed)
  const others = files.filter(
    ({ kind, file }) =>
      (kind === 'unrecognised' || kind === 'client-config') && findDemandingStatements(file).length > 0,
  )
  return {
    holders: [...scripts.filter(mayHaveQueries), ...others],
    cqlNames: scripts.map(({ file }) => baseName(file.path)),
  }
}

const queryNamePattern = /quer(?:y|ies)|statement|cql\./i

export function listLoadedStatements(use: DriverUse, { holders, cqlNames }: QueryFiles): LoadedStatements {
  const { namedFiles = [], span } = use
  const code = span.file
  const named = namedFiles.flatMap(({ name }) => findNamedFiles(code, name, holders))

  // A framework can inject a statement, and a module without any sign of the driver can load one.
  const beside = holders.filter(
    ({ kind, file: { path } }) =>
      kind !== 'cql' &&
      !use.isIndirect &&
      (isSpringConfigName(path) || queryNamePattern.test(baseName(path))) &&
      isInSameProject(code.path, path),
  )

  // `com.shop.cql` is the name of a package or a metric, and a missing schema has no queries.
  const isUnread = ({ name }: NamedFile): boolean =>
    name.endsWith('.cql')
      ? name.split('.').length === 2 &&
        !name.startsWith('.') &&
        !cqlNames.includes(name) &&
        !/cassandra|schema|migrat|init|create|keyspace|table/i.test(name)
      : /\.(?:json|xml|toml)$/.test(name) && queryNamePattern.test(name)

  return {
    // Only CQL has these conditions, but SQL has TRUNCATE too.
    statements: unique([...named, ...beside]).flatMap(parsed =>
      readStatements(parsed).filter(
        ({ form }) =>
          parsed.kind === 'cql' || form !== 'truncate' || (use.isOnlyForCassandra && named.includes(parsed)),
      ),
    ),
    skipped: namedFiles
      .filter(isUnread)
      .map(({ name, span }) => skipTransactions(span, `It may load statements from ${name}, which was not read.`)),
  }
}

function isInSameProject(code: string, path: string): boolean {
  const module = code.indexOf('src/main/')
  return path.startsWith(module < 0 ? code.slice(0, code.indexOf('/') + 1) : code.slice(0, module))
}

/** Of several files with one name, the nearest count. A computed name stands for the query files in a named folder. */
function findNamedFiles(code: SourceFile, name: string, holders: readonly ParsedFile[]): readonly ParsedFile[] {
  const matches = holders.filter(parsed => {
    const { path } = parsed.file
    if (!name.startsWith('.')) return baseName(path) === name
    const folder = baseName(dirName(path))
    const hasSchema =
      parsed.kind === 'cql' &&
      parsed.statements.some(({ kind }) => kind.startsWith('create-') || kind.startsWith('alter-'))
    return (
      path.endsWith(name) &&
      !hasSchema &&
      folder !== '' &&
      ['/', '"', "'"].some(after => code.text.includes(folder + after))
    )
  })
  return keepBest(matches, ({ file }) => countCommonFolders(code.path, file.path))
}

const loaded = { levels: [], isWhole: true, isBesideDriver: true, recipient: { kind: 'cassandra' } } as const

const readStatements = memoize((parsed: ParsedFile): readonly CodeStatement[] => {
  const { file } = parsed
  if (parsed.kind !== 'cql') return findDemandingStatements(file).map(found => ({ ...loaded, ...found }))
  // The rows of a seed script differ only in their values.
  const byShape = new Map<string, CodeStatement>()
  for (const { start, end } of listQueryRanges(parsed)) {
    const text = file.text.slice(start, end)
    const form = findStatementForm(text)
    const shape = `${form} ${/^insert/i.test(text) ? text.split('(', 1)[0] : text}`
    const string = {
      start,
      end,
      parts: [{ kind: 'text', start, end }],
      constants: [],
      callee: undefined,
      isDocstring: false,
    } as const
    if (!byShape.has(shape)) byShape.set(shape, { ...loaded, span: createSpan(file, start, end), string, form })
  }
  return [...byShape.values()]
})
