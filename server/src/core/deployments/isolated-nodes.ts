/**
 * Separates containers that form a cluster of their own: those that bypass the entrypoint and so keep the default
 * loopback address, and alternatives that publish the same port of the host or run different versions.
 */
import { memoize } from '../cache/memoize.ts'
import { groupBy } from '../collections/group-by.ts'
import { isDeploymentDefault } from '../source/rendered-file.ts'
import { createSpan, getSpanText } from '../source/span.ts'
import type { DeployedNode, Deployment } from './deployment.ts'

export const separateIsolatedNodes = memoize((deployment: Deployment): readonly Deployment[] => {
  const isolated = new Set([
    ...deployment.nodes.filter(listensOnDefaultLoopback),
    ...findAlternatives(deployment),
    ...findVersionVariants(deployment),
  ])
  if (isolated.size === deployment.nodes.length) isolated.delete(deployment.nodes[0]!)
  if (isolated.size === 0) return [deployment]
  const firstReplicas = new Map(deployment.nodes.map(node => [node.span, node] as const).reverse())
  const separate = [...isolated].map((node): Deployment => {
    const scope = `${deployment.scope}:${node.name}`
    const nodes = [firstReplicas.get(node.span) === node ? node : removeFaults(node)]
    return { kind: deployment.kind, scope, nodes, nonNodes: [], schemas: [], usedPaths: new Set() }
  })
  return [{ ...deployment, nodes: deployment.nodes.filter(node => !isolated.has(node)) }, ...separate]
})

/** Services on one port of the host cannot run together. If they are given no seeds either, they are not meant to. */
function findAlternatives({ nodes }: Deployment): readonly DeployedNode[] {
  const publishers = nodes.flatMap(node => {
    const ports = [...(node.container?.composeService?.containerPortsByHostPort.keys() ?? [])]
    return ports.length === 0 || isDefinedWith(node, /seed|env_file/i) ? [] : ports.map(port => ({ port, node }))
  })
  return [...groupBy(publishers, ({ port }) => port).values()]
    .filter(group => group.some(({ node }) => node.span !== group[0]!.node.span))
    .flatMap(group => group.map(({ node }) => node))
}

/** A test or a migration runs several versions side by side. Nothing may suggest that they are to find each other. */
function findVersionVariants({ kind, nodes }: Deployment): readonly DeployedNode[] {
  if (kind !== 'compose' || new Set(nodes.map(({ version }) => version?.value)).size < 2) return []
  return nodes.some(node => isDefinedWith(node, /seed|env_file|cluster_name|\.yaml/i)) ? [] : nodes
}

const isDefinedWith = ({ container }: DeployedNode, pattern: RegExp): boolean =>
  [...(container?.definition ?? [])].some(([key, span]) => pattern.test(key + getSpanText(span)))

/** The faults of a declaration are reported for its first replica only. */
const removeFaults = memoize((node: DeployedNode): DeployedNode => ({ ...node, faults: [] }))

const listensOnDefaultLoopback = memoize(({ cassandraYaml, machine, pod }: DeployedNode): boolean => {
  const line = '\nlisten_address: localhost'
  const start = cassandraYaml?.text.indexOf(line) ?? -1
  if (!cassandraYaml || start < 0 || (machine === undefined && !pod)) return false
  return isDeploymentDefault(createSpan(cassandraYaml, start + line.length - 1, start + line.length))
})
