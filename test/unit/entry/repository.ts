/** Test helper for a committed cluster on disk, which a test edits as a user would. */
import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { createTempFolder, type TempFolder } from './temp-folder.ts'

export type Repository = ReturnType<typeof openRepository>

export const createKey = (seed: string): string => createHash('sha256').update(seed).digest('base64')

/** Commits the files of `foretell new`. */
export async function createRepository(datacenters: string, ...options: string[]): Promise<Repository> {
  const folder = createTempFolder({})
  const { status, output } = await folder.foretell('new', '.', '--datacenters', datacenters, ...options)
  if (status !== 0) throw new Error(output)
  return openRepository(folder)
}

/** Makes a folder a repository, and commits its files. */
export function openRepository(folder: TempFolder) {
  const read = (path: string) => readFileSync(join(folder.path, path), 'utf8')
  const list = (pattern: RegExp) =>
    readdirSync(folder.path, { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile())
      .map(({ parentPath, name }) =>
        join(parentPath, name)
          .slice(folder.path.length + 1)
          .replaceAll('\\', '/'),
      )
      .filter(path => !path.startsWith('.git/') && pattern.test(path))
      .sort()
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true })
    writeFileSync(join(folder.path, path), text)
  }
  const commit = () => {
    folder.git('add', '--all')
    folder.git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message=Edit')
  }

  folder.git('init', '--quiet')
  commit()

  const listFiles = () => list(/(?<!\.key)$/).map(path => ({ path, text: read(path) }))
  return {
    ...folder,
    read,
    list,
    listFiles,
    write,
    commit,
    remove: (path: string) => rmSync(join(folder.path, path), { recursive: true }),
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
