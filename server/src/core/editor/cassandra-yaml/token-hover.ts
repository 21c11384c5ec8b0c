/**
 * Hover for a token in `initial_token`: the range that it ends, its share of the ring, and the adjacent tokens with
 * their nodes.
 */
import { computeRangeSize } from '../../analysis/ring/token-arithmetic.ts'
import { memoize } from '../../cache/memoize.ts'
import { formatBold } from '../../format/escape.ts'
import { formatDecimal } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'

interface OwnedToken {
  readonly token: bigint
  readonly node: Node
}

/** Returns every known token of a cluster, in ring order. */
const getSortedTokens = memoize(({ nodes }: Cluster): readonly OwnedToken[] =>
  nodes
    .flatMap(node => (knownValue(node.tokens) ?? []).map(token => ({ token, node })))
    .sort((a, b) => (a.token < b.token ? -1 : 1)),
)

/**
 * Returns the hover at an offset, or undefined outside the numbers of `initial_token` and for partitioners other than
 * Murmur3Partitioner.
 */
export function getInitialTokenHover(snapshot: Snapshot, yaml: ParsedCassandraYaml, offset: number): Hover | undefined {
  const value = findYamlEntry(yaml.root, 'initial_token')?.value
  if (!value || offset < value.span.start || offset > value.span.end) return undefined
  const node = snapshot.nodes.find(candidate => candidate.yaml === yaml)
  const cluster = snapshot.clusters.find(({ nodes }) => node && nodes.includes(node))
  if (!cluster || !/(?:^|\.)Murmur3Partitioner$/.test(knownValue(node!.partitioner) ?? '')) return undefined
  const ring = getSortedTokens(cluster)
  for (const { 0: digits, index } of getSpanText(value.span).matchAll(/-?\d{1,19}/g)) {
    const span = createSpan(yaml.file, value.span.start + index, value.span.start + index + digits.length)
    const ringIndex = ring.findIndex(({ token, node: owner }) => token === BigInt(digits) && owner === node)
    if (offset >= span.start && offset <= span.end && ringIndex >= 0)
      return { span, markdown: renderTokenHover(cluster, ring, ringIndex) }
  }
  return undefined
}

const formatOwnedToken = ({ token, node }: OwnedToken): string => `${token} (node ${formatBold(node.name)})`

function renderTokenHover({ nodes }: Cluster, ring: readonly OwnedToken[], ringIndex: number): string {
  const { token, node } = ring[ringIndex]!
  const previous = ring.at(ringIndex - 1)!
  const next = ring[(ringIndex + 1) % ring.length]!
  const unknownCount = nodes.filter(candidate => knownValue(candidate.tokens) === undefined).length
  const percent = computeRangeSize(previous.token, token) * 100
  return [
    `Token of node ${formatBold(node.name)}. ` +
      `It ends the range that starts after ${previous.token} and covers ${formatDecimal(percent)} % of the ring.`,
    ...(ring.length > 1
      ? [`The previous token is ${formatOwnedToken(previous)}. The next token is ${formatOwnedToken(next)}.`]
      : []),
    ...(unknownCount > 0
      ? [`_The tokens of ${unknownCount} of the ${nodes.length} nodes are unknown and are not included._`]
      : []),
  ].join('\n\n')
}
