/** Edits a set of files as a person would, wherever they are kept. */
import { createHash } from 'node:crypto'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'

export const createKey = (seed: string): string => createHash('sha256').update(seed).digest('base64')

interface FileStore {
  listPaths(): readonly string[]
  read(path: string): string
  write(path: string, text: string): void
  /** Removes a file or a folder. */
  remove(path: string): void
}

export type FileEditor = ReturnType<typeof createFileEditor>

export function createFileEditor({ listPaths, read, write, remove }: FileStore) {
  const list = (pattern: RegExp) =>
    listPaths()
      .filter(path => pattern.test(path))
      .sort()
  const listFiles = () => list(/(?<!\.key)$/).map(path => ({ path, text: read(path) }))

  return {
    read,
    write,
    remove,
    list,
    listFiles,
    /** Replaces text in every file whose path matches. */
    replace(paths: RegExp, from: string | RegExp, to: string): void {
      for (const path of list(paths))
        write(
          path,
          read(path).replace(from, () => to),
        )
    },
    snapshot() {
      const workspace = createWorkspace()
      workspace.apply({ set: listFiles() })
      return workspace.snapshot()
    },
  }
}
