/**
 * What each consistency level of a keyspace waits for and what it survives at worst: any one node, rack, datacenter
 * other than the client's, tunnel or gateway. Where all nodes are known the answers are those of the smallest fatal
 * sets, over the same view as every other answer; else what the factors alone tell is left.
 */

import {
  type FatalSets,
  type ResilienceRow,
  resilienceRows,
  type UnitKind,
} from '../analysis/cut-sets/smallest-fatal-set.ts'
import type { KeyspaceView } from '../analysis/failure/cluster-view.ts'
import type { Verdict } from '../analysis/failure/outcome.ts'
import { type ConsistencyLevel, clausesOf, isLocal, quorumOf } from '../analysis/requests/consistency-level.ts'
import { factorIn, type PlacedReplication, totalFactor } from '../analysis/ring/cluster-shape.ts'
import { err, ok, type Result } from '../control-flow/result.ts'
import { say } from '../format/say.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { levelsInUse } from '../model/keyspace/workload.ts'
import { projectCluster, replicationView } from './cluster-projection.ts'
import { joiningNodes } from './joining-nodes.ts'

/** A verdict is `partial` if it depends on where the replicas of a key are. */
export interface LevelSurvival {
  readonly level: ConsistencyLevel
  /** Of the client; null where every datacenter has the same answer. */
  readonly clientDatacenter: string | null
  /** `2 of 3 in dc1`; several for EACH_QUORUM. */
  readonly required: readonly {
    readonly datacenter: string | null
    readonly needed: number
    readonly of: number
    readonly placed: number
  }[]
  /** Replicas of a range that may be down; negative: the level can never be met. */
  readonly tolerated: number
  readonly node: Verdict
  readonly rack: Verdict
  /** Undefined if there is no other datacenter. */
  readonly datacenter: Verdict | undefined
  readonly tunnel: Verdict
  readonly gateway: Verdict
}

export interface KeyspaceSurvival {
  readonly replication: PlacedReplication
  /** Datacenters with replicas, then others of the cluster, by name. */
  readonly datacenters: readonly {
    readonly name: string
    readonly factor: number
    readonly nodes: number | undefined
    readonly racks: number | undefined
  }[]
  readonly levels: readonly LevelSurvival[]
  /** Datacenters whose copies hold nothing yet: nobody reads from there. */
  readonly joining: ReadonlySet<string>
  /** Facts that are missing, in an operator's words. */
  readonly unknown: readonly string[]
}

const shownLevels: readonly ConsistencyLevel[] = [
  'LOCAL_ONE',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'QUORUM',
  'ALL',
  'LOCAL_SERIAL',
  'SERIAL',
]

/** The keyspace's replication in its own cluster. */
function resolveReplication(keyspace: Keyspace): Result<PlacedReplication> {
  const result = replicationView(keyspace)
  if (!result.ok) return result
  const replication = result.value
  if (replication.kind === 'local') return err('LocalStrategy does not replicate data')
  if (replication.kind !== 'unrecognised') return ok(replication)
  if (replication.name === '') return err('no file states its replication')
  return err(`its strategy (${replication.name}) is unknown or not supported`)
}

export function keyspaceSurvival(keyspace: Keyspace): Result<KeyspaceSurvival> {
  const resolved = resolveReplication(keyspace)
  if (!resolved.ok) return resolved
  const replication = resolved.value
  const { cluster } = keyspace
  const unknown = missingNodes(cluster)
  const places = placesOf(replication, cluster, unknown.length === 0)
  const asked: Asked = {
    replication,
    places,
    electorateAlone: cluster !== undefined && projectCluster(cluster).view.paxos === 'v2',
  }
  // The table is about reads, and there are none at ANY.
  const levels = new Set([
    ...levelsInUse(keyspace).filter(level => level !== 'ANY' && !shownLevels.includes(level)),
    ...shownLevels,
  ])
  const numbers = [...levels].flatMap(level => numbersOf(asked, level))
  return ok({
    replication,
    datacenters: places.map(({ name, factor, nodes, racks }) => ({ name, factor, nodes, racks })),
    levels:
      cluster && unknown.length === 0
        ? withLosses(numbers, asked, cluster, { name: keyspace.name, replication })
        : numbers.map(row => ({ ...row, ...lossesByFactors(row, asked) })),
    joining: cluster ? joiningNodes(cluster).datacenters : new Set(),
    unknown,
  })
}

/** Why the nodes here may not be all, in an operator's words. */
function missingNodes(cluster: Cluster | undefined): readonly string[] {
  if (!cluster || cluster.datacenters.length === 0) return ['no nodes of its cluster were found']
  return [
    ...(cluster.mayHaveNodesElsewhere ? ['the cluster may have nodes that are not in these files'] : []),
    ...(cluster.templates.length > 0 ? ['templates stand for an unknown number of nodes'] : []),
    ...(cluster.nodesWithoutDatacenter.length > 0
      ? [say`the datacenter of ${cluster.nodesWithoutDatacenter} is unknown`]
      : []),
  ]
}

interface Place {
  readonly name: string
  readonly factor: number
  readonly nodes: number | undefined
  readonly racks: number | undefined
  /** Replicas of a range that really exist. */
  readonly placed: number
}

