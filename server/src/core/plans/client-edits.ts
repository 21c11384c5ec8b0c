/** Edits to the files of clients that move to another datacenter. */

import type { Client } from '../model/client/client.ts'
import { findContactNodes, getEquivalentHost } from '../model/client/contact-nodes.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { getNodeDatacenter } from '../model/node/node.ts'
import { isRendered } from '../source/rendered-file.ts'
import { createSpan, getSpanText } from '../source/span.ts'
import { applyEdits, type TextEdit } from '../source/text-edit.ts'
import type { PlanFileDrafts } from './file-drafts.ts'

export interface ClientMove {
  readonly from: string
  readonly to: string
  /** The old datacenter will be gone, so all clients must stop using its nodes as contact points. */
  readonly isPermanent: boolean
}

/** Lists the edits of local datacenters and contact points. A value that is composed of several parts is left alone. */
export function listClientMoveEdits(cluster: Cluster, move: ClientMove): readonly TextEdit[] {
  const edits = cluster.clients.flatMap(client => {
    // A plan prints the lines that it edits, and any string in code may be a password.
    if (client.format === 'code') return []
    const names = client.profiles.flatMap(({ loadBalancing: { localDatacenter: name } }) =>
      name.kind === 'known' && name.span && getSpanText(name.span) === move.from
        ? { span: name.span, newText: move.to }
        : [],
    )
    return names.length > 0 || move.isPermanent ? [...names, ...listContactPointEdits(cluster, client, move)] : []
  })
  const unique = new Map(edits.map(edit => [`${edit.span.start} ${edit.span.file.path}`, edit]))
  // A variable may name the datacenter of the nodes too.
  const isShared = ({ span }: TextEdit) => /(?:^|\/)\.env$/.test(span.file.path)
  return [...unique.values()].filter(edit => !isRendered(edit.span.file) && !isShared(edit))
}

/** Contact points beyond the number of unused nodes stay as they are. The driver skips one that does not answer. */
function listContactPointEdits(cluster: Cluster, client: Client, { from, to }: ClientMove): readonly TextEdit[] {
  if (client.usesPublishedPorts) return []
  const used = new Set(client.contactPoints.flatMap(point => findContactNodes(cluster.nodes, client, point)))
  const targets = cluster.datacenters.find(({ name }) => name === to)?.nodes ?? []
  const candidates = targets.filter(node => !used.has(node))
  const moved = client.contactPoints.filter(point => {
    const nodes = findContactNodes(cluster.nodes, client, point)
    const isInSource = nodes.length === 1 && getNodeDatacenter(nodes[0]!) === from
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

export function draftClientMove(drafts: PlanFileDrafts, cluster: Cluster, move: ClientMove): void {
  const edits = listClientMoveEdits(cluster, move)
  for (const file of new Set(edits.map(({ span }) => span.file))) drafts.write(file.path, applyEdits(file, edits))
}
