/** Places that declare nodes: a service, a resource, a line of an inventory, a group of hosts. */

import { memo } from '../../cache/memo.ts'
import { addTo } from '../../collections/groups.ts'
import { boldName, markdownWords } from '../../format/names-as-data.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { counted, whereabouts } from '../../reports/losable-things.ts'
import { writtenAt } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { datacenterMarkdown } from '../names/mention-hover.ts'

export interface DeclaringPlace {
  readonly span: Span
  readonly nodes: readonly [Node, ...Node[]]
  /** Whose nodes they all are, and nobody else's. */
  readonly datacenter: Datacenter | undefined
  readonly isGroup: boolean
}

/** Each place once. */
export const declaringPlacesOf = memo((cluster: Cluster): readonly DeclaringPlace[] => {
  const found = new Map<string, { readonly span: Span; readonly nodes: [Node, ...Node[]]; readonly isGroup: boolean }>()
  const add = (node: Node, place: Span, isGroup: boolean) => {
    const span = writtenAt(place)
    const key = `${span.start} ${span.end} ${span.file.path}`
    const there = found.get(key)
    if (there) there.nodes.push(node)
    else found.set(key, { span, nodes: [node], isGroup })
  }
  for (const node of cluster.nodes) {
    if (!node.deployed) continue
    add(node, node.span, false)
    for (const { span } of node.deployed.groups ?? []) add(node, span, true)
  }
  return [...found.values()].map(place => {
    const own = new Set(place.nodes)
    const datacenter = cluster.datacenters.find(
      ({ nodes }) => nodes.length === own.size && nodes.every(node => own.has(node)),
    )
    return { ...place, datacenter }
  })
})

/** Where one place makes several nodes; the page of a single one is that of its name. */
export function declaredNodesHoverAt({ clusters }: Snapshot, path: string, offset: number): Hover | undefined {
  for (const cluster of clusters) {
    const place = declaringPlacesOf(cluster).find(
      ({ span, nodes }) => nodes.length > 1 && span.file.path === path && span.start <= offset && offset <= span.end,
    )
    if (!place) continue
    const { span, nodes, datacenter } = place
    if (datacenter) return { span, markdown: datacenterMarkdown(datacenter) }
    const byPlace = new Map<string, string[]>()
    for (const node of nodes) {
      const where = whereabouts(node)
      addTo(byPlace, where, markdownWords(node.name))
    }
    const lines = [...byPlace].map(([where, names]) => `- ${markdownWords(where)}: ${names.join(', ')}`)
    return {
      span,
      markdown: `${counted(nodes.length, 'node')} of cluster ${boldName(cluster.name)}\n\n${lines.join('\n')}`,
    }
  }
  return undefined
}
