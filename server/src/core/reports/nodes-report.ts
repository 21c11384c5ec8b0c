/**
 * What was recognised: clusters, nodes, the files of each, effective settings with the places that they come from, and
 * what was left out. The stable JSON of `foretell nodes`.
 */
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { seedMap, seedNodes } from '../model/cluster/seed-map.ts'
import type { LeftOut } from '../model/left-out.ts'
import type { Node } from '../model/node/node.ts'
import { setting, writtenSetting } from '../model/node/setting.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { isSecretValue, sentenceWithoutSecrets } from '../source/hidden-secret.ts'
import { positionAt } from '../source/line-index.ts'
import { chainOf, writtenAt } from '../source/rendered-file.ts'
import type { Span } from '../source/span.ts'
import type { Replication, ReplicationFactor } from '../validation/cql/replication.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

export interface UnknownFact {
  readonly unknown: string
}
/** A fact is its value, null where it is absent, or why it is unknown. */
export type Shown<T> = T | null | UnknownFact

export interface PlaceInFile {
  readonly file: string
  /** From 1. */
  readonly line: number
}

export interface ShownSetting {
  readonly value: unknown
  /** The last place is where an operator edits; none for a default. */
  readonly from: readonly PlaceInFile[]
}

export interface ShownNode {
  readonly name: string
  readonly datacenter: Shown<string>
  readonly rack: Shown<string>
  readonly state?: string
  readonly form: string
  readonly declaredAt: PlaceInFile
  readonly addresses: {
    readonly listen: Shown<string>
    readonly broadcast: Shown<string>
    readonly rpc: Shown<string>
    readonly broadcastRpc: Shown<string>
  }
  /** As the file lists them, and the nodes that they mean. */
  readonly seeds: Shown<readonly string[]>
  readonly seedNodes: Shown<readonly string[]>
  readonly files: readonly string[]
  readonly settings: { readonly [name: string]: ShownSetting }
}

export interface ShownCluster {
  readonly cluster: string
  readonly release: { readonly line: string; readonly stated: boolean }
  readonly datacenters: readonly string[]
  readonly nodes: readonly ShownNode[]
  readonly keyspaces: readonly ({ readonly name: string; readonly replication: unknown } & PlaceInFile)[]
}

export interface NodesReport extends LeftOut {
  readonly version: 1
  readonly clusters: readonly ShownCluster[]
}

/** Of `clusters`; `settings` are names as a release writes them, nested ones dotted. */
export function nodesReport(
  snapshot: Pick<Snapshot, 'leftOut'>,
  clusters: readonly Cluster[],
  settings: readonly string[],
): NodesReport {
  return { version: 1, clusters: clusters.map(cluster => shownCluster(cluster, settings)), ...snapshot.leftOut }
}

/**
 * The report for eyes and programs: every `file` and all of `files` as `shownPath` says, no secret in anything else.
 */
export function withShownPaths(report: NodesReport, shownPath: (path: string) => string): NodesReport {
  return JSON.parse(JSON.stringify(report), (key, value) => {
    if (key === 'file' && typeof value === 'string') return shownPath(value)
    if (key === 'files' && Array.isArray(value)) return value.map(shownPath)
    return typeof value === 'string' ? sentenceWithoutSecrets(value) : value
  })
}

function shownCluster(cluster: Cluster, settings: readonly string[]): ShownCluster {
  const { name, release, datacenters, nodes, keyspaces } = cluster
  return {
    cluster: name,
    release: { line: release.line, stated: release.stated },
    datacenters: datacenters.map(datacenter => datacenter.name),
    nodes: nodes.map(node => shownNode(node, cluster, settings)),
    keyspaces: keyspaces.map(shownKeyspace),
  }
}

