/** Stops a plan that would act on saved output where that contradicts the files. */

import { getDatacenterRf, getTotalRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { joinSentences } from '../../format/message-template.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, OutputDifference } from '../../model/cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { findReplacement, hasAddress } from '../../model/node/replacement.ts'
import { compareDatacenters } from '../../model/observed/declared-cluster.ts'
import {
  hasSameMap,
  listDisputes,
  listOutputDifferences,
  type OutputDifferenceOf,
} from '../../model/observed/differences.ts'
import { describeMismatch, saveAgainHelp, summarizeDifferences } from '../../simulation/wording/difference-messages.ts'
import { splitList } from '../../strings/split-list.ts'
import type { Plan } from '../plan.ts'
import type { PlanRequest, Procedure } from '../procedure.ts'

/** The maps that a plan gives each keyspace, in order. */
type Alters = ReadonlyMap<string, readonly RingReplication[]>

/** `plan` is undefined if the procedure has refused, which old output may be the cause of. */
export function describeOutputConflict(
  cluster: Cluster,
  procedure: Procedure,
  request: PlanRequest,
  plan: Plan | undefined,
): string | undefined {
  const alters = listAlters(plan)
  const open = listDisputes(cluster).filter(dispute => !isOwnChange(dispute, { cluster, procedure, request, alters }))
  const conflicts = open.length > 0 ? open : listHarmedDifferences(cluster, request, alters)
  if (conflicts.length === 0) return undefined

  return joinSentences(
    open.length > 0
      ? `This plan needs the present state of the cluster, but ${describeMismatch(conflicts)}.`
      : `An ALTER of this plan would undo a replication that your files have, because ${describeMismatch(conflicts)}.`,
    summarizeDifferences(conflicts),
    saveAgainHelp,
  )
}

function listAlters(plan: Plan | undefined): Alters {
  const actions = plan?.steps.flatMap(step => step.actions) ?? []
  const alters = actions.flatMap(action => (action.kind === 'cql' && action.alters) || [])
  const byKeyspace = groupBy(alters, ({ keyspace }) => keyspace)
  return new Map([...byKeyspace].map(([name, own]) => [name, own.map(({ replication }) => replication)]))
}

interface AskedChange {
  readonly cluster: Cluster
  readonly procedure: Procedure
  readonly request: PlanRequest
  readonly alters: Alters
}

/** Checks whether the plan leads from what the output shows to what the files have. */
function isOwnChange(dispute: OutputDifference, { cluster, procedure, request, alters }: AskedChange): boolean {
  const isNamed = (node: Node): boolean =>
    node.name === request.node ||
    request.hosts.some(({ name, address }) => name === node.name || hasAddress(node, address)) ||
    (procedure.name.endsWith('-datacenter') && getNodeDatacenter(node) === request.datacenter)
  const isHeir = (node: Node): boolean =>
    listOutputDifferences(cluster, 'only-in-output').some(
      ({ node: dead }) => hasAddress(dead, findReplacement(node)?.target) && (isNamed(dead) || isNamed(node)),
    )

  switch (dispute.kind) {
    case 'only-in-files':
      return procedure.members === 'replaces'
        ? isHeir(dispute.node)
        : procedure.members === 'adds' && isNamed(dispute.node)
    case 'only-in-output':
      return (procedure.members === 'removes' || procedure.members === 'replaces') && isNamed(dispute.node)
    case 'replication': {
      const last = alters.get(dispute.keyspace.name)?.at(-1)
      return last !== undefined && hasSameMap(last, getRingReplication(dispute.keyspace)!)
    }
    // The plan reads such a keyspace from its script.
    case 'absent-keyspace':
      return true
    case 'moved':
    case 'count':
      return false
  }
}

/** Even output that the user calls the present may be old, and an ALTER replaces the whole map. */
function listHarmedDifferences(cluster: Cluster, request: PlanRequest, alters: Alters): readonly OutputDifference[] {
  const asked = splitList(request.datacenter ?? '', item => cluster.datacenters.some(({ name }) => name === item))
  const maps = listOutputDifferences(cluster, 'replication').filter(difference =>
    undoesFiles(difference, alters.get(difference.keyspace.name) ?? [], asked),
  )
  if (maps.length > 0 || alters.size === 0) return maps

  // For a keyspace that no script has, only the members show that a datacenter came or went.
  const members = listOutputDifferences(cluster, 'only-in-files', 'only-in-output')
  const { added, removed } = compareDatacenters(cluster, members)
  const isUndeclared = (name: string): boolean =>
    cluster.keyspaces.find(other => other.name === name)?.isObserved ?? true
  const undeclared = [...alters].flatMap(([name, own]) => (isUndeclared(name) ? own.at(-1)! : []))
  const harmed = [
    ...added.filter(name => undeclared.some(map => getDatacenterRf(map, name) === 0)),
    ...removed.filter(name => undeclared.some(map => map.kind !== 'simple' && getDatacenterRf(map, name) > 0)),
  ].filter(name => !asked.includes(name))
  return members.filter(({ node }) => harmed.includes(getNodeDatacenter(node)!))
}

/** Checks whether the ALTERs drop or lower replicas that the files have, or keep a datacenter that the files lack. */
function undoesFiles(
  { keyspace, saved }: OutputDifferenceOf<'replication'>,
  alters: readonly RingReplication[],
  asked: readonly string[],
): boolean {
  const [declared, shown, last] = [getRingReplication(keyspace)!, getRingReplication(saved)!, alters.at(-1)]
  if (!last || hasSameMap(last, declared)) return false
  if (declared.kind === 'simple')
    return alters.some(map => getTotalRf(map) < Math.min(getTotalRf(declared), getTotalRf(last)))
  if (last.kind === 'simple') return true

  const isLowered = ([name, { total }]: readonly [string, { readonly total: number }]): boolean => {
    const final = getDatacenterRf(last, name)
    const isAsked = asked.includes(name) && final <= total
    return !isAsked && alters.some(map => map.kind !== 'simple' && getDatacenterRf(map, name) < total)
  }
  const isRevived = (name: string): boolean =>
    !asked.includes(name) &&
    shown.kind !== 'simple' &&
    getDatacenterRf(declared, name) === 0 &&
    Math.min(getDatacenterRf(shown, name), getDatacenterRf(last, name)) > 0
  return [...declared.rfByDatacenter].some(isLowered) || [...last.rfByDatacenter.keys()].some(isRevived)
}
