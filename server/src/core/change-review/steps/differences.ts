/**
 * Compares two states of a cluster by values, so that an edited CREATE equals a plan's ALTER. Each difference has the
 * same id whichever states are compared, and in either direction.
 */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import type { RevisionChange } from '../../changes/change.ts'
import { listAnyFactorChanges } from '../../changes/changed-factors.ts'
import {
  type ChangedCluster,
  compareModels,
  findNodeInOldRevision,
  type ModelComparison,
} from '../../changes/comparison.ts'
import { type ClusterChanges, listChangesByCluster } from '../../changes/list-changes.ts'
import { followCluster } from '../../changes/match-clusters.ts'
import { isMeshChange, type MeshChange } from '../../changes/mesh-changes.ts'
import type { TunnelEdit } from '../../changes/tunnel-edits.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isNameBeingAdded } from '../../model/cluster/marked-new.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import type { Node } from '../../model/node/node.ts'
import { findKeyspace, findRfByDatacenter } from '../../plans/replication/replication-edits.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { createSpan } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { addActions, type ReviewedChange } from '../change-actions.ts'

/** What is deployed as a whole: the files of a node, the WireGuard file of a host, a keyspace, or any other file. */
export interface Unit {
  readonly kind: 'node' | 'tunnel' | 'keyspace' | 'file'
  /** That of the base, because an edit may rename a host. */
  readonly name: string
}

export interface Difference<Change extends RevisionChange = RevisionChange> {
  readonly id: string
  readonly unit: Unit
  readonly unitId: string
  /** Such as a setting, a peer, or the RF in one datacenter. It is `wholeUnit` if only one state has the unit. */
  readonly topic: string
  /** The change that it is a part of. */
  readonly change: Change
  readonly node?: Node
  readonly tunnelEdit?: TunnelEdit
}

/** A difference between the base and the user's files. */
export type TypedDifference = Difference<ReviewedChange>

/** The user's edit of one cluster, or of what belongs to none. */
export interface Edit {
  readonly base: Snapshot
  readonly edited: Snapshot
  readonly comparison: ModelComparison
  readonly cluster: ChangedCluster | undefined
  readonly differences: readonly TypedDifference[]
}

export const wholeUnit = '*'

export const getPath = ({ change, tunnelEdit }: Difference): string =>
  getOriginPath((tunnelEdit?.change ?? change).span)

export const compareStates: (from: Snapshot, to: Snapshot) => ModelComparison = memoizeWithKey(
  (from: Snapshot, to: Snapshot) => compareModels(from, to),
  (from, to) => [from, to],
)

/** Selects the changes of a cluster of the earlier state, and those that belong to none. */
export function selectChanges<Change extends RevisionChange>(
  all: readonly ClusterChanges<Change>[],
  earlier: Cluster | undefined,
): ClusterChanges<Change> {
  const own = earlier && all.find(({ cluster }) => cluster?.before.name === earlier.name)
  return { cluster: own?.cluster, changes: all.flatMap(part => (part === own || !part.cluster ? part.changes : [])) }
}

export function createEdit(base: Snapshot, edited: Snapshot, inBase: Cluster | undefined): Edit {
  const comparison = compareStates(base, edited)
  const { cluster, changes } = selectChanges(listChangesByCluster(comparison), inBase)
  const differences = splitChanges({ cluster, changes: addActions(changes, comparison) })
  return { base, edited, comparison, cluster, differences }
}

/** Lists the differences between two states of the cluster of an edit. */
export function listDifferences(from: Snapshot, to: Snapshot, { base, cluster }: Edit): readonly Difference[] {
  if (from === to || !cluster) return []
  const formerNames = new Map(cluster.nodes.map(({ before, after }) => [after.name as string, before.name as string]))
  const changes = selectChanges(
    listChangesByCluster(compareStates(from, to)),
    followCluster(cluster.before, base, from),
  )
  return splitChanges(changes, name => formerNames.get(name) ?? name)
}

