/** Chooses `initial_token` for new nodes in a single-token ring, which a random token would unbalance. */

import { sortTokens } from '../../analysis/ring/token-arithmetic.ts'
import { ringWidth } from '../../analysis/ring/token-ring.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { setYamlValue } from '../../syntax/yaml/yaml-edits.ts'
import { listDatacenterNodes } from '../commands/data-commands.ts'
import type { PlanFileDrafts } from '../edits/file-drafts.ts'
import { getNewNodeFilePath, type NewNode } from '../edits/new-node-files.ts'
import type { PlanPrecondition } from '../procedure.ts'

interface SingleTokenRing {
  readonly min: bigint
  readonly width: bigint
  readonly taken: ReadonlySet<bigint>
}

/** Returns undefined unless the reference node has one token, and the tokens of all nodes are known. */
function findSingleTokenRing({ nodes }: Cluster, reference: Node): SingleTokenRing | undefined {
  const tokens = nodes.map(node => knownValue(node.tokens))
  if (knownValue(reference.tokenCount) !== 1 || tokens.includes(undefined)) return undefined
  const taken = new Set(tokens.flatMap(list => list ?? []))
  const partitioner = knownValue(reference.partitioner) ?? ''
  if (partitioner.endsWith('Murmur3Partitioner'))
    return { min: -ringWidth.murmur3 / 2n, width: ringWidth.murmur3, taken }
  return partitioner.endsWith('RandomPartitioner') ? { min: 0n, width: ringWidth.random, taken } : undefined
}

/** No two nodes may have the same token, even in different datacenters. */
function findFreeToken({ min, width, taken }: SingleTokenRing, wanted: bigint): bigint {
  let token = min + ((wanted - min) % width)
  while (taken.has(token) || token === min) token += 100n
  return token
}

/** Returns the middle of the largest token range of a datacenter. */
export function splitLargestRange(cluster: Cluster, reference: Node, datacenter: string): bigint | undefined {
  const ring = findSingleTokenRing(cluster, reference)
  if (!ring) return undefined
  const tokens = sortTokens(listDatacenterNodes(cluster, datacenter).flatMap(node => knownValue(node.tokens) ?? []))
  const ranges = tokens.map((start, index) => ({ start, size: (tokens[index + 1] ?? tokens[0]! + ring.width) - start }))
  const { start, size } = ranges.reduce((largest, range) => (range.size > largest.size ? range : largest))
  return findFreeToken(ring, start + size / 2n)
}

/** Returns token number `index` of `count` evenly spaced tokens. */
export function chooseEvenToken(cluster: Cluster, reference: Node, index: number, count: number): bigint | undefined {
  const ring = findSingleTokenRing(cluster, reference)
  return ring && findFreeToken(ring, ring.min + (ring.width * BigInt(index)) / BigInt(count))
}

/** Adds the token to the cassandra.yaml that has been drafted for a new node. */
export function writeInitialToken(
  drafts: PlanFileDrafts,
  reference: Node,
  node: NewNode,
  token: bigint | undefined,
): void {
  const path = reference.yaml && getNewNodeFilePath(reference.yaml.file.path, reference, node)
  if (token === undefined || path === undefined || path === reference.yaml?.file.path || !drafts.contents.has(path))
    return
  drafts.write(path, setYamlValue(drafts.read(path), ['initial_token'], String(token)))
}

/** Asks the operator for a token if the ring needs one and the files do not show the tokens that exist. */
export function listTokenPreconditions(cluster: Cluster, reference: Node): readonly PlanPrecondition[] {
  if (knownValue(reference.tokenCount) !== 1 || findSingleTokenRing(cluster, reference)) return []
  const description = joinSentences(
    'Each new node has an `initial_token` that splits a large token range.',
    'With num_tokens 1, a random token would unbalance the ring.',
    'If your files list the tokens of all existing nodes, Foretell chooses the new tokens for you.',
  )
  return [{ description, verifyWith: 'nodetool ring' }]
}
