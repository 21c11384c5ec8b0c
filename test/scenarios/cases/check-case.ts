/**
 * Checks a test case that reconstructs a mistake made by real operators.
 *
 * A case is a folder: `files/` is the workspace, `solved/` is the same workspace with the known solution applied, and
 * `case.json` lists the required and forbidden findings. The CLI runs in this process, against the real file system.
 */

import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { loadWorkspace } from '../../../server/src/cli/input/load-workspace.ts'
import type { Finding } from '../../../server/src/core/findings/finding.ts'
import { getLineStarts } from '../../../server/src/core/source/line-index.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { createNodeJsCliHost } from '../../../server/src/entry/node-host.ts'
import { type CommandExpectation, checkCommands } from './command-expectations.ts'
import { runCli, silentIo } from './run-cli.ts'

/** The contents of `case.json`. */
export interface CaseExpectations {
  /** A description of the actual problem. */
  readonly what: string
  /** Extra arguments for `foretell check`. */
  readonly args?: readonly string[]
  /** Findings that must be reported. The rule `a|b` matches either rule. */
  readonly must?: readonly { readonly rule: string; readonly file?: string; readonly count?: number }[]
  /** Rules that must not report. `rule:warning` forbids only that severity. */
  readonly mustNot?: readonly string[]
  /** The maximum number of errors and warnings in total (`most`) and in any one file (`mostPerFile`). */
  readonly most?: number
  readonly mostPerFile?: number
  readonly run?: readonly CommandExpectation[]
}

interface JsonLocation {
  readonly file: string
  readonly range: { readonly start: JsonPosition; readonly end: JsonPosition }
}
interface JsonPosition {
  readonly line: number
  readonly column: number
}
interface JsonFinding extends JsonLocation {
  readonly rule: string
  readonly severity: string
  readonly places?: readonly JsonLocation[]
  readonly fixes: readonly { readonly title: string; readonly edits: readonly JsonEdit[] }[]
}
interface JsonEdit extends JsonLocation {
  readonly newText: string
}

/** Runs a case and returns one line for each expectation that is not met. */
export async function checkCase(folder: string, expected: CaseExpectations): Promise<readonly string[]> {
  const tempFolder = mkdtempSync(join(tmpdir(), 'foretell-case-'))
  const workspace = join(tempFolder, 'files')
  const args = expected.args ?? []
  try {
    cpSync(join(folder, 'files'), workspace, { recursive: true })
    const findings = await runCheck(workspace, args)
    return [
      ...checkFindings(findings, expected),
      ...(await checkCommands(workspace, expected.run ?? [])),
      ...(await checkFixes(findings, args, workspace)),
      ...(await checkSolution(join(folder, 'solved'), findings, args)),
    ]
  } finally {
    rmSync(tempFolder, { recursive: true, force: true })
  }
}

async function runCheck(folder: string, args: readonly string[]): Promise<readonly JsonFinding[]> {
  const { status, output, errorOutput } = await runCli(folder, ['check', '--format', 'json', ...args, '.'])
  if (output === '') throw new Error(`check exits ${status}: ${errorOutput}`)
  return JSON.parse(output).findings
}

const isErrorOrWarning = ({ severity }: { readonly severity: string }) => severity === 'error' || severity === 'warning'
const getFindingFiles = ({ file, places = [] }: JsonFinding) =>
  new Set([file, ...places.map(location => location.file)])

