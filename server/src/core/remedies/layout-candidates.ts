/**
 * The changes of replicas and nodes that a remedy can have, smallest first. They are common designs only: an RF that
 * they set is 3 or 5. RF 1 has no spare copy, and an even RF tolerates no more than the one below it.
 */

import { hasTransientReplicas } from '../analysis/ring/cluster-topology.ts'
import { listWorkloadConfigs } from '../model/client/client-workloads.ts'
import { getRingReplication } from '../model/client/workload.ts'
import { canGrow } from '../model/cluster/added-nodes.ts'
import type { Datacenter, Keyspace } from '../model/cluster/cluster.ts'
import { isClusterComplete } from '../model/cluster/knowledge.ts'
import { getPreparation } from '../model/cluster/prepared-cluster.ts'
import { mayStoreIn } from '../model/keyspace/residency.ts'
import { chooseFirstRf } from '../rules/shared/factor-plan.ts'
import { canAddRacks, canNameLocations, chooseRacks, inventNames, listRange } from '../rules/shared/new-nodes.ts'
import { listKeyspacesKeptOut } from '../rules/shared/replication-maps.ts'
import { findJoiningNodes } from '../simulation/scenario/joining-nodes.ts'
import { type ChangeTarget, dropsReplicas, findFactors, type RemedyChange } from './remedy-change.ts'

export const commonRfs: readonly number[] = [3, 5]
/** Limits the search among the combinations of many datacenters. */
const maxCandidates = 250

export type LayoutMove = 'raise' | 'lower' | 'nodes' | 'racks' | 'datacenter'

export interface LayoutTarget extends ChangeTarget {
  /** The datacenters in which local requests fail, so that a change elsewhere cannot help. */
  readonly mustChange?: readonly string[]
}

export const layoutListers: { readonly [M in LayoutMove]: (target: LayoutTarget) => readonly RemedyChange[] } = {
  raise: target =>
    findFactors(target.keyspace)
      ? combineLayouts(target, listOnPresentNodes)
      : listStrategyChanges(target).filter(change => !change.addNodes && !dropsReplicas(target, change)),
  lower: target =>
    findFactors(target.keyspace)
      ? combineLayouts(target, (_, rf) => [rf, ...listRfsBelow(rf)].map(keepNodes))
      : listStrategyChanges(target)
          .filter(change => !change.addNodes && dropsReplicas(target, change))
          .reverse(),
  nodes: target =>
    (findFactors(target.keyspace) ? combineLayouts(target, listWithMoreNodes) : listStrategyChanges(target)).filter(
      ({ addNodes }) => addNodes,
    ),
  racks: target =>
    (findFactors(target.keyspace)
      ? combineLayouts(target, listWithMoreRacks)
      : listStrategyChanges(target, growByRack)
    ).filter(({ addNodes }) => addNodes),
  datacenter: listNewDatacenters,
}

/** The RF of one datacenter, and the rack of each node that it gains. */
interface Layout {
  readonly rf: number
  readonly racks: readonly string[]
}

const keepNodes = (rf: number): Layout => ({ rf, racks: [] })

/** Lists an RF and the common ones above it. */
const listRfsFrom = (rf: number): readonly number[] => [rf, ...commonRfs.filter(to => to > rf)]

const listRfsBelow = (rf: number): readonly number[] => commonRfs.filter(to => to < rf)

/**
 * A datacenter for analytics or search gets no replicas that it does not have. Nor does one for some keyspaces only.
 */
function isSetAside(datacenter: Datacenter): boolean {
  const { config, cluster, name } = datacenter
  if (config?.role) return config.role !== 'operational'
  const keptOut = listKeyspacesKeptOut(datacenter)
  const hasClients = listWorkloadConfigs(cluster).some(
    ({ keyspace, clients, failover }) =>
      [...clients, ...failover].includes(name) && keptOut.some(other => other.name === keyspace),
  )
  return keptOut.length > 0 && !hasClients
}

/** Finds a datacenter that has no replicas of a keyspace, and may get some. */
export const findSpareDatacenter = (keyspace: Keyspace): Datacenter | undefined =>
  keyspace.cluster!.datacenters.find(
    datacenter =>
      !findFactors(keyspace)?.has(datacenter.name) && !isSetAside(datacenter) && mayStoreIn(keyspace, datacenter.name),
  )

