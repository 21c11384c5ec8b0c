/**
 * A step speaks of the files that nodes start with. Where these are made from templates, variables or scripts, it is
 * written there: but only if all that is made from them then is just what the step wants.
 */

import { err, ok, type Result } from '../control-flow/result.ts'
import { say, sentences } from '../format/say.ts'
import { editsTo } from '../source/changed-lines.ts'
import { filesBehind, writtenAt, writtenEdit } from '../source/rendered-file.ts'
import { baseName } from '../source/source-file.ts'
import { spanOf, textAt } from '../source/span.ts'
import { applyEdits, type TextEdit } from '../source/text-edit.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { Texts } from './procedure.ts'

/** Translates edits of rendered files into edits of the workspace files that they are rendered from. */
export function throughDeclarations(snapshot: Snapshot, wanted: Texts): Result<Texts> {
  const made = snapshot.rendered.flatMap(({ file }) => (wanted.has(file.path) ? [file] : []))
  if (made.length === 0) return ok(wanted)
  const all = made.flatMap(file => editsTo(file, wanted.get(file.path) ?? '')).map(whereWritten)
  // Many hosts have one template.
  const edits = [...new Map(all.map(edit => [`${edit.at.start} ${edit.at.file.path}`, edit])).values()]
  const texts = new Map(wanted)
  for (const { path } of made) texts.delete(path)
  for (const path of new Set(edits.map(({ at }) => at.file.path))) {
    const file = snapshot.parsed.get(path)?.file
    if (file) texts.set(path, applyEdits(file, edits))
  }
  const after = snapshot.withTexts(texts)
  const isAstray = snapshot.rendered.some(
    ({ file: { path, text } }) => after.fileAt(path)?.file.text !== (wanted.has(path) ? wanted.get(path) : text),
  )
  if (!isAstray) return ok(texts)
  const behind = filesBehind(made[0]!).map(({ path }) => path)
  return err(
    sentences(
      say`${baseName(made[0]!.path)} is made from ${behind}, and no edit there is known that does just this.`,
      'Make the edit by hand, and let foretell diff judge it.',
    ),
  )
}

function whereWritten(lines: TextEdit): TextEdit {
  const edit = lines.at.start === lines.at.end ? behindLineBefore(lines) : ofWordsAlone(lines)
  return writtenEdit(edit) ?? { at: writtenAt(edit.at), newText: edit.newText }
}

/** New lines stand as deep as the one before them, wherever that is written. */
function behindLineBefore({ at, newText }: TextEdit): TextEdit {
  if (at.start === 0) return { at, newText }
  return { at: spanOf(at.file, at.start - 1, at.start - 1), newText: `\n${newText.slice(0, -1)}` }
}

/** Without the words at both ends that stay: what is left may be the value of one variable. */
function ofWordsAlone({ at, newText }: TextEdit): TextEdit {
  const wordsOf = (text: string) => text.match(/[\w.]+|[^\w.]/g) ?? []
  const [was, is] = [wordsOf(textAt(at)), wordsOf(newText)]
  const shorter = Math.min(was.length, is.length)
  let [head, tail] = [0, 0]
  while (head < shorter && was[head] === is[head]) head++
  while (head + tail < shorter && was.at(-1 - tail) === is.at(-1 - tail)) tail++
  const offsetOf = (words: number) => at.start + was.slice(0, words).join('').length
  return {
    at: spanOf(at.file, offsetOf(head), offsetOf(was.length - tail)),
    newText: is.slice(head, is.length - tail).join(''),
  }
}
