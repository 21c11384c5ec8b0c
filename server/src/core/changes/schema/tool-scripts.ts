/** Pairs the scripts that a migration tool runs in the two revisions of a folder. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { findToolRun } from '../../model/keyspace/scripted-operations.ts'
import { readToolName, type ToolRun } from '../../model/keyspace/tool-runs.ts'
import { dirName } from '../../source/source-file.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ModelComparison } from '../comparison.ts'
import type { BeforeAfter } from '../match-by-keys.ts'
import type { ModelRevision } from '../model-revision.ts'

/** The scripts are in order, by the version that the tool reads. Rollbacks are left out. */
export interface ToolScripts extends BeforeAfter<ReadonlyMap<string, ParsedCql>> {
  readonly run: ToolRun
}

const groupScripts = ({ parsed }: ModelRevision) =>
  groupBy(
    [...parsed.values()].filter(file => file.kind === 'cql'),
    ({ file }) => dirName(file.path),
  )

/** Lists the folders of migration tools in which some script has changed. */
export const listToolScripts = memoize(({ before, after }: ModelComparison): readonly ToolScripts[] => {
  const oldScripts = groupScripts(before)
  return [...groupScripts(after)].flatMap(([folder, scripts]) => {
    const run = findToolRun(after.selectedKeyspaces, scripts[0]!.file.path)
    const old = oldScripts.get(folder) ?? []
    const isUnchanged = old.length === scripts.length && old.every((script, i) => script === scripts[i])
    return run && !isUnchanged ? { run, before: indexByVersion(run, old), after: indexByVersion(run, scripts) } : []
  })
})

function indexByVersion(run: ToolRun, scripts: readonly ParsedCql[]): ReadonlyMap<string, ParsedCql> {
  const entries = scripts.flatMap(script => {
    const name = readToolName(run, script.file.path)
    return name && !name.isRollback ? [[name.version, script] as const] : []
  })
  return new Map(entries.sort(([a], [b]) => compareNaturally(a, b)))
}
