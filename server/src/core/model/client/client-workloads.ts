/** Turns the clients of a cluster into workloads, and combines them with those of foretell.yaml. */

import { isConsistencyLevel, isSerialLevel } from '../../analysis/requests/consistency-level.ts'
import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { WorkloadConfig } from '../../project-config/project-config.ts'
import { isGuessed } from '../../source/basis.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { getClientSource } from '../cluster/prepared-cluster.ts'
import { type Client, type ExecutionProfile, isStated } from './client.ts'
import {
  canFailOverAt,
  hasUndecidedDatacenter,
  hasUnknownFailover,
  listFailoverDatacenters,
  listLocalDatacenters,
  usesEveryDatacenter,
} from './client-routing.ts'
import {
  leavesDefaultUnused,
  leavesSerialUnused,
  listClientStatements,
  listStatementKeyspaces,
} from './client-statements.ts'
import { canReplaceDefault, hasLevels, isDescribedOn } from './described-clients.ts'
import { usesTables } from './table-clients.ts'

/** A workload of foretell.yaml, of a client, or of both. */
export interface EffectiveWorkloadConfig extends WorkloadConfig {
  /** The client that supplies the consistency levels. */
  readonly levelsFrom?: ClientProfile
  /** The client whose driver decides on failover. */
  readonly failoverFrom?: ClientProfile
}

export interface ClientProfile {
  readonly client: Client
  readonly profile: ExecutionProfile
}

/**
 * Lists the workloads of a cluster. Clients supply what a workload in foretell.yaml leaves undecided, and add the
 * requests that no such workload describes.
 */
export const listWorkloadConfigs = (cluster: Cluster): readonly EffectiveWorkloadConfig[] =>
  getWorkloadConfigs(getClientSource(cluster)).all

const getWorkloadConfigs = memoize((cluster: Cluster) => {
  // Of two equal workloads the first is kept, and that should be the one that can replace the default.
  const rank = ({ levelsFrom, keyspace }: EffectiveWorkloadConfig): number =>
    2 * Number(isGuessed(levelsFrom!.client)) + Number(!usesTables(cluster, levelsFrom!.client, keyspace))
  const fromClients = cluster.clients
    .flatMap(client => client.profiles.flatMap(profile => listProfileWorkloads(cluster, { client, profile })))
    .sort((a, b) => rank(a) - rank(b))
  const declared = cluster.config.workloads.flatMap(config => completeWorkload(cluster, config, fromClients))
  const added = removeDuplicates(fromClients.flatMap(workload => selectUndescribed(cluster, workload, declared)))
  return {
    declared,
    addedByKey: new Map(added.map(config => [getWorkloadKey(config), config])),
    all: [...declared, ...added],
  }
})

/** Lists the workloads that stand for one kind of a profile's requests, each with the datacenters of the client. */
export function listDescribingWorkloads(
  cluster: Cluster,
  source: ClientProfile,
  kind: 'read' | 'write' | 'serial',
  keyspace: string | undefined,
): readonly { readonly config: EffectiveWorkloadConfig; readonly clients: readonly string[] }[] {
  const { declared, addedByKey } = getWorkloadConfigs(getClientSource(cluster))
  const own =
    keyspace === undefined
      ? listProfileWorkloads(cluster, source)
      : [toWorkloadConfig(cluster, source, keyspace) ?? []].flat()
  return own.flatMap(fromClient => {
    const [undescribed] = selectUndescribed(cluster, fromClient, declared)
    const { located, beside } = findDeclaredBeside(fromClient, declared)
    const withKind = beside.filter(config => config[kind] !== undefined)
    const withLevel = withKind.filter(config => config[kind] === located[kind])
    const configs = undescribed
      ? [addedByKey.get(getWorkloadKey(undescribed)) ?? []].flat()
      : ([withLevel, withKind].find(list => list.length > 0) ?? beside)
    return configs.map(config => ({ config, clients: located.clients }))
  })
}

