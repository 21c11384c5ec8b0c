/**
 * A file's identity and text. An edit makes a new object; what was remembered of the old one (by identity) is garbage.
 */

export interface SourceFile {
  /** Path relative to the workspace root, with `/`; unique in a workspace. */
  readonly path: string
  readonly text: string
  /** Why a host has no text of it, in words that follow a colon; then the text is empty. */
  readonly readError?: string
  /** Where the first bytes stood that are no UTF-8: the text has U+FFFD there. */
  readonly invalidUtf8Offset?: number
}

/** Why a file is `unread` that is not there. */
export const fileNotFoundError = 'no such file or folder'

/** The last segment of a path. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** The folder of a path without the final slash; empty for a file at the root. */
export function dirName(path: string): string {
  const slash = path.lastIndexOf('/')
  return slash < 0 ? '' : path.slice(0, slash)
}

/** Whether `path` lies in `folder` or below it; the empty folder holds everything. */
export function isInFolder(path: string, folder: string): boolean {
  return folder === '' || path === folder || path.startsWith(`${folder}/`)
}

/**
 * A path below a folder, without `.` and `..` where they can be resolved; one that begins with `/` stands for itself.
 */
export function joinPath(folder: string, path: string): string {
  const fullPath = folder === '' || path.startsWith('/') ? path : `${folder}/${path}`
  const parts: string[] = []
  for (const part of fullPath.split('/')) {
    if (part === '' || part === '.') continue
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else parts.push(part)
  }
  return (fullPath.startsWith('/') ? '/' : '') + parts.join('/')
}

/** The longest folder that holds all paths; empty at the root. */
export function getCommonFolder(paths: readonly string[]): string {
  let commonParts = dirName(paths[0] ?? '').split('/')
  for (const path of paths) {
    const parts = dirName(path).split('/')
    let depth = 0
    while (depth < commonParts.length && commonParts[depth] === parts[depth]) depth++
    commonParts = commonParts.slice(0, depth)
  }
  return commonParts.join('/')
}
