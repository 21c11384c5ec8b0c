/**
 * What a foretell.yaml declares, for hosts that must know before they read the other files: which are excluded, which
 * are named.
 */
import type { Declared } from '../model/declared/declared.ts'
import { declarationsOf } from '../model/declared/foretell-yaml.ts'
import { matchesPattern } from '../model/declared/path-pattern.ts'
import { parseForetellYaml } from '../syntax/yaml/cassandra-yaml.ts'
import { folderOf, type SourceFile } from '../text/source-file.ts'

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
