/** Derives the lists of `foretell nodes` and the coverage from the state of each input. */

import { lazy } from '../../cache/memoize.ts'
import type { Model } from '../../model/build-model.ts'
import { listInputStates } from '../../model/input-states.ts'
import type { FileJoins } from '../../model/joins/file-joins.ts'
import { listOmittedFiles } from '../../model/omitted-files.ts'
import { listSetAsideFiles } from '../../model/set-aside-files.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { computeCoverage } from './coverage.ts'

interface ReadFiles {
  readonly model: Model
  readonly workspaceFiles: readonly ParsedFile[]
  /** These also have the foretell.yaml of `--config`. */
  readonly checkedFiles: readonly ParsedFile[]
  readonly excluded: readonly ParsedFile[]
  readonly duplicates: ReadonlyMap<string, string>
}

/** Nothing is computed until it is asked for. */
export function accountForInput(
  { model, workspaceFiles, checkedFiles, excluded, duplicates }: ReadFiles,
  options: WorkspaceOptions,
  joins: FileJoins,
) {
  const getSetAside = lazy(() => listSetAsideFiles(model, workspaceFiles))
  // An isolated file is in no cluster by design.
  const getInputs = lazy(() => (options.isolated ? [] : listInputStates(model, workspaceFiles, getSetAside)))

  return {
    getInputs,
    getOmitted: lazy(() =>
      listOmittedFiles(model, { setAside: getSetAside(), inputs: getInputs(), excluded, duplicates }, joins),
    ),
    getCoverage: lazy(() => computeCoverage(model, checkedFiles, options, { joins, inputs: getInputs() })),
  }
}
