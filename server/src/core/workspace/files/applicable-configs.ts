/** Decides which foretell.yaml applies to each file of a workspace, and which files it excludes. */

import { memoize } from '../../cache/memoize.ts'
import { createEmptyProjectConfig, getProjectConfig } from '../../project-config/foretell-yaml.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import {
  createProjectConfigIndex,
  createSingleProjectConfigIndex,
  type ProjectConfigIndex,
} from '../../project-config/project-config-index.ts'
import { baseName } from '../../source/source-file.ts'
import type { ParsedFile, ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { isExcludedByConfig, listReferencedPaths } from './project-config-file.ts'

const emptyConfig = createEmptyProjectConfig()

/** The files that share the object of a config form one part of the workspace. */
const getSeparateConfig = memoize((_prefixes: readonly string[]): ProjectConfig => createEmptyProjectConfig())

/**
 * Builds the index in which each foretell.yaml applies to the files below it. A file from `--config` applies to all
 * files instead.
 */
export function buildConfigIndex(
  files: readonly ParsedFile[],
  config: ParsedForetellYaml | undefined,
  { isolated, configPaths, separateFolders = [] }: WorkspaceOptions,
): ProjectConfigIndex {
  if (config) return createSingleProjectConfigIndex(getProjectConfig(config))
  if (isolated) return createSingleProjectConfigIndex(emptyConfig)
  const candidates = files
    .filter((file): file is ParsedForetellYaml => file.kind === 'foretell-yaml')
    .filter(({ file }) => baseName(file.path) === 'foretell.yaml')
    .sort((a, b) => a.file.path.split('/').length - b.file.path.split('/').length)
    .map(getProjectConfig)
  const effective: ProjectConfig[] = []
  for (const candidate of candidates)
    if (!effective.some(ancestor => isExcludedByConfig(ancestor, candidate.file!.path))) effective.push(candidate)

  const index = createProjectConfigIndex(effective, emptyConfig)
  const getConfig = (path: string): ProjectConfig => {
    const nearest = index.getConfig(configPaths?.get(path) ?? path)
    const group = separateFolders.find(prefixes => prefixes.some(prefix => path.startsWith(prefix)))
    return group && nearest === emptyConfig ? getSeparateConfig(group) : nearest
  }
  return { all: [...index.all, ...separateFolders.map(getSeparateConfig)], getConfig }
}

/**
 * Drops the files that a foretell.yaml excludes. Files that a foretell.yaml references or that the user named
 * individually are always kept.
 */
export function dropExcludedFiles(
  files: readonly ParsedFile[],
  configs: ProjectConfigIndex,
  { neverExcluded, configFolder }: WorkspaceOptions,
): readonly ParsedFile[] {
  if (configs.all.every(({ exclude }) => exclude.length === 0)) return files
  const referenced = new Set(configs.all.flatMap(listReferencedPaths))
  return files.filter(({ file: { path } }) => {
    if (path === configs.getConfig(path).file?.path || neverExcluded?.has(path) || referenced.has(path)) return true
    return !configs.all.some(config => isExcludedByConfig(config, path, configFolder))
  })
}
