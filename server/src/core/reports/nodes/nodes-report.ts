/**
 * The stable JSON of `foretell nodes`: the clusters and nodes that were recognized, the files of each node, effective
 * settings with the locations they come from, and what was left out.
 */

import type { Client } from '../../model/client/client.ts'
import { type Cluster, type Keyspace, listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { getResolvedSeedMap, getSeedNodes } from '../../model/cluster/seed-map.ts'
import { standsForSeveral } from '../../model/cluster/shared-settings.ts'
import type { InputState } from '../../model/input-state.ts'
import type { StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { hideSettingParts, mayShow } from '../../model/node/may-show.ts'
import type { Node } from '../../model/node/node.ts'
import { getRawNodeSetting, getSetting } from '../../model/node/setting.ts'
import { findListSource, listAllNodes, listUnpairedDeclarations } from '../../model/observed/cluster-membership.ts'
import type { ObservedNode } from '../../model/observed/observed.ts'
import { findPrintedSetting } from '../../model/observed/observed-settings.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import type { OmittedFiles } from '../../model/omitted-files.ts'
import { getSavedState } from '../../simulation/scenario/saved-state.ts'
import { warnOfDisputes } from '../../simulation/wording/difference-messages.ts'
import { isGuessed } from '../../source/basis.ts'
import { type Fact, known, knownValue } from '../../source/fact.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import type { Coverage } from '../../source/not-analyzed.ts'
import { redactMessage } from '../../source/redact-secrets.ts'
import { getOriginChain, resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type { CqlReplication, CqlReplicationFactor } from '../../validation/cql/replication.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type ReportedMesh, toReportedMesh } from '../mesh/mesh-hosts-report.ts'

/** Returns the value of `form` in the JSON, which calls saved output `snapshot`. */
function getPublicForm(node: Node): string {
  const form = node.deployment?.kind ?? findListSource(node) ?? 'files'
  return form === 'saved-output' ? 'snapshot' : form
}

export interface ReportedUnknownFact {
  readonly unknown: string
}
/** A fact in JSON: its value, null if it is absent, or the reason that it is unknown. */
export type ReportedFact<T> = T | null | ReportedUnknownFact

export interface ReportedFileLocation {
  readonly file: string
  /** One-based. */
  readonly line: number
}

export interface NodesReportSetting {
  readonly value: unknown
  /** The locations that the value comes from. The last is the one to edit. Empty for a default. */
  readonly from: readonly ReportedFileLocation[]
}

export interface ReportedNode {
  readonly name: string
  readonly datacenter: ReportedFact<string>
  readonly rack: ReportedFact<string>
  /** Missing if no file states the availability zone. */
  readonly zone?: ReportedFact<string>
  readonly state?: string
  readonly form: string
  /** The files are those of a whole datacenter or rack, whose hosts are unknown. */
  readonly shared?: true
  /** What saved output says about the node. `tokens` is their number. */
  readonly observed?: {
    readonly address: string | null
    readonly state: ObservedNode['state']
    readonly mode: ObservedNode['mode']
    readonly tokens: number | null
  }
  readonly declaredAt: ReportedFileLocation
  readonly addresses: {
    readonly listen: ReportedFact<string>
    readonly broadcast: ReportedFact<string>
    readonly rpc: ReportedFact<string>
    readonly broadcastRpc: ReportedFact<string>
  }
  /** `seeds` are the entries as the file lists them, and `seedNodes` are the nodes that they resolve to. */
  readonly seeds: ReportedFact<readonly string[]>
  readonly seedNodes: ReportedFact<readonly string[]>
  readonly files: readonly string[]
  readonly settings: { readonly [name: string]: NodesReportSetting }
}

/** One execution profile of a client. */
export interface ReportedClient extends ReportedFileLocation {
  readonly name: string
  /** What tells it apart from the other clients of its application, such as `profile prod`. */
  readonly variant: string | null
  /** Null for the default profile. */
  readonly executionProfile: string | null
  /** The files do not show its hosts, and no other cluster fits. */
  readonly clusterAssumed?: true
  /** Set if the level is for only some requests of the client. */
  readonly requests?: 'reads' | 'writes' | 'statements'
  readonly keyspace: ReportedFact<string>
  readonly localDatacenter: ReportedFact<string>
  readonly level: ReportedFact<string>
  /** False if the level is a default of the driver or the framework, which code may replace. */
  readonly levelStated: boolean
}

export interface ReportedCluster {
  readonly cluster: string
  /**
   * The saved outputs that belong to the cluster. `unpaired` names the nodes from files that `nodes` lists again
   * in the form `snapshot`, because it is unknown which member each of them is. `warning` says how found
   * output differs from the files.
   */
  readonly snapshot?: {
    readonly files: readonly string[]
    readonly unpaired?: readonly string[]
    readonly warning?: string
  }
  readonly release: { readonly line: string; readonly stated: boolean }
  readonly datacenters: readonly string[]
  readonly nodes: readonly ReportedNode[]
  readonly keyspaces: readonly ({ readonly name: string; readonly replication: unknown } & ReportedFileLocation)[]
  readonly clients: readonly ReportedClient[]
}

/** A recognized file, or with `key` an entry of foretell.yaml. */
export interface ReportedInput {
  readonly file: string
  readonly key?: string
  readonly state: InputState['state']
  /** The clusters that use it, or whose other sources it contradicts. Empty for a mesh without a cluster. */
  readonly clusters?: readonly string[]
  /** Set if it is unused. */
  readonly why?: string
}

export interface NodesReport extends OmittedFiles {
  readonly version: 1
  readonly clusters: readonly ReportedCluster[]
  /** The WireGuard meshes that no cluster uses. */
  readonly meshes: readonly ReportedMesh[]
  readonly inputs: readonly ReportedInput[]
  readonly coverage: Coverage
}

/**
 * Builds the report for `clusters`. `settings` are setting names as the Cassandra version spells them, with dots for
 * nested keys.
 */
export function buildNodesReport(
  snapshot: Pick<Snapshot, 'omitted' | 'inputs' | 'coverage'>,
  clusters: readonly Cluster[],
  settings: readonly string[],
  meshes: readonly StandaloneMesh[] = [],
): NodesReport {
  return {
    version: 1,
    clusters: listClustersWithNodes({ clusters }).map(cluster => toReportedCluster(cluster, settings)),
    meshes: meshes.map(toReportedMesh),
    ...snapshot.omitted,
    inputs: snapshot.inputs.map(toReportedInput),
    coverage: snapshot.coverage,
  }
}

function toReportedInput(input: InputState): ReportedInput {
  const { file, key, state } = input
  const outcome = input.state === 'unused' ? { why: input.why } : { clusters: input.clusters.map(({ name }) => name) }
  return { file, ...(key && { key }), state, ...outcome }
}

/**
 * Prepares the report for output: formats every `file` and `files` entry with `formatPath`, and redacts secrets in all
 * other values.
 */
export function prepareNodesReportForOutput(report: NodesReport, formatPath: (path: string) => string): NodesReport {
  return JSON.parse(JSON.stringify(report), (key, value) => {
    if (key === 'file' && typeof value === 'string') return formatPath(value)
    if (key === 'files' && Array.isArray(value)) return value.map(formatPath)
    return typeof value === 'string' ? redactMessage(value) : value
  })
}

function toReportedCluster(cluster: Cluster, settings: readonly string[]): ReportedCluster {
  const { name, version } = cluster
  const running = getRunningCluster(cluster)
  const runningNodes = new Map(running.nodes.map(node => [node.declared, node]))
  const datacenters = new Set([...running.datacenters, ...cluster.datacenters].map(datacenter => datacenter.name))
  const keyspaces = cluster.keyspaces.map(
    keyspace => running.keyspaces.find(other => other.name === keyspace.name) ?? keyspace,
  )
  const unpaired = listUnpairedDeclarations(cluster).map(node => node.name)
  const state = getSavedState(cluster, false)
  const warning = warnOfDisputes(cluster)
  return {
    cluster: name,
    ...(state && {
      snapshot: { files: state.files, ...(unpaired.length > 0 && { unpaired }), ...(warning && { warning }) },
    }),
    release: { line: version.series, stated: version.stated },
    datacenters: [...datacenters],
    nodes: listAllNodes(cluster).map(node => toReportedNode(runningNodes.get(node) ?? node, cluster, settings)),
    keyspaces: keyspaces.map(toReportedKeyspace),
    clients: cluster.clients.flatMap(toReportedClients),
  }
}

function toReportedClients(client: Client): readonly ReportedClient[] {
  const { name, variant, keyspace, profiles, span } = client
  return profiles.map(({ name: profile, requests, consistency, loadBalancing }) => ({
    name,
    variant: variant ?? null,
    executionProfile: profile ?? null,
    ...(requests && { requests }),
    ...(isGuessed(client) && { clusterAssumed: true }),
    keyspace: toReportedFact(keyspace),
    localDatacenter: toReportedFact(loadBalancing.localDatacenter),
    level: toReportedFact(consistency),
    levelStated: consistency.kind === 'known' && consistency.span !== undefined,
    ...toFileLocation(span),
  }))
}

function toReportedNode(node: Node, cluster: Cluster, settings: readonly string[]): ReportedNode {
  const { addresses, location, observed } = node
  const allSeeds = toReportedFact(node.seeds)
  const resolvedSeeds = getResolvedSeedMap(cluster).allLists.get(node.declared ?? node)
  const isShown = (span: Span | undefined) => mayShow({ place: 'field', key: '', text: '', span, node })
  const toAddress = (fact: Fact<string>) =>
    fact.kind === 'absent' || isShown(fact.span) ? toReportedFact(fact) : hiddenFact
  const seeds = knownValue(node.seeds)?.some(({ span }) => !isShown(span)) ? hiddenFact : allSeeds

  return {
    name: node.name,
    datacenter: toReportedFact(location.datacenter),
    rack: toReportedFact(location.rack),
    ...(node.zone.kind !== 'absent' && { zone: toReportedFact(node.zone) }),
    ...getStateField(node),
    form: getPublicForm(node),
    ...(standsForSeveral(node, cluster.nodes) && { shared: true }),
    ...(observed && {
      observed: {
        address: observed.address ?? null,
        state: observed.state,
        mode: observed.mode,
        tokens: observed.tokenCount?.value ?? null,
      },
    }),
    declaredAt: toFileLocation(node.span),
    addresses: {
      listen: toAddress(addresses.listen),
      broadcast: toAddress(node.draft.listed?.address ? addresses.effectiveBroadcast : addresses.broadcast),
      rpc: toAddress(addresses.rpc),
      broadcastRpc: toAddress(addresses.broadcastRpc),
    },
    seeds: Array.isArray(seeds) ? seeds.map(({ value }) => value.text) : (seeds as ReportedFact<never>),
    seedNodes: resolvedSeeds
      ? [...getSeedNodes(resolvedSeeds)].map(({ name }) => name)
      : (allSeeds as ReportedFact<never>),
    files: node.files.map(({ path }) => path),
    settings: Object.fromEntries(settings.map(name => [name, toReportedSetting(node, name)])),
  }
}

const hiddenFact = { unknown: 'a secret is not shown' }

function getStateField({ config, deployed }: Node): { readonly state?: string } {
  const state = deployed?.isStopped ? 'stopped' : config.state
  return state === undefined ? {} : { state }
}

function toReportedFact<T>(fact: Fact<T>): ReportedFact<T> {
  if (fact.kind === 'unknown') return { unknown: fact.reason }
  return fact.kind === 'absent' ? null : fact.value
}

function toFileLocation(span: Span): ReportedFileLocation {
  const { file, start } = resolveOrigin(span)
  return { file: file.path, line: offsetToPosition(file, start).line + 1 }
}

/** Lists the locations that a value comes from, from the template to the variable, without duplicates. */
function listOriginLocations(span: Span): readonly ReportedFileLocation[] {
  const locations = getOriginChain(span).map(toFileLocation)
  return locations.filter(
    ({ file, line }, index) => locations.findIndex(other => other.file === file && other.line === line) === index,
  )
}

/**
 * Reports a setting as the file or the version's default spells it: `10s`, not 10000. Numbers and booleans keep their
 * type.
 */
function toReportedSetting(node: Node, name: string): NodesReportSetting {
  const printed = node.runningSettings?.flatMap(output => findPrintedSetting(output, name)?.value ?? [])[0]
  const written = printed ? known(printed.value, printed.span) : getRawNodeSetting(node, name)
  const effective = getSetting(node, name)
  const spans = [written, effective].flatMap(fact => (fact.kind === 'known' && fact.span ? fact.span : []))
  const from = spans[0] ? listOriginLocations(spans[0]) : []
  const text = knownValue(written)
  const value = knownValue(effective)
  const stated = text ?? value
  const shown = stated === undefined ? undefined : hideSettingParts(node, name, stated, spans[0])
  if (shown === '…') return { value: hiddenFact, from }
  if (text === undefined) return { value: findPlainClassName(shown) ?? shown ?? toReportedFact(effective), from }
  return { value: typeof value !== 'string' && String(value) === text ? value : text, from }
}

/**
 * Returns the class name of a `class_name: …` mapping without parameters, which is equivalent to the plain name in
 * other versions.
 */
function findPlainClassName(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  const entries = Object.entries(value).filter(([, entryValue]) => entryValue !== null && entryValue !== undefined)
  const [name, className] = entries.length === 1 ? entries[0]! : []
  return name === 'class_name' && typeof className === 'string' ? className : undefined
}

function toReportedKeyspace({ name, replication, statement }: Keyspace) {
  return { name, replication: toReplicationMap(replication), ...toFileLocation(statement) }
}

/** Returns the replication map as a CQL statement would spell it. */
function toReplicationMap(replication: CqlReplication): unknown {
  switch (replication.kind) {
    case 'simple':
      return { class: 'SimpleStrategy', replication_factor: toReportedRf(replication.rf) }
    case 'network-topology': {
      const defaultRf = toReportedRf(replication.otherDatacenters)
      return {
        class: 'NetworkTopologyStrategy',
        ...(defaultRf === null ? {} : { replication_factor: defaultRf }),
        ...Object.fromEntries(replication.factors.map(entry => [entry.datacenter.value, toReportedRf(entry.rf)])),
      }
    }
    case 'local':
      return { class: 'LocalStrategy' }
    case 'unrecognised':
      return { class: redactMessage(replication.className) }
  }
}

/** Returns `3`, or `3/1` with one transient replica. */
function toReportedRf(factor: Fact<CqlReplicationFactor>): ReportedFact<number | string> {
  if (factor.kind !== 'known') return toReportedFact(factor)
  const { total, transient } = factor.value
  return transient === 0 ? total : `${total}/${transient}`
}
