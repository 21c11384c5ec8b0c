/** Nodes that run another release after an edit, and where that is stated. */

import { compareLines } from '../catalog/release.ts'
import type { ReleaseLine } from '../catalog/releases/release-lines.ts'
import { addTo } from '../collections/groups.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import { type Span, spanOf } from '../source/span.ts'
import type { ChangedCluster } from './comparison.ts'
import type { Pair } from './pair-up.ts'

export interface ReleaseChange {
  readonly before: ReleaseLine
  readonly after: ReleaseLine
  readonly isLowered: boolean
  readonly nodes: readonly Pair<Node>[]
  readonly at: Span
}

/** One for each pair of lines; none where either release is only guessed. */
export function releaseChanges({ after: cluster, nodes }: ChangedCluster): readonly ReleaseChange[] {
  const found = new Map<string, Pair<Node>[]>()
  for (const pair of nodes) {
    const [was, is] = [pair.before.release, pair.after.release]
    if (!was.stated || !is.stated || was.line === is.line) continue
    const key = `${was.line} ${is.line}`
    addTo(found, key, pair)
  }
  return [...found.values()].map(pairs => {
    const [{ before, after }] = pairs as [Pair<Node>]
    return {
      before: before.release.line,
      after: after.release.line,
      isLowered: compareLines(after.release.line, before.release.line) < 0,
      nodes: pairs,
      at: placeOfRelease(cluster, after),
    }
  })
}

/** In foretell.yaml, where that says it; else that of the node. */
function placeOfRelease({ declared, name }: Cluster, node: Node): Span {
  const own = node.declared.release ? node.declared.span : undefined
  const ofCluster = declared.clusters.get(name)
  if (own ?? ofCluster?.release) return own ?? ofCluster!.span
  const { file } = declared
  const stated = file && /^cassandra[ \t]*:[ \t]*\S+/m.exec(file.text)
  return file && stated ? spanOf(file, stated.index, stated.index + stated[0].length) : node.span
}