function shownNode(node: Node, cluster: Cluster, settings: readonly string[]): ShownNode {
  const { addresses, location } = node
  const seeds = shown(node.seeds)
  const list = seedMap(cluster).resolved.get(node)
  return {
    name: node.name,
    datacenter: shown(location.datacenter),
    rack: shown(location.rack),
    ...stateOf(node),
    form: node.deployment?.form ?? 'files',
    declaredAt: placeOf(node.span),
    addresses: {
      listen: shown(addresses.listen),
      broadcast: shown(addresses.broadcast),
      rpc: shown(addresses.rpc),
      broadcastRpc: shown(addresses.broadcastRpc),
    },
    seeds: Array.isArray(seeds) ? seeds.map(({ value }) => value.text) : (seeds as Shown<never>),
    seedNodes: list ? [...seedNodes(list)].map(({ name }) => name) : (seeds as Shown<never>),
    files: node.files.map(({ path }) => path),
    settings: Object.fromEntries(settings.map(name => [name, shownSetting(node, name)])),
  }
}

function stateOf({ declared, deployed }: Node): { readonly state?: string } {
  const state = deployed?.isStopped ? 'stopped' : declared.state
  return state === undefined ? {} : { state }
}

function shown<T>(fact: Fact<T>): Shown<T> {
  if (fact.kind === 'unknown') return { unknown: fact.why }
  return fact.kind === 'absent' ? null : fact.value
}

function placeOf(span: Span): PlaceInFile {
  const { file, start } = writtenAt(span)
  return { file: file.path, line: positionAt(file, start).line + 1 }
}

/** From the template to the variable, each place once. */
function placesOf(span: Span): readonly PlaceInFile[] {
  const places = chainOf(span).map(placeOf)
  return places.filter(({ file, line }, at) => places.findIndex(one => one.file === file && one.line === line) === at)
}

/** In the words of the file or of the release's default: `10s`, not 10000; numbers and truths as such. */
function shownSetting(node: Node, name: string): ShownSetting {
  const written = writtenSetting(node, name)
  const effective = setting(node, name)
  const spans = [written, effective].flatMap(fact => (fact.kind === 'known' && fact.span ? fact.span : []))
  const from = spans[0] ? placesOf(spans[0]) : []
  const text = knownValue(written)
  const value = knownValue(effective)
  if (isSecret(name, text ?? value)) return { value: { unknown: 'a secret is not shown' }, from }
  if (text === undefined) return { value: classNameAlone(value) ?? shown(effective), from }
  return { value: typeof value !== 'string' && String(value) === text ? value : text, from }
}

/** `class_name: …` without parameters says what its name alone says in other releases. */
function classNameAlone(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  const stated = Object.entries(value).filter(([, one]) => one !== null && one !== undefined)
  const [name, className] = stated.length === 1 ? stated[0]! : []
  return name === 'class_name' && typeof className === 'string' ? className : undefined
}

function isSecret(name: string, value: unknown): boolean {
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value)
  return value !== undefined && isSecretValue(name.slice(name.lastIndexOf('.') + 1), text)
}

function shownKeyspace({ name, replication, statement }: Keyspace) {
  return { name, replication: shownReplication(replication), ...placeOf(statement) }
}

/** The map of the statement. */
function shownReplication(replication: Replication): unknown {
  switch (replication.kind) {
    case 'simple':
      return { class: 'SimpleStrategy', replication_factor: shownFactor(replication.factor) }
    case 'network-topology': {
      const others = shownFactor(replication.otherDatacenters)
      return {
        class: 'NetworkTopologyStrategy',
        ...(others === null ? {} : { replication_factor: others }),
        ...Object.fromEntries(replication.factors.map(each => [each.datacenter.value, shownFactor(each.factor)])),
      }
    }
    case 'local':
      return { class: 'LocalStrategy' }
    case 'unrecognised':
      return { class: sentenceWithoutSecrets(replication.className) }
  }
}

/** `3`, or `3/1` with a transient copy. */
function shownFactor(factor: Fact<ReplicationFactor>): Shown<number | string> {
  if (factor.kind !== 'known') return shown(factor)
  const { total, transient } = factor.value
  return transient === 0 ? total : `${total}/${transient}`
}
