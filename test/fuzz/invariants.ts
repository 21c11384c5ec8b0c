/**
 * Invariants that the fuzzer checks on every workspace, whatever its contents. A violation is called a fault, and is
 * reported as one line: its kind, a colon and the details.
 */

import { fileURLToPath } from 'node:url'
import { getCompletions } from '../../server/src/core/editor/completion.ts'
import { findDefinition, findReferences } from '../../server/src/core/editor/definition.ts'
import { getDocumentSymbols } from '../../server/src/core/editor/document-symbols.ts'
import { getFoldingRanges } from '../../server/src/core/editor/folding.ts'
import { getFormattingEdits } from '../../server/src/core/editor/formatting.ts'
import { getHover } from '../../server/src/core/editor/hover.ts'
import { getInlayHints } from '../../server/src/core/editor/inlay-hints.ts'
import { getQuickFixes } from '../../server/src/core/editor/quick-fix.ts'
import { prepareRename } from '../../server/src/core/editor/rename/rename.ts'
import { getSemanticTokens } from '../../server/src/core/editor/semantic-tokens.ts'
import { getSignatureHelp } from '../../server/src/core/editor/signature-help.ts'
import { listFixes } from '../../server/src/core/findings/finding.ts'
import { collectSafeFixEdits } from '../../server/src/core/findings/safe-fixes.ts'
import { serializeBaseline } from '../../server/src/core/findings/stored/baseline.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import type { Span } from '../../server/src/core/source/span.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace, type Workspace } from '../../server/src/core/workspace/workspace.ts'
import type { SeededRandom } from '../model-check/seeded-random.ts'
import { getCodeLenses } from '../support/code-lenses.ts'
import { wordFinding } from '../support/worded-finding.ts'
import { type FuzzInput, plantedKeys } from './inputs.ts'

const today = '2026-06-01'

/** Serializes everything that users see of the findings, in order. */
export function serializeFindings({ findings }: Snapshot): string {
  return findings
    .map(wordFinding)
    .map(({ rule, severity, message, span, id, related, occurrences }) =>
      [
        rule,
        severity,
        id,
        message,
        ...[span, ...related.map(({ span }) => span), ...occurrences.map(occurrence => occurrence.span)].map(
          ({ file, start, end }) => `${file.path}:${start}-${end}`,
        ),
        ...related.map(location => location.message),
      ].join(' '),
    )
    .join('\n')
}

