/** Signature help for a CQL replication map: shows the next entry and explains each entry. */
import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SignatureHelp } from '../editor-types.ts'
import {
  findCqlFile,
  findKeyspaceAtOffset,
  findMapLiteralContext,
  getCqlStatementPrefix,
  listCandidateDatacenters,
} from './cursor-context.ts'

/** Returns the signature help at an offset, or undefined outside a replication map. */
export function getCqlSignatureHelp(snapshot: Snapshot, path: string, offset: number): SignatureHelp | undefined {
  const parsed = findCqlFile(snapshot, path)
  const mapContext = parsed && findMapLiteralContext(getCqlStatementPrefix(parsed, offset).tokens)
  if (mapContext?.property !== 'replication') return undefined

  const { series } = findKeyspaceAtOffset(snapshot, path, offset)?.version ?? snapshot.getFallbackVersion(path)
  const strategy = mapContext.entries.get('class')
  if (strategy?.endsWith('SimpleStrategy')) {
    const inFactor =
      mapContext.key === 'replication_factor' || (mapContext.side === 'key' && mapContext.entries.size > 0)
    return createSignatureHelp(
      ["'class': 'SimpleStrategy'", "'replication_factor': n"],
      ['Places replicas without regard to datacenters and racks.', 'The number of replicas in the whole cluster.'],
      inFactor ? 1 : 0,
    )
  }

  const names = listCandidateDatacenters(snapshot, path)
  const datacenters = names.length > 0 ? names : ['dc']
  const transientNote = hasReplicationBehavior('transient-factor', series)
    ? '`3/1` means three replicas, one of them transient.'
    : ''
  const knownNote = names.length > 0 ? `Known datacenters: ${names.join(', ')}.` : ''
  const parts = ["'class': 'NetworkTopologyStrategy'", ...datacenters.map(name => `'${name}': n`)]

  // Highlight the entry whose value is being typed, or else the first datacenter that the map still lacks. The class is
  // part 0, so the datacenters count from 1.
  const currentKey = mapContext.side === 'value' ? mapContext.key : undefined
  const currentIndex = currentKey === undefined ? -1 : datacenters.indexOf(currentKey)
  const nextIndex = datacenters.findIndex(name => !mapContext.entries.has(name))
  const activeIndex =
    currentKey === 'class' || mapContext.entries.size === 0
      ? 0
      : 1 + (currentIndex >= 0 ? currentIndex : Math.max(0, nextIndex))

  return createSignatureHelp(
    parts,
    [
      'Places replicas by datacenter and rack.',
      ...datacenters.map(name =>
        joinSentences(
          `The replication factor in datacenter ${name}. The name is case-sensitive.`,
          transientNote,
          knownNote,
        ),
      ),
    ],
    activeIndex,
  )
}

function createSignatureHelp(
  parts: readonly string[],
  descriptions: readonly string[],
  activeIndex: number,
): SignatureHelp {
  const label = `{${parts.join(', ')}}`
  let labelOffset = 1
  const parameters = parts.map((part, i) => {
    const start = labelOffset
    labelOffset += part.length + 2
    return { start, end: start + part.length, documentation: descriptions[i] ?? '' }
  })
  return { label, parameters, activeParameter: activeIndex }
}
