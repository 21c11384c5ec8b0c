/** Loads the recorded edits in test/conformance/changes: the files before and after each edit, and its known result. */

import { parseCassandraVersion } from '../../../server/src/core/catalog/cassandra-version.ts'
import { buildChangeReport, type ChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import bases from '../../conformance/changes/bases.json' with { type: 'json' }
import recordedRestarts from '../../conformance/changes/restarts.json' with { type: 'json' }
import texts from '../../conformance/changes/texts.json' with { type: 'json' }

/** Maps a path to the id of its text. Null deletes the file. */
type TextIdsByPath = Readonly<Record<string, string | null>>

export const textsById = texts as Readonly<Record<string, string>>
const baseRevisions = bases as Readonly<Record<string, TextIdsByPath>>

export function applyRecordedEdit(
  base: string,
  edit: TextIdsByPath,
): { readonly before: TextIdsByPath; readonly after: TextIdsByPath } {
  return { before: baseRevisions[base]!, after: { ...baseRevisions[base], ...edit } }
}

/** Compares two recorded revisions. `versionOption` has the meaning of `--cassandra`. */
export function compareRecordedRevisions(
  before: TextIdsByPath,
  after: TextIdsByPath,
  versionOption?: string,
): ChangeReport {
  const version = versionOption === undefined ? undefined : parseCassandraVersion(versionOption)
  const workspace = createWorkspace({ today: '2026-06-01', ...(version ? { versionOverride: version } : {}) })
  const fileCache = new Map<string, { readonly path: string; readonly text: string }>()
  const loadFiles = (files: TextIdsByPath) =>
    Object.entries(files).flatMap(([path, id]) => {
      if (id === null) return []
      const file = fileCache.get(`${id} ${path}`) ?? { path, text: textsById[id]! }
      fileCache.set(`${id} ${path}`, file)
      return [file]
    })
  workspace.apply({ set: loadFiles(before) })
  const baseSnapshot = workspace.snapshot()
  const removedPaths = Object.keys(before).filter(path => (after[path] ?? null) === null)
  workspace.apply({ set: loadFiles(after), remove: removedPaths })
  return buildChangeReport(baseSnapshot, workspace.snapshot(), '2026-06-01')
}

/** A recording of a node with data that was stopped, edited and restarted. */
export interface RecordedRestart {
  readonly name: string
  readonly release: string
  readonly isRefused: boolean
  readonly message?: string
  readonly before: Readonly<Record<string, string>>
  readonly after: Readonly<Record<string, string>>
}

export const restarts = recordedRestarts as readonly RecordedRestart[]

/** Returns the predicted reasons why the node will not start, or an empty list if it is predicted to start. */
export function predictStartupErrors({ release, before, after }: RecordedRestart): readonly string[] {
  const moveToNodeFolder = (files: TextIdsByPath) =>
    Object.fromEntries(Object.entries(files).map(([name, id]) => [`n1/${name}`, id]))
  const { added } = compareRecordedRevisions(
    moveToNodeFolder(before),
    moveToNodeFolder(after),
    /^\d+\.\d+/.exec(release)![0],
  )
  return added.filter(({ effect }) => effect === 'refuses').map(finding => formatMessage(finding))
}
