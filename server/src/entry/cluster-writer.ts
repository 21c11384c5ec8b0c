/** Generates the keys of a new cluster, and writes its folder completely or not at all. */

import { lstatSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { Module } from 'node:module'
import { basename, dirname, join, resolve } from 'node:path'
import type { ClusterWriter, NewFile } from '../core/new-cluster/create-cluster.ts'
import { describeFileError } from './file-errors.ts'
import { isFolder } from './workspace-boundary.ts'

export const createClusterWriter = (workingFolder: string): ClusterWriter => ({
  createKeyPair() {
    // An import would slow the start of every command.
    const { generateKeyPairSync }: typeof import('node:crypto') = Module.createRequire(process.execPath)('node:crypto')
    const { privateKey, publicKey } = generateKeyPairSync('x25519', {
      privateKeyEncoding: { type: 'pkcs8', format: 'der' },
      publicKeyEncoding: { type: 'spki', format: 'der' },
    })
    // Both encodings end with the 32 bytes of the key.
    return {
      privateKey: privateKey.subarray(-32).toString('base64'),
      publicKey: publicKey.subarray(-32).toString('base64'),
    }
  },
  writeFolder: (folder, files) => withoutInterruption(() => writeFolder(resolve(workingFolder, folder), files)),
})

const interruptions: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT']

/** A signal would end the process between two files. With a listener, Node lets synchronous work finish instead. */
function withoutInterruption<T>(work: () => T): T {
  const ignore = () => undefined
  for (const signal of interruptions) process.on(signal, ignore)
  try {
    return work()
  } finally {
    for (const signal of interruptions) process.off(signal, ignore)
  }
}

/** Deletes the staging folders that a killed run has left, with their keys. Each is named `prefix` and a UUID. */
function removeLeftovers(prefix: string): void {
  const parent = dirname(prefix)
  for (const path of isFolder(parent) ? readdirSync(parent).map(name => join(parent, name)) : [])
    if (path.startsWith(prefix) && /^[0-9a-f-]{36}$/.test(path.slice(prefix.length))) rmSync(path, { recursive: true })
}

/**
 * The files go to a staging folder first. It becomes a new folder with one rename. An existing folder may be a mount
 * point or the working directory of a shell, so it is kept, and the entries are moved into it.
 */
function writeFolder(folder: string, files: readonly NewFile[]): string | undefined {
  const undoSteps: (() => void)[] = []
  const removeOnFailure = (path: string) => undoSteps.unshift(() => rmSync(path, { recursive: true, force: true }))
  const makeFolder = (path: string) => {
    if (isFolder(path)) return
    if (dirname(path) !== path) makeFolder(dirname(path))
    mkdirSync(path)
    undoSteps.unshift(() => rmdirSync(path))
  }

  try {
    const exists = lstatSync(folder, { throwIfNoEntry: false }) !== undefined
    if (exists && !isFolder(folder)) return 'it is not a folder'

    // A run that was killed leaves its staging folder behind, which must not make the folder count as not empty.
    const prefix = exists
      ? join(folder, '.foretell-')
      : join(dirname(folder), `.foretell-${basename(folder).slice(0, 50)}-`)
    removeLeftovers(prefix)
    if (exists && readdirSync(folder).some(name => name !== '.git'))
      return 'it is not empty. Choose a new or empty folder'

    const staging = prefix + crypto.randomUUID()
    makeFolder(dirname(staging))
    mkdirSync(staging)
    removeOnFailure(staging)

    // With all folders made first, a write fails if another run has removed the staging folder.
    for (const { path } of files) mkdirSync(dirname(join(staging, path)), { recursive: true })
    for (const { path, text, isSecret } of files)
      writeFileSync(join(staging, path), text, { flag: 'wx', mode: isSecret ? 0o600 : 0o666 })

    if (!exists) renameSync(staging, folder)
    else {
      for (const name of readdirSync(staging).sort()) {
        renameSync(join(staging, name), join(folder, name))
        removeOnFailure(join(folder, name))
      }
      rmdirSync(staging)
    }
    return undefined
  } catch (error) {
    try {
      for (const undo of undoSteps) undo()
    } catch {
      // Another process has put something into a parent folder, which therefore stays.
    }
    return describeFileError(error)
  }
}
