/**
 * The stable JSON of `foretell replicas`: the natural replicas of a partition key, or of every token range in the ring.
 */

import { getTokenReplicas, listReplicatedRanges, placeReplicas } from '../../analysis/replicas/replica-placement.ts'
import { getDatacenterRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { computeMurmur3Token } from '../../analysis/ring/murmur3.ts'
import {
  isPartitionKeyType,
  type PartitionKeyColumn,
  partitionKeyTypes,
  serializePartitionKey,
} from '../../analysis/ring/partition-key.ts'
import { computeRandomPartitionerToken } from '../../analysis/ring/random-partitioner-token.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { formatTruncatedList } from '../../format/text-format.ts'
import { formatUnknownName } from '../../help/unknown-name.ts'
import { type Cluster, isClusterCalled, listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { getKnowledge, isClusterComplete } from '../../model/cluster/knowledge.ts'
import { isOnlyObserved } from '../../model/observed/cluster-membership.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import {
  type ClusterAnalysisInput,
  getClusterAnalysisInput,
  type MissingFact,
  toAnalysisReplication,
} from '../../simulation/scenario/cluster-projection.ts'
import {
  describeSavedSource,
  getSavedState,
  listPartitionerAssumptions,
} from '../../simulation/scenario/saved-state.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface ReplicaRange {
  /** Tokens are decimal, and the range is (after, upTo]. The first range may wrap around the ring. */
  readonly after: string
  readonly upTo: string
  readonly replicas: readonly string[]
}

export interface KeyspaceReplicas {
  readonly cluster: string
  readonly keyspace: string
  readonly basis: 'exact' | 'unknown'
  readonly ranges?: readonly ReplicaRange[]
  readonly token?: string
  readonly replicas?: readonly string[]
  readonly unknown?: readonly MissingFact[]
  /** Set if the result rests on saved output. */
  readonly assuming?: readonly string[]
}

export interface ReplicaReport {
  readonly version: 1
  readonly clusters: readonly KeyspaceReplicas[]
}

export interface ReplicaReportRequest {
  readonly keyspace?: string
  readonly cluster?: string
  /** The columns of the partition key, in order. If absent, every token range is reported. */
  readonly key?: readonly { readonly value: string; readonly type: string }[]
}

export function buildReplicaReport(snapshot: Snapshot, request: ReplicaReportRequest): Result<ReplicaReport> {
  const key = request.key ? parseKeyToken(request.key) : undefined
  if (key && !key.ok) return key
  const withNodes = listClustersWithNodes(snapshot)
  const selected = withNodes
    .map(getRunningCluster)
    .filter(cluster => isClusterCalled(cluster, request.cluster ?? cluster.name))
  if (selected.length === 0 && request.cluster !== undefined)
    return err(
      formatUnknownName(
        'cluster',
        request.cluster,
        withNodes.map(({ name }) => name),
      ),
    )
  const names = new Set(selected.flatMap(cluster => cluster.keyspaces.map(({ name }) => name as string)))
  if (request.keyspace !== undefined && !names.has(request.keyspace))
    return err(formatUnknownName('keyspace', request.keyspace, names))
  const clusters = selected.flatMap(cluster => {
    const clusterKeyspaces = new Set(cluster.keyspaces.map(({ name }) => name as string))
    return [...clusterKeyspaces]
      .filter(name => request.keyspace === undefined || name === request.keyspace)
      .flatMap(name => findKeyspaceReplicas(cluster, getClusterAnalysisInput(cluster), name, key?.value) ?? [])
      .map(placement => ({ ...placement, ...describeSavedState(cluster) }))
  })
  return ok({ version: 1, clusters })
}

function describeSavedState(cluster: Cluster): Pick<KeyspaceReplicas, 'assuming'> {
  const state = getSavedState(cluster, true)
  return state ? { assuming: [describeSavedSource(state), ...listPartitionerAssumptions(cluster)] } : {}
}

type KeyTokens = { readonly [P in 'murmur3' | 'random']: bigint }

export function parseKeyToken(
  columns: readonly { readonly value: string; readonly type: string }[],
): Result<KeyTokens> {
  const typed: PartitionKeyColumn[] = []
  for (const { value, type } of columns) {
    if (!isPartitionKeyType(type)) return err(formatUnknownName('type', type, partitionKeyTypes))
    typed.push({ value, type })
  }
  const key = serializePartitionKey(typed)
  if (key.kind === 'refused') return err(key.reason)
  return ok({ murmur3: computeMurmur3Token(key.bytes), random: computeRandomPartitionerToken(key.bytes) })
}

