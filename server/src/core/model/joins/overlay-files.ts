/** Joins what a Kustomize base, an operator or a role declares to the clusters that are built from it. */

import { memoize } from '../../cache/memoize.ts'
import { isRendered, listOriginFiles } from '../../source/rendered-file.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { Node } from '../node/node.ts'

/** Every script of a workspace is looked up in these, for each cluster. */
const collectPaths = memoize((nodes: readonly Node[]) => ({
  overlayFiles: new Set(nodes.flatMap(({ deployment }) => deployment?.overlayFiles ?? [])),
  operatorScripts: new Set(nodes.flatMap(({ deployment }) => deployment?.operatorScripts ?? [])),
}))

/** Checks whether a file is a part of the overlay that builds some of these nodes, and no other cluster. */
export const isBuiltFrom = (nodes: readonly Node[], path: string): boolean => collectPaths(nodes).overlayFiles.has(path)

export const isScriptBuiltFor = ({ file }: ParsedCql, nodes: readonly Node[]): boolean =>
  listOriginFiles(file).some(({ path }) => isBuiltFrom(nodes, path))

/** Checks for the CQL with which the operator of these nodes sets up their system keyspaces. */
export const isOperatorScript = ({ file }: ParsedCql, nodes: readonly Node[]): boolean =>
  collectPaths(nodes).operatorScripts.has(file.path)

/** Checks for a script that Ansible renders for one of these nodes. */
export function isRenderedFor({ file }: ParsedCql, nodes: readonly Node[]): boolean {
  const recipients = isRendered(file) ? file.recipients : undefined
  return (
    recipients !== undefined &&
    nodes.some(
      ({ deployment, deployed }) =>
        deployment?.scope === recipients.inventory && recipients.hosts.includes(deployed!.name),
    )
  )
}
