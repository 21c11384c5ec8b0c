/**
 * What a foretell.yaml declares, for hosts that must know before they read the other files: which are excluded, which
 * are named.
 */
import type { ProjectConfig } from '../model/project-config/declared.ts'
import { getProjectConfig } from '../model/project-config/foretell-yaml.ts'
import { matchesAnyPathPattern } from '../model/project-config/path-pattern.ts'
import { dirName, type SourceFile } from '../source/source-file.ts'
import { parseForetellYaml } from '../syntax/yaml/cassandra-yaml.ts'

export function loadProjectConfig(file: SourceFile): ProjectConfig {
  return getProjectConfig(parseForetellYaml(file))
}

/** Whether a foretell.yaml excludes a path below a folder: its own, or the root for one that is given by `--config`. */
export function isExcludedByConfig(
  { exclude, file }: ProjectConfig,
  path: string,
  folder = dirName(file?.path ?? ''),
): boolean {
  return exclude.length > 0 && matchesAnyPathPattern(path, exclude, folder)
}

/** The paths of all files that a foretell.yaml names, each once. */
export function listReferencedPaths({ files }: ProjectConfig): readonly string[] {
  return [...new Set(files.map(({ path }) => path))]
}
