/**
 * Inlay hints entry point: dispatches to the provider for each kind of file, and adds the names of the nodes in a seed
 * list.
 */

import { knownValue } from '../source/fact.ts'
import type { Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { getCassandraYamlInlayHints } from './cassandra-yaml/inlay-hints.ts'
import type { InlayHint } from './editor-types.ts'
import { getWireGuardInlayHints } from './wireguard/annotations.ts'

/** Returns the hints inside `range`, in source order. */
export function getInlayHints(snapshot: Snapshot, path: string, range: Span): readonly InlayHint[] {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return []
  return collectHints(snapshot, parsed, path)
    .filter(({ span }) => span.start <= range.end && span.end >= range.start)
    .sort((a, b) => a.span.start - b.span.start)
}

function collectHints(snapshot: Snapshot, parsed: ParsedFile, path: string): readonly InlayHint[] {
  switch (parsed.kind) {
    case 'cassandra-yaml':
      return [...createSeedHints(snapshot, path), ...getCassandraYamlInlayHints(snapshot, parsed)]
    case 'wireguard':
      return getWireGuardInlayHints(snapshot, path)
    default:
      return []
  }
}

/** Creates a hint after a node's seed list with the names of the seed nodes. */
function createSeedHints(snapshot: Snapshot, path: string): readonly InlayHint[] {
  const cluster = snapshot.clusters.find(candidate => candidate.nodes.some(node => node.yaml?.file.path === path))
  const node = cluster?.nodes.find(candidate => candidate.yaml?.file.path === path)
  const seeds = node ? (knownValue(node.seeds) ?? []) : []
  const last = seeds.at(-1)
  if (!cluster || !last || last.span.file.path !== path) return []
  const names = seeds.flatMap(
    seed =>
      cluster.nodes.find(
        candidate => seed.value.address !== undefined && candidate.knownAddresses.includes(seed.value.address),
      )?.name ?? [],
  )
  if (names.length === 0) return []
  const { file } = last.span
  const lineEnd = /\r?\n|$/.exec(file.text.slice(last.span.end))!.index + last.span.end
  return [{ span: { file, start: lineEnd, end: lineEnd }, side: 'after', text: names.join(', ') }]
}
