/** `include`: projects of other folders that become part of this one, each with its own relative paths and `.env`. */

import { dirName, joinPath } from '../../source/source-file.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type ComposeFile, getSequenceItems, loadComposeFile, loadDotEnv } from './compose-files.ts'
import { readComposeScalar } from './compose-value.ts'
import type { WorkspaceFiles } from './files-around.ts'
import type { ComposeEnvironment } from './interpolation.ts'

/** The files and all that they include, which counts less. */
export function resolveIncludes(sources: WorkspaceFiles, files: readonly ComposeFile[]): readonly ComposeFile[] {
  const seen = new Set(files.map(({ file }) => file.path))
  const queue = [...files]
  // What is found is looked through in its turn.
  for (const parent of queue)
    for (const item of getSequenceItems(findYamlEntry(parent.root, 'include')?.value))
      for (const file of loadIncludedFiles(sources, parent, item)) {
        if (seen.has(file.file.path)) continue
        seen.add(file.file.path)
        queue.push(file)
      }
  return [...queue.slice(files.length).reverse(), ...files]
}

function loadIncludedFiles(sources: WorkspaceFiles, parent: ComposeFile, item: YamlNode): readonly ComposeFile[] {
  const { paths, folder, envFiles } = parseInclude(parent, item)
  const environment = envFiles.reduceRight<ComposeEnvironment>(
    (outer, path) => loadDotEnv(sources.byPath.get(path), outer),
    parent.environment,
  )
  return paths.flatMap(path => loadComposeFile(sources, path, { folder, environment }) ?? [])
}

/** Paths in the workspace that an item of `include` names, in its short or its long form. */
export function parseInclude(parent: Pick<ComposeFile, 'folder' | 'environment'>, item: YamlNode) {
  const longSyntax: YamlMapping | undefined = item.kind === 'mapping' ? item : undefined
  const resolvePaths = (node: YamlNode | undefined) =>
    (node?.kind === 'sequence' ? getSequenceItems(node) : [node])
      .flatMap(pathNode => readComposeScalar(pathNode, parent.environment)?.text ?? [])
      .map(path => joinPath(parent.folder, path))
  const paths = resolvePaths(longSyntax ? findYamlEntry(longSyntax, 'path')?.value : item)
  const folder =
    resolvePaths(longSyntax && findYamlEntry(longSyntax, 'project_directory')?.value)[0] ?? dirName(paths[0] ?? '')
  const explicitEnvFiles = resolvePaths(longSyntax && findYamlEntry(longSyntax, 'env_file')?.value)
  return { paths, folder, envFiles: explicitEnvFiles.length === 0 ? [joinPath(folder, '.env')] : explicitEnvFiles }
}
