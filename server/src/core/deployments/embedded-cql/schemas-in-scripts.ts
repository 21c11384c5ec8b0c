/**
 * Finds shell scripts that create keyspaces. Each CQL text in a script belongs to the same cluster as a .cql file in
 * that location would.
 */
import { memoize } from '../../cache/memoize.ts'
import { findMappedSpan, type MappedText, mapWholeFile, toRenderedFile } from '../../source/mapped-text.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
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

export function readShellSchemaDeployments({ byPath }: DeploymentSources): readonly Deployment[] {
  return [...byPath.values()].flatMap(file => {
    const schemas = isShellScript(file.path) ? extractSchemas(file) : []
    if (schemas.length === 0) return []
    return [
      { kind: 'shell', scope: dirName(file.path), nodes: [], nonNodes: [], schemas, usedPaths: new Set<string>() },
    ]
  })
}
