/**
 * Takes out of older saved output what the present output says too. The rest stays: a fresh `nodetool status` replaces
 * the members and their states, but not the keyspaces that only an older `describecluster` shows.
 */

import { unique } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import type { Model } from '../../model/build-model.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasNodeFiles, listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { findSettingsAddress, isSettingsOutput, memberListKinds } from '../../model/observed/identity-keys.ts'
import { isLocalOutput } from '../../model/observed/keyed-outputs.ts'
import { listsAllKeyspaces } from '../../model/observed/merge-outputs.ts'
import type { ObservedNode } from '../../model/observed/observed.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type {
  ClusterOutput,
  NodeRecord,
  ParsedSavedOutput,
  SavedOutput,
  SettingsOutput,
} from '../../syntax/saved-output/saved-output.ts'
import { listReferencedPaths } from '../files/project-config-file.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { listsMembers } from './named-captures.ts'
import { isLaterOutput } from './present-output.ts'

/** What later output says about the clusters of one file. */
interface LaterOutput {
  readonly outputs: readonly SavedOutput[]
  /** The nodes of those clusters, with the records of older and later output. */
  readonly nodes: readonly ObservedNode[]
}

/** `build` gives the model of all files, which tells whose output each is. It runs only if their times differ. */
export function* replaceOlderOutput(
  files: readonly ParsedFile[],
  options: WorkspaceOptions,
  build: () => Task<Model>,
): Task<readonly ParsedFile[]> {
  const saved = files.filter(parsed => parsed.kind === 'saved-output')
  const listLater = (parsed: ParsedSavedOutput) =>
    saved.filter(other => other.outputs[0]?.timing === 'present' && isLaterOutput(other.file, parsed, options))
  if (saved.every(parsed => listLater(parsed).length === 0)) return files

  const { clusters, configs } = yield* build()
  const tokenFiles = new Set(configs.all.flatMap(listReferencedPaths))
  return files.map(parsed => {
    if (parsed.kind !== 'saved-output' || tokenFiles.has(parsed.file.path)) return parsed

    const related = listRelatedClusters(parsed.file, clusters)
    const isRelated = (output: SavedOutput): boolean =>
      output.kind === 'wg-show' || related.some(({ observed }) => observed?.outputs.includes(output))
    const outputs = listLater(parsed).flatMap(later => later.outputs.filter(isRelated))
    const nodes = related.flatMap(listObservedNodes).map(({ observed }) => observed!)
    if (outputs.length === 0) return parsed

    const rest = keepUnreplaced(parsed, { outputs, nodes })
    return options.neverExcluded?.has(parsed.file.path) ? keepMembers(parsed, rest, { outputs, nodes }) : rest
  })
}

export const isInUse = (parsed: ParsedFile): boolean => parsed.kind !== 'saved-output' || !parsed.isReplaced

/** A file that joins no cluster, such as a damaged one, may be about any. */
function listRelatedClusters(file: SourceFile, clusters: readonly Cluster[]): readonly Cluster[] {
  const own = clusters.filter(({ observed }) => observed?.outputs.some(({ span }) => span.file === file))
  return clusters.filter(cluster => own.length === 0 || own.some(other => maybeSameCluster(cluster, other)))
}

/** A rebuilt cluster has the same addresses, and other host IDs. So may staging, which has its own files. */
function maybeSameCluster(a: Cluster, b: Cluster): boolean {
  if (a === b) return true
  const names = new Set([a, b].flatMap(({ observed }) => observed?.clusterName?.value ?? []))
  if (names.size > 1 || [a, b].every(hasNodeFiles)) return false

  const listAliases = (cluster: Cluster) => listObservedNodes(cluster).flatMap(({ observed }) => observed!.aliases)
  const aliases = new Set(listAliases(a))
  return listAliases(b).some(alias => aliases.has(alias))
}

const isMemberList = (output: SavedOutput): boolean =>
  output.kind !== 'wg-show' && memberListKinds.includes(output.kind)

function keepUnreplaced(parsed: ParsedSavedOutput, later: LaterOutput): ParsedSavedOutput {
  const outputs = parsed.outputs.flatMap(output => reduceOutput(output, later) ?? [])
  // What is wrong with an old list of members no longer matters.
  const skipped = later.outputs.some(isMemberList) ? [] : parsed.skipped
  const isSame = skipped.length === parsed.skipped.length && parsed.outputs.every(output => outputs.includes(output))
  const replacedBy = unique(later.outputs.map(({ span }) => span.file.path))
  return isSame ? parsed : { ...parsed, outputs, skipped, isReplaced: outputs.length === 0, replacedBy }
}

