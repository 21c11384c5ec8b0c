/** The files of a snapshot after a change that is only tried. */

import { runToCompletion, type Task } from '../control-flow/task.ts'
import { getLinkTarget, type SourceFile } from '../source/source-file.ts'
import { applyEdits, type TextEdit } from '../source/text-edit.ts'
import type { Snapshot } from './snapshot.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

export type TakeFork = (files: readonly SourceFile[], options: WorkspaceOptions) => Task<Snapshot>

/** Creates the methods of a snapshot that try a change. */
export function createForks(
  files: readonly SourceFile[],
  options: WorkspaceOptions,
  takeFork: TakeFork,
  getSnapshot: () => Snapshot,
): Pick<Snapshot, keyof Snapshot & `with${string}`> {
  const forkOptions = { ...options, skipsCauses: true, isFork: true }
  const fork = (...args: Parameters<TakeFork>): Snapshot => runToCompletion(takeFork(...args))
  const withTextsInSteps: Snapshot['withTextsInSteps'] = (texts, isShown) =>
    takeFork(replaceTexts(files, texts), isShown ? options : forkOptions)

  return {
    *withEdits(edits) {
      const after = yield* takeFork(editFiles(files, edits), forkOptions)
      yield* after.check()
      return after
    },
    withTextsInSteps,
    withTexts: (texts, isShown) => runToCompletion(withTextsInSteps(texts, isShown)),
    withDeployments: reviseDeployment => fork(files, { ...forkOptions, reviseDeployment }),
    withBaseScripts: scripts => fork(files, { ...options, ...scripts }),
    withFiles(revise) {
      const revised = files.map(revise)
      return revised.every((file, i) => file === files[i]) ? getSnapshot() : fork(revised, options)
    },
    withMending: mendsPath => fork(files, { ...options, mendsPath }),
    withVersions(byPath) {
      const others = [...(options.folderVersionOverrides ?? [])].filter(([path]) => !byPath.has(path))
      return fork(files, { ...options, folderVersionOverrides: new Map([...byPath, ...others]) })
    },
    withPaths: mapPath => fork(moveFiles(files, mapPath), forkOptions),
  }
}

function replaceTexts(
  files: readonly SourceFile[],
  texts: ReadonlyMap<string, string | undefined>,
): readonly SourceFile[] {
  const replacements = [...texts].flatMap(([path, text]) => (text === undefined ? [] : [{ path, text }]))
  return [...files.filter(({ path }) => !texts.has(path)), ...replacements]
}

function moveFiles(files: readonly SourceFile[], mapPath: (path: string) => string): readonly SourceFile[] {
  return files.map(file => {
    const path = mapPath(file.path)
    return path === file.path ? file : { ...file, path }
  })
}

/** An edit reaches every link to its file, and may create a file. */
function editFiles(files: readonly SourceFile[], edits: readonly TextEdit[]): readonly SourceFile[] {
  const edited = new Map(edits.map(({ span }) => [span.file.path, span.file]))
  const texts = new Map(
    files.flatMap(file => (edited.delete(file.path) ? [[getLinkTarget(file), applyEdits(file, edits)] as const] : [])),
  )
  return [
    ...files.map(file => (texts.has(getLinkTarget(file)) ? { ...file, text: texts.get(getLinkTarget(file))! } : file)),
    ...[...edited].map(([path, file]) => ({ path, text: applyEdits(file, edits) })),
  ]
}
