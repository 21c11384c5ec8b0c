/** The files of the workspace that a deployment is made from. */
import { filesBehind } from '../source/rendered-file.ts'
import type { Deployment } from './deployment.ts'

/** Those that declare it, and those that its nodes start with or are rendered from. */
export function pathsBehind({ nodes, noNodes, schemas, uses, failure }: Deployment): readonly string[] {
  const rendered = [
    ...schemas,
    ...nodes.flatMap(({ cassandraYaml, rackdc, wireguard = [] }) => [cassandraYaml, rackdc, ...wireguard]),
  ]
  return [
    ...uses,
    ...(failure ? [failure.at.file.path] : []),
    ...[...nodes, ...noNodes].map(({ span }) => span.file.path),
    ...rendered.flatMap(file => (file ? filesBehind(file).map(({ path }) => path) : [])),
  ]
}
