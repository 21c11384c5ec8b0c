/** Recorded edits (test/conformance/changes): the files before and after each, and what is known of it. */

import { parseRelease } from '../../server/src/core/catalog/release.ts'
import { type ChangeReport, changeReport } from '../../server/src/core/change-review/change-report.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import bases from '../conformance/changes/bases.json' with { type: 'json' }
import recordedRestarts from '../conformance/changes/restarts.json' with { type: 'json' }
import texts from '../conformance/changes/texts.json' with { type: 'json' }

/** Path → the id of its text; null takes a file away. */
type Files = Readonly<Record<string, string | null>>

export const textOf = texts as Readonly<Record<string, string>>
const baseOf = bases as Readonly<Record<string, Files>>

export function filesOfEdit(base: string, edit: Files): { readonly before: Files; readonly after: Files } {
  return { before: baseOf[base]!, after: { ...baseOf[base], ...edit } }
}

/** What an edit does, by texts of files. `line`: as `--cassandra`. */
export function reportOf(before: Files, after: Files, line?: string): ChangeReport {
  const release = line === undefined ? undefined : parseRelease(line)
  const workspace = createWorkspace({ today: '2026-06-01', ...(release ? { statedRelease: release } : {}) })
  const known = new Map<string, { readonly path: string; readonly text: string }>()
  const filesOf = (files: Files) =>
    Object.entries(files).flatMap(([path, id]) => {
      if (id === null) return []
      const file = known.get(`${id} ${path}`) ?? { path, text: textOf[id]! }
      known.set(`${id} ${path}`, file)
      return [file]
    })
  workspace.apply({ set: filesOf(before) })
  const first = workspace.snapshot()
  const gone = Object.keys(before).filter(path => (after[path] ?? null) === null)
  workspace.apply({ set: filesOf(after), remove: gone })
  return changeReport(first, workspace.snapshot(), '2026-06-01')
}

/** A node with data that was stopped, edited and started. */
export interface Restart {
  readonly name: string
  readonly release: string
  readonly isRefused: boolean
  readonly message?: string
  readonly before: Readonly<Record<string, string>>
  readonly after: Readonly<Record<string, string>>
}

export const restarts = recordedRestarts as readonly Restart[]

/** Why the node is foretold not to start; nothing where it is to start. */
export function refusalsOf({ release, before, after }: Restart): readonly string[] {
  const inFolder = (files: Files) => Object.fromEntries(Object.entries(files).map(([name, id]) => [`n1/${name}`, id]))
  const { added } = reportOf(inFolder(before), inFolder(after), /^\d+\.\d+/.exec(release)![0])
  return added.filter(({ effect }) => effect === 'refuses').map(({ message }) => message)
}
