/** Finds the nodes that saved output shows as up, although other output gives reason not to believe it. */

import { dirName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ClusterOutput, NodeRecord } from '../../syntax/saved-output/saved-output.ts'
import { findShortNameKey, getKeyKind, toHostKey } from './identity-keys.ts'
import { listHostHints } from './keyed-outputs.ts'
import type { NodeRecords } from './match-records.ts'
import type { NodeView, ObservedCluster, ObservedNode, StateDoubt } from './observed.ts'

interface StateEvidence {
  readonly outputs: readonly ClusterOutput[]
  readonly members: readonly ObservedNode[]
  readonly allRecords: readonly NodeRecords[]
  /** The unreachable nodes of `describecluster` that cannot be compared with the members, as beside `status -r`. */
  readonly unmatchedDown: readonly NodeRecords[]
}

export function findStateDoubts(evidence: StateEvidence): ReadonlyMap<ObservedNode, StateDoubt> {
  const up = evidence.members.filter(({ state }) => state === 'up')
  const descriptions = evidence.outputs.filter(({ kind, isIncomplete }) => kind === 'describecluster' && !isIncomplete)
  const label = (doubt: StateDoubt, nodes: readonly ObservedNode[]) => nodes.map(node => [node, doubt] as const)
  // The last doubt about a node wins.
  return new Map([
    ...label('more-changing', descriptions.some(output => countsMoreChanges(output, evidence)) ? up : []),
    ...descriptions.flatMap(output => label('more-down', listPossiblyDown(output, up, evidence))),
    ...label('view-without-gossip', lacksViewWithGossip(evidence) ? up.filter(node => !hasGossipOff(node)) : []),
  ])
}

export const hasGossipOff = ({ views }: Pick<ObservedNode, 'views'>): boolean =>
  views.some(({ record }) => record.isGossipActive?.value === false)

/** Checks that no list of states has a `nodetool info` beside it, which would show that its node still gossips. */
export function lacksOwnInfo({ observed }: { readonly observed?: ObservedCluster | undefined }): boolean {
  const outputs = (observed?.outputs ?? []).filter(({ timing }) => timing === 'present' || !observed!.areMembersPresent)
  const listFolders = (...kinds: readonly string[]): readonly string[] =>
    outputs.flatMap(({ kind, span }) => (kinds.includes(kind) ? dirName(span.file.path) : []))
  const infos = new Set(listFolders('info'))
  const views = listFolders('status', 'ring', 'describecluster')
  return views.length > 0 && !views.some(folder => infos.has(folder))
}

/**
 * Finds the entry of `describecluster` for a node that gossips, but answers no request. A node that has stopped between
 * two commands is also counted as down there, from Cassandra 4.0.
 */
export function findUnansweredView(node: ObservedNode | undefined): NodeView | undefined {
  if (node?.state !== 'down' || node.mode === 'joining' || hasGossipOff(node)) return undefined
  const rows = node.views.filter(({ output }) => output.kind === 'status' || output.kind === 'ring')
  if (rows.length === 0 || rows.some(({ record }) => record.state?.value !== 'up')) return undefined
  const name = node.datacenter?.value
  const downCount = rows[0]!.output.nodes.filter(
    ({ state, datacenter }) => state?.value === 'down' && datacenter?.value === name,
  ).length
  return node.views.find(
    ({ output: { kind, datacenters = [] }, record }) =>
      kind === 'describecluster' &&
      record.state?.value === 'down' &&
      datacenters.every(datacenter => datacenter.name.value !== name || datacenter.down <= downCount),
  )
}

/** In one file, the last `nodetool info` counts. A joining node starts its transport only after the bootstrap. */
export function findStoppedTransport({ views, mode }: ObservedNode): Span | undefined {
  const infos = views.filter(({ output }) => output.kind === 'info')
  const lastByFile = new Map(infos.map(({ output, record }) => [output.span.file, record]))
  const stopped = [...lastByFile.values()].find(
    record => record.isNativeTransportActive?.value === false && record.isGossipActive?.value !== false,
  )
  return mode === 'joining' ? undefined : stopped?.isNativeTransportActive?.span
}

