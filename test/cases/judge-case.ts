/**
 * A case of the field: a mistake that operators made, as a folder. `files/` is the workspace, `solved/` the same after
 * the known solution, `case.json` what must and must not be said. The command line judges it on the real disk, in this
 * process.
 */

import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { loadWorkspace } from '../../server/src/cli/load-workspace.ts'
import type { Finding } from '../../server/src/core/findings/finding.ts'
import { lineStarts } from '../../server/src/core/source/line-index.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { hostIn } from '../../server/src/entry/node-host.ts'
import { type Question, wrongAnswers } from './questions.ts'
import { runCli, silent } from './run-cli.ts'

export interface Case {
  /** The truth, in words. */
  readonly what: string
  /** Options of check. */
  readonly args?: readonly string[]
  /** Must be found; `a|b` is either. */
  readonly must?: readonly { readonly rule: string; readonly file?: string; readonly count?: number }[]
  /** May not be found; `rule:warning` not at that severity. */
  readonly mustNot?: readonly string[]
  /** Errors and warnings in all, at most; and in each file. */
  readonly most?: number
  readonly mostPerFile?: number
  readonly run?: readonly Question[]
}

interface Place {
  readonly file: string
  readonly range: { readonly start: Position; readonly end: Position }
}
interface Position {
  readonly line: number
  readonly column: number
}
interface Found extends Place {
  readonly rule: string
  readonly severity: string
  readonly places?: readonly Place[]
  readonly fixes: readonly { readonly title: string; readonly edits: readonly Edit[] }[]
}
interface Edit extends Place {
  readonly newText: string
}

/** What is not as it should be, a line each. */
export async function shortcomings(folder: string, expected: Case): Promise<readonly string[]> {
  const scratch = mkdtempSync(join(tmpdir(), 'foretell-case-'))
  const workspace = join(scratch, 'files')
  const args = expected.args ?? []
  try {
    cpSync(join(folder, 'files'), workspace, { recursive: true })
    const found = await check(workspace, args)
    return [
      ...wrongFindings(found, expected),
      ...(await wrongAnswers(workspace, expected.run ?? [])),
      ...(await wrongFixes(found, args, workspace)),
      ...(await leftAfterSolution(join(folder, 'solved'), found, args)),
    ]
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

async function check(folder: string, args: readonly string[]): Promise<readonly Found[]> {
  const { status, output, complaint } = await runCli(folder, ['check', '--format', 'json', ...args, '.'])
  if (output === '') throw new Error(`check exits ${status}: ${complaint}`)
  return JSON.parse(output).findings
}

const isLoud = ({ severity }: { readonly severity: string }) => severity === 'error' || severity === 'warning'
const filesOf = ({ file, places = [] }: Found) => new Set([file, ...places.map(place => place.file)])

function wrongFindings(found: readonly Found[], { must = [], mustNot = [], most, mostPerFile }: Case): string[] {
  const loud = found.filter(isLoud)
  const perFile = new Map<string, number>()
  for (const finding of loud) for (const file of filesOf(finding)) perFile.set(file, (perFile.get(file) ?? 0) + 1)
  const worst = Math.max(0, ...perFile.values())
  return [
    ...must
      .filter(({ rule, file, count = 1 }) => {
        const hits = found.filter(one => rule.split('|').includes(one.rule) && (!file || filesOf(one).has(file)))
        return hits.length < count
      })
      .map(({ rule, file }) => `missing ${rule}${file ? ` in ${file}` : ''}`),
    ...mustNot
      .filter(unwanted => {
        const [rule, severity] = unwanted.split(':')
        return found.some(one => one.rule === rule && (!severity || one.severity === severity))
      })
      .map(unwanted => `false ${unwanted}`),
    ...(most !== undefined && loud.length > most ? [`${loud.length} findings of one cause, ${most} at most`] : []),
    ...(mostPerFile !== undefined && worst > mostPerFile ? [`${worst} findings in one file`] : []),
  ]
}

/** No fix may bring an error or a warning of a rule that was silent before. */
async function wrongFixes(found: readonly Found[], args: readonly string[], folder: string): Promise<string[]> {
  const known = new Set(found.map(({ rule }) => rule))
  const rulesBrought = (after: readonly { readonly rule: string; readonly severity: string }[]) =>
    [...new Set(after.filter(one => isLoud(one) && !known.has(one.rule)).map(({ rule }) => rule))].join(', ')
  const wrong: string[] = []
  const tryFix = fixesTriedIn(folder, args)
  for (const { rule, fixes } of found)
    for (const { title, edits } of fixes) {
      const brought = rulesBrought(tryFix(edits))
      if (brought) wrong.push(`"${title}" of ${rule} brings ${brought}`)
    }
  await runCli(folder, ['check', '--fix', ...args, '.'])
  const brought = rulesBrought(await check(folder, args))
  return [...new Set([...wrong, ...(brought ? [`--fix brings ${brought}`] : [])])]
}

/** Findings after the edits of one fix, which are taken back again: in memory, as there are hundreds. */
function fixesTriedIn(folder: string, args: readonly string[]): (edits: readonly Edit[]) => readonly Finding[] {
  const cassandra = args[args.indexOf('--cassandra') + 1]
  const request = { paths: ['.'], cassandra: args.includes('--cassandra') ? cassandra : undefined, config: undefined }
  const { files, options } = loadWorkspace(request, hostIn(folder, silent))
  const workspace = createWorkspace(options)
  workspace.apply({ set: files })
  return edits => {
    const paths = [...new Set(edits.map(({ file }) => file))]
    const before = paths.map(path => files.find(file => file.path === path) ?? { path, text: '' })
    workspace.apply({ set: before.map(file => ({ path: file.path, text: textAfter(file, edits) })) })
    const { findings } = workspace.snapshot()
    workspace.apply({ set: before.filter(file => files.includes(file)), remove: paths })
    return findings
  }
}

/** Edits as JSON has them: lines and columns from 1. */
function textAfter(file: SourceFile, edits: readonly Edit[]): string {
  const starts = lineStarts(file)
  const offset = ({ line, column }: Position) => (starts[line - 1] ?? file.text.length) + column - 1
  const own = edits.filter(edit => edit.file === file.path)
  return applyEdits(
    file,
    own.map(({ range, newText }) => ({ at: { file, start: offset(range.start), end: offset(range.end) }, newText })),
  )
}

async function leftAfterSolution(folder: string, found: readonly Found[], args: readonly string[]): Promise<string[]> {
  if (!existsSync(folder)) return []
  const left = (await check(folder, args)).filter(isLoud)
  const isSolved = left.every(({ severity }) => severity !== 'error') && left.length <= found.filter(isLoud).length
  return isSolved ? [] : [`solved, and still: ${[...new Set(left.map(({ rule }) => rule))].join(', ')}`]
}
