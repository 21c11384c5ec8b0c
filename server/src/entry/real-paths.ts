/** Gives each path that a user types one spelling, so that the rest of Foretell can compare paths as strings. */
import { realpathSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { getEntryKind, isFolder } from './workspace-boundary.ts'

/**
 * Returns the absolute path as the file system spells it: in its own case, and without links to folders. A link to a
 * file keeps its name and place, which say what the file is and which host has it. The path need not exist.
 */
export function resolveRealPath(...segments: readonly string[]): string {
  const path = resolve(...segments)
  try {
    const real = getEntryKind(path) !== 'link' || isFolder(path) ? realpathSync.native(path) : ''
    // Wine answers for a share with a name that cannot be opened.
    if (isAbsolute(real)) return real
  } catch {
    // Whoever opens the path reports why that fails.
  }
  return dirname(path) === path ? path : join(resolveRealPath(dirname(path)), basename(path))
}