/** A node that joins and cannot be reached is shown as `?J`, for as long as it stays in the ring. */
export const isUnreachableJoiner = ({ mode, state, views }: ObservedNode): boolean =>
  mode === 'joining' &&
  (state === 'down' || views.some(({ record }) => record.state?.value === 'unknown' && record.mode === 'joining'))

/** Finds the `?` of a node whose state no other output gives. A node that has restarted may show a dead one so. */
export function findQuestionMark(node: ObservedNode | undefined): Span | undefined {
  if (node?.state !== 'unknown' || node.doubt || node.isReplacement || isUnreachableJoiner(node)) return undefined
  return node.views.find(({ record }) => record.state?.value === 'unknown')?.record.state?.span
}

/** Checks whether one output shows a node as down, changing, or without gossip or native transport. */
export const showsTrouble = ({
  state,
  mode = 'normal',
  isGossipActive,
  isNativeTransportActive,
}: NodeRecord): boolean =>
  state?.value === 'down' ||
  mode !== 'normal' ||
  isGossipActive?.value === false ||
  isNativeTransportActive?.value === false

function countsMoreChanges({ changingCount = 0 }: ClusterOutput, { members }: StateEvidence): boolean {
  return changingCount > members.filter(({ mode }) => mode !== 'normal').length
}

/** A removed node stays unreachable for days, so an unmatched one counts only if too few nodes are reachable. */
function listPossiblyDown(
  output: ClusterOutput,
  up: readonly ObservedNode[],
  { members, unmatchedDown }: StateEvidence,
): readonly ObservedNode[] {
  const isIn = (name: string) => (node: ObservedNode) => node.datacenter?.value === name
  const countNotUp = (name: string) =>
    members.filter(node => (!node.datacenter || isIn(name)(node)) && (node.state !== 'up' || node.isReplacement)).length
  const counted = (output.datacenters ?? []).filter(({ name, down }) => down > countNotUp(name.value))
  if (counted.length > 0)
    return up.filter(node => !node.datacenter || counted.some(({ name }) => isIn(name.value)(node)))
  const reachable = output.nodes.filter(({ state }) => state?.value === 'up')
  const hasUnmatched = unmatchedDown.some(({ views }) => views.some(view => view.output === output))
  return hasUnmatched && reachable.length < up.length ? up : []
}

/** A node that is drained or has gossip disabled shows itself and all others as up. */
function lacksViewWithGossip({ outputs, allRecords }: StateEvidence): boolean {
  const silent = allRecords.filter(hasGossipOff)
  const views = outputs.filter(({ nodes }) => nodes.some(({ state }) => state))
  return silent.length > 0 && views.every(view => silent.some(node => mayComeFrom(view, node, allRecords, outputs)))
}

function mayComeFrom(
  view: ClusterOutput,
  node: NodeRecords,
  allRecords: readonly NodeRecords[],
  outputs: readonly ClusterOutput[],
): boolean {
  // describecluster asks every node for its schema, and may get no answer from its own.
  const isShownDown = node.views.some(({ output, record }) => output === view && record.state?.value === 'down')
  if (isShownDown && view.kind !== 'describecluster') return false
  const [printer] = listHostHints(view).flatMap(hint =>
    allRecords.filter(({ keys }) => [...keys].some(key => key === hint || findShortNameKey(key) === hint)),
  )
  if (printer) return printer === node
  const ownInfos = node.views.flatMap(({ output }) => (output.kind === 'info' ? output : []))
  if (ownInfos.every(info => areDifferentHosts(info.host, view.host))) return false
  const { path } = view.span.file
  const infos = outputs.filter(({ kind }) => kind === 'info')
  const nearest = [
    infos.filter(({ span }) => span.file.path === path),
    infos.filter(({ span }) => dirName(span.file.path) === dirName(path)),
  ].find(scope => scope.length > 0)
  return nearest?.some(info => ownInfos.includes(info)) ?? true
}

/** A name and an address may be the same host. */
function areDifferentHosts(...hosts: readonly (string | undefined)[]): boolean {
  const [a, b] = hosts.flatMap(host =>
    host === undefined ? [] : (findShortNameKey(toHostKey(host)) ?? toHostKey(host)),
  )
  return a !== undefined && b !== undefined && a !== b && getKeyKind(a) === getKeyKind(b)
}