function listOnPresentNodes(datacenter: Datacenter, current: number, highest: number): readonly Layout[] {
  const { length } = datacenter.nodes
  const lowest = current > 0 ? current : chooseFirstRf(highest, length)
  const higher = current === 0 && isSetAside(datacenter) ? [] : listRfsFrom(lowest).filter(rf => rf > current)
  // The number of real nodes is unknown, so the remedy states what it needs.
  const limit = getPreparation(datacenter.cluster).hasAssumedNodes ? Math.max(length, commonRfs[0]!) : length
  return [current, ...higher.filter(rf => rf <= limit)].map(keepNodes)
}

/** Replicas and nodes must not change while a datacenter is joining, or while a name in the replication is wrong. */
export function canChangeReplicas({ keyspace }: Pick<ChangeTarget, 'keyspace'>): boolean {
  const cluster = keyspace.cluster!
  const names = new Set<string>(cluster.datacenters.map(({ name }) => name))
  return (
    findJoiningNodes(cluster).datacenters.size === 0 &&
    !hasTransientReplicas(getRingReplication(keyspace)!) &&
    [...(findFactors(keyspace)?.keys() ?? [])].every(name => names.has(name))
  )
}

/** Combines the layouts of all datacenters: fewest new nodes first, and then the smallest change of RF. */
function combineLayouts(
  target: LayoutTarget,
  listLayouts: (datacenter: Datacenter, rf: number, highest: number) => readonly Layout[],
): readonly RemedyChange[] {
  const factors = findFactors(target.keyspace)
  if (!factors || !canChangeReplicas(target)) return []

  const { datacenters } = target.keyspace.cluster!
  const current = datacenters.map(({ name }) => factors.get(name) ?? 0)
  const options = datacenters.map((datacenter, index) =>
    listLayouts(datacenter, current[index]!, Math.max(...current)).filter(
      ({ rf, racks }) => rf !== current[index] || racks.length > 0 || !target.mustChange?.includes(datacenter.name),
    ),
  )

  // Among equal changes, one within the present datacenters of the keyspace comes first.
  const weigh = (layouts: readonly Layout[]): number =>
    layouts.reduce(
      (sum, { rf, racks }, index) =>
        sum + 10_000 * racks.length + 100 * Math.abs(rf - current[index]!) + Number(rf > 0 && current[index] === 0),
      0,
    )
  // The combinations grow by one datacenter at a time, and only the smallest are kept after each step.
  const smallest = options.reduce<readonly (readonly Layout[])[]>(
    (partial, layouts) =>
      partial
        .flatMap(earlier => layouts.map(layout => [...earlier, layout]))
        .map(combined => ({ combined, weight: weigh(combined) }))
        .sort((a, b) => a.weight - b.weight)
        .slice(0, maxCandidates)
        .map(({ combined }) => combined),
    [[]],
  )

  // With many datacenters, the same RF in each of them can be beyond the limit.
  const uniform = (smallest.length < maxCandidates ? [] : commonRfs).map(rf =>
    options.map((layouts, index) => (current[index]! > 0 && layouts.find(layout => layout.rf >= rf)) || layouts[0]!),
  )

  return [...smallest, ...uniform]
    .filter(layouts => weigh(layouts) > 0)
    .map(layouts =>
      toChange(
        datacenters,
        layouts,
        layouts.some(({ rf }, index) => rf !== current[index]),
      ),
    )
}

function toChange(datacenters: readonly Datacenter[], layouts: readonly Layout[], changesRf: boolean): RemedyChange {
  const named = layouts.map((layout, index) => ({ ...layout, datacenter: datacenters[index]!.name as string }))
  const addNodes = named.flatMap(({ datacenter, racks }) => racks.map(rack => ({ datacenter, rack })))
  const entries = named.filter(({ rf }) => rf > 0).map(({ datacenter, rf }) => [datacenter, rf] as const)
  return { ...(changesRf && { replication: Object.fromEntries(entries) }), ...(addNodes.length > 0 && { addNodes }) }
}

/**
 * A keyspace with SimpleStrategy gets what `change-strategy` gives it: the same RF in every datacenter. It keeps
 * its number of replicas, unless that exceeds the nodes.
 */