function placesOf(replication: PlacedReplication, cluster: Cluster | undefined, complete: boolean): readonly Place[] {
  const known = cluster?.datacenters ?? []
  const named = replication.kind === 'simple' ? [] : [...replication.factors.keys()]
  const names = [...new Set([...named, ...known.map(datacenter => datacenter.name as string)])].sort()
  return names.map(name => {
    const datacenter = known.find(candidate => candidate.name === name)
    const nodes = datacenter?.nodes.length ?? (complete ? 0 : undefined)
    const factor = replication.kind === 'simple' ? 0 : factorIn(replication, name)
    const racks = datacenter && !datacenter.racksUnknown ? datacenter.racks.length : undefined
    return { name, factor, nodes, racks, placed: complete ? Math.min(factor, nodes ?? factor) : factor }
  })
}

interface Asked {
  readonly replication: PlacedReplication
  readonly places: readonly Place[]
  /** Paxos v2 asks the electorate alone. */
  readonly electorateAlone: boolean
}

type NumbersOfLevel = Pick<LevelSurvival, 'level' | 'clientDatacenter' | 'required' | 'tolerated'>

/** What a level waits for; local ones by the client's datacenter, but for SimpleStrategy, whose copies lie anywhere. */
function numbersOf(
  { replication, places, electorateAlone }: Asked,
  level: ConsistencyLevel,
): readonly NumbersOfLevel[] {
  const isSimple = replication.kind === 'simple'
  if (isSimple && level === 'EACH_QUORUM') return []
  const clients = places.filter(({ nodes }) => nodes !== 0).map(({ name }) => name)
  const nodes = places.reduce((sum, place) => sum + (place.nodes ?? Number.POSITIVE_INFINITY), 0)
  const all = totalFactor(replication)
  const placedAnywhere = isSimple
    ? Math.min(all, places.length === 0 ? all : nodes)
    : places.reduce((sum, { placed }) => sum + placed, 0)
  return (isLocal(level) && !isSimple ? clients : [null]).map(client => {
    const required = clausesOf(electorateAlone ? level : afterElectorate(level), replication, client ?? '').map(
      clause => {
        const datacenter = isSimple ? null : clause.datacenter
        const place = places.find(({ name }) => name === datacenter)
        const placed = datacenter === null ? placedAnywhere : (place?.placed ?? 0)
        const needed = clause.needed === 'majority of placed' ? quorumOf(placed) : clause.needed
        return { datacenter, needed, of: datacenter === null ? all : (place?.factor ?? 0), placed }
      },
    )
    const tolerated = Math.min(...required.map(({ placed, needed }) => placed - needed))
    return { level, clientDatacenter: client, required, tolerated }
  })
}

/** Paxos v1 asks the electorate and then reads at the ordinary level, whose need is never the smaller one. */
function afterElectorate(level: ConsistencyLevel): ConsistencyLevel {
  if (level === 'SERIAL') return 'QUORUM'
  return level === 'LOCAL_SERIAL' ? 'LOCAL_QUORUM' : level
}

type Losses = Pick<LevelSurvival, 'node' | 'rack' | 'datacenter' | 'tunnel' | 'gateway'>

/** Racks and the ways between nodes that are not known may hold anything. */
function lossesByFactors(
  { required, tolerated, clientDatacenter }: NumbersOfLevel,
  { replication, places }: Asked,
): Losses {
  const unknown = { rack: tolerated < 0 ? 'fails' : 'unknown', tunnel: 'unknown', gateway: 'unknown' } as const
  const node = tolerated < 1 ? 'fails' : 'survives'
  if (places.length < 2) return { ...unknown, node, datacenter: undefined }
  if (replication.kind === 'simple') return { ...unknown, node, datacenter: 'unknown' }
  const isFatal = ({ name, placed }: Place) =>
    required.some(
      clause =>
        (clause.datacenter === null || clause.datacenter === name) &&
        clause.placed - placed < clause.needed &&
        placed > 0,
    )
  const others = places.filter(({ name }) => name !== clientDatacenter)
  return { ...unknown, node, datacenter: tolerated < 0 || others.some(isFatal) ? 'fails' : 'survives' }
}

/** The same answers as `foretell resilience` gives. */
function withLosses(
  numbers: readonly NumbersOfLevel[],
  { replication, places }: Asked,
  cluster: Cluster,
  keyspace: KeyspaceView,
): readonly LevelSurvival[] {
  const levels = numbers.map(({ level }) => level)
  const rows = resilienceRows(projectCluster(cluster).view, [keyspace], { operations: ['read'], levels })
  return numbers.map(row => {
    const asked = rows.filter(
      ({ level, clientDatacenter }) =>
        level === row.level && (row.clientDatacenter === null || row.clientDatacenter === clientDatacenter),
    )
    // Which keys are hit is the ring's matter where copies lie anywhere.
    const broken = replication.kind === 'simple' && row.tolerated >= 0 ? 'partial' : 'fails'
    const without = (unit: UnitKind) => worstWithoutOne(asked, unit, broken)
    return {
      ...row,
      node: without('nodes'),
      rack: without('racks'),
      datacenter: places.length < 2 ? undefined : without('datacenters'),
      tunnel: without('tunnels'),
      gateway: without('gateways'),
    }
  })
}

function worstWithoutOne(rows: readonly ResilienceRow[], unit: UnitKind, broken: Verdict): Verdict {
  const verdicts = rows.map(({ smallestFatal }) => withoutOne(smallestFatal[unit], broken))
  return verdicts.find(each => each === broken) ?? verdicts.find(each => each !== 'survives') ?? 'survives'
}

function withoutOne({ size, atLeast, basis }: FatalSets, broken: Verdict): Verdict {
  if (size === null) return basis === 'exact' || (atLeast ?? 0) > 1 ? 'survives' : 'unknown'
  if (size > 1) return 'survives'
  return basis === 'exact' ? broken : 'partial'
}
