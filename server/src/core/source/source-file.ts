/**
 * Source files and operations on their paths. An edit creates a new file object, so results that are memoized on the
 * old object can be garbage collected.
 */

export interface SourceFile {
  /** The path relative to the workspace root, with `/` as the separator. It is unique in a workspace. */
  readonly path: string
  readonly text: string
  /** The reason why the host could not read the file, worded to follow a colon. If it is set, the text is empty. */
  readonly readError?: string
  /** The path is a folder that could not be searched, and `readError` says why. */
  readonly isFolder?: true
  /** The offset of the first bytes that are not valid UTF-8. The text has U+FFFD there. */
  readonly invalidUtf8Offset?: number
  /** How the file was saved, unless it is plain UTF-8. The text is always decoded, without the byte order mark. */
  readonly encoding?: FileEncoding
  /** Set if the path passes through a symbolic link. */
  readonly link?: FileLink
  /** The file belongs to a sketch and is on no disk, so no command that reads files can be advised. */
  readonly isSketch?: true
}

export interface FileLink {
  /** The path of the real file, relative to the folder of this one. */
  readonly target: string
  /** The number of path segments below the link, which is 0 if the file itself is the link. */
  readonly depth: number
  /** The real path of this file's folder, relative to that folder. Empty if no folder is linked. */
  readonly folderTarget: string
}

/** Returns the workspace path of the real file behind a symbolic link, or the file's own path if it is not linked. */
export function getLinkTarget({ path, link }: SourceFile): string {
  return link ? joinPath(dirName(path), link.target) : path
}

/** UTF-8 with a byte order mark, or UTF-16 in either byte order with or without one. */
export type FileEncoding = 'utf-8-bom' | 'utf-16' | 'utf-16-no-bom'

/** Checks whether two versions of a file have the same text and were read in the same way. */
export function hasSameContents(a: SourceFile, b: SourceFile): boolean {
  return (
    a.text === b.text &&
    a.readError === b.readError &&
    a.invalidUtf8Offset === b.invalidUtf8Offset &&
    a.encoding === b.encoding &&
    a.link?.target === b.link?.target
  )
}

/** Returns a file as it will be once it is saved with another text. It keeps its encoding and its link. */
export function withText({ path, encoding, link }: SourceFile, text: string): SourceFile {
  return { path, text, ...(encoding ? { encoding } : {}), ...(link ? { link } : {}) }
}

/** The `readError` of a file that does not exist. */
export const fileNotFoundError = 'no such file or folder'

/** The name of the in-memory file that holds pasted command output. */
export const pastedFileName = '<pasted>'

/** The in-memory folder in which a plan describes what only saved output knows. */
export const standInFolderName = '~snapshot'

export const isStandInPath = (path: string): boolean => `/${path}`.includes(`/${standInFolderName}/`)

/** Returns the last segment of a path. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** Returns the folder of a path without a trailing slash, or an empty string for a file at the root. */
export function dirName(path: string): string {
  const slash = path.lastIndexOf('/')
  return slash < 0 ? '' : path.slice(0, slash)
}

/** On Windows, no relative path leads to another drive or a share, so `D:/repo` and `//server/repo` stay absolute. */
export const isAbsolutePath = (path: string): boolean => /^(?:[A-Za-z]:)?\//.test(path)

export const isOutsideRoot = (path: string): boolean => isInFolder(path, '..') || isAbsolutePath(path)

/** Checks whether `path` is `folder` or is below it. The empty folder contains every path. */
export function isInFolder(path: string, folder: string): boolean {
  return folder === '' || path === folder || path.startsWith(`${folder}/`)
}

/**
 * Joins a folder and a path, resolving `.` and `..` where possible. The folder is ignored if the path starts with `/`.
 */
export function joinPath(folder: string, path: string): string {
  const fullPath = folder === '' || path.startsWith('/') ? path : `${folder}/${path}`
  if (!/\/\/|(?:^|\/)\.{1,2}(?:\/|$)|\/$/.test(fullPath)) return fullPath
  const parts: string[] = []
  for (const part of fullPath.split('/')) {
    if (part === '' || part === '.') continue
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else parts.push(part)
  }
  return (fullPath.startsWith('/') ? '/' : '') + parts.join('/')
}

/** Returns the deepest folder that contains all the paths, or an empty string for the root. */
export function getCommonFolder(paths: readonly string[]): string {
  let common = dirName(paths[0] ?? '')
  for (const path of paths) while (common !== '' && !path.startsWith(`${common}/`)) common = dirName(common)
  return common
}

/** Lists the folders that contain a path, from its own to the root of the workspace. */
export function listAncestorFolders(path: string): readonly string[] {
  const folders = [dirName(path)]
  while (folders.at(-1) !== '') folders.push(dirName(folders.at(-1)!))
  return folders
}
