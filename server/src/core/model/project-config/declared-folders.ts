/**
 * Which foretell.yaml speaks of a file: the one in the nearest folder above it. Each speaks of its own folder alone, so
 * that clusters beside each other stay apart.
 */
import { dirName } from '../../source/source-file.ts'
import type { ProjectConfig } from './declared.ts'

export interface ProjectConfigIndex {
  /** What each foretell.yaml declares, in path order; and, where some file lies below none, what is so without any. */
  readonly all: readonly ProjectConfig[]
  getConfig(path: string): ProjectConfig
}

/** `otherwise` is for files below none of them. */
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

/** One foretell.yaml for every file, wherever it lies: `--config`. */
export function createSingleConfigIndex(config: ProjectConfig): ProjectConfigIndex {
  return { all: [config], getConfig: () => config }
}
