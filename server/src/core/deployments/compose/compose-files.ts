/** Compose files with what they need to be read: the folder of their relative paths, and the variables around them. */

import { memoize } from '../../cache/memo.ts'
import type { MappedText } from '../../source/placed-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { parseEnvFile } from './environment-file.ts'
import type { WorkspaceFiles } from './files-around.ts'
import type { ComposeEnvironment } from './interpolation.ts'
import { buildStableComposeTree } from './settled-tree.ts'

export interface ComposeFile {
  readonly root: YamlMapping
  readonly file: SourceFile
  /** Where relative paths in it begin. */
  readonly folder: string
  readonly environment: ComposeEnvironment
  /** The same object as long as nothing changes beside the services. */
  readonly changeToken: object
}

/** More than any compose file has, and few enough to be harmless. */
const maxAliases = 5000

export const parseComposeRoot: (file: SourceFile) => YamlMapping | undefined = memoize(file => {
  const { root } = parseYamlDocument(file, { maxAliases })
  return root?.kind === 'mapping' ? root : undefined
})

/** A compose file of the workspace, each service of which stays the same object while its text does. */
export function loadComposeFile(
  { byPath, cache }: WorkspaceFiles,
  path: string,
  { folder, environment }: Pick<ComposeFile, 'folder' | 'environment'>,
): ComposeFile | undefined {
  const file = byPath.get(path)
  const root = file && parseComposeRoot(file)
  if (!file || !root) return undefined
  const tree = cache.getOrCompute(`tree of ${path}`, [file], () => buildStableComposeTree(file, root, cache))
  return { ...tree, file, folder, environment }
}

export function findChildMapping(mapping: YamlMapping | undefined, key: string): YamlMapping | undefined {
  const value = findYamlEntry(mapping, key)?.value
  return value?.kind === 'mapping' ? value : undefined
}

export function getSequenceItems(node: YamlNode | undefined): readonly YamlNode[] {
  return node?.kind === 'sequence' ? node.items.flatMap(item => item ?? []) : []
}

/** Variables of a `.env` file; of a name alone the caller's value is not known. */
export function loadDotEnv(file: SourceFile | undefined, outer: ComposeEnvironment): ComposeEnvironment {
  return file ? getDotEnvLoader(outer)(file) : outer
}

const getDotEnvLoader = memoize((outer: ComposeEnvironment) =>
  memoize((file: SourceFile): ComposeEnvironment => {
    const fileVariables = parseEnvFile(file, outer).flatMap(({ name, value }) =>
      value ? [[name.text, value] as const] : [],
    )
    return new Map<string, MappedText>([...fileVariables, ...outer])
  }),
)

export const emptyEnvironment: ComposeEnvironment = new Map()
