/** Test helper for a committed cluster on disk, which a test edits as a user would. */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { createFileEditor } from '../../support/file-editor.ts'
import { createTempFolder, type TempFolder } from './temp-folder.ts'

export type Repository = ReturnType<typeof openRepository>

/** Commits the files of `foretell new`. */
export async function createRepository(datacenters: string, ...options: string[]): Promise<Repository> {
  const folder = createTempFolder({})
  const { status, output } = await folder.foretell('new', '.', '--datacenters', datacenters, ...options)
  if (status !== 0) throw new Error(output)
  return openRepository(folder)
}

/** Makes a folder a repository, and commits its files. */
export function openRepository(folder: TempFolder) {
  const editor = createFileEditor({
    listPaths: () =>
      readdirSync(folder.path, { recursive: true, withFileTypes: true })
        .filter(entry => entry.isFile())
        .map(({ parentPath, name }) => relative(folder.path, join(parentPath, name)).replaceAll('\\', '/'))
        .filter(path => !path.startsWith('.git/')),
    read: path => readFileSync(join(folder.path, path), 'utf8'),
    write(path, text) {
      mkdirSync(dirname(join(folder.path, path)), { recursive: true })
      writeFileSync(join(folder.path, path), text)
    },
    remove: path => rmSync(join(folder.path, path), { recursive: true }),
  })
  const commit = () => {
    folder.git('add', '--all')
    folder.git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message=Edit')
  }

  folder.git('init', '--quiet')
  commit()
  return { ...folder, ...editor, commit }
}
