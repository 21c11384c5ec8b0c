/** Access to the files of an Ansible project, by path and by pattern. */

import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { countLeading } from '../../../collections/lists.ts'
import { joinPath, type SourceFile } from '../../../source/source-file.ts'
import { matchesStarPattern } from '../../../strings/wildcards.ts'
import type { AnsibleFiles } from '../inventory/ansible-files.ts'
import type { VaultEvidence } from '../inventory/vault-convention.ts'

export interface FileReader {
  /** Returns a file of the workspace and records the read, because another file at that path changes the result. */
  readonly readFile: (path: string) => SourceFile | undefined
  /** The sorted paths of all Ansible files. The array stays the same object until a path is added or removed. */
  readonly paths: readonly string[]
}

export interface AnsibleRepository extends AnsibleFiles, FileReader, VaultEvidence {
  readonly cache: GenerationalCache
  /** The files that may define a variable. */
  readonly variableSources: readonly SourceFile[]
  /** Counts the work of all runs, to limit it. */
  readonly work: { evaluations: number }
}

/** Stands for the root of the workspace in variables such as `role_path`, whose real values are not known. */
export const workspaceRoot = '/\0workspace'

/** Lists the workspace paths that a name may stand for, in the order of a search path. */
function listCandidatePaths(name: string, folders: readonly string[]): readonly string[] {
  if (name.startsWith(workspaceRoot)) return [joinPath('', `.${name.slice(workspaceRoot.length)}`)]
  return name.startsWith('/') ? [] : folders.map(folder => joinPath(folder, name))
}

export function findFile(name: string, folders: readonly string[], { readFile }: FileReader): SourceFile | undefined {
  for (const path of listCandidatePaths(name, folders)) {
    const file = readFile(path)
    if (file) return file
  }
  return undefined
}

export function listPathsWithPrefix(prefix: string, { paths }: FileReader): readonly string[] {
  const findFirst = (bound: string): number => countLeading(paths, path => path < bound)
  return paths.slice(findFirst(prefix), findFirst(`${prefix}\uffff`))
}

/** Finds the files that match a name in which `*` stands for any part of one path component. */
export function findMatchingFiles(
  pattern: string,
  folders: readonly string[],
  reader: FileReader,
): readonly SourceFile[] {
  const countComponents = (path: string) => path.split('/').length
  for (const candidate of listCandidatePaths(pattern, folders)) {
    const paths = listPathsWithPrefix(candidate.split('*', 1)[0]!, reader).filter(
      path => matchesStarPattern(candidate, path) && countComponents(path) === countComponents(candidate),
    )
    if (paths.length > 0) return paths.flatMap(path => reader.readFile(path) ?? [])
  }
  return []
}

/** Finds the files at any depth below a folder. */
export function findFilesBelow(name: string, folders: readonly string[], reader: FileReader): readonly SourceFile[] {
  for (const folder of listCandidatePaths(name, folders)) {
    const paths = listPathsWithPrefix(`${folder}/`, reader)
    if (paths.length > 0) return paths.flatMap(path => reader.readFile(path) ?? [])
  }
  return []
}

/** Converts a name with placeholders to a pattern for `findMatchingFiles`. */
export const toFilePattern = (name: string): string => name.replace(/\{\{[^{}]*\}\}/g, '*')
