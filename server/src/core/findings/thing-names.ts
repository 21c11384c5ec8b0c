/**
 * One name for each thing of a workspace, as people write it in `suppress`, and as baselines and machines keep it:
 * `node:prod/db1`. `/`, `|` and `%` inside a name are percent-escaped, so that a name has one meaning.
 */

import { memo } from '../cache/memo.ts'
import type { Model } from '../model/build-model.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { MeshHost } from '../model/mesh/mesh.ts'
import { type Node, nodesByFile } from '../model/node/node.ts'
import type { FileThing, Location, Thing, TunnelEnd } from '../model/thing.ts'
import type { Neighbourhood } from '../rules/rule.ts'
import { sentenceWithoutSecrets } from '../source/hidden-secret.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'

export interface ThingNames extends Neighbourhood {
  /** The cluster that a thing is in, where one is known. */
  readonly clusterOf: (thing: Thing) => Cluster | undefined
  /** Undefined for what stands for something else: a location, the use of a keyspace. */
  readonly nameOf: (thing: Thing) => string | undefined
  /** Of those in a list that have one. */
  readonly namesOf: (things: readonly Thing[]) => readonly string[]
  /** The datacenters or racks that a location stands for. */
  readonly placesOf: (location: Location) => readonly Thing[]
  /** The nodes whose settings a file or a node has. */
  readonly ownersOf: (owner: Node | ParsedFile) => readonly Node[]
  /** Rules whose fixes threw when somebody asked for them. */
  readonly failedFixes: ReadonlySet<string>
}

/** What clusters, nodes and files are called; an earlier revision's by the names that they have now. */
export interface CalledNames {
  readonly cluster: (cluster: Cluster) => string
  readonly node: (node: Node) => string
  readonly host: (host: MeshHost) => string
  readonly path: (path: string) => string
}

const ownName = ({ name }: { readonly name: string }) => name
const ownNames: CalledNames = { cluster: ownName, node: ownName, host: ownName, path: path => path }

/** Names in a model. Made once for each model: which cluster a node is in is known there. */
export function namesOfModel(
  model: Pick<Model, 'clusters' | 'nodes' | 'templates'>,
  called: CalledNames = ownNames,
): ThingNames {
  const clusterOf = new Map<Node, Cluster>()
  for (const cluster of model.clusters) for (const node of cluster.nodes) clusterOf.set(node, cluster)
  const nodesOfFile = (path: string): readonly Node[] => [
    ...nodesByFile(model.nodes)(path),
    ...nodesByFile(model.templates)(path),
  ]
  const clusterName = (cluster: Cluster | undefined) => cluster && called.cluster(cluster)
  const nodePath = (node: Node): string => path(clusterName(clusterOf.get(node)), called.node(node))
  const ownersOf = (owner: Node | ParsedFile): readonly Node[] =>
    owner.kind === 'node' ? [owner] : nodesOfFile(owner.file.path).filter(node => node.counted)
  /** A file's settings are its node's; of a file that several share, or that is no node's, the file's own. */
  const ownerPath = (owner: Node | ParsedFile): string => {
    if (owner.kind === 'node') return nodePath(owner)
    const owners = ownersOf(owner)
    return owners.length === 1 ? nodePath(owners[0]!) : escapeName(called.path(owner.file.path))
  }
  const nameOf = (thing: Thing) => nameIn({ called, clusterOf, nodePath, ownerPath }, thing)
  const placesOf = ({ of, part }: Location): readonly Thing[] => {
    const nodes = of.kind === 'node' ? [of] : nodesOfFile(of.file.path)
    return [...new Set(nodes.flatMap(node => placeOf(node, clusterOf.get(node), part) ?? []))]
  }
  const clusterOfOwner = (owner: Node | FileThing | ParsedFile): Cluster | undefined => {
    const nodes = owner.kind === 'node' ? [owner] : nodesOfFile(owner.file.path)
    return nodes.flatMap(node => clusterOf.get(node) ?? [])[0]
  }
  const nodesAround = (node: Node) => clusterOf.get(node)?.nodes ?? []
  const clusterOfAny = (thing: Thing) => clusterOfThing(thing, clusterOfOwner)
  const namesOf = memo((things: readonly Thing[]) => things.flatMap(thing => nameOf(thing) ?? []))
  return { nameOf, namesOf, placesOf, nodesAround, ownersOf, clusterOf: clusterOfAny, ...failuresOfFixes() }
}

/** How a model names what its things are in. */
interface Paths {
  readonly called: CalledNames
  readonly clusterOf: ReadonlyMap<Node, Cluster>
  readonly nodePath: (node: Node) => string
  readonly ownerPath: (owner: Node | ParsedFile) => string
}

