/** A token over its number: the range that it ends, its share of the ring, and whose tokens stand around it. */
import { rangeSize } from '../../analysis/ring/token-arithmetic.ts'
import { memo } from '../../cache/memo.ts'
import { boldName } from '../../format/names-as-data.ts'
import { trimNumber } from '../../format/words.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { spanOf, textAt } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { entryOf } from '../../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'

interface OwnedToken {
  readonly token: bigint
  readonly node: Node
}

/** Every known token of a cluster in the order of the ring. */
const ringOf = memo(({ nodes }: Cluster): readonly OwnedToken[] =>
  nodes
    .flatMap(node => (knownValue(node.tokens) ?? []).map(token => ({ token, node })))
    .sort((a, b) => (a.token < b.token ? -1 : 1)),
)

/** Undefined off the numbers of initial_token, and for other partitioners than Murmur3Partitioner. */
export function tokenHoverAt(snapshot: Snapshot, yaml: ParsedCassandraYaml, offset: number): Hover | undefined {
  const value = entryOf(yaml.root, 'initial_token')?.value
  if (!value || offset < value.span.start || offset > value.span.end) return undefined
  const node = snapshot.nodes.find(each => each.yaml === yaml)
  const cluster = snapshot.clusters.find(({ nodes }) => node && nodes.includes(node))
  if (!cluster || !/(?:^|\.)Murmur3Partitioner$/.test(knownValue(node!.partitioner) ?? '')) return undefined
  const ring = ringOf(cluster)
  for (const { 0: digits, index } of textAt(value.span).matchAll(/-?\d{1,19}/g)) {
    const span = spanOf(yaml.file, value.span.start + index, value.span.start + index + digits.length)
    const at = ring.findIndex(({ token, node: owner }) => token === BigInt(digits) && owner === node)
    if (offset >= span.start && offset <= span.end && at >= 0)
      return { span, markdown: tokenMarkdown(cluster, ring, at) }
  }
  return undefined
}

const placeOf = ({ token, node }: OwnedToken): string => `${boldName(node.name)} at ${token}`

function tokenMarkdown({ nodes }: Cluster, ring: readonly OwnedToken[], at: number): string {
  const { token, node } = ring[at]!
  const before = ring.at(at - 1)!
  const after = ring[(at + 1) % ring.length]!
  const silent = nodes.filter(each => knownValue(each.tokens) === undefined).length
  const share = rangeSize(before.token, token) * 100
  return [
    `Token of ${boldName(node.name)}: ends the range from ${before.token}, ${trimNumber(share)} % of the ring`,
    ...(ring.length > 1 ? [`Before it ${placeOf(before)}, after it ${placeOf(after)}`] : []),
    ...(silent > 0 ? [`_Without the tokens of ${silent} of ${nodes.length} nodes, which are not known._`] : []),
  ].join('\n\n')
}
