/**
 * Resolves Compose's `include`, which adds projects from other folders. Each included project has its own relative
 * paths and `.env` file.
 */

import { dirName, joinPath } from '../../source/source-file.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type SkippedInput, skipNodes } from '../skipped-input.ts'
import {
  type ComposeFile,
  type ComposeFileContext,
  getYamlSequenceItems,
  loadComposeFile,
  loadDotEnv,
  resolveComposePath,
} from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { explainUnreadEnvFile } from './env-file.ts'
import type { ComposeInterpolationVariables } from './interpolation.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

/** Returns the given files, preceded by all files that they include, which have lower precedence. */
export function resolveComposeIncludes(
  sources: ComposeWorkspaceFiles,
  files: readonly ComposeFile[],
  skipped: SkippedInput[],
): readonly ComposeFile[] {
  const seen = new Set(files.map(({ file }) => file.path))
  const groups = [files]
  // Breadth-first traversal: the loop also visits the groups that it appends.
  for (const group of groups)
    for (const parent of group)
      for (const item of getYamlSequenceItems(findYamlEntry(parent.root, 'include')?.value)) {
        const included = loadIncludedFiles(sources, parent, item, skipped)
        groups.push(included.filter(({ file }) => !seen.has(file.path) && seen.add(file.path)))
      }
  return groups.reverse().flat()
}

function loadIncludedFiles(
  sources: ComposeWorkspaceFiles,
  parent: ComposeFile,
  item: YamlNode,
  skipped: SkippedInput[],
): readonly ComposeFile[] {
  const { paths, folder, envFiles } = parseComposeInclude(parent, item)
  const dotEnvPath = joinPath(folder, '.env')
  const envPaths = envFiles.length === 0 && sources.byPath.get(dotEnvPath) ? [dotEnvPath] : envFiles
  const environment = envPaths.reduceRight<ComposeInterpolationVariables>((outer, path) => {
    const problem = explainUnreadEnvFile(sources.byPath.get(path))
    if (problem) skipped.push(skipNodes(item.span, `The variables file ${path} ${problem}`))
    return loadDotEnv(sources.byPath.get(path), outer)
  }, parent.environment)
  return paths.flatMap(path => {
    const file = loadComposeFile(sources, path, { ...parent, folder, environment })
    // A URL may contain credentials.
    const name = path.includes(':') ? 'A remote included file' : `The included file ${path}`
    const problem = `${name} was not found in the workspace`
    if (!file && paths.length > 1) skipped.push(skipNodes(item.span, problem))
    else if (!file) skipped.push({ span: item.span, reason: `${problem}. It may declare more nodes.` })
    return file ?? []
  })
}

/** Returns the workspace paths that an `include` item names, in short or long syntax. */
export function parseComposeInclude(parent: ComposeFileContext, item: YamlNode) {
  const longSyntax: YamlMapping | undefined = item.kind === 'mapping' ? item : undefined
  const resolvePaths = (node: YamlNode | undefined) =>
    (node?.kind === 'sequence' ? getYamlSequenceItems(node) : [node])
      .flatMap(pathNode => readComposeScalar(pathNode, parent.environment)?.text ?? [])
      .map(path => resolveComposePath(parent, path))
  const paths = resolvePaths(longSyntax ? findYamlEntry(longSyntax, 'path')?.value : item)
  const folder =
    resolvePaths(longSyntax && findYamlEntry(longSyntax, 'project_directory')?.value)[0] ?? dirName(paths[0] ?? '')
  return { paths, folder, envFiles: resolvePaths(longSyntax && findYamlEntry(longSyntax, 'env_file')?.value) }
}
