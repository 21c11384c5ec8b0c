/**
 * Every place where a datacenter, a rack, a keyspace or a node's address is named, over all formats: what definition,
 * references and rename go by. Made once for each snapshot.
 */

import { memo, memoByKey } from '../../cache/memo.ts'
import { normaliseAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { nodesByHostName } from '../../model/cluster/seed-targets.ts'
import { topologyPlace } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { addressIn, datacenterNamed, keyspaceNamed, type Missing } from '../../model/thing.ts'
import type { Fact } from '../../source/fact.ts'
import { knownValue } from '../../source/fact.ts'
import { writtenAt } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf, textAt } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/file.ts'
import { entryFor } from '../../syntax/properties/properties.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { cqlMentionsOf } from '../cql/mentions.ts'
import { mentionsInForetell, namesOfForetell } from '../foretell-yaml/mentions.ts'
import { hostAt } from './declared-hosts.ts'
import type { MentionedThing } from './mentioned-thing.ts'

export interface Mention {
  readonly thing: MentionedThing
  readonly name: string
  readonly span: Span
  /** Here the thing is said to be; elsewhere it is only spoken of. */
  readonly defines: boolean
}

/** All mentions, without repeats, in no order. */
export const mentionsOf = memo((snapshot: Snapshot): readonly Mention[] => {
  const found: Mention[] = []
  const seen = new Map<string, MentionedThing[]>()
  const add: Add = (thing, name, place, defines) => {
    const span = place && writtenAt(place)
    if (!span || span.end <= span.start) return
    const key = `${span.start} ${span.end} ${span.file.path}`
    const there = seen.get(key) ?? []
    // One place may name things of several clusters; what none has is only said where no cluster has it.
    if (there.includes(thing) || (thing.kind === 'missing' && there.length > 0)) return
    seen.set(key, [...there, thing])
    found.push({ thing, name, span, defines })
  }
  for (const cluster of snapshot.clusters) mentionsOfCluster(cluster, add)
  const declared = snapshot.clusters.flatMap(cluster => mentionsOfDeclaration(snapshot, cluster))
  const isNowhere = ({ thing }: Mention) => thing.kind === 'missing'
  for (const { thing, name, span, defines } of [
    ...declared.filter(one => !isNowhere(one)),
    ...declared.filter(isNowhere),
  ])
    add(thing, name, span, defines)
  for (const parsed of [...snapshot.parsed.values(), ...snapshot.rendered]) {
    if (parsed.kind !== 'cql') continue
    const thingOf = namesInSchema(snapshot, parsed)
    for (const { kind, name, span, defines } of cqlMentionsOf(parsed)) add(thingOf(kind, name), name, span, defines)
  }
  return found
})

/**
 * What names in a schema file mean: things of the cluster whose keyspaces it makes, or of the only cluster; else of
 * none.
 */
export function namesInSchema(
  snapshot: Snapshot,
  parsed: ParsedCql,
): (kind: 'keyspace' | 'datacenter', name: string) => MentionedThing {
  const own = snapshot.keyspaces.find(
    keyspace => keyspace.cluster && keyspace.statements.some(({ statement }) => statement.span.file === parsed.file),
  )
  const cluster = own?.cluster ?? (snapshot.clusters.length === 1 ? snapshot.clusters[0] : undefined)
  if (cluster)
    return (kind, name) => (kind === 'keyspace' ? keyspaceNamed(cluster, name) : datacenterNamed(cluster, name))
  return (kind, name) => {
    const keyspace = snapshot.keyspaces.find(one => kind === 'keyspace' && !one.cluster && one.name === name)
    return keyspace ?? (kind === 'keyspace' ? homelessKeyspace : homelessDatacenter)(snapshot, name)
  }
}

const homeless = (of: Missing['of']) =>
  memoByKey((_snapshot: Snapshot, name: string): Missing => ({ kind: 'missing', of, name, cluster: undefined }))
const homelessKeyspace = homeless('keyspace')
const homelessDatacenter = homeless('datacenter')

type Add = (thing: MentionedThing, name: string, span: Span | undefined, defines: boolean) => void

/** Declared nodes by the names of their services, pods and hosts. */
function mentionsOfDeclared(cluster: Cluster, add: Add): void {
  const byHostName = nodesByHostName(cluster.nodes)
  for (const node of cluster.nodes) {
    if (!node.deployed) continue
    add(node, node.name, node.span, true)
    for (const { value, span } of knownValue(node.seeds) ?? [])
      if (value.address === undefined)
        for (const seed of byHostName(node, value.host)) add(seed, value.text, span, false)
  }
}

