/**
 * Finds shell scripts that create keyspaces. Each CQL text in a script belongs to the same cluster as a .cql file in
 * that location would.
 */
import { memoize } from '../../cache/memoize.ts'
import { findMappedSpan, type MappedText, mapWholeFile, toRenderedFile } from '../../source/mapped-text.ts'
import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { findCqlInShell } from './cql-in-shell.ts'

/**
 * Converts CQL texts to rendered files. `path` is the file that contains them. Each text's own span is its declaration.
 */
export function toSchemaFiles(texts: readonly MappedText[], path: string): readonly RenderedFile[] {
  return texts.flatMap((text, index) => {
    const span = findMappedSpan(text)
    return span ? [toRenderedFile(text, `${path}/statements-${index + 1}.cql`, span)] : []
  })
}

export const isShellScript = (path: string): boolean => /\.(?:sh|bash)$/i.test(path)

const extractSchemas: (file: SourceFile) => readonly RenderedFile[] = memoize(file =>
  file.text.includes('cqlsh') ? toSchemaFiles(findCqlInShell(mapWholeFile(file)), file.path) : [],
)

/** Lists the keyspace statements that a script prints, and that may reach cqlsh by a detour, such as a file. */
const listPrintedStatements = memoize((file: SourceFile): readonly NotAnalyzed[] => {
  if (!file.text.includes('cqlsh')) return []
  const schemas = extractSchemas(file)
  const origins = schemas.flatMap(({ segments }) => segments.map(({ origins }) => origins.at(-1)!))
  const text = file.text.replace(/\\\r?\n/g, continuation => ' '.repeat(continuation.length))

  return [...text.matchAll(/\b(?:create|alter) keyspace /gi)].flatMap(({ index }) => {
    // "Going to create keyspace shop with RF 3" has no map.
    const [statement = ''] = text
      .slice(index, index + 300)
      .split('"\n')[0]!
      .split('}')
    if (!statement.includes('{') || !statement.includes('class')) return []

    const before = text
      .slice(Math.max(0, index - 500), index)
      .split('\n')
      .at(-1)!
    const printer = Math.max(before.lastIndexOf('echo '), before.lastIndexOf('printf '))
    if (printer < 0 || before.trimStart().startsWith('#')) return []

    // A script may log a statement that it also runs, or tell its user what to run.
    const isMessage = before.includes('cqlsh', printer) || schemas.some(schema => schema.text.includes(statement))
    if (isMessage || origins.some(({ start, end }) => start <= index && index < end)) return []

    const reason = 'This keyspace statement may reach cqlsh in a way that is not followed.'
    return notAnalyzedAt(createSpan(file, index, index), reason, ['replication'])
  })
})

export function readShellSchemaDeployments({ byPath }: DeploymentSources): readonly Deployment[] {
  return [...byPath.values()].flatMap(file => {
    if (!isShellScript(file.path)) return []
    const [schemas, notAnalyzed] = [extractSchemas(file), listPrintedStatements(file)]
    if (schemas.length + notAnalyzed.length === 0) return []

    const scope = dirName(file.path)
    return [{ kind: 'shell', scope, nodes: [], nonNodes: [], schemas, notAnalyzed, usedPaths: new Set<string>() }]
  })
}