function findDeclaredBeside(fromClient: EffectiveWorkloadConfig, declared: readonly EffectiveWorkloadConfig[]) {
  const ofKeyspace = declared.filter(({ keyspace }) => keyspace === fromClient.keyspace)
  const located = ofKeyspace.reduce(relocate, fromClient)
  const beside = ofKeyspace.filter(
    ({ clients }) => clients.length === 0 || located.clients.every(name => clients.includes(name)),
  )
  return { located, beside }
}

/**
 * Returns a client's workload unless foretell.yaml describes it. A workload there can correct a level or a datacenter
 * that is only a default, but not one that the client's files state. Its failover applies to the clients beside it.
 */
function selectUndescribed(
  cluster: Cluster,
  fromClient: EffectiveWorkloadConfig,
  declared: readonly EffectiveWorkloadConfig[],
): readonly EffectiveWorkloadConfig[] {
  const { located, beside } = findDeclaredBeside(fromClient, declared)
  const { client, profile } = located.levelsFrom!
  const isReplaced =
    !isStated(profile.consistency) &&
    beside.some(config => hasLevels(config) && !config.levelsFrom) &&
    canReplaceDefault(cluster, client, located.keyspace)
  const hasLevel = (kind: 'read' | 'write' | 'serial'): boolean =>
    located[kind] === undefined || beside.some(config => config[kind] === located[kind])
  const hasAllLevels = hasLevel('read') && hasLevel('write') && hasLevel('serial')
  if (hasAllLevels || isReplaced) return []
  const switching = beside.find(({ spans }) => spans.has('failover'))
  if (!switching) return [located]
  const { failoverFrom: _, ...rest } = located
  const { failover, failoverWhen } = switching
  return [{ ...rest, failover, ...(failoverWhen && { failoverWhen }) }]
}

/** The datacenters in foretell.yaml replace one that is unknown or only a default, as in `${DC:east}`. */
function relocate(fromClient: EffectiveWorkloadConfig, { clients }: WorkloadConfig): EffectiveWorkloadConfig {
  const isUndecided = fromClient.clients.length === 0 || hasAssumedDatacenter(fromClient.levelsFrom!)
  return isUndecided && clients.length > 0 ? { ...fromClient, clients } : fromClient
}

/** Checks whether a variable may replace the local datacenter of a client. */
export function hasAssumedDatacenter({ profile }: ClientProfile): boolean {
  const { localDatacenter } = profile.loadBalancing
  return localDatacenter.kind === 'known' && localDatacenter.unlessVariable !== undefined
}

/** Checks whether the session or the statements of a client name a keyspace, or a table that only one has. */
export const showsKeyspace = (cluster: Cluster, client: Client): boolean =>
  client.keyspace.kind === 'known' || listStatementKeyspaces(cluster, client).length > 0

/** A client without a known keyspace is taken to use the only one, unless a workload stands for it there. */
export function inferKeyspace(cluster: Cluster, client: Client): string | undefined {
  const { keyspaces } = cluster
  if (showsKeyspace(cluster, client)) return undefined
  const [only, second] = keyspaces.filter(({ isSystem }) => !isSystem)
  const isUndecided =
    client.keyspace.kind === 'absent' || (client.keyspace.kind === 'unknown' && client.format === 'code')
  return isUndecided && only && !second && !isDescribedOn(cluster, client, only.name) ? only.name : undefined
}

/** Lists the keyspace of the session, and those of the statements. A level on known statements is only for theirs. */
export function listProfileKeyspaces(cluster: Cluster, { client, profile }: ClientProfile): readonly string[] {
  const own = listStatementKeyspaces(cluster, client, profile)
  if (own.length > 0) return own
  const session = knownValue(client.keyspace) ?? inferKeyspace(cluster, client)
  return unique([session ?? [], listStatementKeyspaces(cluster, client)].flat())
}

