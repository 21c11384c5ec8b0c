/**
 * Caches the result of reading a project or image, and tracks the files that were read so that a change to any of them
 * invalidates the result.
 */
import { areAnswersUnchanged, askSource, recordAnswers } from '../../cache/recorded-answers.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { DeploymentSources } from '../deployment.ts'

export interface ComposeWorkspaceFiles {
  readonly byPath: Pick<DeploymentSources['byPath'], 'get'>
  readonly listPaths: DeploymentSources['listPaths']
  readonly cache: DeploymentSources['cache']
}

const getFile = ({ byPath }: ComposeWorkspaceFiles, path: string): SourceFile | undefined => byPath.get(path)
const listPathsIn = ({ listPaths }: ComposeWorkspaceFiles, folder: string): readonly string[] => listPaths(folder)

export interface ComposeCacheKey {
  readonly key: string
  /** The dependencies other than files. */
  readonly inputs?: readonly unknown[]
}

/** Calls `read` again only when an input has changed, or a file or folder that it read. */
export function cacheWithFileReads<T>(
  sources: ComposeWorkspaceFiles,
  { key, inputs = [] }: ComposeCacheKey,
  read: (files: ComposeWorkspaceFiles) => T,
): T {
  const { cache } = sources
  const askSources = askSource(sources)
  const compute = () => {
    const { ask, answers } = recordAnswers(askSources)
    const byPath = { get: (path: string) => ask(getFile, path) }
    return { answers, value: read({ cache, byPath, listPaths: folder => ask(listPathsIn, folder) }) }
  }
  return cache.getOrCompute(key, inputs, compute, ({ answers }) => areAnswersUnchanged(answers, askSources)).value
}

/** Returns the files below a folder by their relative paths. */
export function readFolderFiles(
  { byPath, listPaths }: ComposeWorkspaceFiles,
  folder: string,
): ReadonlyMap<string, SourceFile> {
  const start = folder === '' ? 0 : folder.length + 1
  return new Map(listPaths(folder).map(path => [path.slice(start), byPath.get(path)!]))
}
