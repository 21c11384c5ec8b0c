/** Reads folders of test/corpus as workspaces: paths are relative to the folder, and text is decoded as UTF-8. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { SourceFile } from '../server/src/core/source/source-file.ts'

/** Tests and benchmarks run from the root of the repository. */
export const corpusRoot = join(process.cwd(), 'test/corpus')

/** Reads all files below a folder of the corpus, sorted by path. */
export function readCorpus(folder: string): SourceFile[] {
  return readFolder(join(corpusRoot, folder))
}

/** Reads all files below a folder, sorted by path. Paths are relative to that folder. */
export function readFolder(root: string): SourceFile[] {
  const walk = (directory: string): string[] =>
    readdirSync(directory)
      .sort()
      .flatMap(name =>
        statSync(join(directory, name)).isDirectory() ? walk(join(directory, name)) : [join(directory, name)],
      )
  return walk(root).map(path => ({
    path: relative(root, path).split('\\').join('/'),
    text: readFileSync(path, 'utf8'),
  }))
}

/** Lists the direct subfolders of a folder of the corpus. */
export function listCorpusFolders(folder: string): string[] {
  return readdirSync(join(corpusRoot, folder))
    .filter(name => statSync(join(corpusRoot, folder, name)).isDirectory())
    .sort()
}
