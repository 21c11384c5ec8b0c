/** Nodes that are reached by their Compose service name or Ansible host name, and the occurrences of those names. */

import { memoizeByKey } from '../../cache/memoize.ts'
import type { Node } from '../../model/node/node.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { findHostNameOccurrences, type HostNameOccurrence } from './host-name-occurrences.ts'

/** Checks whether a node is declared under a name that other lines use to refer to it. */
export function isNodeReferableByName({ deployed, deployment }: Node): boolean {
  return deployed !== undefined && (deployment?.kind === 'compose' || deployment?.kind === 'ansible')
}

/**
 * Lists the files that can refer to a node by name: those that are started together with it, and those that its host is
 * built from.
 */
export function listDeploymentFiles({ parsed }: Snapshot, { deployment, span }: Node): readonly SourceFile[] {
  const paths = new Set(deployment?.paths)
  const folder = dirName(span.file.path)
  const isSibling = (path: string) => deployment?.kind === 'compose' && dirName(path) === folder
  return [...parsed.values()].flatMap(({ kind, file }) =>
    paths.has(file.path) || (isSibling(file.path) && (kind === 'unrecognised' || kind === 'image-script')) ? file : [],
  )
}

/** Finds the certain and possible occurrences of a host name in the files that can refer to a node. */
export function findHostNameInDeployment(snapshot: Snapshot, node: Node, name: string): readonly HostNameOccurrence[] {
  return isNodeReferableByName(node)
    ? listDeploymentFiles(snapshot, node).flatMap(file => findHostNameOccurrences(file, name))
    : []
}

/**
 * Finds the declared node whose name is at an offset outside any Cassandra setting, such as in `depends_on` or `cqlsh
 * db1`.
 */
export function findHostNameAtOffset(
  snapshot: Snapshot,
  path: string,
  offset: number,
): { readonly node: Node; readonly span: Span } | undefined {
  const file = snapshot.parsed.get(path)?.file
  if (!file) return undefined
  for (const node of listHostsByName(snapshot, getWordAtOffset(file.text, offset))) {
    if (!listDeploymentFiles(snapshot, node).includes(file)) continue
    const occurrence = findHostNameOccurrences(file, node.name).find(
      ({ span, meaning }) => meaning === 'host' && span.start <= offset && offset <= span.end,
    )
    if (occurrence) return { node, span: occurrence.span }
  }
  return undefined
}

const listHostsByName = memoizeByKey(({ nodes }: Snapshot, name: string): readonly Node[] =>
  nodes.filter(node => node.name === name && isNodeReferableByName(node)),
)

function getWordAtOffset(text: string, offset: number): string {
  let [start, end] = [offset, offset]
  while (/[\w.-]/.test(text.charAt(start - 1))) start--
  while (/[\w.-]/.test(text.charAt(end))) end++
  return text.slice(start, end)
}
