/** The command line's host on Node: the disk, seen from a working directory, and today's date. */

import { readFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import type { Host } from '../cli/host.ts'
import { toolVersion } from '../cli/tool-version.ts'
import { err, ok } from '../core/control-flow/result.ts'
import {
  findForetellFileAbove,
  isFolder,
  readPaths,
  readText,
  relativePath,
  whyNotTaken,
  workspaceAround,
} from './disk-files.ts'
import { replaceFile } from './replace-file.ts'
import { compareWithRevision } from './revision-host.ts'
import { today } from './today.ts'

/** What is not the disk: where a process reads from and writes to. */
export type Surroundings = Pick<
  Host,
  'write' | 'complain' | 'terminal' | 'standardInput' | 'startLanguageServer' | 'startToolServer'
>

export function hostIn(workingFolder: string, surroundings: Surroundings): Host {
  return {
    ...surroundings,
    compare: (base, path) => {
      const now = resolve(workingFolder, path)
      const after = hostIn(now, surroundings)
      const folder = resolve(workingFolder, base)
      if (isFolder(folder)) return ok({ before: hostIn(folder, surroundings), after, missing: [] })
      const compared = compareWithRevision(base, now, after)
      return compared.ok ? compared : err({ path: base, why: compared.error })
    },
    version: toolVersion,
    today,
    pageParts: () => {
      const part = (name: string) => readFileSync(join(import.meta.dirname, 'panel', name), 'utf8')
      return { style: part('what-if.css'), script: part('what-if.js') }
    },
    readPaths: (root, paths, exclude) => readPaths(workingFolder, resolve(workingFolder, root), paths, exclude),
    readFile: (root, path) => readText(resolve(workingFolder, root, path), path),
    writeFile: (root, path, text, before) => {
      const why = replaceFile(resolve(workingFolder, root, path), text, before)
      return why === undefined ? undefined : { path, why }
    },
    whyNotTaken: (root, folder, path) =>
      whyNotTaken(resolve(workingFolder, root, folder), resolve(workingFolder, root, path)),
    workspaceAround: path => relativePath(workingFolder, workspaceAround(workingFolder, path)),
    findForetellFileAbove: path => {
      const found = findForetellFileAbove(workingFolder, path)
      return found === undefined
        ? undefined
        : { root: relativePath(workingFolder, dirname(found)), name: basename(found) }
    },
    pathFrom: (root, path) => relativePath(resolve(workingFolder, root), resolve(workingFolder, path)),
    shownPath: (root, path) => relativePath(workingFolder, resolve(workingFolder, root, path)),
  }
}