export function splitChanges<Change extends RevisionChange>(
  { cluster, changes }: ClusterChanges<Change>,
  getFormerName: (name: string) => string = name => name,
): readonly Difference<Change | ReviewedChange>[] {
  return [...changes, ...(cluster ? listMarkChanges(cluster) : [])].flatMap(change =>
    listParts(change, cluster).map(({ unit: { kind, name: own }, ...part }) => {
      const name = kind === 'node' || kind === 'tunnel' ? getFormerName(own) : own
      const unitId = `${kind} ${name}`
      return { ...part, change, unit: { kind, name }, unitId, id: `${unitId} ${part.topic}` }
    }),
  )
}

/** foretell.yaml marks a datacenter as new until it is rebuilt. The mark is in no list of changes. */
function listMarkChanges({ before, after }: ChangedCluster): readonly ReviewedChange[] {
  const [file] = [after, before].flatMap(({ config }) => config.file ?? [])
  const names = unique([before, after].flatMap(({ datacenters }) => datacenters.map(({ name }) => name)))
  if (!file) return []

  return names
    .filter(name => isNameBeingAdded(before, name) !== isNameBeingAdded(after, name))
    .map(name => ({
      kind: 'stated',
      key: `datacenters.${name}.state`,
      nodes: [],
      before: undefined,
      after: undefined,
      need: { kind: 'none' },
      action: { kind: 'none' },
      span: createSpan(file, 0, 0),
      side: 'after',
    }))
}

type Part = Pick<Difference, 'unit' | 'topic' | 'node' | 'tunnelEdit'>

function listParts(change: RevisionChange, cluster: ChangedCluster | undefined): readonly Part[] {
  if (isMeshChange(change)) return listTunnelParts(change)
  const { kind, key, nodes, span } = change

  // Every cluster has its system keyspaces, so the first statement for one changes a replication.
  const isSystem = (kind === 'keyspace-added' || kind === 'keyspace-removed') && replicatedSystemKeyspaces.includes(key)
  if (kind === 'replication' || isSystem)
    return listReplicationTopics(key, cluster).map(topic => ({ unit: { kind: 'keyspace', name: key }, topic }))
  if (nodes.length === 0) return [{ unit: { kind: 'file', name: getOriginPath(span) }, topic: key }]

  const topic = kind === 'node-added' || kind === 'node-removed' ? wholeUnit : key
  const getOldName = (node: Node) => ((cluster && findNodeInOldRevision(cluster, node)) ?? node).name
  return nodes.map(node => ({ unit: { kind: 'node', name: getOldName(node) }, topic, node }))
}

/** Different procedures may change the RF in different datacenters. */
function listReplicationTopics(name: string, cluster: ChangedCluster | undefined): readonly string[] {
  const [before, after] = [cluster?.before, cluster?.after].map(side => side && findKeyspace(side, name))
  const factors = before && after ? listAnyFactorChanges({ before, after }) : []
  if (factors.length > 0) return factors.map(({ datacenter = '' }) => `RF ${datacenter}`)

  const datacenters = [before, after].flatMap(keyspace => [...(findRfByDatacenter(keyspace)?.keys() ?? [])])
  return ['strategy', ...unique(datacenters).map(datacenter => `RF ${datacenter}`)]
}

function listTunnelParts({ edits, hostChanges }: MeshChange): readonly Part[] {
  const toUnit = ({ host }: MeshInterface): Unit => ({ kind: 'tunnel', name: host.name })

  const lines = edits.map((tunnelEdit): Part => {
    const { change, interfaces, peer } = tunnelEdit
    const sides = [peer?.before, peer?.after].flatMap(side => side ?? [])
    const name = sides.find(({ remote }) => remote)?.remote?.host.name ?? sides[0]?.section.name
    const topic = peer ? `peer ${name ?? sides[0]!.section.allowedIps[0]?.text}` : change.option!
    return { unit: toUnit(interfaces.before), topic: `${interfaces.after.interfaceName} ${topic}`, tunnelEdit }
  })
  const files = hostChanges.flatMap(({ before, after }) => (before && after ? [] : (before ?? after ?? [])))
  return [...lines, ...unique(files).map(iface => ({ unit: toUnit(iface), topic: wholeUnit }))]
}

/** Nothing deploys foretell.yaml, and the cluster ignores the other edits of this kind. */
export const hasNoEffect = ({ change }: TypedDifference): boolean => change.action.kind === 'none'
