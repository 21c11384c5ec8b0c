/** The files of a snapshot after a change that is only tried. */

import { getLinkTarget, type SourceFile } from '../source/source-file.ts'
import { applyEdits, type TextEdit } from '../source/text-edit.ts'

export function replaceTexts(
  files: readonly SourceFile[],
  texts: ReadonlyMap<string, string | undefined>,
): readonly SourceFile[] {
  const replacements = [...texts].flatMap(([path, text]) => (text === undefined ? [] : [{ path, text }]))
  return [...files.filter(({ path }) => !texts.has(path)), ...replacements]
}

export function moveFiles(files: readonly SourceFile[], mapPath: (path: string) => string): readonly SourceFile[] {
  return files.map(file => {
    const path = mapPath(file.path)
    return path === file.path ? file : { ...file, path }
  })
}

/** An edit reaches every link to its file, and may create a file. */
export function editFiles(files: readonly SourceFile[], edits: readonly TextEdit[]): readonly SourceFile[] {
  const edited = new Map(edits.map(({ span }) => [span.file.path, span.file]))
  const texts = new Map(
    files.flatMap(file => (edited.delete(file.path) ? [[getLinkTarget(file), applyEdits(file, edits)] as const] : [])),
  )
  return [
    ...files.map(file => (texts.has(getLinkTarget(file)) ? { ...file, text: texts.get(getLinkTarget(file))! } : file)),
    ...[...edited].map(([path, file]) => ({ path, text: applyEdits(file, edits) })),
  ]
}
