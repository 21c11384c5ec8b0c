/**
 * What must be true of every workspace, whatever stands in it. Each fault is a line: its kind, a colon, and what it was
 * seen on.
 */
import { fileURLToPath } from 'node:url'
import { codeLensesOf } from '../../server/src/core/editor/code-lens.ts'
import { completionsAt } from '../../server/src/core/editor/completion.ts'
import { definitionAt, referencesAt } from '../../server/src/core/editor/definition.ts'
import { documentSymbolsOf } from '../../server/src/core/editor/document-symbols.ts'
import { foldingRangesOf } from '../../server/src/core/editor/folding.ts'
import { formattingOf } from '../../server/src/core/editor/formatting.ts'
import { hoverAt } from '../../server/src/core/editor/hover.ts'
import { inlayHintsOf } from '../../server/src/core/editor/inlay-hints.ts'
import { quickFixesOf, safeFixesOf } from '../../server/src/core/editor/quick-fix.ts'
import { renameableAt } from '../../server/src/core/editor/rename/rename.ts'
import { semanticTokensOf } from '../../server/src/core/editor/semantic-tokens.ts'
import { signatureHelpAt } from '../../server/src/core/editor/signature-help.ts'
import { writeBaseline } from '../../server/src/core/findings/baseline.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import type { Span } from '../../server/src/core/source/span.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace, type Workspace } from '../../server/src/core/workspace/workspace.ts'
import type { Chance } from '../model-check/chance.ts'
import { type Input, plantedKeys } from './inputs.ts'

const today = '2026-06-01'

/** Everything that people read of the findings, in order. */
export function saidOf({ findings }: Snapshot): string {
  return findings
    .map(({ rule, severity, message, span, id, related, places }) =>
      [
        rule,
        severity,
        id,
        message,
        ...[span, ...related.map(({ at }) => at), ...places.map(one => one.span)].map(
          ({ file, start, end }) => `${file.path}:${start}-${end}`,
        ),
        ...related.map(one => one.message),
      ].join(' '),
    )
    .join('\n')
}

