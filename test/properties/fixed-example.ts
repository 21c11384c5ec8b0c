/** Compares what a rule's fix writes with what its examples say, so that a wrong value cannot pass as a fix. */

import { listFixes } from '../../server/src/core/findings/finding.ts'
import { applyExampleEdit, type FixedEdit } from '../../server/src/core/rules/example-edit.ts'
import type { AnyRule, Fix } from '../../server/src/core/rules/rule.ts'
import { getSpanKey } from '../../server/src/core/source/span.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { analyzeFixture } from '../support/check.ts'
import { type Fixture, isMarkLine, parseFixture } from '../support/fixture.ts'

/** The text of each file, by its path. */
type Texts = ReadonlyMap<string, string>

export function checkFixedExample({ id, invalid, moreInvalid = [], valid, fixed }: AnyRule): string[] {
  const results = [invalid, ...moreInvalid].flatMap(example => applyFirstFixes(id, example) ?? [])
  const [first] = results
  if (!first) return fixed ? ['no example has a fix, so remove `fixed`'] : []

  const expected = fixed ? applyFixedEdits(first.before, [fixed].flat()) : readTexts(parseUnmarked(valid))
  const differences = listDifferences(first.after, expected)
  // If `valid` is another example altogether, the files that the fix leaves alone explain nothing.
  const edited = differences.filter(({ path }) => first.after.get(path) !== first.before.get(path))
  return [
    ...(edited.length > 0 ? edited : differences).map(
      ({ path, written, shown }) =>
        `in ${path}, the fix gives ${written}, but ${fixed ? `\`fixed\` has ${shown}` : `\`valid\` has ${shown}. If the fix is right, add \`fixed\``}`,
    ),
    ...results.flatMap(({ fixes }) => fixes.flatMap(checkTitle)),
  ]
}

/** Blank lines at the end of a file only separate it from the next one. */
function parseUnmarked(example: string): Fixture {
  const lines = example.split('\n').filter(line => !isMarkLine(line))
  const fixture = parseFixture(lines.join('\n'))
  const files = fixture.files.map(file => ({ ...file, text: `${file.text.trimEnd()}\n` }))
  return { ...fixture, files, marks: parseFixture(example).marks }
}

const readTexts = ({ files }: Fixture): Texts => new Map(files.map(({ path, text }) => [path, text]))

/** Applies the first fix of each finding of the rule. Returns undefined if none has a fix. */
function applyFirstFixes(id: string, example: string) {
  const fixture = parseUnmarked(example)
  const fixes = analyzeFixture(fixture).findings.flatMap(({ rule, fixes }) =>
    rule === id ? (listFixes({ fixes })[0] ?? []) : [],
  )
  if (fixes.length === 0) return undefined

  // Several findings may share one fix.
  const byPlace = new Map(fixes.flatMap(({ edits }) => edits).map(edit => [getSpanKey(edit.span) + edit.newText, edit]))
  const edits = [...byPlace.values()]
  const before = readTexts(fixture)
  const edited = edits.map(({ span: { file } }) => [file.path, applyEdits(file, edits)] as const)
  return { fixes, before, after: new Map([...before, ...edited]) as Texts }
}

function applyFixedEdits(before: Texts, edits: readonly FixedEdit[]): Texts {
  const texts = new Map(before)
  for (const edit of edits) {
    const paths = edit.in ? [edit.in] : [...texts.keys()].filter(path => texts.get(path)!.includes(edit.replace))
    if (paths.length === 0) throw new Error(`"${edit.replace}" of \`fixed\` occurs in no file of the example`)
    for (const path of paths) texts.set(path, texts.has(path) ? applyExampleEdit(texts.get(path)!, edit) : edit.with)
  }
  return texts
}

/** Lists the first line that differs in each file. */
function listDifferences(actual: Texts, expected: Texts) {
  return [...new Set([...actual.keys(), ...expected.keys()])].flatMap(path => {
    const [written = [], shown = []] = [actual, expected].map(texts => texts.get(path)?.trimEnd().split('\n'))
    const index = (written.length > shown.length ? written : shown).findIndex((_, i) => written[i] !== shown[i])
    const quote = (lines: readonly string[]) => (lines[index] === undefined ? 'no line' : `"${lines[index]}"`)
    return index < 0 ? [] : { path, written: quote(written), shown: quote(shown) }
  })
}

/** A title such as `Set MTU to 1380` must name a number that its edits write. */
function checkTitle({ title, caveat, edits }: Fix): string[] {
  const listWords = (text: string): readonly string[] => text.split(/[^\w.]+/)
  const written = edits.flatMap(({ newText }) => listWords(newText))
  const words = listWords(caveat?.action ?? title)
  return words
    .filter((word, index) => words[index - 1] === 'to' && /^\d/.test(word) && !written.includes(word))
    .map(word => `"${title}" does not write ${word}`)
}
