/**
 * Completion and hover for the snitch's configuration files, cassandra-rackdc.properties and
 * cassandra-topology.properties.
 */

import { rackdcKeys } from '../../catalog/rackdc-keys-prose.ts'
import { pluralize } from '../../format/text-format.ts'
import { listMapDatacenters } from '../../model/keyspace/map-replicas.ts'
import { knownValue } from '../../source/fact.ts'
import { getLineText, offsetToPosition } from '../../source/line-index.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { createSpan } from '../../source/span.ts'
import { findPropertyEntry, type ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem, Hover } from '../editor-types.ts'

/** Returns the hover for a key. Datacenter and rack names have their own hover. */
export function getSnitchPropertyHover(parsed: ParsedSnitchProperties, offset: number): Hover | undefined {
  const entry = parsed.entries.find(({ span }) => span.start <= offset && offset <= span.end)
  if (!entry) return undefined
  if (parsed.kind === 'topology')
    return entry.key === 'default'
      ? {
          span: entry.keySpan,
          markdown: '**default**\n\nThe datacenter and rack of any node that is not listed in this file.',
        }
      : undefined
  const prose = rackdcKeys.find(({ key }) => key === entry.key)
  return (
    prose && { span: entry.keySpan, markdown: `**${prose.key}**\n\n${prose.description}\n\n_Source: ${prose.source}_` }
  )
}

type Suggestion = Omit<CompletionItem, 'replace'>

export function getSnitchPropertyCompletions(
  snapshot: Snapshot,
  parsed: ParsedSnitchProperties,
  offset: number,
): readonly CompletionItem[] {
  const { file, kind, entries } = parsed
  const { line, column } = offsetToPosition(file, offset)
  const before = getLineText(file, line).slice(0, column).trimStart()
  if (/^[#!]/.test(before)) return []
  const entry = entries.find(({ span }) => span.start <= offset && offset <= span.end)
  const valueEntry = entry && /[=:]/.test(file.text.slice(entry.keySpan.end, offset)) ? entry : undefined
  const prefix = valueEntry ? file.text.slice(Math.min(valueEntry.valueSpan.start, offset), offset) : before
  const replace = createSpan(file, offset - prefix.length, offset)
  const suggestForTopology = () =>
    valueEntry ? suggestLocations(snapshot) : suggestUnlistedAddresses(snapshot, parsed)
  const suggestForRackDc = () =>
    valueEntry ? suggestValues(valueEntry.key, snapshot, parsed) : suggestUnusedKeys(parsed)
  const suggestions = kind === 'topology' ? suggestForTopology() : suggestForRackDc()
  return suggestions.map(item => ({ ...item, replace }))
}

function suggestUnusedKeys(parsed: ParsedSnitchProperties): readonly Suggestion[] {
  return rackdcKeys
    .filter(({ key }) => !findPropertyEntry(parsed, key))
    .map(({ key, description }, rank) => ({
      label: key,
      kind: 'key',
      documentation: description,
      insertText: `${key}=`,
      rank,
    }))
}

function suggestValues(
  key: string,
  { clusters, keyspaces }: Snapshot,
  parsed: ParsedSnitchProperties,
): readonly Suggestion[] {
  const datacenters = clusters.flatMap(cluster => cluster.datacenters)
  if (key === 'dc')
    return dedupeByLabel([
      ...keyspaces.flatMap(keyspace =>
        listMapDatacenters(keyspace)
          .filter(name => !containsPlaceholder(name))
          .map(name => suggestName(name, `in keyspace ${keyspace.name}`)),
      ),
      ...datacenters.map(({ name, nodes }) => ({
        ...suggestName(name, pluralize(nodes.length, 'node')),
        rank: -nodes.length,
      })),
    ])
  if (key === 'prefer_local') return ['false', 'true'].map(label => ({ label, kind: 'value', insertText: label }))
  if (key !== 'rack') return []
  const selected = datacenters.filter(({ name }) => name === findPropertyEntry(parsed, 'dc')?.value.trim())
  return dedupeByLabel(
    (selected.length > 0 ? selected : datacenters)
      .flatMap(({ racks }) => racks)
      .map(({ name, nodes, datacenter }) =>
        suggestName(name, `${pluralize(nodes.length, 'node')} in datacenter ${datacenter.name}`),
      ),
  )
}

const suggestName = (label: string, detail: string): Suggestion => ({ label, kind: 'name', detail, insertText: label })

/** Suggests a value such as `dc1:r1` for every rack. */
function suggestLocations({ clusters }: Snapshot): readonly Suggestion[] {
  const racks = clusters.flatMap(cluster => cluster.datacenters.flatMap(datacenter => datacenter.racks))
  return dedupeByLabel(
    racks.map(({ name, nodes, datacenter }) =>
      suggestName(`${datacenter.name}:${name}`, pluralize(nodes.length, 'node')),
    ),
  )
}

/**
 * Suggests the addresses of nodes that have no entry. Colons are escaped, because Java reads a colon as the separator.
 */
function suggestUnlistedAddresses({ clusters }: Snapshot, parsed: ParsedSnitchProperties): readonly Suggestion[] {
  const listed = new Set(parsed.entries.map(({ key }) => key))
  const nodes = clusters.flatMap(cluster => cluster.nodes)
  return nodes.flatMap(({ name, addresses }) => {
    const address = knownValue(addresses.effectiveBroadcast)
    if (address === undefined || listed.has(address)) return []
    return [{ label: address, kind: 'name', detail: name, insertText: `${address.replaceAll(':', '\\:')}=` }]
  })
}

function dedupeByLabel(suggestions: readonly Suggestion[]): readonly Suggestion[] {
  return [
    ...new Map(
      suggestions.flatMap(suggestion => (suggestion.label === '' ? [] : [[suggestion.label, suggestion]])),
    ).values(),
  ]
}
