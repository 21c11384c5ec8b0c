/** A container that bypasses the entrypoint keeps the default loopback address, so it forms a cluster of its own. */
import { memoize } from '../cache/memoize.ts'
import { isDeploymentDefault } from '../source/rendered-file.ts'
import { createSpan } from '../source/span.ts'
import type { DeployedNode, Deployment } from './deployment.ts'

export const separateIsolatedNodes = memoize((deployment: Deployment): readonly Deployment[] => {
  const isolated = new Set(deployment.nodes.filter(listensOnDefaultLoopback))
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

/** The faults of a declaration are reported for its first replica only. */
const removeFaults = memoize((node: DeployedNode): DeployedNode => ({ ...node, faults: [] }))

const listensOnDefaultLoopback = memoize(({ cassandraYaml, machine, pod }: DeployedNode): boolean => {
  const line = '\nlisten_address: localhost'
  const start = cassandraYaml?.text.indexOf(line) ?? -1
  if (!cassandraYaml || start < 0 || (machine === undefined && !pod)) return false
  return isDeploymentDefault(createSpan(cassandraYaml, start + line.length - 1, start + line.length))
})
