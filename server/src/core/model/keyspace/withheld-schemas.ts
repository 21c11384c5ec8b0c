/**
 * Leaves out the schemas that may belong to the nodes of a deployment file with a syntax error. Such a schema would
 * otherwise be applied to whichever cluster remains, and get findings for the datacenters that this cluster lacks.
 */

import { unique } from '../../collections/lists.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { listSyntaxErrors } from '../../deployments/deployment-paths.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { countCommonFolders } from '../cluster/gather-clusters.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { listSchemaDatacenters } from './gather-keyspaces.ts'
import { namesCustomDatacenter } from './schema-fit.ts'

/**
 * Keeps a schema only if a remaining node is declared closer to it than every unreadable file. In a tie, its datacenter
 * names must identify the remaining nodes.
 */
export function dropWithheldSchemas(
  files: readonly ParsedFile[],
  deployments: readonly Deployment[],
  nodes: readonly Node[],
): readonly ParsedFile[] {
  const unreadablePaths = listSyntaxErrors(deployments).map(({ problem }) => problem.span.file.path)
  if (unreadablePaths.length === 0) return files
  const nodePaths = unique(nodes.map(({ span }) => getOriginPath(span)))
  const getProximity = (path: string, others: readonly string[]) =>
    others.reduce((max, other) => Math.max(max, countCommonFolders(path, other)), -1)
  const getLead = ({ file }: ParsedFile) =>
    getProximity(file.path, nodePaths) - getProximity(file.path, unreadablePaths)
  // Migrations build on each other, so the schemas that are equally close to both are kept or dropped together.
  const tied = files.filter((file): file is ParsedCql => file.kind === 'cql' && getLead(file) === 0)
  const datacenters = new Set<string | undefined>(nodes.map(getNodeDatacenter))
  const keepsTied =
    tied.some(namesCustomDatacenter) && tied.flatMap(listSchemaDatacenters).every(name => datacenters.has(name))
  return files.filter(file => file.kind !== 'cql' || getLead(file) >= (keepsTied ? 0 : 1))
}
