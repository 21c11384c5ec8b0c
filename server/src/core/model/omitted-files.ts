/** Lists the files and entries of foretell.yaml that are not part of any cluster, with the reasons. */

import { unique } from '../collections/lists.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Model } from './build-model.ts'
import { listClustersWithNodes } from './cluster/cluster.ts'
import type { InputState } from './input-state.ts'
import { listClusterAssumptions } from './joins/describe-basis.ts'
import type { FileJoins } from './joins/file-joins.ts'
import { type SetAsideFiles, sortByPath } from './set-aside-files.ts'

/** The omitted files as `foretell nodes --format json` prints them. Each list is in path order. */
export interface OmittedFiles extends SetAsideFiles {
  /** What is assumed about files that are encrypted or outside the workspace. Absent if nothing is. */
  readonly assumptions?: readonly string[]
}

interface OmittedInput {
  readonly setAside: SetAsideFiles
  readonly inputs: readonly InputState[]
  /** The files that foretell.yaml excludes. */
  readonly excluded: readonly ParsedFile[]
  /** The paths that repeat another one through a symbolic link, with the reasons. */
  readonly duplicates: ReadonlyMap<string, string>
}

export function listOmittedFiles(
  model: Model,
  { setAside, inputs, excluded, duplicates }: OmittedInput,
  joins: FileJoins,
): OmittedFiles {
  const listed = new Set([...setAside.templates, ...setAside.notNodes, ...setAside.skipped].map(({ file }) => file))
  const unused = inputs.flatMap(input =>
    input.state === 'unused' && !listed.has(input.file)
      ? { file: input.file, ...(input.key && { name: input.key }), why: input.why }
      : [],
  )
  const skipped = sortByPath([
    ...setAside.skipped,
    ...unused,
    ...[...duplicates].map(([file, why]) => ({ file, why })),
    ...excluded.map(({ file }) => ({ file: file.path, why: 'foretell.yaml excludes it' })),
  ])

  const assumptions = unique([
    ...model.deployments.flatMap(deployment => deployment.assumptions ?? []),
    ...listClustersWithNodes(model).flatMap(cluster => listClusterAssumptions(cluster, joins)),
  ])
  return { ...setAside, skipped, ...(assumptions.length > 0 && { assumptions }) }
}
