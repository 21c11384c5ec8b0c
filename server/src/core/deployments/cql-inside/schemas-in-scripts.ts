/** Shell scripts that make keyspaces: a text of CQL each, which belongs to the cluster that a .cql file there would. */
import { memoize } from '../../cache/memo.ts'
import { findMappedSpan, type MappedText, toRenderedFile, wholeFileText } from '../../source/placed-text.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { findCqlInShell } from './cql-in-shell.ts'

/** Texts of CQL as files; `path` is the file that they stand in, and its declaration the text's own place. */
export function toSchemaFiles(texts: readonly MappedText[], path: string): readonly RenderedFile[] {
  return texts.flatMap((text, index) => {
    const span = findMappedSpan(text)
    return span ? [toRenderedFile(text, `${path}/statements-${index + 1}.cql`, span)] : []
  })
}

const extractSchemas: (file: SourceFile) => readonly RenderedFile[] = memoize(file =>
  file.text.includes('cqlsh') ? toSchemaFiles(findCqlInShell(wholeFileText(file)), file.path) : [],
)

export function readScriptDeployments({ byPath }: DeploymentSources): readonly Deployment[] {
  return [...byPath.values()].flatMap(file => {
    const schemas = /\.(?:sh|bash)$/i.test(file.path) ? extractSchemas(file) : []
    if (schemas.length === 0) return []
    return [
      { kind: 'shell', scope: dirName(file.path), nodes: [], nonNodes: [], schemas, usedPaths: new Set<string>() },
    ]
  })
}
