/** The hover of a node in saved command output. It is built from the model, and never quotes the file. */

import { escapeMarkdownText, formatBold } from '../../format/escape.ts'
import { formatTruncatedList, pluralize } from '../../format/text-format.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { isOnlyObserved } from '../../model/observed/cluster-membership.ts'
import type { ObservedNode } from '../../model/observed/observed.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { describeSavedSource, getSavedState } from '../../simulation/scenario/saved-state.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { formatNodeHeading } from '../occurrences/entity-hover.ts'

/** Describes the node whose address is at an offset, or whose row or block contains it. */
export function getSavedOutputHover({ clusters }: Snapshot, file: SourceFile, offset: number): Hover | undefined {
  const containsOffset = (span: Span) => span.file === file && span.start <= offset && offset <= span.end
  const declared = clusters.find(({ observed }) => observed?.outputs.some(({ span }) => containsOffset(span)))
  if (!declared) return undefined
  const cluster = getRunningCluster(declared)
  const { span, name } = findWordAtOffset(file, offset)
  const findByName = (alias: string) => cluster.nodes.find(({ observed }) => observed?.aliases.includes(alias))
  // A ring has a record only for the first row of each node, and every row starts with the address.
  const rowName = findWordAtOffset(file, file.text.lastIndexOf('\n', offset - 1) + 1).name
  // Records come first, because masked addresses repeat.
  const node =
    cluster.nodes.find(({ observed }) =>
      observed?.views.some(({ record, output }) => output.kind !== 'describecluster' && containsOffset(record.span)),
    ) ??
    findByName(name) ??
    findByName(rowName)
  return node && { span, markdown: renderNode(cluster, node, node.observed!) }
}

/** Finds the word at an offset, and its normalized name without a port. */
function findWordAtOffset(file: SourceFile, offset: number): { readonly span: Span; readonly name: string } {
  const isWordCharacter = (index: number) => /[\w.:-]/.test(file.text.charAt(index))
  let [start, end] = [offset, offset]
  while (isWordCharacter(start - 1)) start--
  while (isWordCharacter(end)) end++
  const word = file.text.slice(start, end)
  const name = normalizeIpAddress(word) ?? word.replace(/:\d{0,5}$/, '').toLowerCase()
  return { span: createSpan(file, start, end), name }
}

function renderNode(cluster: Cluster, node: Node, observed: ObservedNode): string {
  const savedState = getSavedState(cluster, false)!
  const { tokenCount, version } = observed
  const facts = [
    tokenCount && pluralize(tokenCount.value, 'token'),
    version && `Cassandra ${version.value}`,
    isOnlyObserved(node) ? 'No files in this workspace' : `Declared in ${getOriginPath(node.span)}`,
  ].filter(fact => fact !== undefined)
  const othersDown = savedState.down.filter(other => other !== node).map(({ name }) => name)
  return [
    `${formatNodeHeading(node)} in cluster ${formatBold(cluster.name)}`,
    describeState(observed, savedState.down.includes(node)),
    facts.map(escapeMarkdownText).join(' · '),
    othersDown.length > 0 && `Other nodes that are down: ${escapeMarkdownText(formatTruncatedList(othersDown, 6))}`,
    `*${escapeMarkdownText(describeSavedSource(savedState))}*`,
  ]
    .filter(Boolean)
    .join('\n\n')
}

function describeState({ state, mode, replaces, views }: ObservedNode, countsAsDown: boolean): string {
  if (replaces !== undefined)
    return `**Replacing ${escapeMarkdownText(replaces)}**. It counts as down until it has joined.`
  const modeText = mode === 'normal' ? '' : `, ${mode}`
  if (state === 'down') {
    const isDisputed = views.some(({ record }) => record.state?.value === 'up')
    return `**Down**${modeText}${isDisputed ? '. Another output shows it as up.' : ''}`
  }
  if (countsAsDown) return '**Gossip is disabled**, so it counts as down.'
  return state === 'up' ? `**Up**${modeText}` : `**State unknown**${modeText}. Simulations assume that it is up.`
}
