/** Reads the baseline of `--baseline`, and writes the one of `--update-baseline`. */

import type { Finding, FindingOccurrence } from '../../core/findings/finding.ts'
import {
  applyBaseline,
  isBaselineLike,
  isLegacyBaseline,
  serializeBaseline,
  validateBaseline,
} from '../../core/findings/stored/baseline.ts'
import { dropIdleCauses } from '../../core/findings/views/consequences.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { dirName, fileNotFoundError, joinPath, type SourceFile } from '../../core/source/source-file.ts'
import { defaultBaselinePath } from '../arguments/command-table.ts'
import { UsageError } from '../arguments/usage.ts'
import { listInputFileIds, validateOutputPath } from '../formats/write-report.ts'
import { type CliHost, stdinPath } from '../host.ts'
import type { LoadedWorkspace } from '../input/load-workspace.ts'
import { readWorkspace } from '../input/read-workspace.ts'
import { validateReferencedPath } from '../input/referenced-files.ts'
import type { CheckRun } from './check-run.ts'

export function readBaseline(path: string, host: CliHost): SourceFile {
  const result = host.readFile('', path)
  if (!result.ok)
    throw new UsageError(
      `Cannot read the baseline ${path}: ${result.error.reason}. Use --update-baseline to create it.`,
    )
  const problem = validateBaseline(result.value.text)
  if (problem) throw new UsageError(`Cannot read the baseline ${path}: ${problem}.`)
  return result.value
}

/** Checks whether the command runs below a workspace that no foretell.yaml marks. */
const isBelowRepositoryRoot = ({ root, files }: LoadedWorkspace): boolean =>
  root !== '' && !files.some(({ path }) => path === 'foretell.yaml')

/**
 * Up to 0.11.0, a subfolder without a foretell.yaml above it was a workspace of its own, in which files, nodes and
 * clusters had other names. So entries that match nothing are also tried on that folder alone.
 */
export function applyStoredBaseline(
  findings: readonly Finding[],
  baseline: SourceFile,
  { request, workspace, host }: CheckRun,
): ReturnType<typeof applyBaseline> {
  const result = applyBaseline(findings, baseline)
  if (result.unused.length === 0 || result.shown.length === 0 || !isBelowRepositoryRoot(workspace)) return result

  const paths = ['.', ...request.paths].filter(path => path !== stdinPath)
  const silent = { ...host, writeStderr: () => undefined }
  const former = readWorkspace({ ...request, paths, isLimited: true, skipBaseline: true }, silent)

  const locate = (root: string) => (occurrence: FindingOccurrence) =>
    `${occurrence.rule} ${occurrence.span.start} ${host.formatPath(root, occurrence.span.file.path)}`
  const listPlaces = (some: readonly Finding[]) =>
    some.flatMap(({ occurrences }) => occurrences.map(locate(former.root)))
  const { shown, unused } = applyBaseline(former.snapshot.findings, baseline)
  const stillShown = new Set(listPlaces(shown))
  const covered = new Set(listPlaces(former.snapshot.findings).filter(place => !stillShown.has(place)))

  const isCovered = ({ occurrences }: Finding): boolean => {
    const here = occurrences.filter(({ span }) => workspace.isRequested(span.file.path))
    return here.length > 0 && here.map(locate(workspace.root)).every(place => covered.has(place))
  }
  return {
    shown: dropIdleCauses(result.shown.filter(finding => !isCovered(finding))),
    unused: result.unused.filter(({ span }) => unused.some(other => other.span.start === span.start)),
  }
}

/** Writes the baseline file. Findings that are not selected stay as they are in the existing baseline. */
export function updateBaseline(
  findings: readonly Finding[],
  isSelected: (finding: Finding) => boolean,
  run: CheckRun,
): void {
  const { request, workspace, host } = run
  const folder = isBelowRepositoryRoot(workspace) ? host.toRootRelativePath(workspace.root, '.') : ''
  const path = request.baseline ?? findConfiguredBaseline(workspace) ?? joinPath(folder, defaultBaselinePath)
  const root = request.baseline === undefined ? workspace.root : ''
  const throwIfRejected = (reason: string | undefined): void => {
    if (reason !== undefined) throw new UsageError(`Cannot write the baseline ${path}: ${reason}.`)
  }
  // A path from the repository may point outside it. A path from the command line is trusted.
  if (request.baseline === undefined) throwIfRejected(validateConfiguredBaseline(path, workspace, host))
  throwIfRejected(validateOutputPath(host.formatPath(root, path), listInputFileIds(workspace, host), host))
  const result = host.readFile(root, path)
  if (!result.ok && result.error.reason !== fileNotFoundError) throwIfRejected(result.error.reason)
  const existing = result.ok ? result.value : undefined
  if (existing && !isBaselineLike(existing.text))
    throwIfRejected('the file exists and is not a baseline. Choose another path')
  const newFindings = new Set(existing ? applyStoredBaseline(findings, existing, run).shown : findings)
  const recorded = findings.filter(finding => isSelected(finding) || !newFindings.has(finding))
  throwIfRejected(host.writeFile(root, path, serializeBaseline(recorded))?.reason)
  host.writeStderr(`Recorded ${pluralize(recorded.length, 'finding')} in ${host.formatPath(root, path)}.\n`)
  if (existing && isLegacyBaseline(existing.text)) {
    const added = pluralize(recorded.filter(finding => newFindings.has(finding)).length, 'finding')
    host.writeStderr(`Converted the baseline from format version 1, and added ${added} that it did not list.\n`)
  }
}

function validateConfiguredBaseline(path: string, workspace: LoadedWorkspace, host: CliHost): string | undefined {
  const problems = workspace.snapshot.configs.all.flatMap(config => config.problems)
  const problem = problems.find(candidate => 'setting' in candidate && candidate.setting === 'baseline')
  if (problem && 'wording' in problem) return `${problem.wording.headline}. ${problem.wording.help}`
  const reference = listConfiguredBaselines(workspace).find(file => file.path === path)
  const directory = reference ? dirName(reference.span.file.path) : ''
  return validateReferencedPath({ purpose: 'baseline', path }, directory, workspace.root, host)
}

const listConfiguredBaselines = ({ snapshot }: LoadedWorkspace) =>
  snapshot.configs.all.flatMap(({ files }) => files.filter(({ purpose }) => purpose === 'baseline'))

function findConfiguredBaseline(workspace: LoadedWorkspace): string | undefined {
  const baselines = listConfiguredBaselines(workspace)
  return baselines.length === 1 ? baselines[0]!.path : undefined
}
