/**
 * Applies the drafts of a step to a copy of the workspace. A draft of a rendered file is written to its source if
 * possible. Otherwise it is applied in memory, and becomes an edit that the operator has to make.
 */

import { followCluster } from '../../changes/match-clusters.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { getPrimaryPath } from '../../model/node/draft-version.ts'
import { isOlderVersion } from '../../rules/shared/upgrade-requirements.ts'
import { computeLineEdits } from '../../source/line-diff.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { applyOverrides, createRenderedPathCheck, reviseRenderedFile } from '../deployed/deployment-overrides.ts'
import { overrideNodes } from '../deployed/override-nodes.ts'
import type { PendingEdit } from '../deployed/pending-edit.ts'
import { isManagedByOperator } from '../deployed/platform.ts'
import { extractVersionEdits, renderWithVersions } from '../deployed/version-edits.ts'
import { listYamlChanges } from '../output/yaml-changes.ts'
import type { PlannedFileChange } from '../plan.ts'
import type { FileTextByPath, NewHost, PlanClusterState } from '../procedure.ts'
import { mapRenderedContentsToSources } from './source-edits.ts'

export interface AppliedStepEdit {
  readonly files: readonly PlannedFileChange[]
  readonly pendingEdits: readonly PendingEdit[]
  readonly after: PlanClusterState
}

/** Fails if the files would no longer describe the cluster. `hosts` are the hosts that the plan adds. */
export function applyStepEdit(
  before: PlanClusterState,
  drafts: FileTextByPath,
  requested: readonly NewHost[],
): Result<AppliedStepEdit> {
  const renamed = (before.typed?.change.nodes ?? []).filter(pair => pair.before.name !== pair.after.name)
  const hosts = [...requested, ...renamed.map(({ after: { name } }) => ({ name, address: '' }))]
  const { contents, versions } = extractVersionEdits(before, drafts)
  const { written, unwritten } = writeToSources(before, contents, hosts, versions.size > 0)
  const files = listFileChanges(before.snapshot, written)
  let snapshot = files.length === 0 ? before.snapshot : followUpgrades(before, before.snapshot.withTexts(written))
  const problem = `the files would no longer describe cluster ${before.cluster.name}.`
  if (!before.overrides || (unwritten.size === 0 && versions.size === 0)) {
    const cluster = followCluster(before.cluster, before.snapshot, snapshot)
    return cluster ? ok({ files, pendingEdits: [], after: { ...before, snapshot, cluster } }) : err(problem)
  }
  const upgraded = renderWithVersions(snapshot, versions)
  const { nodes, edits, references } = overrideNodes(before, { texts: unwritten, versions, upgraded, hosts })
  const others = overrideOtherFiles(before, unwritten, new Set(references.keys()))
  const overrides = { nodes, schemas: others.schemas }
  snapshot = applyOverrides(snapshot.withTexts(others.standalone), overrides)
  const cluster = followCluster(before.cluster, before.snapshot, snapshot)
  if (!cluster) return err(problem)
  const additions = cluster.nodes.flatMap((node): readonly PendingEdit[] => {
    const reference = references.get(node.deployed?.name ?? '')
    if (!reference) return []
    return [{ kind: 'add', node, reference, changes: listYamlChanges(reference.yaml!.file, node.yaml!.file.text) }]
  })
  return ok({
    files,
    pendingEdits: [...additions, ...others.edits, ...edits],
    after: { ...before, snapshot, cluster, overrides },
  })
}

/** `--cassandra` gives the version at the start of a plan, so it ends for a node to which a step gives another. */
function followUpgrades({ cluster }: PlanClusterState, snapshot: Snapshot): Snapshot {
  const upgraded = snapshot.nodes.flatMap(({ name, draft, version, config: { version: stated } }) => {
    if (!stated || !isOlderVersion(version, stated)) return []
    return cluster.nodes.some(
      node => node.name === name && (!node.config.version || isOlderVersion(node.config.version, stated)),
    )
      ? [[getPrimaryPath(draft), stated] as const]
      : []
  })
  return upgraded.length > 0 ? snapshot.withVersions(new Map(upgraded)) : snapshot
}

/** Separates the drafts that can be written to workspace files from those that cannot. */
function writeToSources(
  { snapshot, cluster, overrides }: PlanClusterState,
  drafts: FileTextByPath,
  hosts: readonly NewHost[],
  isUpgrade: boolean,
) {
  const isRenderedPath = createRenderedPathCheck(
    snapshot,
    hosts.map(({ name }) => name),
  )
  const changed = [...drafts].filter(([path, text]) => snapshot.findFile(path)?.file.text !== text)
  const isSchema = (path: string) => snapshot.findFile(path)?.kind === 'cql'
  const schemas = changed.filter(([path]) => isRenderedPath(path) && isSchema(path))
  const nodeFiles = changed.filter(([path]) => isRenderedPath(path) && !isSchema(path))
  const areNodeFilesWritable =
    !isUpgrade &&
    !overrides?.nodes.size &&
    !isManagedByOperator(cluster) &&
    nodeFiles.every(([path, text]) => text !== undefined && snapshot.findFile(path))
  let written: FileTextByPath = new Map(changed.filter(([path]) => !isRenderedPath(path)))
  for (const group of [[...schemas, ...nodeFiles], schemas]) {
    if (group.length === 0 || (group.length > schemas.length && !areNodeFilesWritable)) continue
    const result = mapRenderedContentsToSources(snapshot, new Map([...written, ...group]))
    if (!result) continue
    written = result
    return { written, unwritten: new Map(group.length > schemas.length ? [] : nodeFiles) }
  }
  return { written, unwritten: new Map([...schemas, ...nodeFiles]) }
}

/** Applies the drafts that belong to no deployed node: embedded CQL, and the WireGuard files of new hosts. */
function overrideOtherFiles(
  { snapshot, overrides }: PlanClusterState,
  drafts: FileTextByPath,
  newNodes: ReadonlySet<string>,
) {
  const schemas = new Map(overrides?.schemas)
  const standalone = new Map<string, string | undefined>()
  const edits: PendingEdit[] = []
  for (const [path, text] of drafts) {
    const parsed = snapshot.findFile(path)
    const before = parsed?.file
    if (before && isRendered(before)) {
      if (parsed.kind !== 'cql' || text === undefined) continue
      schemas.set(path, reviseRenderedFile(before, { path, text }, before.declaration))
    } else if (newNodes.has(baseName(dirName(path))) || path.endsWith('.properties')) continue
    else standalone.set(path, text)
    if (text !== undefined) edits.push({ kind: 'text', node: undefined, path, before, text })
  }
  return { schemas, standalone, edits }
}

function listFileChanges(snapshot: Snapshot, contents: FileTextByPath): readonly PlannedFileChange[] {
  return [...contents].flatMap(([path, text]): readonly PlannedFileChange[] => {
    const file = snapshot.parsed.get(path)?.file
    if (file?.text === text) return []
    return [{ path, before: file, text, edits: file && text !== undefined ? computeLineEdits(file, text) : [] }]
  })
}
