/**
 * Caches the result of reading a project or image, and tracks the files that were read so that a change to any of them
 * invalidates the result.
 */
import type { SourceFile } from '../../source/source-file.ts'
import type { DeploymentSources } from '../deployment.ts'

export interface ComposeWorkspaceFiles {
  readonly byPath: Pick<DeploymentSources['byPath'], 'get'>
  readonly listPaths: DeploymentSources['listPaths']
  readonly cache: DeploymentSources['cache']
}

/** What a computation read: files by path, and the joined paths below each folder. */
interface Reads {
  readonly files: Map<string, SourceFile | undefined>
  readonly folders: Map<string, string>
}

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
  const compute = () => {
    const reads: Reads = { files: new Map(), folders: new Map() }
    return { ...reads, value: read(trackReads(sources, reads)) }
  }
  const isValid = ({ files, folders }: Reads) =>
    [...files].every(([path, file]) => sources.byPath.get(path) === file) &&
    [...folders].every(([folder, paths]) => sources.listPaths(folder).join('\n') === paths)
  return sources.cache.getOrCompute(key, inputs, compute, isValid).value
}

function trackReads(
  { byPath, listPaths, cache }: ComposeWorkspaceFiles,
  { files, folders }: Reads,
): ComposeWorkspaceFiles {
  return {
    cache,
    byPath: {
      get(path) {
        const file = byPath.get(path)
        files.set(path, file)
        return file
      },
    },
    listPaths(folder) {
      const paths = listPaths(folder)
      folders.set(folder, paths.join('\n'))
      return paths
    },
  }
}

/** Returns the files below a folder by their relative paths. */
export function readFolderFiles(
  { byPath, listPaths }: ComposeWorkspaceFiles,
  folder: string,
): ReadonlyMap<string, SourceFile> {
  const start = folder === '' ? 0 : folder.length + 1
  return new Map(listPaths(folder).map(path => [path.slice(start), byPath.get(path)!]))
}
