/**
 * Takes what the user has typed into the drafts of a plan. A procedure decides only the values that pass through
 * stages, so Foretell's own files and example values appear only where the user has typed nothing.
 */

import { listClusterChanges } from '../../changes/list-changes.ts'
import { isMeshChange, type MeshChange } from '../../changes/mesh-changes.ts'
import type { TunnelEdit } from '../../changes/tunnel-edits.ts'
import { groupBy } from '../../collections/group-by.ts'
import { formatIpPrefix } from '../../ip/ip-network.ts'
import type { MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { listInterfaceSources } from '../../model/mesh/mesh-interfaces.ts'
import { getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import type { PlanFileDrafts } from '../edits/file-drafts.ts'
import type { PlanClusterState, PlanOutline, PlanStep } from '../procedure.ts'

/** Finds a node as the user's files have it, by its name before the edit. A new node has only one name. */
export function findTypedNode({ typed }: PlanClusterState, name: string): Node | undefined {
  const { nodes = [], added = [] } = typed?.change ?? {}
  const node = nodes.find(({ before }) => before.name === name)?.after ?? added.find(other => other.name === name)
  return node?.yaml && node
}

/** Checks whether the plan is to end in the user's files, and every node there is at some stage. */
export const endsWithNodes = ({ typed }: PlanClusterState, isAtStage: (node: Node) => boolean): boolean =>
  typed?.isLastStage === true && typed.change.after.nodes.every(isAtStage)

/** Keeps the first `count` steps. `remainder` says in a sentence what the others would change. */
export const stopAfter = (
  count: number,
  steps: readonly PlanStep[],
  remainder: string,
): Pick<PlanOutline, 'steps' | 'unfinished'> => ({
  steps: steps.slice(0, count),
  unfinished: `${remainder} The next stage is "${steps[count]!.title}".`,
})

/** Returns the name that a node had before the edit, which a replacement may change. */
export const getFormerName = ({ typed }: PlanClusterState, name: string): string =>
  typed?.change.nodes.find(({ after }) => after.name === name)?.before.name ?? name

/** Writes the files that only this node has, without its tunnels. Those of a deployed node come with its deployment. */
export function draftTypedFiles(drafts: PlanFileDrafts, { typed }: PlanClusterState, node: Node): void {
  const { snapshot, change } = typed!
  const tunnels = node.wireguard.flatMap(listInterfaceSources).map(({ path }) => path)
  const others = change.after.nodes.flatMap(other => (other === node ? [] : [...getNodeFilePaths(other)]))
  const excluded = new Set([...tunnels, ...others])

  for (const path of getNodeFilePaths(node)) {
    const parsed = snapshot.parsed.get(path)
    if (parsed && parsed.kind !== 'foretell-yaml' && !excluded.has(path)) drafts.write(path, parsed.file.text)
  }
}

export const listTypedMeshChanges = ({ typed }: PlanClusterState): readonly MeshChange[] =>
  typed ? listClusterChanges(typed.change).filter(isMeshChange) : []

/** Makes these changes in the WireGuard files, and none of the user's other edits of them. */
export function draftTypedTunnels(
  drafts: PlanFileDrafts,
  state: PlanClusterState,
  changes: readonly MeshChange[],
): void {
  const current = new Map(state.snapshot.meshes.flatMap(mesh => mesh.interfaces).map(iface => [getPath(iface), iface]))
  const countEdits = groupBy(
    listTypedMeshChanges(state).flatMap(({ edits }) => edits),
    ({ interfaces }) => interfaces.after,
  )
  const writeWhole = (iface: MeshInterface) => {
    for (const { path, text } of listInterfaceSources(iface.file).filter(
      file => file === iface.file.file || iface.file.managed,
    ))
      drafts.write(path, text)
  }

  for (const [after, edits] of groupBy(
    changes.flatMap(change => change.edits),
    ({ interfaces }) => interfaces.after,
  )) {
    const { before } = edits[0]!.interfaces
    const iface = current.get(getPath(before))
    if (!iface || getPath(before) !== getPath(after)) continue
    if (iface.file.file.text === before.file.file.text && edits.length === countEdits.get(after)!.length)
      writeWhole(after)
    else drafts.write(getPath(iface), applyEdits(iface.file.file, listSectionEdits(iface, edits)))
  }

  for (const { before, after, isReplacement } of changes.flatMap(({ hostChanges }) => hostChanges)) {
    if (!after || (before && !isReplacement)) continue
    if (before && getPath(before) !== getPath(after)) drafts.remove(getPath(before))
    writeWhole(after)
  }
}

const getPath = ({ file }: MeshInterface): string => file.file.path

const identify = ({ section }: MeshPeer): string =>
  knownValue(section.publicKey) ?? section.allowedIps.map(formatIpPrefix).join()

/** Puts the user's [Peer] sections in place of those of `iface`. */
function listSectionEdits(iface: MeshInterface, edits: readonly TunnelEdit[]): readonly TextEdit[] {
  const { file } = iface.file
  const peers = [...new Set(edits.flatMap(({ peer }) => peer ?? []))]
  const find = (peer: MeshPeer | undefined) => peer && iface.peers.find(other => identify(other) === identify(peer))
  const getText = (peer: MeshPeer | undefined) => (peer ? getSpanText(peer.section.block) : '')

  const added = peers
    .filter(({ before, after }) => !before && !find(after))
    .map(({ after }) => `\n${getText(after).trimEnd()}\n`)
  return [
    ...peers.flatMap(({ before, after }) => {
      const span = find(before)?.section.block
      return span ? { span, newText: getText(after) } : []
    }),
    { span: createSpan(file, file.text.length, file.text.length), newText: added.join('') },
  ]
}
