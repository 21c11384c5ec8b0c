/** Shell scripts that make keyspaces: a text of CQL each, which belongs to the cluster that a .cql file there would. */
import { memo } from '../../cache/memo.ts'
import { type PlacedText, placeOf, renderedFrom, wholeFile } from '../../source/placed-text.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import { folderOf, type SourceFile } from '../../source/source-file.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { cqlInShell } from './cql-in-shell.ts'

/** Texts of CQL as files; `path` is the file that they stand in, and its declaration the text's own place. */
export function schemaFiles(texts: readonly PlacedText[], path: string): readonly RenderedFile[] {
  return texts.flatMap((text, index) => {
    const at = placeOf(text)
    return at ? [renderedFrom(text, `${path}/statements-${index + 1}.cql`, at)] : []
  })
}

const schemasOf: (file: SourceFile) => readonly RenderedFile[] = memo(file =>
  file.text.includes('cqlsh') ? schemaFiles(cqlInShell(wholeFile(file)), file.path) : [],
)

export function scriptDeployments({ byPath }: DeploymentSources): readonly Deployment[] {
  return [...byPath.values()].flatMap(file => {
    const schemas = /\.(?:sh|bash)$/i.test(file.path) ? schemasOf(file) : []
    if (schemas.length === 0) return []
    return [{ form: 'shell', scope: folderOf(file.path), nodes: [], noNodes: [], schemas, uses: new Set<string>() }]
  })
}
