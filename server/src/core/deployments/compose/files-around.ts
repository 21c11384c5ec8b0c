/** The files that a project or an image is read from, and its answer for as long as none of them changes. */
import type { SourceFile } from '../../source/source-file.ts'
import type { DeploymentSources } from '../deployment.ts'

export interface FilesAround {
  readonly byPath: Pick<DeploymentSources['byPath'], 'get'>
  readonly below: DeploymentSources['below']
  readonly recall: DeploymentSources['recall']
}

interface Answer {
  /** Another object when it is to be made anew. */
  version: object | undefined
  readonly files: Map<string, SourceFile | undefined>
  readonly folders: Map<string, string>
}

export interface Question {
  readonly key: string
  /** What it is made from beside files. */
  readonly inputs?: readonly unknown[]
}

/** `read` is asked again only when an input, or a file or folder that it looked at, is another one. */
export function recallWhileSame<T>(
  sources: FilesAround,
  { key, inputs = [] }: Question,
  read: (files: FilesAround) => T,
): T {
  const empty = (): Answer => ({ version: undefined, files: new Map(), folders: new Map() })
  const answer = sources.recall(key, inputs, empty) as Answer
  const pathsIn = (folder: string) => sources.below(folder).join('\n')
  const isSame =
    answer.version !== undefined &&
    [...answer.files].every(([path, file]) => sources.byPath.get(path) === file) &&
    [...answer.folders].every(([folder, paths]) => pathsIn(folder) === paths)
  if (!isSame) {
    answer.version = {}
    answer.files.clear()
    answer.folders.clear()
  }
  return sources.recall(`answer to ${key}`, [answer.version], () => read(watched(sources, answer))) as T
}

function watched({ byPath, below, recall }: FilesAround, { files, folders }: Answer): FilesAround {
  return {
    recall,
    byPath: {
      get(path) {
        const file = byPath.get(path)
        files.set(path, file)
        return file
      },
    },
    below(folder) {
      const paths = below(folder)
      folders.set(folder, paths.join('\n'))
      return paths
    },
  }
}
