/** Creates a file and its folders in a way that can be undone. */
import { mkdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import { describeFileError } from './file-errors.ts'
import { getEntryKind } from './workspace-boundary.ts'

/** Fails if anything is at the path. Returns the function that removes what it has created. */
export function createDiskFile(path: string, text: string, isPrivate: boolean): Result<() => void> {
  if (getEntryKind(path) !== undefined) return err('it exists already')

  const folders: string[] = []
  for (let folder = dirname(path); getEntryKind(folder) === undefined; folder = dirname(folder)) folders.push(folder)
  const undo = () => {
    try {
      rmSync(path, { force: true })
      for (const folder of folders) rmdirSync(folder)
    } catch {
      // A folder was never made, or another process has put something into it.
    }
  }

  try {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text, { flag: 'wx', mode: isPrivate ? 0o600 : 0o666 })
    return ok(undo)
  } catch (error) {
    if ((error as { code?: string }).code !== 'EEXIST') undo()
    return err(describeFileError(error))
  }
}
