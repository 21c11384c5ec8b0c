/** The language server's access to the disk. What it lists and reads is remembered, to be compared later. */

import { resolve } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { FileAccessError } from '../cli/host.ts'
import { fileNotFoundError } from '../core/source/source-file.ts'
import type { DiskComparer, LanguageServerHost } from '../lsp/host.ts'
import { readWorkspaceFile, walkFiles } from './disk-files.ts'
import { createDiskMemory } from './disk-memory.ts'
import { describeFileError } from './file-errors.ts'
import { decodeFileText, readBytes } from './file-text.ts'
import { findRepositoryRoot, isBelow, validateProjectConfigPath } from './workspace-boundary.ts'

/** The disk is read synchronously, which is faster, but for at most this many milliseconds at a time. */
const maxBusyTime = 10
let busySince = 0
let pause: Promise<void> | undefined

/** Concurrent reads share one pause, because each would otherwise get its own turn before the next message. */
function letMessagesIn(): Promise<void> | undefined {
  if (performance.now() - busySince > maxBusyTime)
    pause ??= setImmediate().then(() => {
      busySince = performance.now()
      pause = undefined
    })
  return pause
}

/** What the last walk could not search, by URI. Each is listed, and reading it reports the reason once. */
const walkErrors = new Map<string, string>()

const memory = createDiskMemory()

export const diskFileAccess: Pick<LanguageServerHost, 'listFiles' | 'readFile' | 'readReferencedFile'> = {
  async listFiles(folder, scope = folder, tables = undefined, onListed = undefined) {
    try {
      const uris: string[] = []
      const onError = ({ path, reason }: FileAccessError) => {
        if (reason === fileNotFoundError) return
        uris.push(pathToFileURL(path).href)
        walkErrors.set(uris.at(-1)!, reason)
      }
      const [report, options] = tables ? [undefined, { tables }] : [onError, { observer: memory }]
      for (const path of walkFiles(fileURLToPath(folder), fileURLToPath(scope), report, options)) {
        if (path !== undefined) uris.push(pathToFileURL(path).href)
        onListed?.(uris.length)
        await letMessagesIn()
      }
      return uris
    } catch {
      return []
    }
  },
  async readFile(uri, folder) {
    await letMessagesIn()
    const readError = walkErrors.get(uri)
    if (readError !== undefined && walkErrors.delete(uri))
      return { text: '', readError, ...(uri.endsWith('/') && { isFolder: true }) }
    try {
      const path = resolve(fileURLToPath(uri))
      memory.seePath(path)
      return readWorkspaceFile(resolve(fileURLToPath(folder)), path)
    } catch {
      return undefined
    }
  },
  async readReferencedFile(uri, folder) {
    try {
      const [root, path] = [resolve(fileURLToPath(folder)), resolve(fileURLToPath(uri))]
      // Only a baseline can be named outside the folder.
      const boundary = isBelow(path, root) ? root : (findRepositoryRoot(root) ?? root)
      if (isBelow(path, boundary)) memory.seePath(path, isBelow(path, root) ? path : root)
      const readError = validateProjectConfigPath(boundary, path)
      return readError === undefined ? decodeFileText(readBytes(path)) : { text: '', readError }
    } catch (error) {
      return { text: '', readError: describeFileError(error) }
    }
  },
}

export const diskComparer: DiskComparer = {
  covers: uri => uri.startsWith('file:'),
  *findChanges(hints) {
    const paths = yield* memory.findChanges(hints?.map(uri => resolve(fileURLToPath(uri))))
    return paths.map(path => pathToFileURL(path).href)
  },
  forget: memory.forget,
}
