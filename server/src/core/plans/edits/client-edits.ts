/** Edits to the files of clients that move to another datacenter or another contact point. */

import type { Client } from '../../model/client/client.ts'
import { findContactNodes, getEquivalentHost } from '../../model/client/contact-nodes.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import type { PlanFileDrafts } from './file-drafts.ts'

export interface ClientMove {
  readonly from: string
  readonly to: string
  /** The old datacenter will be gone, so all clients must stop using its nodes as contact points. */
  readonly isPermanent: boolean
}

/** Lists the edits of local datacenters and contact points. A value that is composed of several parts is left alone. */
export function listClientMoveEdits(cluster: Cluster, move: ClientMove): readonly TextEdit[] {
  const isLeaving = (node: Node) => getNodeDatacenter(node) === move.from
  const targets = cluster.datacenters.find(({ name }) => name === move.to)?.nodes ?? []

  return collectEdits(cluster.clients, client => {
    const names = client.profiles.flatMap(({ loadBalancing: { localDatacenter: name } }) =>
      name.kind === 'known' && name.span && getSpanText(name.span) === move.from
        ? { span: name.span, newText: move.to }
        : [],
    )
    if (names.length === 0 && !move.isPermanent) return []
    return [...names, ...listContactPointEdits(cluster, client, isLeaving, targets)]
  })
}

/** Collects the edits that a plan can print and write, each once. */
function collectEdits(
  clients: readonly Client[],
  listEdits: (client: Client) => readonly TextEdit[],
): readonly TextEdit[] {
  // A plan prints the lines that it edits, and any string in code may be a password.
  const edits = clients.filter(({ format }) => format !== 'code').flatMap(listEdits)
  const unique = new Map(edits.map(edit => [`${edit.span.start} ${edit.span.file.path}`, edit]))
  // A variable may name the datacenter of the nodes too.
  const isShared = ({ span }: TextEdit) => /(?:^|\/)\.env$/.test(span.file.path)
  return [...unique.values()].filter(edit => !isRendered(edit.span.file) && !isShared(edit))
}

/** Contact points beyond the number of unused nodes stay as they are. The driver skips one that does not answer. */
function listContactPointEdits(
  cluster: Cluster,
  client: Client,
  isLeaving: (node: Node) => boolean,
  targets: readonly Node[],
): readonly TextEdit[] {
  if (client.usesPublishedPorts) return []
  const used = new Set(client.contactPoints.flatMap(point => findContactNodes(cluster.nodes, client, point)))
  const candidates = targets.filter(node => !used.has(node))
  const moved = client.contactPoints.filter(point => {
    const nodes = findContactNodes(cluster.nodes, client, point)
    const isInSource = nodes.length === 1 && isLeaving(nodes[0]!)
    return isInSource && getSpanText(point.span).toLowerCase().startsWith(point.host)
  })
  return moved.flatMap(({ host, span }, index) => {
    const target = candidates[index]
    const newText = target && getEquivalentHost(host, target)
    const isReachable =
      newText && findContactNodes(cluster.nodes, client, { ...moved[index]!, host: newText })[0] === target
    return isReachable ? { span: createSpan(span.file, span.start, span.start + host.length), newText } : []
  })
}

function writeEdits(drafts: PlanFileDrafts, edits: readonly TextEdit[]): void {
  for (const file of new Set(edits.map(({ span }) => span.file))) drafts.write(file.path, applyEdits(file, edits))
}

export function draftClientMove(drafts: PlanFileDrafts, cluster: Cluster, move: ClientMove): void {
  writeEdits(drafts, listClientMoveEdits(cluster, move))
}

/** Replaces a node by another one of its datacenter, from which a driver may infer its local datacenter. */
export function draftContactPointMove(
  drafts: PlanFileDrafts,
  cluster: Cluster,
  clients: readonly Client[],
  node: string,
): void {
  const isLeaving = ({ name }: Node) => name === node
  const targets = cluster.datacenters.find(({ nodes }) => nodes.some(isLeaving))?.nodes ?? []
  writeEdits(
    drafts,
    collectEdits(clients, client => listContactPointEdits(cluster, client, isLeaving, targets)),
  )
}
