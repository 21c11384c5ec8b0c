/** Adds pasted command output to a workspace in memory, so that it can be analyzed without being saved. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isOnlyObserved } from '../../model/observed/cluster-membership.ts'
import { knownValue } from '../../source/fact.ts'
import { dirName, joinPath, pastedFileName } from '../../source/source-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { recognizeSavedOutput } from '../../syntax/saved-output/recognize.ts'
import type { Snapshot } from '../snapshot.ts'
import { isCaptureFile, listMemberListPaths } from './named-captures.ts'

interface Paste {
  readonly path: string
  /** Has the workspace's other clusters too. */
  readonly snapshot: Snapshot
  /** The clusters that the pasted output describes. */
  readonly clusters: readonly Cluster[]
}

const instructions =
  'Run `nodetool status; nodetool describecluster; nodetool ring; nodetool info` on any node, and copy the whole output.'

/** Adds the text to the workspace, beside the files of its cluster and in place of older output. */
export const placePastedOutput: (snapshot: Snapshot, text: string) => Paste = memoizeByKey(pasteBesideFiles)

/**
 * Returns a snapshot with only the clusters that the text describes, joined with their files if the workspace has them.
 * An error never quotes the text, which may be anything that was on the clipboard.
 */
export const addPastedOutput: (snapshot: Snapshot, text: string) => Result<Snapshot> = memoizeByKey(
  (workspace: Snapshot, text: string) => {
    const paste = placePastedOutput(workspace, text)
    if (!hasMemberList(paste)) return err(`${explainMissingCluster(paste)} ${instructions}`)
    // A spread would evaluate the lazy findings.
    return ok<Snapshot>(
      Object.create(paste.snapshot, {
        clusters: { value: paste.clusters },
        meshes: { value: [] },
      }),
    )
  },
)

/** Returns undefined unless the text lists the members of a cluster. A log is not analyzed for that. */
export function findPastedState(
  workspace: Snapshot,
  text: string,
): { readonly snapshot: Snapshot; readonly parsed: ParsedFile } | undefined {
  if (!isCaptureFile({ path: pastedFileName, text })) return undefined
  const result = addPastedOutput(workspace, text)
  if (!result.ok) return undefined
  return { snapshot: result.value, parsed: result.value.parsed.get(placePastedOutput(workspace, text).path)! }
}

/**
 * Returns the path at which a snapshot has this output of a command, or undefined for any other text, such as a log.
 * A file of the workspace keeps its own path, whose folder may tell whose output it is.
 */
export function findPastedOutput(workspace: Snapshot, text: string): Pick<Paste, 'snapshot' | 'path'> | undefined {
  const parsed = recognizeSavedOutput({ path: pastedFileName, text })
  if (!parsed || (parsed.outputs.length > 0 && parsed.outputs.every(({ kind }) => kind === 'log-settings')))
    return undefined

  const saved = [...workspace.parsed.values()].find(({ kind, file }) => kind === 'saved-output' && file.text === text)
  return saved ? { snapshot: workspace, path: saved.file.path } : placePastedOutput(workspace, text)
}

/** A text without nodes, such as a version, would show the files' cluster as if it had been observed. */
function hasMemberList({ clusters, path }: Paste): boolean {
  return clusters.some(cluster => listMemberListPaths(cluster).includes(path))
}

function findPaste(snapshot: Snapshot, path: string): Paste {
  const clusters = snapshot.clusters.filter(({ observed }) =>
    observed?.outputs.some(({ span }) => span.file.path === path),
  )
  return { path, snapshot, clusters }
}

/** Output joins only the nodes under its own foretell.yaml, so the folder of each one is tried. */
function pasteBesideFiles(workspace: Snapshot, text: string): Paste {
  const folders = new Set(['', ...workspace.configs.all.map(({ file }) => dirName(file?.path ?? ''))])
  const pastes = [...folders].map(folder => {
    const path = joinPath(folder, pastedFileName)
    return findPaste(workspace.withTexts(new Map([[path, text]]), true), path)
  })
  const joined = pastes.filter(paste => listDeclaredNodes(paste).length > 0)
  const sameName = joined.filter(paste =>
    listDeclaredNodes(paste).some(
      ({ clusterName, draft }) => knownValue(clusterName) === draft.observedCluster?.clusterName?.value,
    ),
  )
  const [best, second] = sameName.length > 0 ? sameName : joined
  if (!best) return pastes[0]!
  if (!second) return best
  // Staging and production may have the same addresses. The output then stands alone, under its own foretell.yaml.
  const path = joinPath(pastedFileName, pastedFileName)
  const config = joinPath(pastedFileName, 'foretell.yaml')
  return findPaste(
    workspace.withTexts(
      new Map([
        [path, text],
        [config, ''],
      ]),
    ),
    path,
  )
}

const listDeclaredNodes = ({ clusters }: Paste) =>
  clusters.flatMap(({ nodes }) => nodes.filter(node => !isOnlyObserved(node)))

function explainMissingCluster({ snapshot, path }: Paste): string {
  const parsed = snapshot.parsed.get(path)
  if (parsed?.kind !== 'saved-output') return 'The text is not output of nodetool.'
  const [skipped] = parsed.skipped
  return skipped ? `The text cannot be analyzed. ${skipped.reason}` : 'The text lists no Cassandra nodes.'
}