function checkFindings(
  findings: readonly JsonFinding[],
  { must = [], mustNot = [], most, mostPerFile }: CaseExpectations,
): string[] {
  const problems = findings.filter(isErrorOrWarning)
  const countsByFile = new Map<string, number>()
  for (const finding of problems)
    for (const file of getFindingFiles(finding)) countsByFile.set(file, (countsByFile.get(file) ?? 0) + 1)
  const maxCountInFile = Math.max(0, ...countsByFile.values())
  return [
    ...must
      .filter(({ rule, file, count = 1 }) => {
        const matching = findings.filter(
          finding => rule.split('|').includes(finding.rule) && (!file || getFindingFiles(finding).has(file)),
        )
        return matching.length < count
      })
      .map(({ rule, file }) => `missing ${rule}${file ? ` in ${file}` : ''}`),
    ...mustNot
      .filter(forbidden => {
        const [rule, severity] = forbidden.split(':')
        return findings.some(finding => finding.rule === rule && (!severity || finding.severity === severity))
      })
      .map(forbidden => `false ${forbidden}`),
    ...(most !== undefined && problems.length > most
      ? [`${problems.length} findings of one cause, ${most} at most`]
      : []),
    ...(mostPerFile !== undefined && maxCountInFile > mostPerFile ? [`${maxCountInFile} findings in one file`] : []),
  ]
}

/** Checks that no fix causes an error or warning from a rule that reported nothing before. */
async function checkFixes(
  findings: readonly JsonFinding[],
  args: readonly string[],
  folder: string,
): Promise<string[]> {
  const originalRules = new Set(findings.map(({ rule }) => rule))
  const formatNewRules = (after: readonly { readonly rule: string; readonly severity: string }[]) =>
    [
      ...new Set(
        after.filter(finding => isErrorOrWarning(finding) && !originalRules.has(finding.rule)).map(({ rule }) => rule),
      ),
    ].join(', ')
  const mismatches: string[] = []
  const tryFix = createFixRunner(folder, args)
  for (const { rule, fixes } of findings)
    for (const { title, edits } of fixes) {
      const newRules = formatNewRules(tryFix(edits))
      if (newRules) mismatches.push(`"${title}" of ${rule} brings ${newRules}`)
    }
  await runCli(folder, ['check', '--fix', ...args, '.'])
  const newRules = formatNewRules(await runCheck(folder, args))
  return [...new Set([...mismatches, ...(newRules ? [`--fix brings ${newRules}`] : [])])]
}

/**
 * Creates a function that applies the edits of one fix, collects the findings and reverts the edits. Works in memory
 * because there are hundreds of fixes.
 */
function createFixRunner(folder: string, args: readonly string[]): (edits: readonly JsonEdit[]) => readonly Finding[] {
  const cassandra = args[args.indexOf('--cassandra') + 1]
  const request = { paths: ['.'], cassandra: args.includes('--cassandra') ? cassandra : undefined, config: undefined }
  const { files, options } = loadWorkspace(request, createNodeJsCliHost(folder, silentIo))
  const workspace = createWorkspace(options)
  workspace.apply({ set: files })
  return edits => {
    const paths = [...new Set(edits.map(({ file }) => file))]
    const originals = paths.map(path => files.find(file => file.path === path) ?? { path, text: '' })
    workspace.apply({ set: originals.map(file => ({ path: file.path, text: applyJsonEdits(file, edits) })) })
    const { findings } = workspace.snapshot()
    workspace.apply({ set: originals.filter(file => files.includes(file)), remove: paths })
    return findings
  }
}

/** Applies edits from the JSON output, whose lines and columns are 1-based. */
function applyJsonEdits(file: SourceFile, edits: readonly JsonEdit[]): string {
  const starts = getLineStarts(file)
  const toOffset = ({ line, column }: JsonPosition) => (starts[line - 1] ?? file.text.length) + column - 1
  const fileEdits = edits.filter(edit => edit.file === file.path)
  return applyEdits(
    file,
    fileEdits.map(({ range, newText }) => ({
      span: { file, start: toOffset(range.start), end: toOffset(range.end) },
      newText,
    })),
  )
}

async function checkSolution(
  folder: string,
  findings: readonly JsonFinding[],
  args: readonly string[],
): Promise<string[]> {
  if (!existsSync(folder)) return []
  const remaining = (await runCheck(folder, args)).filter(isErrorOrWarning)
  const isSolved =
    remaining.every(({ severity }) => severity !== 'error') &&
    remaining.length <= findings.filter(isErrorOrWarning).length
  return isSolved ? [] : [`solved, and still: ${[...new Set(remaining.map(({ rule }) => rule))].join(', ')}`]
}