function fresh(files: Input): Snapshot {
  const workspace = createWorkspace({ today })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

interface Contents {
  readonly spans: Set<Span>
  /** Without those of edits, which put back what stands in the file. */
  readonly texts: string[]
}

/** Every place and every text in an answer, however deep. */
function contentsOf(answer: unknown, found: Contents = { spans: new Set(), texts: [] }, depth = 0): Contents {
  if (typeof answer === 'string') found.texts.push(answer)
  if (answer === null || typeof answer !== 'object' || depth > 200) return found
  const { file, start, end } = answer as Partial<Span>
  if (typeof start === 'number' && typeof end === 'number' && typeof file?.text === 'string')
    found.spans.add(answer as Span)
  else if (Array.isArray(answer)) for (const inner of answer) contentsOf(inner, found, depth + 1)
  else
    for (const key in answer)
      if (key !== 'file') contentsOf(answer[key as never], key === 'edits' ? { ...found, texts: [] } : found, depth + 1)
  return found
}

function misplaced({ spans }: Contents, { parsed }: Snapshot): string | undefined {
  for (const { file, start, end } of spans) {
    if (start < 0 || end < start || end > file.text.length) return `${file.path} ${start}-${end} of ${file.text.length}`
    const now = parsed.get(file.path)
    if (now && now.file.text !== file.text) return `${file.path} in a text of before`
  }
  return undefined
}

function checkKeys(what: string, texts: readonly string[], faults: Faults): void {
  for (const text of texts)
    if (text.length > 40)
      for (const key of plantedKeys)
        if (text.includes(key)) faults.add(`${what} shows a key: ${text.split(key)[0]!.slice(-80)}`)
}

/** What an editor asks of one file, at one place. */
function answersOn(snapshot: Snapshot, file: SourceFile, offset: number): Readonly<Record<string, () => unknown>> {
  const { path } = file
  const whole = { file, start: 0, end: file.text.length }
  return {
    symbols: () => documentSymbolsOf(snapshot, path),
    folding: () => foldingRangesOf(snapshot, path),
    tokens: () => semanticTokensOf(snapshot, path),
    lenses: () => codeLensesOf(snapshot, path),
    hints: () => inlayHintsOf(snapshot, path, whole),
    formatting: () => formattingOf(snapshot, path),
    hover: () => hoverAt(snapshot, path, offset),
    completion: () => completionsAt(snapshot, path, offset),
    definition: () => definitionAt(snapshot, path, offset),
    references: () => referencesAt(snapshot, path, offset),
    rename: () => {
      const what = renameableAt(snapshot, path, offset)
      return what?.ok ? [what.value.span, what.value.rename(`${what.value.name}9`)] : what
    },
    signature: () => signatureHelpAt(snapshot, path, offset),
    actions: () => quickFixesOf(snapshot.findingsOf(path)),
  }
}

/** Frames of the product, without its machine's paths. */
function placeOf(error: unknown): string {
  const { name, message, stack = '' } = error instanceof Error ? error : new Error(String(error))
  const frame = /at (\S+)/.exec(stack.slice(stack.indexOf('\n')))?.[1]
  return `${name} in ${frame}: ${message.slice(0, 80).replaceAll(fileURLToPath(import.meta.url), '')}`
}

export type Faults = Set<string>

function safely<A>(what: string, faults: Faults, ask: () => A): A | undefined {
  try {
    return ask()
  } catch (error) {
    faults.add(`${what} throws: ${placeOf(error)}`)
    return undefined
  }
}

/** Milliseconds of this process: other processes do not count. */
function timeOf(run: () => unknown): number {
  const before = process.cpuUsage()
  run()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

/** The least of three passes, as a collection of garbage may fall into one. */
function checkTime(files: Input, first: number, faults: Faults): void {
  const size = files.reduce((sum, { text }) => sum + text.length, 0)
  const most = 1000 * Math.max(1, size / 2 ** 20)
  if (first <= most) return
  const judge = () => saidOf(fresh(files))
  const time = Math.min(timeOf(judge), timeOf(judge))
  if (time > most) faults.add(`slow: ${Math.round(time)} ms for ${size} characters`)
}

function checkFixes(files: Input, first: Snapshot, faults: Faults): void {
  let snapshot = first
  const unreadable = () => snapshot.findings.filter(({ rule }) => /unreadable$|merge-conflict/.test(rule)).length
  const before = unreadable()
  let now = new Map(files.map(file => [file.path, file]))
  for (let round = 0; round < 12; round++) {
    const edits = safeFixesOf(snapshot.findings)
    if (edits.length === 0) {
      if (unreadable() > before) faults.add('fixes break a file: more is unreadable than before')
      return
    }
    const changed = [...new Set(edits.map(({ at }) => at.file))].map(file => ({
      path: file.path,
      text: applyEdits(file, edits),
    }))
    now = new Map([...now, ...changed.map(file => [file.path, file] as const)])
    snapshot = fresh([...now.values()])
  }
  const rules = snapshot.findings.filter(one => one.fixes().some(({ safe }) => safe)).map(({ rule }) => rule)
  faults.add(`fixes do not settle: ${[...new Set(rules)].join()}`)
}

/** The faults of a workspace; `last` is one that had other files before, and has to come to the same. */
export function faultsOf(files: Input, last: Workspace | undefined, chance: Chance): Faults {
  const faults: Faults = new Set()
  const before = performance.now()
  const snapshot = safely('a pass', faults, () => {
    const made = fresh(files)
    saidOf(made)
    return made
  })
  const time = performance.now() - before
  if (!snapshot) return faults
  checkTime(files, time, faults)
  for (const rule of snapshot.failedRules) faults.add(`a rule throws: ${rule}`)
  const said = saidOf(snapshot)
  const outside = misplaced(
    contentsOf(snapshot.findings.map(({ span, related, places }) => [span, related, places.map(one => one.span)])),
    snapshot,
  )
  if (outside) faults.add(`a finding lies outside: ${outside}`)
  const told = new Map([['a finding', [said, writeBaseline(snapshot.findings)]]])
  const file = chance.oneOf(files)
  for (const [what, ask] of Object.entries(answersOn(snapshot, file, chance.between(0, file.text.length)))) {
    const contents = contentsOf(safely(what, faults, ask))
    const place = misplaced(contents, snapshot)
    if (place) faults.add(`${what} lies outside: ${place}`)
    // Edits put back what stands in the file.
    if (!['formatting', 'actions', 'rename'].includes(what)) told.set(what, contents.texts)
  }
  for (const rule of snapshot.failedFixes) faults.add(`a fix throws: ${rule}`)
  if (files.some(({ text }) => plantedKeys.some(key => text.includes(key))))
    for (const [what, texts] of told) checkKeys(what, texts, faults)
  safely('fixing', faults, () => checkFixes(files, snapshot, faults))
  if (!last) return faults
  const paths = new Set(files.map(({ path }) => path))
  const gone = [...last.snapshot().parsed.keys()].filter(path => !paths.has(path))
  safely('a change', faults, () => {
    last.apply({ set: [...files].reverse(), remove: gone })
    if (saidOf(last.snapshot()) !== said)
      faults.add('a change, in another order of files, gives other findings than a fresh look')
  })
  return faults
}

export const newWorkspace = () => createWorkspace({ today })
