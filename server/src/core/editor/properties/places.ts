/** Completion and hovers of the files that say where nodes are: cassandra-rackdc and cassandra-topology.properties. */
import { rackdcKeys } from '../../catalog/rackdc-keys-prose.ts'
import { count } from '../../format/words.ts'
import { knownValue } from '../../source/fact.ts'
import { lineText, positionAt } from '../../source/line-index.ts'
import { spanOf } from '../../source/span.ts'
import { entryFor, type ParsedProperties } from '../../syntax/properties/properties.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem, Hover } from '../editor-types.ts'

/** Of a key; names of datacenters and racks have their own page. */
export function placeKeyHoverAt(parsed: ParsedProperties, offset: number): Hover | undefined {
  const entry = parsed.entries.find(({ span }) => span.start <= offset && offset <= span.end)
  if (!entry) return undefined
  if (parsed.kind === 'topology')
    return entry.key === 'default'
      ? { span: entry.keySpan, markdown: '**default**\n\nWhere nodes are that have no line of their own here.' }
      : undefined
  const prose = rackdcKeys.find(({ key }) => key === entry.key)
  return prose && { span: entry.keySpan, markdown: `**${prose.key}**\n\n${prose.meaning}\n\n_Source: ${prose.source}_` }
}

type Offer = Omit<CompletionItem, 'replace'>

export function placeCompletionsAt(
  snapshot: Snapshot,
  parsed: ParsedProperties,
  offset: number,
): readonly CompletionItem[] {
  const { file, kind, entries } = parsed
  const { line, column } = positionAt(file, offset)
  const before = lineText(file, line).slice(0, column).trimStart()
  if (/^[#!]/.test(before)) return []
  const entry = entries.find(({ span }) => span.start <= offset && offset <= span.end)
  const value = entry && /[=:]/.test(file.text.slice(entry.keySpan.end, offset)) ? entry : undefined
  const typed = value ? file.text.slice(Math.min(value.valueSpan.start, offset), offset) : before
  const replace = spanOf(file, offset - typed.length, offset)
  const inTopology = () => (value ? everyPlace(snapshot) : unplacedAddresses(snapshot, parsed))
  const inRackdc = () => (value ? valuesOf(value.key, snapshot, parsed) : keysLeft(parsed))
  const offers = kind === 'topology' ? inTopology() : inRackdc()
  return offers.map(item => ({ ...item, replace }))
}

function keysLeft(parsed: ParsedProperties): readonly Offer[] {
  return rackdcKeys
    .filter(({ key }) => !entryFor(parsed, key))
    .map(({ key, meaning }, rank) => ({ label: key, kind: 'key', documentation: meaning, insertText: `${key}=`, rank }))
}

function valuesOf(key: string, { clusters }: Snapshot, parsed: ParsedProperties): readonly Offer[] {
  const datacenters = clusters.flatMap(cluster => cluster.datacenters)
  if (key === 'dc') return unique(datacenters.map(({ name, nodes }) => named(name, count(nodes.length, 'node'))))
  if (key === 'prefer_local') return ['false', 'true'].map(label => ({ label, kind: 'value', insertText: label }))
  if (key !== 'rack') return []
  const here = datacenters.filter(({ name }) => name === entryFor(parsed, 'dc')?.value.trim())
  return unique(
    (here.length > 0 ? here : datacenters)
      .flatMap(({ racks }) => racks)
      .map(({ name, nodes, datacenter }) => named(name, `${count(nodes.length, 'node')} of ${datacenter.name}`)),
  )
}

const named = (label: string, detail: string): Offer => ({ label, kind: 'name', detail, insertText: label })

/** `dc1:r1` of every rack. */
function everyPlace({ clusters }: Snapshot): readonly Offer[] {
  const racks = clusters.flatMap(cluster => cluster.datacenters.flatMap(datacenter => datacenter.racks))
  return unique(
    racks.map(({ name, nodes, datacenter }) => named(`${datacenter.name}:${name}`, count(nodes.length, 'node'))),
  )
}

/** Nodes without a line; a colon in an address is escaped, as Java reads it as the separator. */
function unplacedAddresses({ clusters }: Snapshot, parsed: ParsedProperties): readonly Offer[] {
  const listed = new Set(parsed.entries.map(({ key }) => key))
  const nodes = clusters.flatMap(cluster => cluster.nodes)
  return nodes.flatMap(({ name, addresses }) => {
    const address = knownValue(addresses.effectiveBroadcast)
    if (address === undefined || listed.has(address)) return []
    return [{ label: address, kind: 'name', detail: name, insertText: `${address.replaceAll(':', '\\:')}=` }]
  })
}

function unique(offers: readonly Offer[]): readonly Offer[] {
  return [...new Map(offers.flatMap(offer => (offer.label === '' ? [] : [[offer.label, offer]]))).values()]
}
