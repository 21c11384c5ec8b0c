/** Loads the cluster that `--sketch` describes, or else the one in the files. A sketch reads nothing from the disk. */

import { type SketchRequest, sketchCluster } from '../../core/new-cluster/sketch.ts'
import { createWorkspace } from '../../core/workspace/workspace.ts'
import { parseCassandraVersionOption } from '../arguments/arguments.ts'
import { requireOk, UsageError } from '../arguments/usage.ts'
import type { CliHost } from '../host.ts'
import type { LoadedWorkspace } from './load-workspace.ts'
import { loadWorkspace } from './load-workspace.ts'

interface SketchOptions extends Omit<SketchRequest, 'sketch'> {
  readonly sketch: string | undefined
  readonly config: string | undefined
  readonly base?: string | undefined
}

export function loadSketchOrClusters(paths: readonly string[], values: SketchOptions, host: CliHost): LoadedWorkspace {
  const { sketch, cassandra, config, base } = values
  if (sketch === undefined) return loadWorkspace({ paths, cassandra, config }, host)

  const conflict = [
    paths.length > 0 && `the path "${paths[0]}"`,
    config !== undefined && '--config',
    base !== undefined && '--base',
  ].find(Boolean)
  if (conflict) throw new UsageError(`Option --sketch reads no files, so it cannot be used with ${conflict}.`)
  parseCassandraVersionOption(cassandra)

  const options = { today: host.today() }
  const workspace = createWorkspace(options)
  const updateFiles: LoadedWorkspace['updateFiles'] = changed => {
    workspace.apply({ set: changed })
    return workspace.snapshot()
  }

  const files = requireOk(sketchCluster({ ...values, sketch }))
  const snapshot = updateFiles(files)
  return {
    workspace,
    snapshot,
    narrow: whole => whole,
    formatPath: path => path,
    root: '',
    folders: [],
    isLimited: true,
    options,
    files,
    skipped: [],
    isRequested: () => true,
    incomplete: false,
    updateFiles,
  }
}