function nameIn({ called, clusterOf, nodePath, ownerPath }: Paths, thing: Thing): string | undefined {
  const clusterName = (cluster: Cluster | undefined) => cluster && called.cluster(cluster)
  switch (thing.kind) {
    case 'cluster':
      return `cluster:${path(called.cluster(thing))}`
    case 'datacenter':
      return `datacenter:${path(clusterName(thing.cluster), thing.name)}`
    case 'rack':
      return `rack:${path(clusterName(thing.datacenter.cluster), thing.datacenter.name, thing.name)}`
    case 'node':
      return `node:${nodePath(thing)}`
    case 'host':
      return `host:${path(called.host(thing))}`
    case 'keyspace':
      return `keyspace:${path(clusterName(thing.cluster), thing.name)}`
    case 'table':
      return `table:${path(clusterName(thing.keyspace.cluster), thing.keyspace.name, thing.table.name.value)}`
    case 'missing':
      return `${thing.of}:${path(clusterName(thing.cluster), thing.name)}`
    case 'setting':
      return `setting:${ownerPath(thing.owner)}/${escapeName(thing.name)}`
    case 'statement':
      return `statement:${escapeName(called.path(thing.file.file.path))}/${escapeName(thing.name)}`
    case 'file':
      return `file:${called.path(thing.file.path).replaceAll('%', '%25')}`
    case 'tunnel':
      return `tunnel:${tunnelPath(thing.ends, called, clusterOf)}`
    case 'peer':
      return `peer:${ownerPath(thing.file)}/${escapeName(peerName(thing.peer))}`
    case 'prefix':
      return `prefix:${ownerPath(thing.file)}/${escapeName(thing.text)}`
    case 'address':
      return `address:${path(clusterName(thing.cluster), thing.text)}`
    case 'location':
    case 'use':
      return undefined
  }
}

function tunnelPath(
  ends: readonly [TunnelEnd, TunnelEnd],
  called: CalledNames,
  clusterOf: ReadonlyMap<Node, Cluster>,
): string {
  const names = ends.map(end => escapeName(end.kind === 'node' ? called.node(end) : called.host(end))).sort()
  const cluster = ends.map(end => (end.kind === 'node' ? clusterOf.get(end) : undefined)).find(one => one !== undefined)
  return `${cluster ? `${escapeName(called.cluster(cluster))}/` : ''}${names.join('|')}`
}

function failuresOfFixes(): Pick<ThingNames, 'failedFixes' | 'fixFailed'> {
  const failedFixes = new Set<string>()
  return { failedFixes, fixFailed: rule => void failedFixes.add(rule) }
}

function clusterOfThing(thing: Thing, ofOwner: (owner: Node | FileThing | ParsedFile) => Cluster | undefined) {
  switch (thing.kind) {
    case 'cluster':
      return thing
    case 'datacenter':
    case 'keyspace':
    case 'missing':
    case 'address':
      return thing.cluster
    case 'rack':
      return thing.datacenter.cluster
    case 'table':
    case 'use':
      return thing.keyspace.cluster
    case 'node':
    case 'file':
      return ofOwner(thing)
    case 'setting':
      return ofOwner(thing.owner)
    case 'peer':
    case 'prefix':
    case 'statement':
      return ofOwner(thing.file)
    case 'location':
      return ofOwner(thing.of)
    case 'tunnel':
      return thing.ends.flatMap(end => (end.kind === 'node' ? (ofOwner(end) ?? []) : []))[0]
    case 'host':
      return thing.node && ofOwner(thing.node)
  }
}

// `setting:prod/db1/x` and `setting:prod/db2/x` are `setting:prod/*/x`.
/** One name for things of one kind that differ in one part, which becomes a star. */
export function commonName(names: readonly string[]): string {
  const [first = ''] = names
  if (names.every(name => name === first)) return first
  const split = names.map(name => name.split(/(?<=:)|\//))
  const shortest = Math.min(...split.map(({ length }) => length))
  const isShared = (at: number) => split.every(parts => parts.at(at) === split[0]!.at(at))
  let before = 0
  while (before < shortest && isShared(before)) before++
  let after = 0
  while (after < shortest - before - 1 && isShared(-1 - after)) after++
  const parts = split[0]!
  const [kind = '', ...rest] = [...parts.slice(0, before), '*', ...(after === 0 ? [] : parts.slice(-after))]
  return kind + rest.join('/')
}

export function escapeName(name: string): string {
  // Baselines are committed: what looks like a key is none of their business.
  return sentenceWithoutSecrets(name).replace(
    /[%/|]/g,
    character => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  )
}

/** The last part of a name, as people say it: `db1` of `node:prod/db1`. */
export function lastPart(name: string): string {
  return name.slice(Math.max(name.lastIndexOf('/'), name.indexOf(':')) + 1)
}

function path(...parts: readonly (string | undefined)[]): string {
  return parts.flatMap(part => (part === undefined ? [] : escapeName(part))).join('/')
}

/** The start of a public key tells peers of a file apart; the comment above a peer may repeat. */
function peerName({ publicKey }: { readonly publicKey: { readonly kind: string; readonly value?: string } }): string {
  return publicKey.kind === 'known' ? (publicKey.value ?? '').slice(0, 8) : 'unknown'
}

function placeOf(node: Node, cluster: Cluster | undefined, part: Location['part']): Thing | undefined {
  const { datacenter, rack } = node.location
  const found = cluster?.datacenters.find(one => datacenter.kind === 'known' && one.name === datacenter.value)
  if (part === 'datacenter') return found
  return found?.racks.find(one => rack.kind === 'known' && one.name === rack.value)
}
