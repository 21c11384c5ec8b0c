/**
 * Resolves Compose's `include`, which adds projects from other folders. Each included project has its own relative
 * paths and `.env` file.
 */

import { dirName, joinPath } from '../../source/source-file.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type ComposeFile, getYamlSequenceItems, loadComposeFile, loadDotEnv } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import type { ComposeInterpolationVariables } from './interpolation.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

/** Returns the given files, preceded by all files that they include, which have lower precedence. */
export function resolveComposeIncludes(
  sources: ComposeWorkspaceFiles,
  files: readonly ComposeFile[],
): readonly ComposeFile[] {
  const seen = new Set(files.map(({ file }) => file.path))
  const queue = [...files]
  // Breadth-first traversal: the loop also visits the files that it appends.
  for (const parent of queue)
    for (const item of getYamlSequenceItems(findYamlEntry(parent.root, 'include')?.value))
      for (const file of loadIncludedFiles(sources, parent, item)) {
        if (seen.has(file.file.path)) continue
        seen.add(file.file.path)
        queue.push(file)
      }
  return [...queue.slice(files.length).reverse(), ...files]
}

function loadIncludedFiles(
  sources: ComposeWorkspaceFiles,
  parent: ComposeFile,
  item: YamlNode,
): readonly ComposeFile[] {
  const { paths, folder, envFiles } = parseComposeInclude(parent, item)
  const environment = envFiles.reduceRight<ComposeInterpolationVariables>(
    (outer, path) => loadDotEnv(sources.byPath.get(path), outer),
    parent.environment,
  )
  return paths.flatMap(path => loadComposeFile(sources, path, { folder, environment }) ?? [])
}

/** Returns the workspace paths that an `include` item names, in short or long syntax. */
export function parseComposeInclude(parent: Pick<ComposeFile, 'folder' | 'environment'>, item: YamlNode) {
  const longSyntax: YamlMapping | undefined = item.kind === 'mapping' ? item : undefined
  const resolvePaths = (node: YamlNode | undefined) =>
    (node?.kind === 'sequence' ? getYamlSequenceItems(node) : [node])
      .flatMap(pathNode => readComposeScalar(pathNode, parent.environment)?.text ?? [])
      .map(path => joinPath(parent.folder, path))
  const paths = resolvePaths(longSyntax ? findYamlEntry(longSyntax, 'path')?.value : item)
  const folder =
    resolvePaths(longSyntax && findYamlEntry(longSyntax, 'project_directory')?.value)[0] ?? dirName(paths[0] ?? '')
  const explicitEnvFiles = resolvePaths(longSyntax && findYamlEntry(longSyntax, 'env_file')?.value)
  return { paths, folder, envFiles: explicitEnvFiles.length === 0 ? [joinPath(folder, '.env')] : explicitEnvFiles }
}
