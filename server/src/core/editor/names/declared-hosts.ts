/** Nodes that others reach by the name of their service or host, and every place that spells it. */

import { memoizeByKey } from '../../cache/memo.ts'
import { listDeploymentPaths } from '../../deployments/paths-behind.ts'
import type { Node } from '../../model/node/node.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { findHostNameOccurrences, type HostNameOccurrence } from './host-words.ts'

/** Whether a node has its name from a line of a file that other lines go by. */
export function isNamedHost({ deployed, deployment }: Node): boolean {
  return deployed !== undefined && (deployment?.kind === 'compose' || deployment?.kind === 'ansible')
}

/** What is started together with a node, and what its host is made from. */
export function listDeploymentFiles({ parsed }: Snapshot, { deployment, span }: Node): readonly SourceFile[] {
  const paths = new Set(deployment ? listDeploymentPaths(deployment) : [])
  const folder = dirName(span.file.path)
  const isSibling = (path: string) => deployment?.kind === 'compose' && dirName(path) === folder
  return [...parsed.values()].flatMap(({ kind, file }) =>
    paths.has(file.path) || (isSibling(file.path) && (kind === 'unrecognised' || kind === 'image-script')) ? file : [],
  )
}

/** Places of a word that is or may be the name of a host, in the files that reach a node. */
export function findHostNameInDeployment(snapshot: Snapshot, node: Node, name: string): readonly HostNameOccurrence[] {
  return isNamedHost(node)
    ? listDeploymentFiles(snapshot, node).flatMap(file => findHostNameOccurrences(file, name))
    : []
}

/** The declared node whose name stands at a place, where no setting says so: `depends_on`, `cqlsh db1`. */
export function findHostAtOffset(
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
  nodes.filter(node => node.name === name && isNamedHost(node)),
)

function getWordAtOffset(text: string, offset: number): string {
  let [start, end] = [offset, offset]
  while (/[\w.-]/.test(text.charAt(start - 1))) start--
  while (/[\w.-]/.test(text.charAt(end))) end++
  return text.slice(start, end)
}
