/**
 * Declarations of nodes in a deployment, such as a service, a resource, an inventory line or a group of hosts, and
 * their hover.
 */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { escapeMarkdownText, formatBold } from '../../format/escape.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { describeNodeLocation } from '../../reports/scenarios/failure-target-list.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { renderDatacenterHover } from '../occurrences/entity-hover.ts'

export interface NodeDeclaration {
  readonly span: Span
  readonly nodes: readonly [Node, ...Node[]]
  /** The datacenter that consists of exactly these nodes, if any. */
  readonly datacenter: Datacenter | undefined
  readonly isGroup: boolean
}

/** Lists the declarations of a cluster's nodes, each span once. */
export const listNodeDeclarations = memoize((cluster: Cluster): readonly NodeDeclaration[] => {
  const declarations = new Map<
    string,
    { readonly span: Span; readonly nodes: [Node, ...Node[]]; readonly isGroup: boolean }
  >()
  const add = (node: Node, renderedSpan: Span, isGroup: boolean) => {
    const span = resolveOrigin(renderedSpan)
    const key = `${span.start} ${span.end} ${span.file.path}`
    const existing = declarations.get(key)
    if (existing) existing.nodes.push(node)
    else declarations.set(key, { span, nodes: [node], isGroup })
  }
  for (const node of cluster.nodes) {
    if (!node.deployed) continue
    add(node, node.span, false)
    for (const { span } of node.deployed.groups ?? []) add(node, span, true)
  }
  return [...declarations.values()].map(declaration => {
    const members = new Set(declaration.nodes)
    const datacenter = cluster.datacenters.find(
      ({ nodes }) => nodes.length === members.size && nodes.every(node => members.has(node)),
    )
    return { ...declaration, datacenter }
  })
})

/**
 * Returns the hover for a declaration of several nodes. A declaration of a single node gets the hover of the node's
 * name instead.
 */
export function getNodeDeclarationHover({ clusters }: Snapshot, path: string, offset: number): Hover | undefined {
  for (const cluster of clusters) {
    const declaration = listNodeDeclarations(cluster).find(
      ({ span, nodes }) => nodes.length > 1 && span.file.path === path && span.start <= offset && offset <= span.end,
    )
    if (!declaration) continue
    const { span, nodes, datacenter } = declaration
    if (datacenter) return { span, markdown: renderDatacenterHover(datacenter) }
    const namesByLocation = new Map<string, string[]>()
    for (const node of nodes) {
      const location = describeNodeLocation(node)
      addToGroup(namesByLocation, location, escapeMarkdownText(node.name))
    }
    const lines = [...namesByLocation].map(
      ([location, names]) => `- ${escapeMarkdownText(location)}: ${names.join(', ')}`,
    )
    return {
      span,
      markdown: `${pluralize(nodes.length, 'node')} in cluster ${formatBold(cluster.name)}\n\n${lines.join('\n')}`,
    }
  }
  return undefined
}
