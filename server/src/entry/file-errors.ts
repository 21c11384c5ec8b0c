/** The reasons why a file cannot be read or written, worded to follow a colon. They include no local path. */
import { inputLimits } from '../core/source/limits.ts'
import { fileNotFoundError } from '../core/source/source-file.ts'

export const fileTooLargeError = `it is too large (the limit is ${inputLimits.fileSize.max} ${inputLimits.fileSize.counted})`
export const outsideLinkError = 'a symbolic link in its path leads outside the workspace'
export const danglingLinkError = 'it is a symbolic link whose target does not exist'

export function describeFileError(error: unknown): string {
  const code = (error as { code?: string } | null)?.code
  switch (code) {
    case 'ENOENT':
      return fileNotFoundError
    case 'EACCES':
    case 'EPERM':
      return 'permission denied'
    case 'ENOTDIR':
      return 'part of the path is not a folder'
    case 'EISDIR':
      return 'it is a folder'
    case 'ELOOP':
      return 'too many levels of symbolic links'
    case 'EFBIG':
      return fileTooLargeError
    case 'ENAMETOOLONG':
      return 'the name is too long'
    case 'EROFS':
      return 'the file system is read-only'
    case 'ENOSPC':
      return 'the disk is full'
    default:
      return code ?? 'unknown error'
  }
}
