/**
 * Compares two states of a cluster by values, so that an edited CREATE equals a plan's ALTER. Each difference has the
 * same id whichever states are compared, and in either direction.
 */

import { memoize, memoizeWithKey } from '../../cache/memoize.ts'
import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { isPlainRestartFlag, isPlainRestartSetting } from '../../catalog/plain-restarts.ts'
import type { RevisionChange } from '../../changes/change.ts'
import { listAnyFactorChanges } from '../../changes/changed-factors.ts'
import { matchInterfaces } from '../../changes/changed-interfaces.ts'
import {
  type ChangedCluster,
  compareModels,
  findNodeInOldRevision,
  type ModelComparison,
} from '../../changes/comparison.ts'
import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import { listClusterChanges, listRevisionChanges } from '../../changes/list-changes.ts'
import { listTunnelEdits, type TunnelEdit } from '../../changes/tunnel-edits.ts'
import { unique } from '../../collections/lists.ts'
import { type Cluster, hasShownNodes } from '../../model/cluster/cluster.ts'
import { isNameBeingAdded } from '../../model/cluster/marked-new.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import type { Node } from '../../model/node/node.ts'
import { findKeyspace, findRfByDatacenter } from '../../plans/replication-edits.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { createSpan } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** What is deployed as a whole: the files of a node, the WireGuard file of a host, a keyspace, or any other file. */
export interface Unit {
  readonly kind: 'node' | 'tunnel' | 'keyspace' | 'file'
  /** That of the earlier state, because an edit may rename a host. */
  readonly name: string
}

export interface Difference {
  readonly id: string
  readonly unit: Unit
  readonly unitId: string
  /** Such as a setting, a peer, or the RF in one datacenter. It is `wholeUnit` if only one state has the unit. */
  readonly topic: string
  readonly change: RevisionChange
  readonly tunnelEdit?: TunnelEdit
}

export const wholeUnit = '*'

function createDifference(unit: Unit, topic: string, change: RevisionChange): Difference {
  const unitId = `${unit.kind} ${unit.name}`
  return { id: `${unitId} ${topic}`, unit, unitId, topic, change }
}

export const compareStates: (from: Snapshot, to: Snapshot) => ModelComparison = memoizeWithKey(
  (from: Snapshot, to: Snapshot) => compareModels(from, to),
  (from, to) => [from, to],
)

/** Also lists the clusters that only their schema shows, because a change of replication needs no nodes. */
export const listComparedClusters = memoize((comparison: ModelComparison): readonly ChangedCluster[] => {
  const { before, after, clusters, outsideClusters } = comparison
  const isSchemaOnly = (cluster: Cluster) => !hasShownNodes(cluster) && cluster.keyspaces.length > 0

  const schemas = before.clusters.filter(isSchemaOnly).flatMap((cluster): ChangedCluster | [] => {
    const hasKeyspace = ({ name }: { readonly name: string }) => findKeyspace(cluster, name) !== undefined
    const alike = after.clusters.filter(other => isSchemaOnly(other) && other.keyspaces.some(hasKeyspace))
    const successor = alike.find(({ name }) => name === cluster.name) ?? alike[0]
    if (!successor) return []

    const pairs = outsideClusters.keyspaces.pairs.filter(pair => hasKeyspace(pair.before))
    const sides = { before: cluster, after: successor, afterWithGateways: successor }
    const members = { nodes: [], added: [], removed: [], clients: [] }
    const keyspaces = { pairs, added: [], removed: [] }
    return { ...outsideClusters, kind: 'changed-cluster', ...sides, ...members, keyspaces }
  })
  return [...clusters, ...schemas]
})

/** Finds the cluster of this name, which an edit may rename. */
export function findComparedCluster(comparison: ModelComparison, name: string): ChangedCluster | undefined {
  const clusters = listComparedClusters(comparison)
  const named = clusters.find(({ before, after }) => before.name === name || after.name === name)
  return named ?? (clusters.length === 1 ? clusters[0] : undefined)
}

/** Lists the differences of one cluster, and those that belong to none. */
export function listDifferences(from: Snapshot, to: Snapshot, cluster: string): readonly Difference[] {
  if (from === to) return []
  const comparison = compareStates(from, to)
  const own = findComparedCluster(comparison, cluster)
  const isMatched = own !== undefined && comparison.clusters.includes(own)

  const ofClusters = new Set(comparison.clusters.flatMap(listClusterChanges))
  const foreignPaths = new Set(
    comparison.clusters
      .flatMap(other => (other === own ? [] : listClientPaths(other)))
      .filter(path => !own || !listClientPaths(own).includes(path)),
  )
  const changes = [
    ...(isMatched ? listClusterChanges(own).filter(({ kind }) => kind !== 'wireguard') : []),
    ...listRevisionChanges(comparison).filter(
      change => !ofClusters.has(change) && !(change.kind === 'client' && foreignPaths.has(getOriginPath(change.span))),
    ),
  ]
  return [
    ...changes.flatMap(change => splitChange(change, own)),
    ...(isMatched ? [...listTunnelDifferences(own), ...listMarkDifferences(own)] : []),
  ]
}