/** Names of the foretell.yaml that speaks of a cluster. */
function mentionsOfDeclaration(snapshot: Snapshot, cluster: Cluster): readonly Mention[] {
  const { file } = cluster.declared
  const parsed = file && snapshot.parsed.get(file.path)
  if (parsed?.kind !== 'foretell-yaml') return []
  return mentionsInForetell(cluster, namesOfForetell(parsed)).map(mentioned => {
    const { thing } = mentioned
    return { ...mentioned, defines: thing.kind === 'node' && isNamedHere(thing, parsed.file) }
  })
}

/** A node whose files foretell.yaml names has its name from there. */
function isNamedHere({ declared }: Node, file: SourceFile): boolean {
  return declared.files !== undefined && declared.span?.file === file
}

function mentionsOfCluster(cluster: Cluster, add: Add): void {
  mentionsOfDeclared(cluster, add)
  const addressesHere = new Set(cluster.nodes.flatMap(node => node.knownAs))
  for (const node of [...cluster.nodes, ...cluster.templates]) {
    mentionsOfPlace(cluster, node, add)
    mentionsInPlaceFiles(cluster, node, add)
    if (node.clusterName.kind === 'known')
      add(cluster, node.clusterName.value, writtenAs(node.clusterName.value, node.clusterName.span), true)
    const { listen, broadcast, rpc, broadcastRpc } = node.addresses
    for (const address of [listen, broadcast, rpc, broadcastRpc]) {
      if (address.kind === 'known' && address.span && addressesHere.has(address.value)) {
        const defines = address === listen || address === broadcast
        add(addressIn(cluster, address.value), address.value, address.span, defines)
      }
    }
    for (const { address, span } of addressesOfOthers(node))
      if (address !== undefined && addressesHere.has(address)) add(addressIn(cluster, address), address, span, false)
  }
}

/** Seeds, and whose places a topology file tells. */
function addressesOfOthers({ seeds, topology }: Node) {
  return [
    ...(knownValue(seeds) ?? []).map(({ value, span }) => ({ address: value.address, span })),
    ...(topology?.entries ?? []).map(({ key, keySpan }) => ({ address: normaliseAddress(key), span: keySpan })),
  ]
}

function mentionsOfPlace(cluster: Cluster, { location }: Node, add: Add): void {
  const { datacenter, rack } = location
  if (datacenter.kind !== 'known') return
  const written = (fact: Fact<string>) =>
    fact.kind === 'known' ? writtenAs(fact.value, fact.span, fact === rack) : undefined
  const place = datacenterNamed(cluster, datacenter.value)
  add(place, datacenter.value, written(datacenter), true)
  if (rack.kind !== 'known' || place.kind === 'missing') return
  const named = place.racks.find(({ name }) => name === rack.value)
  if (named) add(named, rack.value, written(rack), true)
}

/** Files of places name what they name, also where another snitch counts; a topology file names every node's place. */
function mentionsInPlaceFiles(cluster: Cluster, { rackdc, topology }: Node, add: Add): void {
  const enter = (datacenter: string, rack: string | undefined, place: Span, rackPlace: Span | undefined) => {
    const named = datacenterNamed(cluster, datacenter)
    add(named, datacenter, writtenAs(datacenter, place), false)
    const found = named.kind === 'missing' ? undefined : named.racks.find(({ name }) => name === rack)
    if (found) add(found, found.name, writtenAs(found.name, rackPlace, true), false)
  }
  const [datacenter, rack] = [entryFor(rackdc, 'dc'), entryFor(rackdc, 'rack')]
  if (datacenter && !datacenter.placeholder)
    enter(datacenter.value.trim(), rack?.value.trim(), datacenter.valueSpan, rack?.valueSpan)
  for (const entry of topology?.entries ?? []) {
    const place = topologyPlace(entry)
    if (place.wholeParts && !entry.placeholder) enter(place.datacenter, place.rack, entry.valueSpan, entry.valueSpan)
  }
}

/**
 * The name alone, where a place really holds it: one may also follow from an address, or from a default, and of
 * `dc1:rack1` each is a part.
 */
function writtenAs(name: string, place: Span | undefined, isLast = false): Span | undefined {
  if (!place) return undefined
  const text = textAt(place)
  const at = isLast ? text.lastIndexOf(name) : text.indexOf(name)
  return at < 0 ? undefined : spanOf(place.file, place.start + at, place.start + at + name.length)
}

/** The mention under an offset; the end of a word counts as the word. */
export function mentionAt(snapshot: Snapshot, path: string, offset: number): Mention | undefined {
  const here = mentionsOf(snapshot).find(
    ({ span }) => span.file.path === path && span.start <= offset && offset <= span.end,
  )
  if (here) return here
  const host = hostAt(snapshot, path, offset)
  return host && { thing: host.node, name: host.node.name, span: host.span, defines: false }
}
