/**
 * Reads a foretell.yaml on its own, for hosts that must know which files it excludes or references before they read the
 * other files.
 */

import { unique } from '../../collections/lists.ts'
import { getProjectConfig } from '../../project-config/foretell-yaml.ts'
import { matchesAnyPathPattern } from '../../project-config/path-pattern.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import { parseForetellYaml } from '../../syntax/yaml/foretell-yaml.ts'

export function loadProjectConfig(file: SourceFile): ProjectConfig {
  return getProjectConfig(parseForetellYaml(file))
}

/**
 * Checks whether a foretell.yaml excludes a path. Patterns are relative to `folder`: the file's own folder, or the root
 * for a file that is passed with `--config`.
 */
export function isExcludedByConfig(
  { exclude, file }: ProjectConfig,
  path: string,
  folder = dirName(file?.path ?? ''),
): boolean {
  return exclude.length > 0 && matchesAnyPathPattern(path, exclude, folder)
}

/** Lists the distinct paths of all files that a foretell.yaml references. */
export function listReferencedPaths({ files }: ProjectConfig): readonly string[] {
  return unique(files.map(({ path }) => path))
}
