/** Loads a Compose file with its context: the base folder for relative paths, and the variables for interpolation. */

import { memoize } from '../../cache/memoize.ts'
import type { MappedText } from '../../source/mapped-text.ts'
import { joinPath, type SourceFile } from '../../source/source-file.ts'
import { parseComposeYaml } from '../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { parseEnvFile } from './env-file.ts'
import type { ComposeInterpolationVariables } from './interpolation.ts'
import { buildStableComposeTree } from './stable-tree.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ComposeFile {
  readonly root: YamlMapping
  readonly file: SourceFile
  /** The folder that relative paths are resolved against. */
  readonly folder: string
  /** The folder that Compose is run in, which `${PWD}` stands for. */
  readonly workingFolder: string
  readonly environment: ComposeInterpolationVariables
  /** A token that stays the same object until something outside `services` changes. */
  readonly changeToken: object
}

export type ComposeFileContext = Pick<ComposeFile, 'folder' | 'workingFolder' | 'environment'>

export const parseComposeRoot: (file: SourceFile) => YamlMapping | undefined = memoize(file => {
  const { root } = parseComposeYaml(file)
  return root?.kind === 'mapping' ? root : undefined
})

/** Loads a Compose file of the workspace. Each service keeps its object identity while its text is unchanged. */
export function loadComposeFile(
  { byPath, cache }: ComposeWorkspaceFiles,
  path: string,
  { folder, workingFolder, environment }: ComposeFileContext,
): ComposeFile | undefined {
  const file = byPath.get(path)
  const root = file && parseComposeRoot(file)
  if (!file || !root) return undefined
  const tree = cache.getOrCompute(`tree of ${path}`, [file], () => buildStableComposeTree(file, root, cache))
  return { ...tree, file, folder, workingFolder, environment }
}

/** Resolves an interpolated path to a path in the workspace. */
export function resolveComposePath({ folder, workingFolder }: ComposeFileContext, path: string): string {
  const prefix = '${PWD}'
  return path.startsWith(prefix) ? joinPath(workingFolder, `.${path.slice(prefix.length)}`) : joinPath(folder, path)
}

export function findChildMapping(mapping: YamlMapping | undefined, key: string): YamlMapping | undefined {
  const value = findYamlEntry(mapping, key)?.value
  return value?.kind === 'mapping' ? value : undefined
}

export function getYamlSequenceItems(node: YamlNode | undefined): readonly YamlNode[] {
  return node?.kind === 'sequence' ? node.items.flatMap(item => item ?? []) : []
}

/**
 * Adds the variables of a `.env` file to an environment, which takes precedence. A name without a value is skipped,
 * because its value in the caller's shell is unknown.
 */
export function loadDotEnv(
  file: SourceFile | undefined,
  outer: ComposeInterpolationVariables,
): ComposeInterpolationVariables {
  return file ? getDotEnvLoader(outer)(file) : outer
}

const getDotEnvLoader = memoize((outer: ComposeInterpolationVariables) =>
  memoize((file: SourceFile): ComposeInterpolationVariables => {
    const fileVariables = parseEnvFile(file, outer).flatMap(({ name, value }) =>
      value ? [[name.text, value] as const] : [],
    )
    return new Map<string, MappedText>([...fileVariables, ...outer])
  }),
)

export const emptyComposeEnvironment: ComposeInterpolationVariables = new Map()
