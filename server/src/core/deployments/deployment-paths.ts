/** Lists the workspace files that a deployment is built from. */
import { listOriginFiles } from '../source/rendered-file.ts'
import type { Deployment } from './deployment.ts'

/**
 * Returns the paths of the files that declare the deployment, and of those that its nodes start with or are rendered
 * from.
 */
export function listDeploymentPaths({ nodes, nonNodes, schemas, usedPaths, readError }: Deployment): readonly string[] {
  const rendered = [
    ...schemas,
    ...nodes.flatMap(({ cassandraYaml, rackdc, wireguard = [] }) => [cassandraYaml, rackdc, ...wireguard]),
  ]
  return [
    ...usedPaths,
    ...(readError ? [readError.span.file.path] : []),
    ...[...nodes, ...nonNodes].map(({ span }) => span.file.path),
    ...rendered.flatMap(file => (file ? listOriginFiles(file).map(({ path }) => path) : [])),
  ]
}
