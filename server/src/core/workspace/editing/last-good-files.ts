/**
 * The last good analysis. While a document is being typed it often does not parse, and its nodes, clients and findings
 * would be missing. An editor analyzes the last text that did parse instead.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { shareTask, type Task } from '../../control-flow/task.ts'
import { listSyntaxErrors } from '../../deployments/deployment-paths.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../snapshot.ts'

/** An open document that does not parse, but did earlier. */
export interface StaleFile {
  readonly lastGood: SourceFile
  readonly current: SourceFile
  /** In the current text. Never empty. */
  readonly errors: readonly Span[]
}

export interface LastGoodAnalysis {
  /** Has the last good text of each stale file, and the current text of all others. */
  readonly snapshot: Snapshot
  /** By path. */
  readonly staleFiles: ReadonlyMap<string, StaleFile>
}

/** The other formats are read line by line or statement by statement, so an error leaves the rest intact. */
const wholeFileKinds: ReadonlySet<ParsedFile['kind']> = new Set([
  'cassandra-yaml',
  'foretell-yaml',
  'client-config',
  'network-config',
])

export const listWholeFileProblems = ({ kind, problems }: ParsedFile): readonly { readonly span: Span }[] =>
  wholeFileKinds.has(kind) ? problems : []

const getSyntaxErrorsByPath = memoize(({ deployments, parsed }: Snapshot) => {
  const problems = [
    ...listSyntaxErrors(deployments).map(({ problem }) => problem),
    ...[...parsed.values()].flatMap(listWholeFileProblems),
  ]
  return groupBy(
    problems.map(({ span }) => span),
    ({ file }) => file.path,
  )
})

export function createLastGoodTracker() {
  let previous: LastGoodAnalysis | undefined
  /** The paths that have changed since `previous`. Undefined if the options have. */
  let changedPaths: Set<string> | undefined
  /** The snapshot with the last good texts that is being built. */
  let pending: { readonly key: string; readonly build: () => Task<Snapshot> } | undefined
  let changeCount = 0

  return {
    recordChange(paths: readonly string[], hasOptions: boolean): void {
      changeCount++
      pending = undefined
      if (hasOptions) changedPaths = undefined
      for (const path of paths) changedPaths?.add(path)
    },
    /** Returns undefined if a file changes, or another call finishes, between its steps. */
    *update(current: Snapshot, isOpen: (path: string) => boolean): Task<LastGoodAnalysis | undefined> {
      const [initialCount, initial] = [changeCount, previous]
      const staleFiles = findStaleFiles(current, previous?.snapshot, isOpen)
      const texts = new Map([...staleFiles].map(([path, { lastGood }]) => [path, lastGood.text]))
      // Typing on in a broken line changes nothing that is analyzed. Only a snapshot that had the same stale files
      // can be reused, because an edit moves the excerpts that the workspace's own snapshots share.
      const isSame =
        changedPaths &&
        staleFiles.size === previous?.staleFiles.size &&
        [...changedPaths, ...previous.staleFiles.keys()].every(path => staleFiles.has(path))
      const known = staleFiles.size === 0 ? current : isSame && previous?.snapshot

      const key = [...texts.keys()].join('\n')
      if (pending?.key !== key) pending = { key, build: shareTask(() => current.withTextsInSteps(texts, true)) }
      const snapshot = known || (yield* pending.build())
      if (changeCount !== initialCount || previous !== initial) return undefined

      previous = { snapshot, staleFiles }
      changedPaths = new Set()
      return previous
    },
  }
}

function findStaleFiles(
  current: Snapshot,
  previous: Snapshot | undefined,
  isOpen: (path: string) => boolean,
): ReadonlyMap<string, StaleFile> {
  const staleFiles = new Map<string, StaleFile>()
  for (const [path, errors] of getSyntaxErrorsByPath(current)) {
    const [lastGood, file] = [previous, current].map(snapshot => snapshot?.parsed.get(path)?.file)
    if (!isOpen(path) || !previous || !lastGood || !file || getSyntaxErrorsByPath(previous).has(path)) continue
    // Another file can make an unchanged one unreadable, and no earlier text would help then.
    if (lastGood.text !== file.text) staleFiles.set(path, { lastGood, current: file, errors })
  }
  return staleFiles
}
