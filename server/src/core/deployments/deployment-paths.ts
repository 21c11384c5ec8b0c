/** Lists the workspace files that a deployment is built from. */
import { memoize } from '../cache/memoize.ts'
import { listOriginFiles } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { DeployedNode, Deployment } from './deployment.ts'
import type { UnreadableDeploymentFile } from './unreadable/unreadable-file.ts'

/**
 * Returns the paths of the files that declare the deployment, and of those that its nodes start with or are rendered
 * from.
 */
export const listDeploymentPaths = memoize((deployment: Deployment): readonly string[] => {
  const { nodes, nonNodes, meshHosts = [], schemas, usedPaths, readError } = deployment
  const rendered = [
    ...schemas,
    ...meshHosts.flatMap(({ wireguard }) => wireguard),
    ...nodes.flatMap(({ cassandraYaml, rackdc, wireguard = [] }) => [cassandraYaml, rackdc, ...wireguard]),
  ]
  return [
    ...usedPaths,
    ...(readError ? [readError.span.file.path] : []),
    ...[...nodes, ...nonNodes].map(({ span }) => span.file.path),
    ...rendered.flatMap(file => (file ? listOriginFiles(file).map(({ path }) => path) : [])),
  ]
})

/** Lists the files that a node starts with. */
export const listDeployedFiles = (node: DeployedNode): readonly SourceFile[] =>
  [node.cassandraYaml, node.rackdc, node.topology, node.environmentScript, node.jvmOptions, node.wireguard]
    .flat()
    .filter(file => file !== undefined)

/** Checks whether a deployment declares a Cassandra node or a host of a mesh. */
export const hasHosts = ({ nodes, meshHosts = [] }: Pick<Deployment, 'nodes' | 'meshHosts'>): boolean =>
  nodes.length + meshHosts.length > 0

/** Lists the deployment files that have a syntax error. Templates do not count. */
export function listSyntaxErrors(deployments: readonly Deployment[]): readonly UnreadableDeploymentFile[] {
  return deployments.flatMap(({ unreadableFile }) =>
    unreadableFile && !unreadableFile.isTemplate ? unreadableFile : [],
  )
}

export const listHostPaths = ({ nodes, meshHosts = [] }: Deployment): readonly string[] =>
  [...nodes, ...meshHosts].map(({ span }) => span.file.path)
