/**
 * Leaves out the schemas that may belong to the nodes of a deployment file with a syntax error. Such a schema would
 * otherwise be applied to whichever cluster remains, and get findings for the datacenters that this cluster lacks.
 */

import type { Deployment } from '../../deployments/deployment.ts'
import { listSyntaxErrors } from '../../deployments/deployment-paths.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { countCommonFolders } from '../cluster/gather-clusters.ts'
import type { Node } from '../node/node.ts'

/** Keeps a schema only if a remaining node is declared closer to it than every unreadable file. */
export function dropWithheldSchemas(
  files: readonly ParsedFile[],
  deployments: readonly Deployment[],
  nodes: readonly Node[],
): readonly ParsedFile[] {
  const unreadablePaths = listSyntaxErrors(deployments).map(({ problem }) => problem.span.file.path)
  if (unreadablePaths.length === 0) return files
  const nodePaths = [...new Set(nodes.map(({ span }) => resolveOrigin(span).file.path))]
  const getProximity = (path: string, others: readonly string[]) =>
    others.reduce((max, other) => Math.max(max, countCommonFolders(path, other)), -1)
  return files.filter(
    ({ kind, file: { path } }) => kind !== 'cql' || getProximity(path, nodePaths) > getProximity(path, unreadablePaths),
  )
}