/** A named file selects its cluster, so its members stay, without their state. If none is left, it is not replaced. */
function keepMembers(parsed: ParsedSavedOutput, rest: ParsedSavedOutput, later: LaterOutput): ParsedSavedOutput {
  const list = parsed.outputs.filter(output => 'keyspaces' in output).find(isMemberList)
  if (!list || rest.outputs.some(listsMembers)) return rest

  const nodes = listRemainingNodes(list, later)
  const identity = { ...keepSource(list), kind: 'keyspaces', keyspaces: [], nodes } as const
  return nodes.length === 0 ? parsed : { ...rest, outputs: [identity, ...rest.outputs], isReplaced: false }
}

function reduceOutput(output: SavedOutput, later: LaterOutput): SavedOutput | undefined {
  if (output.kind === 'wg-show') {
    const key = output.publicKey?.value
    const isRepeated = later.outputs.some(other => other.kind === 'wg-show' && key && other.publicKey?.value === key)
    return isRepeated ? undefined : output
  }

  if (isLocalOutput(output) && isRepeatedForNode(output, later)) return undefined
  return isSettingsOutput(output) ? output : reduceClusterOutput(output, later)
}

/** Checks whether the same command ran on that node later, or whether the node is no longer among the members. */
function isRepeatedForNode(output: ClusterOutput | SettingsOutput, later: LaterOutput): boolean {
  const listOutputs = ({ views, settings }: ObservedNode) => [...views.map(view => view.output), ...settings]
  const getCommand = (each: ClusterOutput | SettingsOutput) =>
    each.kind === 'nodetool-get' ? each.settings[0]?.name.value : each.kind

  const node = later.nodes.find(each => listOutputs(each).includes(output))
  // A table of settings that names no node says nothing about the members, so only another one replaces it.
  if (output.kind === 'settings-table' && !node?.views.length && findSettingsAddress(output) === undefined)
    return later.outputs.some(({ kind }) => kind === output.kind)

  const repeated = (node ? listOutputs(node) : []).filter(other => later.outputs.includes(other))
  const isGone = later.outputs.some(isMemberList) && !repeated.some(isMemberList)
  return isGone || repeated.some(other => getCommand(other) === getCommand(output))
}

function reduceClusterOutput(output: ClusterOutput, later: LaterOutput): ClusterOutput | undefined {
  const laterOutputs = later.outputs.filter(other => 'keyspaces' in other)
  const repeated = new Set(laterOutputs.flatMap(({ keyspaces }) => keyspaces.map(({ name }) => name.value)))
  const keyspaces = laterOutputs.some(listsAllKeyspaces)
    ? []
    : output.keyspaces.filter(({ name }) => !repeated.has(name.value))

  const laterLists = laterOutputs.filter(isMemberList)
  if (output.kind === 'keyspaces' || laterLists.length === 0) {
    if (keyspaces.length === output.keyspaces.length) return output
    return keyspaces.length + output.nodes.length > 0 ? { ...output, keyspaces } : undefined
  }

  const nodes = listRemainingNodes(output, later)
  const rest = { ...keepSource(output), keyspaces }
  if (!isMemberList(output)) return isLocalOutput(output) ? { ...rest, kind: output.kind, nodes } : output

  // Tokens move only with the members.
  const hasTokens = ({ nodes }: ClusterOutput) => nodes.some(({ tokens }) => tokens?.length)
  const hasSameMembers = nodes.length === output.nodes.length && nodes.length === listMembers(later).length
  if (hasSameMembers && hasTokens(output) && !laterLists.some(hasTokens)) return { ...rest, kind: output.kind, nodes }
  return keyspaces.length > 0 ? { ...rest, kind: 'keyspaces', nodes } : undefined
}

const listMembers = ({ nodes, outputs }: LaterOutput): readonly ObservedNode[] =>
  nodes.filter(({ views }) => views.some(({ output }) => isMemberList(output) && outputs.includes(output)))

/** The members that remain still show whose output this is. */
function listRemainingNodes(output: ClusterOutput, later: LaterOutput): readonly NodeRecord[] {
  const remaining = new Set(listMembers(later).flatMap(({ views }) => views.map(({ record }) => record)))
  return output.nodes.filter(record => remaining.has(record)).map(keepIdentity)
}

/** Keeps where an output comes from, and when. */
function keepSource(output: ClusterOutput) {
  const { span, isIncomplete, mayBeIncomplete, hasOpenEnd, host, timing, freshness, clusterName, partitioner } = output
  return { span, isIncomplete, mayBeIncomplete, hasOpenEnd, host, timing, freshness, clusterName, partitioner }
}

/** Leaves out the state, place and load of a node. */
function keepIdentity({ span, address, hostName, port, hostId, isLocal, tokens }: NodeRecord): NodeRecord {
  return { span, address, hostName, port, hostId, tokens, ...(isLocal && { isLocal }) }
}