function analyzeFromScratch(files: FuzzInput, skipsCauses = false): Snapshot {
  const workspace = createWorkspace({ today, skipsCauses })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

interface ResultContents {
  readonly spans: Set<Span>
  /** Excludes the text of edits, which may copy text from the file. */
  readonly texts: string[]
}

/** Recursively collects every span and string in a result. */
function collectContents(
  value: unknown,
  contents: ResultContents = { spans: new Set(), texts: [] },
  depth = 0,
): ResultContents {
  if (typeof value === 'string') contents.texts.push(value)
  if (value === null || typeof value !== 'object' || depth > 200) return contents
  const { file, start, end } = value as Partial<Span>
  if (typeof start === 'number' && typeof end === 'number' && typeof file?.text === 'string')
    contents.spans.add(value as Span)
  else if (Array.isArray(value)) for (const element of value) collectContents(element, contents, depth + 1)
  else
    for (const key in value)
      if (key !== 'file')
        collectContents(value[key as never], key === 'edits' ? { ...contents, texts: [] } : contents, depth + 1)
  return contents
}

/** Describes the first span that is outside its file or refers to an outdated version of the file. */
function findInvalidSpan({ spans }: ResultContents, { parsed }: Snapshot): string | undefined {
  for (const { file, start, end } of spans) {
    if (start < 0 || end < start || end > file.text.length) return `${file.path} ${start}-${end} of ${file.text.length}`
    const current = parsed.get(file.path)
    if (current && current.file.text !== file.text) return `${file.path} in a text of before`
  }
  return undefined
}

function checkLeakedKeys(label: string, texts: readonly string[], faults: Faults): void {
  for (const text of texts)
    if (text.length > 40)
      for (const key of plantedKeys)
        if (text.includes(key)) faults.add(`${label} shows a key: ${text.split(key)[0]!.slice(-80)}`)
}

/** Returns the editor requests for one offset in one file, by name. */
function createEditorRequests(
  snapshot: Snapshot,
  file: SourceFile,
  offset: number,
): Readonly<Record<string, () => unknown>> {
  const { path } = file
  const fileSpan = { file, start: 0, end: file.text.length }
  return {
    symbols: () => getDocumentSymbols(snapshot, path),
    folding: () => getFoldingRanges(snapshot, path),
    tokens: () => getSemanticTokens(snapshot, path),
    lenses: () => getCodeLenses(snapshot, path),
    hints: () => getInlayHints(snapshot, path, fileSpan),
    formatting: () => getFormattingEdits(snapshot, path),
    hover: () => getHover(snapshot, path, offset),
    completion: () => getCompletions(snapshot, path, offset),
    definition: () => findDefinition(snapshot, path, offset),
    references: () => findReferences(snapshot, path, offset),
    rename: () => {
      const prepared = prepareRename(snapshot, path, offset)
      return prepared?.ok ? [prepared.value.span, prepared.value.rename(`${prepared.value.name}9`)] : prepared
    },
    signature: () => getSignatureHelp(snapshot, path, offset),
    actions: () => getQuickFixes(snapshot.getFileFindings(path)),
  }
}

/** Formats an error with its top stack frame, without machine-specific paths. */
function formatError(error: unknown): string {
  const { name, message, stack = '' } = error instanceof Error ? error : new Error(String(error))
  const frame = /at (\S+)/.exec(stack.slice(stack.indexOf('\n')))?.[1]
  return `${name} in ${frame}: ${message.slice(0, 80).replaceAll(fileURLToPath(import.meta.url), '')}`
}

export type Faults = Set<string>

function runGuarded<A>(label: string, faults: Faults, action: () => A): A | undefined {
  try {
    return action()
  } catch (error) {
    faults.add(`${label} throws: ${formatError(error)}`)
    return undefined
  }
}

/** Returns the CPU time of `run` in milliseconds, so that other processes do not affect it. */
function measureCpuTime(run: () => unknown): number {
  const startUsage = process.cpuUsage()
  run()
  const { user, system } = process.cpuUsage(startUsage)
  return (user + system) / 1000
}

/** Four times the input costs 4 times as much if the work is linear, and 16 times if it is quadratic. */
const maxGrowth = 8

/**
 * Reports an input that exceeds the limit and grows faster than its size, or that exceeds it many times over. The limit
 * alone would depend on the machine. Each time is the least of two runs, because garbage collection may slow down one.
 */
function checkTime(files: FuzzInput, firstRunMs: number, faults: Faults): void {
  const size = files.reduce((sum, { text }) => sum + text.length, 0)
  const limitMs = 1000 * Math.max(1, size / 2 ** 20)
  if (firstRunMs <= limitMs) return
  const measure = (input: FuzzInput, skipsCauses: boolean) => {
    const analyze = () => serializeFindings(analyzeFromScratch(input, skipsCauses))
    return Math.min(measureCpuTime(analyze), measureCpuTime(analyze))
  }
  const time = measure(files, false)
  if (time <= limitMs) return
  // The other files stay whole, so that the largest is still read in the same way.
  const largest = files.reduce((a, b) => (b.text.length > a.text.length ? b : a))
  const start = largest.text.slice(0, largest.text.length / 4)
  // Half a line would be a syntax error, which spares the quarter all further checks. A long line is still cut.
  const lineEnd = start.lastIndexOf('\n')
  const quarter = { ...largest, text: lineEnd > start.length * 0.99 ? start.slice(0, lineEnd) : start }
  // Tracing causes repeats the analysis for each finding, up to a limit, and a quarter may have no finding.
  const smaller = files.map(file => (file === largest ? quarter : file))
  const growth = measure(files, true) / measure(smaller, true)
  if (growth > maxGrowth || time > 5 * limitMs)
    faults.add(`slow: ${Math.round(time)} ms for ${size} characters, ${growth.toFixed(1)} times a quarter of them`)
}

function checkFixes(files: FuzzInput, initialSnapshot: Snapshot, faults: Faults): void {
  let snapshot = initialSnapshot
  const countSyntaxErrors = () => snapshot.findings.filter(({ rule }) => /unreadable$|merge-conflict/.test(rule)).length
  const initialSyntaxErrors = countSyntaxErrors()
  let filesByPath = new Map(files.map(file => [file.path, file]))
  for (let round = 0; round < 12; round++) {
    const edits = collectSafeFixEdits(snapshot.findings)
    if (edits.length === 0) {
      if (countSyntaxErrors() > initialSyntaxErrors) faults.add('fixes break a file: more is unreadable than before')
      return
    }
    const changed = [...new Set(edits.map(({ span }) => span.file))].map(file => ({
      path: file.path,
      text: applyEdits(file, edits),
    }))
    filesByPath = new Map([...filesByPath, ...changed.map(file => [file.path, file] as const)])
    snapshot = analyzeFromScratch([...filesByPath.values()])
  }
  const rules = snapshot.findings.filter(finding => listFixes(finding).some(({ safe }) => safe)).map(({ rule }) => rule)
  faults.add(`fixes do not settle: ${[...new Set(rules)].join()}`)
}

/**
 * Checks all invariants on `files`. `reusedWorkspace` previously held other files, and must produce the same findings
 * as a new workspace.
 */
export function checkInvariants(
  files: FuzzInput,
  reusedWorkspace: Workspace | undefined,
  random: SeededRandom,
): Faults {
  const faults: Faults = new Set()
  const startTime = performance.now()
  const snapshot = runGuarded('a pass', faults, () => {
    const result = analyzeFromScratch(files)
    serializeFindings(result)
    return result
  })
  const time = performance.now() - startTime
  if (!snapshot) return faults
  checkTime(files, time, faults)
  for (const rule of snapshot.failedRules) faults.add(`a rule throws: ${rule}`)
  const serialized = serializeFindings(snapshot)
  const invalidFindingSpan = findInvalidSpan(
    collectContents(
      snapshot.findings.map(({ span, related, occurrences }) => [
        span,
        related,
        occurrences.map(occurrence => occurrence.span),
      ]),
    ),
    snapshot,
  )
  if (invalidFindingSpan) faults.add(`a finding lies outside: ${invalidFindingSpan}`)
  const visibleTexts = new Map([['a finding', [serialized, serializeBaseline(snapshot.findings)]]])
  const file = random.oneOf(files)
  for (const [label, request] of Object.entries(
    createEditorRequests(snapshot, file, random.between(0, file.text.length)),
  )) {
    const contents = collectContents(runGuarded(label, faults, request))
    const invalidSpan = findInvalidSpan(contents, snapshot)
    if (invalidSpan) faults.add(`${label} lies outside: ${invalidSpan}`)
    // Edits may copy text from the file, including keys.
    if (!['formatting', 'actions', 'rename'].includes(label)) visibleTexts.set(label, contents.texts)
  }
  for (const rule of snapshot.failedFixes) faults.add(`a fix throws: ${rule}`)
  if (files.some(({ text }) => plantedKeys.some(key => text.includes(key))))
    for (const [label, texts] of visibleTexts) checkLeakedKeys(label, texts, faults)
  runGuarded('fixing', faults, () => checkFixes(files, snapshot, faults))
  if (!reusedWorkspace) return faults
  const paths = new Set(files.map(({ path }) => path))
  const removedPaths = [...reusedWorkspace.snapshot().parsed.keys()].filter(path => !paths.has(path))
  runGuarded('a change', faults, () => {
    reusedWorkspace.apply({ set: [...files].reverse(), remove: removedPaths })
    if (serializeFindings(reusedWorkspace.snapshot()) !== serialized)
      faults.add('a change, in another order of files, gives other findings than a fresh look')
  })
  return faults
}

export const createFuzzWorkspace = () => createWorkspace({ today })
