/** Lists and reads the source files of this repository, for the tests that check the codebase itself. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'

/** Tests run from the root of the repository, and so does `npm run generate`, which bundles this file. */
export const repositoryRoot = process.cwd()

/** Recursively lists the files in a folder whose names match `pattern`, as paths from the repository root. */
export function listSourceFiles(folder: string, pattern: RegExp): string[] {
  return readdirSync(join(repositoryRoot, folder), { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile() && pattern.test(entry.name))
    .map(entry => relative(repositoryRoot, join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    .filter(path => !/(^|\/)node_modules\//.test(path))
    .sort()
}

export function readSource(path: string): string {
  return readFileSync(join(repositoryRoot, path), 'utf8')
}

/** The source files that are released: the server and the client. */
export const productFiles: readonly string[] = [
  ...listSourceFiles('server/src', /\.ts$/),
  ...listSourceFiles('client', /\.(?:ts|tsx)$/),
].filter(path => !path.endsWith('.d.ts'))
