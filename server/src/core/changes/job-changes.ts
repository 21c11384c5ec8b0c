/** Finds what edited jobs and tasks do to a cluster: the CQL that they run, the files that they delete, and repairs. */

import { memoize } from '../cache/memoize.ts'
import { unique } from '../collections/lists.ts'
import { listDeletedDataPaths, listTaskScripts } from '../deployments/jobs/job-commands.ts'
import { listRepairSchedulers, type RepairScheduler } from '../deployments/jobs/repair-schedulers.ts'
import { getSetting } from '../model/node/setting.ts'
import { knownValue } from '../source/fact.ts'
import { findMappedSpan } from '../source/mapped-text.ts'
import { resolveOrigin } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { Span } from '../source/span.ts'
import type { ParsedCql } from '../syntax/cql/syntax-tree.ts'
import type { BeforeAfter } from './match-by-keys.ts'
import type { ModelRevision } from './model-revision.ts'

/** Lists the files of each revision that differ from the other one and match a pattern, without test resources. */
export function listEditedFiles(
  { before, after }: BeforeAfter<ModelRevision>,
  pattern: RegExp,
): BeforeAfter<readonly SourceFile[]> {
  const list = ({ parsed, getPurpose }: ModelRevision, other: ModelRevision) =>
    [...parsed.values()].flatMap(({ file }) => {
      const counterpart = other.parsed.get(file.path)?.file
      if (counterpart === file || counterpart?.text === file.text || !pattern.test(file.text)) return []
      return getPurpose(file.path) === 'fixture' ? [] : file
    })
  return { before: list(before, after), after: list(after, before) }
}

export function listEditedTaskScripts(revisions: BeforeAfter<ModelRevision>): BeforeAfter<readonly ParsedCql[]> {
  const { before, after } = listEditedFiles(revisions, /cqlsh/)
  return { before: before.flatMap(listTaskScripts), after: after.flatMap(listTaskScripts) }
}

/** Lists the directories that may hold the data or the commit log of a node, including the defaults. */
export const listDataDirectories = memoize(({ nodes }: Pick<ModelRevision, 'nodes'>): readonly string[] => {
  const configured = nodes
    .flatMap(node => ['data_file_directories', 'commitlog_directory'].map(name => knownValue(getSetting(node, name))))
    .flatMap(value => [value ?? []].flat().map(String))
  const folders = ['/var/lib/cassandra', ...nodes.flatMap(({ deployed }) => deployed?.container?.storageFolder ?? [])]
  const defaults = folders.flatMap(folder => [`${folder}/data`, `${folder}/commitlog`])
  return unique([...configured.filter(path => path.startsWith('/')), ...defaults])
})

/** Lists the paths in new jobs and tasks that delete the data or the commit log of a node. */
export function listNewDeletions(revisions: BeforeAfter<ModelRevision>): readonly Span[] {
  const files = listEditedFiles(revisions, /\brm\b|absent/)
  const directories = listDataDirectories(revisions.before)
  const list = (edited: readonly SourceFile[]) => edited.flatMap(file => listDeletedDataPaths(file, directories))
  const oldPaths = list(files.before).map(({ text }) => text)
  return list(files.after).flatMap(path => {
    const index = oldPaths.indexOf(path.text)
    if (index >= 0) oldPaths.splice(index, 1)
    return index < 0 ? (findMappedSpan(path) ?? []) : []
  })
}

/**
 * Lists the schedulers that an edit removes or disables, one for each file. If the edit also adds or enables one, that
 * is taken to be the replacement.
 */
export const listRemovedSchedulers = memoize((revisions: BeforeAfter<ModelRevision>): readonly RepairScheduler[] => {
  // A chart deploys Reaper by default, so its values need not mention it.
  const files = listEditedFiles(revisions, /reaper|repair|^cassandra:/im)
  const [before, after] = [
    files.before.flatMap(file => listSchedulers(file, revisions.before)),
    files.after.flatMap(file => listSchedulers(file, revisions.after)),
  ]
  const subtract = (schedulers: readonly RepairScheduler[], others: readonly RepairScheduler[]) => {
    const rest = others.filter(({ disabledBy }) => !disabledBy)
    const take = (isMatch: (a: RepairScheduler, b: RepairScheduler) => boolean) => (scheduler: RepairScheduler) => {
      const index = rest.findIndex(other => other.name === scheduler.name && isMatch(other, scheduler))
      return index < 0 || rest.splice(index, 1).length === 0
    }
    return schedulers
      .filter(({ disabledBy }) => !disabledBy)
      .filter(take(isInSameFile))
      .filter(take(() => true))
  }
  if (subtract(after, before).length > 0) return []
  return subtract(before, after)
    .filter((scheduler, index, all) => all.findIndex(other => isInSameFile(other, scheduler)) === index)
    .map(old => after.find(other => other.disabledBy && other.name === old.name && isInSameFile(other, old)) ?? old)
})

const isInSameFile = (a: RepairScheduler, b: RepairScheduler) => a.span.file.path === b.span.file.path

function listSchedulers(file: SourceFile, { nodes }: ModelRevision): readonly RepairScheduler[] {
  const isChartValues = nodes.some(
    ({ deployed, span }) => deployed?.helm && deployed.operator && resolveOrigin(span).file === file,
  )
  return listRepairSchedulers(file, isChartValues)
}
