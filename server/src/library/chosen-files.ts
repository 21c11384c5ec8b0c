/** Reads the files that a user gives the playground, and leaves out what the command line would. */

import { unique } from '../core/collections/lists.ts'
import { isPrivateKeyName } from '../core/source/key-file.ts'
import { baseName, dirName } from '../core/source/source-file.ts'
import { shouldReadFile } from '../core/syntax/file-kind.ts'
import { listNamedPaths } from '../core/syntax/named-files.ts'
import { listReferencedPaths } from '../core/workspace/files/project-config-file.ts'
import { createWorkspace } from '../core/workspace/workspace.ts'
import { type IgnoreFile, isLeftOut, parseIgnoreFile, skippedFolderNames } from '../entry/ignore-file.ts'
import type { File } from './analyse.ts'

/** `content` is missing if the browser could not open the file or folder. */
export interface ChosenFile {
  readonly path: string
  readonly content: { readonly size: number; text(): Promise<string> } | undefined
}

export interface ReadFiles {
  readonly files: readonly File[]
  /** The files that are too large or cannot be read. */
  readonly unread: readonly string[]
  /** The files and folders that a .gitignore leaves out, if they could matter. */
  readonly ignored: readonly string[]
}

const maxBytes = 8 * 2 ** 20

const readText = async ({ content }: ChosenFile): Promise<string | undefined> =>
  content && content.size <= maxBytes ? content.text().catch(() => undefined) : undefined

export async function readChosenFiles(chosen: readonly ChosenFile[]): Promise<ReadFiles> {
  const present = chosen.filter(({ path }) => !path.split('/').some(name => skippedFolderNames.has(name)))
  const ignoreFiles = await readIgnoreFiles(present)
  const isInRepository = chosen.some(({ path }) => path.split('/').includes('.git'))

  // A file that was chosen by itself is read whatever its name, like one on the command line.
  const ignored: string[] = []
  const isSelected = ({ path, content }: ChosenFile): boolean => {
    if (!path.includes('/')) return true
    if (content && (!shouldReadFile(path) || (isPrivateKeyName(path) && !isInRepository))) return false
    const part = findIgnoredPart(path, ignoreFiles)
    if (part !== undefined && !isPrivateKeyName(path)) ignored.push(part)
    return part === undefined
  }

  const texts = new Map<string, string | undefined>()
  const listFiles = () => [...texts].flatMap(([path, text]) => (text === undefined ? [] : { path, text }))
  for (let next = present.filter(isSelected); next.length > 0; ) {
    for (const file of next) texts.set(file.path, await readText(file))
    const named = listNamedFiles(listFiles())
    next = present.filter(({ path }) => named.has(path) && !texts.has(path))
  }

  return {
    files: listFiles(),
    unread: [...texts].flatMap(([path, text]) => (text === undefined ? path : [])),
    ignored: unique(ignored).filter(path => !texts.has(path)),
  }
}

/** The outermost comes first. */
async function readIgnoreFiles(files: readonly ChosenFile[]): Promise<readonly IgnoreFile[]> {
  const own = files.filter(({ path }) => baseName(path) === '.gitignore').sort((a, b) => a.path.length - b.path.length)
  return Promise.all(own.map(async file => parseIgnoreFile(dirName(file.path), (await readText(file)) ?? '')))
}

/** Returns the outermost folder of a file that is left out, or the file itself. */
function findIgnoredPart(path: string, ignoreFiles: readonly IgnoreFile[]): string | undefined {
  const parts = path.split('/').map((_, index, names) => names.slice(0, index + 1).join('/'))
  return parts.find(part => isLeftOut(part, part !== path, ignoreFiles))
}

/** Lists the paths that other files refer to, such as a baseline or the `.env` of Compose. */
function listNamedFiles(files: readonly File[]): ReadonlySet<string> {
  const workspace = createWorkspace()
  workspace.apply({ set: files.filter(({ path }) => baseName(path).includes('foretell')) })
  return new Set([...workspace.snapshot().configs.all.flatMap(listReferencedPaths), ...files.flatMap(listNamedPaths)])
}
