/**
 * Which foretell.yaml speaks of a file: the one in the nearest folder above it. Each speaks of its own folder alone, so
 * that clusters beside each other stay apart.
 */
import { folderOf } from '../../source/source-file.ts'
import type { Declared } from './declared.ts'

export interface DeclaredFolders {
  /** What each foretell.yaml declares, in path order; and, where some file lies below none, what is so without any. */
  readonly all: readonly Declared[]
  declaredFor(path: string): Declared
}

/** `otherwise` is for files below none of them. */
export function declaredFolders(declared: readonly Declared[], otherwise: Declared): DeclaredFolders {
  const byFolder = new Map<string, Declared>()
  for (const one of declared) {
    const folder = folderOf(one.file?.path ?? '')
    if (!byFolder.has(folder)) byFolder.set(folder, one)
  }
  const nearest = (folder: string): Declared => {
    const known = byFolder.get(folder)
    if (known) return known
    const found = folder === '' ? otherwise : nearest(folderOf(folder))
    byFolder.set(folder, found)
    return found
  }
  const all = byFolder.has('') ? [...byFolder.values()] : [otherwise, ...byFolder.values()]
  return { all, declaredFor: path => nearest(folderOf(path)) }
}

/** One foretell.yaml for every file, wherever it lies: `--config`. */
export function declaredEverywhere(declared: Declared): DeclaredFolders {
  return { all: [declared], declaredFor: () => declared }
}