const listProfileWorkloads = (cluster: Cluster, source: ClientProfile): readonly EffectiveWorkloadConfig[] =>
  source.profile === source.client.profiles[0] && leavesDefaultUnused(cluster, source.client)
    ? []
    : listProfileKeyspaces(cluster, source).flatMap(keyspace => toWorkloadConfig(cluster, source, keyspace) ?? [])

/** Its `clients` are empty if the datacenter is undecided. */
export function toWorkloadConfig(
  cluster: Cluster,
  source: ClientProfile,
  keyspace = listProfileKeyspaces(cluster, source)[0],
): EffectiveWorkloadConfig | undefined {
  const { client, profile } = source
  const { consistency, loadBalancing, origin, requests } = profile
  const clients = listLocalDatacenters(cluster, client, profile)
  const isPlaced = clients.length > 0 || hasUndecidedDatacenter(cluster, client, profile)
  if (keyspace === undefined || consistency.kind !== 'known' || !isPlaced || client.isSetupJob) return undefined

  const level = consistency.value

  // Unless the code shows it, a statement is taken to be of any kind that accepts its level. So one at ANY only writes,
  // and one at SERIAL only reads, unless that level is set on a write.
  const onlyFor = origin?.setting === 'consistency' ? origin.onlyFor : requests
  const reads = onlyFor !== 'writes' && (requests !== 'statements' || level !== 'ANY')
  const mayWrite = requests !== 'statements' || !isSerialLevel(level) || isSetOnWrite(cluster, source, keyspace)
  const writes = onlyFor !== 'reads' && mayWrite
  if (!reads && !writes) return undefined

  // Each key of the workload points to the client's setting, so that findings are shown there.
  const span = (client.keyspace.kind === 'known' && client.keyspace.span) || client.span
  const serial = findUsedSerialLevel(cluster, source)
  const spans = new Map<string, Span>([['keyspace', span]])
  if (consistency.span) spans.set('read', consistency.span).set('write', consistency.span)
  if (serial?.span) spans.set('serial', serial.span)
  if (isStated(loadBalancing.localDatacenter)) spans.set('clients[0]', loadBalancing.localDatacenter.span)

  return {
    keyspace,
    ...(reads && { read: level }),
    ...(writes && { write: level }),
    ...(serial && { serial: serial.value }),
    strong: false,
    clients,
    failover: listFailoverDatacenters(cluster, client, profile),
    span,
    spans,
    levelsFrom: source,
    failoverFrom: source,
  }
}

const isSetOnWrite = (cluster: Cluster, { client, profile }: ClientProfile, keyspace: string): boolean =>
  profile.origin?.onlyFor === 'writes' ||
  listClientStatements(cluster, client).some(
    statement =>
      statement.queryClass.operation === 'write' &&
      statement.keyspace === keyspace &&
      statement.profiles.includes(profile),
  )

/** Many applications run no lightweight transactions, so the default serial level is no evidence of any. */
function findUsedSerialLevel(cluster: Cluster, { client, profile }: ClientProfile) {
  const { serialConsistency: level, origin } = profile
  return level.kind === 'known' && level.span && (origin || !leavesSerialUnused(cluster, client)) ? level : undefined
}

/** Finds a client of a keyspace that sends its requests to the nodes of every datacenter. */
export function findRoamingClient(cluster: Cluster, keyspace: string): Client | undefined {
  return cluster.clients.find(client =>
    client.profiles.some(
      profile =>
        usesEveryDatacenter(profile.loadBalancing) &&
        !client.isSetupJob &&
        listProfileKeyspaces(cluster, { client, profile }).includes(keyspace),
    ),
  )
}