function listStrategyChanges(target: ChangeTarget, grow = growByNodes): readonly RemedyChange[] {
  const replication = getRingReplication(target.keyspace)
  const cluster = target.keyspace.cluster!
  if (replication?.kind !== 'simple' || !canChangeReplicas(target) || !isClusterComplete(cluster)) return []
  const { datacenters } = cluster
  return commonRfs
    .filter(rf => rf * datacenters.length >= replication.rf.total || replication.rf.total > cluster.nodes.length)
    .filter(rf => datacenters.every(datacenter => datacenter.nodes.length >= rf || canGrow(datacenter)))
    .map(rf =>
      toChange(
        datacenters,
        datacenters.map(datacenter => grow(datacenter, rf)),
        true,
      ),
    )
}

const growByNodes = (datacenter: Datacenter, rf: number): Layout => ({
  rf,
  racks: chooseRacks(datacenter, rf - datacenter.nodes.length),
})

/** A datacenter with one rack keeps it, because that name is often only the default. */
const growByRack = (datacenter: Datacenter, rf: number): Layout =>
  (datacenter.racks.length === 2 && listWithMoreRacks(datacenter, rf, rf).find(({ racks }) => racks.length > 0)) ||
  growByNodes(datacenter, rf)

function listWithMoreNodes(datacenter: Datacenter, current: number, highest: number): readonly Layout[] {
  const { length } = datacenter.nodes
  if (!canGrow(datacenter) || (current === 0 && isSetAside(datacenter)))
    return listOnPresentNodes(datacenter, current, highest)
  const grow = (rf: number, size: number): Layout => ({ rf, racks: chooseRacks(datacenter, size - length) })
  if (current === 0) return [keepNodes(0), grow(chooseFirstRf(highest, length), Math.max(length, commonRfs[0]!))]
  // A node beyond the RF helps where a failure would leave the clients without a coordinator.
  return [...(current > length ? listRfsBelow(current) : []), ...listRfsFrom(current)].flatMap(rf =>
    listRange(Math.max(rf, length), Math.max(rf, length, commonRfs[0]!)).map(size => grow(rf, size)),
  )
}

/** A rack stores a whole replica, so a new one is as large as the largest. */
function listWithMoreRacks(datacenter: Datacenter, current: number, highest: number): readonly Layout[] {
  if (current === 0) return listWithMoreNodes(datacenter, current, highest)
  if (!canGrow(datacenter) || !canAddRacks(datacenter)) return listOnPresentNodes(datacenter, current, highest)
  const { racks, nodes } = datacenter
  const size = Math.max(...racks.map(rack => rack.nodes.length))
  return listRfsFrom(current)
    .flatMap(rf =>
      listRange(0, Math.max(0, Math.max(rf, 2) - racks.length)).map(count => ({
        rf,
        racks: inventNames(racks, count, 'rack').flatMap(name => listRange(1, size).map(() => name)),
      })),
    )
    .filter(
      ({ rf, racks: added }) =>
        rf === current || (rf <= nodes.length + added.length && racks.length + added.length / size >= Math.min(rf, 3)),
    )
}

/** A new datacenter gets the highest RF, as in its plan, and even racks with as many nodes as carry that RF today. */
function listNewDatacenters(target: ChangeTarget): readonly RemedyChange[] {
  const factors = findFactors(target.keyspace)
  const { datacenters } = target.keyspace.cluster!
  if (!factors || !canChangeReplicas(target) || !datacenters.every(canNameLocations)) return []
  const rf = Math.max(...factors.values())
  const [model] = datacenters
    .filter(({ name, nodes }) => factors.get(name) === rf && nodes.length >= rf)
    .sort((a, b) => a.nodes.length - b.nodes.length)
  if (!model || !canGrow(model) || !commonRfs.includes(rf)) return []
  const missing = model.racks.length > 1 ? inventNames(model.racks, rf - model.racks.length, 'rack') : []
  const racks = [...model.racks.map(({ name }) => name as string), ...missing]
  const rackByNode = racks.flatMap(rack => listRange(1, Math.ceil(model.nodes.length / racks.length)).map(() => rack))
  return [1, 2].map(count => {
    const names = inventNames(datacenters, count, 'dc')
    return {
      replication: Object.fromEntries([...factors, ...names.map(name => [name, rf] as const)]),
      addNodes: names.flatMap(datacenter => rackByNode.map(rack => ({ datacenter, rack }))),
    }
  })
}
