/**
 * Maps a step's edits of rendered files back to their sources.
 *
 * A step edits the files that nodes start with. If those are rendered from templates, variables or scripts, the edit is
 * made there instead, but only if every rendered file then has exactly the text that the step intends.
 */

import { computeLineEdits } from '../../source/line-diff.ts'
import { mapEditToSource, resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { FileTextByPath } from '../procedure.ts'

/**
 * Translates edits of rendered files into edits of the workspace files that they are rendered from. Returns undefined
 * if no such edit makes only the desired change.
 */
export function mapRenderedContentsToSources(snapshot: Snapshot, desired: FileTextByPath): FileTextByPath | undefined {
  const renderedFiles = snapshot.renderedFiles.flatMap(({ file }) => (desired.has(file.path) ? [file] : []))
  if (renderedFiles.length === 0) return desired
  const allEdits = renderedFiles.flatMap(file => computeLineEdits(file, desired.get(file.path) ?? '')).map(toSourceEdit)
  // Many hosts share one template, so duplicate edits are removed.
  const edits = [...new Map(allEdits.map(edit => [`${edit.span.start} ${edit.span.file.path}`, edit])).values()]
  const contents = new Map(desired)
  for (const { path } of renderedFiles) contents.delete(path)
  for (const path of new Set(edits.map(({ span }) => span.file.path))) {
    const file = snapshot.parsed.get(path)?.file
    if (desired.has(path)) return undefined
    if (file) contents.set(path, applyEdits(file, edits))
  }
  const after = snapshot.withTexts(contents)
  const hasMismatch = snapshot.renderedFiles.some(
    ({ file: { path, text } }) => after.findFile(path)?.file.text !== (desired.has(path) ? desired.get(path) : text),
  )
  return hasMismatch ? undefined : contents
}

function toSourceEdit(lineEdit: TextEdit): TextEdit {
  const edit =
    lineEdit.span.start === lineEdit.span.end ? anchorToPreviousLine(lineEdit) : trimUnchangedTokens(lineEdit)
  return mapEditToSource(edit) ?? { span: resolveOrigin(edit.span), newText: edit.newText }
}

/**
 * Moves an insertion to the end of the previous line, so that the new lines get the indentation that this line has in
 * its source.
 */
function anchorToPreviousLine({ span, newText }: TextEdit): TextEdit {
  if (span.start === 0) return { span, newText }
  return { span: createSpan(span.file, span.start - 1, span.start - 1), newText: `\n${newText.slice(0, -1)}` }
}

/** Trims the unchanged tokens from both ends of an edit. What remains may be the value of a single variable. */
function trimUnchangedTokens({ span, newText }: TextEdit): TextEdit {
  const tokenize = (text: string) => text.match(/[\w.]+|[^\w.]/g) ?? []
  const [oldTokens, newTokens] = [tokenize(getSpanText(span)), tokenize(newText)]
  const minLength = Math.min(oldTokens.length, newTokens.length)
  let [head, tail] = [0, 0]
  while (head < minLength && oldTokens[head] === newTokens[head]) head++
  while (head + tail < minLength && oldTokens.at(-1 - tail) === newTokens.at(-1 - tail)) tail++
  const getOffset = (tokenCount: number) => span.start + oldTokens.slice(0, tokenCount).join('').length
  return {
    span: createSpan(span.file, getOffset(head), getOffset(oldTokens.length - tail)),
    newText: newTokens.slice(head, newTokens.length - tail).join(''),
  }
}