function completeWorkload(
  cluster: Cluster,
  config: WorkloadConfig,
  fromClients: readonly EffectiveWorkloadConfig[],
): readonly EffectiveWorkloadConfig[] {
  // Code shows only a part of what an application does, so it never narrows a declared workload. Nor does an
  // assumption.
  const matching = fromClients
    .filter(({ levelsFrom, clients }) => !isGuessed(levelsFrom!.client) && clients.length > 0)
    .filter(({ levelsFrom }) => {
      const { driver, hasAssumedKeyspace, triedIn } = levelsFrom!.client
      return (
        !triedIn &&
        (!hasLevels(config) || (!driver && showsKeyspace(cluster, levelsFrom!.client) && !hasAssumedKeyspace))
      )
    })
    .map(fromClient => relocate(fromClient, config))
    .filter(
      ({ keyspace, clients }) =>
        keyspace === config.keyspace &&
        (config.clients.length === 0 || clients.every(name => config.clients.includes(name))),
    )

  // The entry stays as it is unless the clients cover all its datacenters and have something to add, such as their
  // levels or their failover.
  const isCovered = config.clients.every(name => matching.some(({ clients }) => clients.includes(name)))
  const isComplete = hasLevels(config) && config.clients.length > 0 && config.spans.has('failover')
  const changesNothing = (merged: EffectiveWorkloadConfig) =>
    hasLevels(config) && config.clients.length > 0 && merged.failover.length === 0
  if (matching.length === 0 || !isCovered || isComplete) return [config]
  const merged = removeDuplicates(matching.map(fromClient => mergeWorkloads(cluster, config, fromClient)))
  if (merged.every(changesNothing)) return [config]

  // The rates in foretell.yaml are totals.
  const rates = (['writesPerSecond', 'readsPerSecond'] as const).flatMap(key => {
    const total = config[key]
    return total === undefined ? [] : [[key, total / merged.length]]
  })
  return merged.map(workload => ({ ...workload, ...Object.fromEntries(rates) }))
}

function mergeWorkloads(
  cluster: Cluster,
  config: WorkloadConfig,
  fromClient: EffectiveWorkloadConfig,
): EffectiveWorkloadConfig {
  const { failoverFrom, ...withLevels } = fromClient
  const base = hasLevels(config)
    ? { ...config, clients: fromClient.clients }
    : { ...withLevels, ...config, clients: fromClient.clients, spans: new Map([...fromClient.spans, ...config.spans]) }
  if (config.spans.has('failover')) return base
  const { profile } = failoverFrom!
  const levels = [base.read, base.write, base.serial].filter(level => level !== undefined).filter(isConsistencyLevel)
  const failsOver = levels.length > 0 && levels.every(level => canFailOverAt(profile, level))
  const others = cluster.datacenters.map(({ name }) => name as string)
  const failover = others.filter(name => base.clients.length > 1 || name !== base.clients[0])
  return failsOver ? { ...base, failover, failoverFrom: failoverFrom! } : base
}

/** Several services often run one application, and many profiles differ only in their timeout. */
function removeDuplicates(configs: readonly EffectiveWorkloadConfig[]): readonly EffectiveWorkloadConfig[] {
  const seen = new Set<string>()
  return configs.filter(config => !seen.has(getWorkloadKey(config)) && seen.add(getWorkloadKey(config)))
}

function getWorkloadKey({
  keyspace,
  read,
  write,
  serial,
  clients,
  failover,
  failoverFrom,
  levelsFrom,
}: EffectiveWorkloadConfig): string {
  const routing = failoverFrom?.profile.loadBalancing
  // Remote nodes matter without a failover too, because a transaction can have a level that allows one.
  const plan = routing && [
    knownValue(routing.maxNodesPerRemoteDc) ?? 0,
    hasUnknownFailover(routing),
    routing.retries,
    failover.length > 0 && [routing.preferredRemoteDcs.map(knownValue), routing.choosesLiveNodes],
  ]
  const tried = levelsFrom?.client.triedIn && levelsFrom.client.id
  return JSON.stringify([keyspace, read, write, serial, clients, failover, tried, plan ?? [0, false, null, false]])
}