/**
 * Returns the replica nodes if each of them stores every token range, whatever the tokens are. Returns undefined if the
 * replicas depend on the tokens.
 */
function findReplicasOfAllRanges(
  { topology }: ClusterAnalysisInput,
  replication: RingReplication,
): readonly string[] | undefined {
  const replicaNodes = topology.ownersByDatacenter.flatMap((owners, datacenter) =>
    getDatacenterRf(replication, topology.datacenters[datacenter]!) > 0 ? owners : [],
  )
  const coversAllOwners = (rf: number, owners: readonly number[]) => rf === 0 || rf >= owners.length
  const isFullyReplicated =
    replication.kind === 'simple'
      ? coversAllOwners(replication.rf.total, replicaNodes)
      : topology.ownersByDatacenter.every((owners, index) =>
          coversAllOwners(getDatacenterRf(replication, topology.datacenters[index]!), owners),
        )
  return isFullyReplicated && replicaNodes.length > 0 ? replicaNodes.map(node => topology.nodes[node]!.name) : undefined
}

function explainUnreadReplication({ keyspaces }: Cluster, name: string): string {
  const keyspace = keyspaces.find(other => other.name === name)
  const replication = keyspace && toAnalysisReplication(keyspace)
  return replication?.ok === false ? replication.error : 'the replication settings cannot be read'
}

/** Finds the replicas of a token, or of every range. Returns undefined for a keyspace that is not distributed. */
function findKeyspaceReplicas(
  cluster: Cluster,
  projection: ClusterAnalysisInput,
  keyspace: string,
  keyTokens: KeyTokens | undefined,
): KeyspaceReplicas | undefined {
  const { ring, partitioner } = projection.simulated
  const token = keyTokens?.[partitioner === 'random' ? 'random' : 'murmur3']
  const base = { cluster: cluster.name, keyspace }
  const createUnknownResult = (fact: string, reason: string): KeyspaceReplicas => ({
    ...base,
    basis: 'unknown',
    ...(token === undefined ? { ranges: [] } : { token: String(token), replicas: [] }),
    unknown: [{ fact, why: reason }],
  })

  const replication = projection.keyspaces.find(({ name }) => name === keyspace)?.replication
  if (!replication)
    return createUnknownResult(`replication of ${keyspace}`, explainUnreadReplication(cluster, keyspace))
  if (replication.kind === 'local') return undefined
  if (replication.kind === 'unrecognised')
    return createUnknownResult(`placement of ${keyspace}`, `Foretell does not support the strategy ${replication.name}`)
  if (cluster.observed && getKnowledge(cluster).extent === 'open' && cluster.nodes.some(isOnlyObserved))
    return createUnknownResult('other nodes', 'the saved nodetool output may not list every node')

  // Without the ring's tokens, a key still has known replicas if every node stores everything, as with RF 3 on three
  // nodes.
  const canResolveKey = token !== undefined && partitioner !== 'other' && isClusterComplete(cluster)
  const fixedReplicas = canResolveKey && !ring ? findReplicasOfAllRanges(projection, replication) : undefined
  if (fixedReplicas) return { ...base, basis: 'exact', token: String(token), replicas: fixedReplicas }
  if (!ring) {
    const nodesWithoutTokens = projection.simulated.topology.nodes
      .filter(node => !node.tokens && node.tokenCount > 0)
      .map(({ name }) => name)
    return createUnknownResult(
      'tokens',
      nodesWithoutTokens.length === 0
        ? 'the datacenter of every node is unknown'
        : `the tokens of ${formatTruncatedList(nodesWithoutTokens, 5)} are unknown`,
    )
  }
  if (projection.nodes.length < cluster.nodes.length)
    return createUnknownResult('datacenters', 'the datacenter of some nodes is unknown')

  const toNodeNames = (indexes: readonly number[]) => indexes.map(index => ring.topology.nodes[index]!.name)
  const placement = placeReplicas(ring, replication)
  if (token !== undefined) {
    if (partitioner === 'other')
      return createUnknownResult(
        'token of the key',
        'Foretell can compute the token of a key only for Murmur3Partitioner and RandomPartitioner',
      )
    return { ...base, basis: 'exact', token: String(token), replicas: toNodeNames(getTokenReplicas(placement, token)) }
  }

  const ranges = [...listReplicatedRanges(placement)].map(({ after, upTo, replicas }) => ({
    after: String(after),
    upTo: String(upTo),
    replicas,
  }))
  return { ...base, basis: 'exact', ranges }
}
