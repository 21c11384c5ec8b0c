/** Nodes that others reach by the name of their service or host, and every place that spells it. */

import { memoByKey } from '../../cache/memo.ts'
import { pathsBehind } from '../../deployments/paths-behind.ts'
import type { Node } from '../../model/node/node.ts'
import { folderOf, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type HostWord, hostWords } from './host-words.ts'

/** Whether a node has its name from a line of a file that other lines go by. */
export function isHostByName({ deployed, deployment }: Node): boolean {
  return deployed !== undefined && (deployment?.form === 'compose' || deployment?.form === 'ansible')
}

/** What is started together with a node, and what its host is made from. */
export function filesThatReach({ parsed }: Snapshot, { deployment, span }: Node): readonly SourceFile[] {
  const paths = new Set(deployment ? pathsBehind(deployment) : [])
  const home = folderOf(span.file.path)
  const isBeside = (path: string) => deployment?.form === 'compose' && folderOf(path) === home
  return [...parsed.values()].flatMap(({ kind, file }) =>
    paths.has(file.path) || (isBeside(file.path) && (kind === 'unrecognised' || kind === 'image-script')) ? file : [],
  )
}

/** Places of a word that is or may be the name of a host, in the files that reach a node. */
export function hostWordsAround(snapshot: Snapshot, node: Node, name: string): readonly HostWord[] {
  return isHostByName(node) ? filesThatReach(snapshot, node).flatMap(file => hostWords(file, name)) : []
}

/** The declared node whose name stands at a place, where no setting says so: `depends_on`, `cqlsh db1`. */
export function hostAt(
  snapshot: Snapshot,
  path: string,
  offset: number,
): { readonly node: Node; readonly span: Span } | undefined {
  const file = snapshot.parsed.get(path)?.file
  if (!file) return undefined
  for (const node of declaredByName(snapshot, wordAt(file.text, offset))) {
    if (!filesThatReach(snapshot, node).includes(file)) continue
    const here = hostWords(file, node.name).find(
      ({ span, means }) => means === 'host' && span.start <= offset && offset <= span.end,
    )
    if (here) return { node, span: here.span }
  }
  return undefined
}

const declaredByName = memoByKey(({ nodes }: Snapshot, name: string): readonly Node[] =>
  nodes.filter(node => node.name === name && isHostByName(node)),
)

function wordAt(text: string, offset: number): string {
  let [start, end] = [offset, offset]
  while (/[\w.-]/.test(text.charAt(start - 1))) start--
  while (/[\w.-]/.test(text.charAt(end))) end++
  return text.slice(start, end)
}
