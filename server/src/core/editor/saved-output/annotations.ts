/** Highlighting and code lenses for saved command output. */

import { formatTruncatedList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { getSavedState } from '../../simulation/scenario/saved-state.ts'
import { createSpan } from '../../source/span.ts'
import type { ClusterOutput, ParsedSavedOutput } from '../../syntax/saved-output/saved-output.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CodeLens, SemanticToken, SemanticTokenKind } from '../editor-types.ts'

/** The ring of a large cluster has hundreds of thousands of rows, and editors give up on that many tokens. */
const maxHighlightedLength = 2 ** 19

/** Highlights by word, because the syntax tree has one record per node, and a ring has many rows for each. */
export function getSavedOutputSemanticTokens({ file, outputs }: ParsedSavedOutput): readonly SemanticToken[] {
  const tokens: SemanticToken[] = []
  for (const output of outputs) {
    if (!('nodes' in output)) continue
    const kinds = classifyNames(output)
    const start = Math.max(output.span.start, tokens.at(-1)?.span.end ?? 0)
    const text = file.text.slice(start, Math.min(output.span.end, output.span.start + maxHighlightedLength))
    for (const { 0: word, index } of text.matchAll(/[^\s,[\]{}=|'"/]+/g)) {
      const name = word.replace(/:\d{0,5}$/, '')
      const isLegend = text[index - 1] === '/'
      const kind = kinds.get(name) ?? (isLegend ? undefined : classifyState(word))
      if (kind) tokens.push({ span: createSpan(file, start + index, start + index + name.length), kind })
    }
  }
  return tokens
}

function classifyState(word: string): SemanticTokenKind | undefined {
  if (/^(?:[DX][NLJMS]|Down|UNREACHABLE:)$/.test(word)) return 'downState'
  return /^(?:[U?][LJM]|\?N|Joining|Leaving|Moving)$/.test(word) ? 'keyword' : undefined
}

function classifyNames({ nodes, keyspaces, datacenters = [] }: ClusterOutput): ReadonlyMap<string, SemanticTokenKind> {
  const kinds = new Map<string, SemanticTokenKind>()
  for (const { name } of datacenters) kinds.set(name.value, 'enumMember')
  for (const { name } of keyspaces) kinds.set(name.value, 'namespace')
  for (const { address, hostName, datacenter, rack, state } of nodes) {
    for (const location of [datacenter, rack]) if (location) kinds.set(location.value, 'enumMember')
    for (const name of [address?.value, hostName])
      if (name !== undefined) kinds.set(name, state?.value === 'down' ? 'downState' : 'number')
  }
  return kinds
}

/** Creates the lenses above the first list of each cluster's nodes. A lens on every row would tear the table apart. */
export function getSavedOutputCodeLenses({ clusters }: Snapshot, parsed: ParsedSavedOutput): readonly CodeLens[] {
  return clusters.flatMap(cluster => createLenses(cluster, parsed)).sort((a, b) => a.span.start - b.span.start)
}

function createLenses(cluster: Cluster, { file }: ParsedSavedOutput): readonly CodeLens[] {
  const output = cluster.observed?.outputs.find(
    candidate => candidate.span.file === file && 'nodes' in candidate && candidate.nodes.length > 1,
  )
  if (!output) return []
  const createLens = (title: string, lose: readonly string[]): CodeLens => ({
    span: createSpan(file, output.span.start, output.span.start),
    title,
    command: { name: 'foretell.simulate', arguments: [{ lose, cluster: cluster.name }] },
  })
  const down = getSavedState(getRunningCluster(cluster), false)!.down.map(({ name }) => name)
  const downIds = down.map(name => `node:${name}`)
  return [
    ...(down.length > 0 ? [createLens(`Show what fails with ${formatTruncatedList(down, 3)} down`, downIds)] : []),
    createLens('Simulate failure…', []),
  ]
}