/** foretell.yaml marks a datacenter as new until it is rebuilt. The mark is in no list of changes. */
function listMarkDifferences({ before, after }: ChangedCluster): readonly Difference[] {
  const [file] = [after, before].flatMap(({ config }) => config.file ?? [])
  const names = unique([before, after].flatMap(({ datacenters }) => datacenters.map(({ name }) => name)))
  if (!file) return []

  return names
    .filter(name => isNameBeingAdded(before, name) !== isNameBeingAdded(after, name))
    .map(name => {
      const values = { key: `datacenters.${name}.state`, before: undefined, after: undefined, side: 'after' } as const
      const change = {
        kind: 'stated',
        nodes: [],
        takesEffect: 'ignored',
        span: createSpan(file, 0, 0),
        ...values,
      } as const
      return createDifference({ kind: 'file', name: file.path }, change.key, change)
    })
}

const listClientPaths = ({ before, after }: ChangedCluster): readonly string[] =>
  [...before.clients, ...after.clients].map(({ span }) => getOriginPath(span))

function splitChange(change: RevisionChange, cluster: ChangedCluster | undefined): readonly Difference[] {
  const { kind, key, nodes, span } = change

  // Every cluster has its system keyspaces, so the first statement for one changes a replication.
  const isSystem = (kind === 'keyspace-added' || kind === 'keyspace-removed') && replicatedSystemKeyspaces.includes(key)
  if (kind === 'replication' || isSystem)
    return listReplicationTopics(key, cluster).map(topic =>
      createDifference({ kind: 'keyspace', name: key }, topic, change),
    )

  if (nodes.length === 0 || kind === 'wireguard')
    return [createDifference({ kind: 'file', name: getOriginPath(span) }, key, change)]
  const topic = kind === 'node-added' || kind === 'node-removed' ? wholeUnit : key
  const getOldName = (node: Node) => ((cluster && findNodeInOldRevision(cluster, node)) ?? node).name
  return nodes.map(node => createDifference({ kind: 'node', name: getOldName(node) }, topic, change))
}

/** Different procedures may change the RF in different datacenters. */
function listReplicationTopics(name: string, cluster: ChangedCluster | undefined): readonly string[] {
  const [before, after] = [cluster?.before, cluster?.after].map(side => side && findKeyspace(side, name))
  const factors = before && after ? listAnyFactorChanges({ before, after }) : []
  if (factors.length > 0) return factors.map(({ datacenter = '' }) => `RF ${datacenter}`)

  const datacenters = [before, after].flatMap(keyspace => [...(findRfByDatacenter(keyspace)?.keys() ?? [])])
  return ['strategy', ...unique(datacenters).map(datacenter => `RF ${datacenter}`)]
}

function listTunnelDifferences(cluster: ChangedCluster): readonly Difference[] {
  const match = matchInterfaces(cluster)
  const toUnit = ({ host }: MeshInterface): Unit => ({ kind: 'tunnel', name: host.name })

  const edits = listTunnelEdits(match).map((tunnelEdit): Difference => {
    const { change, interfaces, peer } = tunnelEdit
    const sides = [peer?.before, peer?.after].flatMap(side => side ?? [])
    const name = sides.find(({ remote }) => remote)?.remote?.host.name ?? sides[0]?.section.name
    const topic = peer ? `peer ${name ?? sides[0]!.section.allowedIps[0]?.text}` : change.option!
    const unit = toUnit(interfaces.before)
    return { ...createDifference(unit, `${interfaces.after.interfaceName} ${topic}`, change), tunnelEdit }
  })

  const toFileDifference = (iface: MeshInterface, side: RevisionChange['side']): Difference => {
    const values = { key: `${iface.host.name} ${iface.interfaceName}`, before: undefined, after: undefined }
    const change = { kind: 'wireguard', nodes: [], takesEffect: 'ordered', span: iface.span, side, ...values } as const
    return createDifference(toUnit(iface), wholeUnit, change)
  }
  return [
    ...edits,
    ...match.added.map(iface => toFileDifference(iface, 'after')),
    ...match.removed.map(iface => toFileDifference(iface, 'before')),
  ]
}

export function needsOnlyRestart({ change: { kind, key, nodes, takesEffect } }: Difference): boolean {
  if (takesEffect !== 'restart' && takesEffect !== 'live') return false
  if (kind === 'java-option') return isPlainRestartFlag(key)
  return kind === 'setting' && nodes.every(({ version }) => isPlainRestartSetting(version.series, key))
}

/** An operator restarts its pods by itself, one at a time. */
export const isLeftToOperator = (difference: Difference): boolean =>
  needsOnlyRestart(difference) && difference.change.nodes.every(isOperatorManaged)

const additions: ReadonlySet<RevisionChange['kind']> = new Set([
  'keyspace-added',
  'table-added',
  'type-added',
  'column-added',
])

/** A new keyspace, table, type or column has no data, so its statement needs no other step. */
export const isSchemaAddition = ({ unit, change }: Difference): boolean =>
  unit.kind === 'file' && additions.has(change.kind) && change.takesEffect === 'live'

/** Nothing deploys foretell.yaml, and the cluster ignores the other edits of this kind. */
export const hasNoEffect = ({ unit, change }: Difference): boolean =>
  change.takesEffect === 'ignored' && unit.kind !== 'keyspace'

export const needsStep = (difference: Difference): boolean =>
  !hasNoEffect(difference) && !isSchemaAddition(difference) && !isLeftToOperator(difference)
