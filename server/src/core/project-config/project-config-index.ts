/**
 * Finds the foretell.yaml that applies to a file: the one in the nearest ancestor folder. Each applies only to its own
 * folder tree, so that neighboring clusters stay separate.
 */
import { dirName } from '../source/source-file.ts'
import type { ProjectConfig } from './project-config.ts'

export interface ProjectConfigIndex {
  /**
   * The config of each foretell.yaml, in path order. Includes the fallback config if some file may be under none of
   * them.
   */
  readonly all: readonly ProjectConfig[]
  getConfig(path: string): ProjectConfig
}

/** Indexes configs by folder. `fallback` applies to files that are under none of them. */
export function createProjectConfigIndex(
  configs: readonly ProjectConfig[],
  fallback: ProjectConfig,
): ProjectConfigIndex {
  const byFolder = new Map<string, ProjectConfig>()
  for (const config of configs) {
    const folder = dirName(config.file?.path ?? '')
    if (!byFolder.has(folder)) byFolder.set(folder, config)
  }
  const resolve = (folder: string): ProjectConfig => {
    const cached = byFolder.get(folder)
    if (cached) return cached
    const inherited = folder === '' ? fallback : resolve(dirName(folder))
    byFolder.set(folder, inherited)
    return inherited
  }
  const all = byFolder.has('') ? [...byFolder.values()] : [fallback, ...byFolder.values()]
  return { all, getConfig: path => resolve(dirName(path)) }
}

/** Creates an index that applies one foretell.yaml to every file, wherever it is, as `--config` does. */
export function createSingleProjectConfigIndex(config: ProjectConfig): ProjectConfigIndex {
  return { all: [config], getConfig: () => config }
}
