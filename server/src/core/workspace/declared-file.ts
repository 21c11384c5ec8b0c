/**
 * What a foretell.yaml declares, for hosts that must know before they read the other files: which are excluded, which
 * are named.
 */
import type { Declared } from '../model/project-config/declared.ts'
import { declarationsOf } from '../model/project-config/foretell-yaml.ts'
import { matchesPattern } from '../model/project-config/path-pattern.ts'
import { folderOf, type SourceFile } from '../source/source-file.ts'
import { parseForetellYaml } from '../syntax/yaml/cassandra-yaml.ts'

export function declaredBy(file: SourceFile): Declared {
  return declarationsOf(parseForetellYaml(file))
}

/** Whether a foretell.yaml excludes a path below a folder: its own, or the root for one that is given by `--config`. */
export function isExcludedBy({ exclude, file }: Declared, path: string, folder = folderOf(file?.path ?? '')): boolean {
  return exclude.length > 0 && matchesPattern(path, exclude, folder)
}

/** The paths of all files that a foretell.yaml names, each once. */
export function namedFiles({ files }: Declared): readonly string[] {
  return [...new Set(files.map(({ path }) => path))]
}
