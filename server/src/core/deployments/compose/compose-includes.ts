/** `include`: projects of other folders that become part of this one, each with its own relative paths and `.env`. */

import { folderOf, joinPath } from '../../source/source-file.ts'
import { entryOf, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type ComposeFile, composeFile, itemsOf, variablesOfFile } from './compose-files.ts'
import { textOf } from './compose-value.ts'
import type { FilesAround } from './files-around.ts'
import type { Environment } from './interpolation.ts'

/** The files and all that they include, which counts less. */
export function withIncluded(sources: FilesAround, files: readonly ComposeFile[]): readonly ComposeFile[] {
  const seen = new Set(files.map(({ file }) => file.path))
  const all = [...files]
  // What is found is looked through in its turn.
  for (const outer of all)
    for (const item of itemsOf(entryOf(outer.root, 'include')?.value))
      for (const file of includedBy(sources, outer, item)) {
        if (seen.has(file.file.path)) continue
        seen.add(file.file.path)
        all.push(file)
      }
  return [...all.slice(files.length).reverse(), ...files]
}

function includedBy(sources: FilesAround, outer: ComposeFile, item: YamlNode): readonly ComposeFile[] {
  const { paths, folder, environmentFiles } = readInclude(outer, item)
  const environment = environmentFiles.reduceRight<Environment>(
    (outside, path) => variablesOfFile(sources.byPath.get(path), outside),
    outer.environment,
  )
  return paths.flatMap(path => composeFile(sources, path, { folder, environment }) ?? [])
}

/** Paths in the workspace that an item of `include` names, in its short or its long form. */
export function readInclude(outer: Pick<ComposeFile, 'folder' | 'environment'>, item: YamlNode) {
  const long: YamlMapping | undefined = item.kind === 'mapping' ? item : undefined
  const pathsAt = (node: YamlNode | undefined) =>
    (node?.kind === 'sequence' ? itemsOf(node) : [node])
      .flatMap(one => textOf(one, outer.environment)?.text ?? [])
      .map(path => joinPath(outer.folder, path))
  const paths = pathsAt(long ? entryOf(long, 'path')?.value : item)
  const folder = pathsAt(long && entryOf(long, 'project_directory')?.value)[0] ?? folderOf(paths[0] ?? '')
  const stated = pathsAt(long && entryOf(long, 'env_file')?.value)
  return { paths, folder, environmentFiles: stated.length === 0 ? [joinPath(folder, '.env')] : stated }
}
