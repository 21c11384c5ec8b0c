/** Compose files with what they need to be read: the folder of their relative paths, and the variables around them. */

import { memo } from '../../cache/memo.ts'
import type { PlacedText } from '../../source/placed-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { parseYamlDocument } from '../../syntax/yaml/yaml-document.ts'
import { entryOf, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { environmentFile } from './environment-file.ts'
import type { FilesAround } from './files-around.ts'
import type { Environment } from './interpolation.ts'
import { settledTree } from './settled-tree.ts'

export interface ComposeFile {
  readonly root: YamlMapping
  readonly file: SourceFile
  /** Where relative paths in it begin. */
  readonly folder: string
  readonly environment: Environment
  /** The same object as long as nothing changes beside the services. */
  readonly around: object
}

/** More than any compose file has, and few enough to be harmless. */
const mostAliases = 5000

export const composeRoot: (file: SourceFile) => YamlMapping | undefined = memo(file => {
  const { root } = parseYamlDocument(file, { mostAliases })
  return root?.kind === 'mapping' ? root : undefined
})

/** A compose file of the workspace, each service of which stays the same object while its text does. */
export function composeFile(
  { byPath, cache }: FilesAround,
  path: string,
  { folder, environment }: Pick<ComposeFile, 'folder' | 'environment'>,
): ComposeFile | undefined {
  const file = byPath.get(path)
  const root = file && composeRoot(file)
  if (!file || !root) return undefined
  const tree = cache.getOrCompute(`tree of ${path}`, [file], () => settledTree(file, root, cache))
  return { ...tree, file, folder, environment }
}

export function blockAt(mapping: YamlMapping | undefined, key: string): YamlMapping | undefined {
  const value = entryOf(mapping, key)?.value
  return value?.kind === 'mapping' ? value : undefined
}

export function itemsOf(node: YamlNode | undefined): readonly YamlNode[] {
  return node?.kind === 'sequence' ? node.items.flatMap(item => item ?? []) : []
}

/** Variables of a `.env` file; of a name alone the caller's value is not known. */
export function variablesOfFile(file: SourceFile | undefined, outside: Environment): Environment {
  return file ? variablesBelow(outside)(file) : outside
}

const variablesBelow = memo((outside: Environment) =>
  memo((file: SourceFile): Environment => {
    const inside = environmentFile(file, outside).flatMap(({ name, value }) =>
      value ? [[name.text, value] as const] : [],
    )
    return new Map<string, PlacedText>([...inside, ...outside])
  }),
)

export const noVariables: Environment = new Map()
