/**
 * A finding that an edit brings is mended in that edit. Its usual help takes the files for deployed, and would undo
 * with a plan or a repair what no cluster has seen yet.
 */

import { lazy } from '../../cache/memoize.ts'
import { formatKeyspaceReplication, listAnyFactorChanges } from '../../changes/changed-factors.ts'
import type { ChangedCluster, ClusterEdit, ModelComparison } from '../../changes/comparison.ts'
import { listChangesByCluster, listClusterChanges } from '../../changes/list-changes.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { isRegression, listResilienceChanges } from '../../changes/resilience-changes.ts'
import { groupBy } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { propose } from '../../findings/advice.ts'
import { createEntityResolver } from '../../findings/entity-names.ts'
import { listEntities } from '../../findings/faults.ts'
import { type Finding, isErrorOrWarning } from '../../findings/finding.ts'
import { reviseFinding } from '../../findings/revise-finding.ts'
import { sanitizeText } from '../../findings/sanitize-message.ts'
import { code, msg } from '../../format/message-template.ts'
import type { PlanLink } from '../../format/plan-link.ts'
import { text, uncapitalizeText, type Wording } from '../../format/text.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import type { Cluster, Datacenter, Keyspace } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { listObservedKeyspaces } from '../../model/observed/observed-keyspaces.ts'
import type { MissedGoal } from '../../rules/rule.ts'
import { knownValue } from '../../source/fact.ts'
import {
  advisesOnDesign,
  advisesOnRacks,
  findAnyPlan,
  findCluster,
  findKeyspaceName,
} from '../../workspace/causes/misplacements.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export function markReversedEdits(
  added: readonly Finding[],
  comparison: ModelComparison,
  after: Snapshot,
): readonly Finding[] {
  const getNames = lazy(() => createEntityResolver(after))
  return added.map(finding => {
    // The change rules say how to deploy the edit as it is.
    if (finding.rule.startsWith('change/') || finding.isUndeployed) return finding
    const help = adviseOnEdit(finding, comparison, findCluster(finding, getNames()))
    return help ? replaceHelp(finding, sanitizeText(help)) : finding
  })
}

/** The remedies of a goal are plans for a running cluster too. */
const replaceHelp = (finding: Finding, help: Wording): Finding =>
  reviseFinding(finding, occurrence => ({ ...propose(occurrence, 'edit', { text: help }), goal: undefined }))

function adviseOnEdit(
  finding: Finding,
  comparison: ModelComparison,
  cluster: Cluster | undefined,
): Wording | undefined {
  const plan = findAnyPlan(finding)
  const editHelp = finding.advice.editText
  const change = comparison.clusters.find(({ after }) => after === cluster)

  const isAboutLayout = advisesOnDesign(finding) || (editHelp !== undefined && advisesOnRacks(finding))
  if (!isAboutLayout) return plan && describeActions(restoreSettings(plan, comparison, change), finding)

  // A request may also fail because the edit gives it another level, and then its usual help is right.
  if (finding.goal && !plan && !isWeakened(finding.goal, change)) return undefined

  const pair = findKeyspacePair(finding, change ?? comparison.outsideClusters)
  if (plan && editHelp && concernsOnlyAdditions(plan, pair, change))
    return text`Before you deploy this edit, ${uncapitalizeText(editHelp)}`

  const actions = [...(pair ? restoreReplication(pair, plan) : []), ...(change ? restoreNodes(change, finding) : [])]
  return describeActions(actions, finding)
}

/** The actions are phrases in lower case. */
function describeActions(actions: readonly string[], finding: Finding): string | undefined {
  if (actions.length === 0) return undefined

  // An info may be the price of what the user wants, as when a keyspace leaves a datacenter.
  const advice = `${actions.join(', and ')} before you deploy this edit`
  return isErrorOrWarning(finding) ? capitalize(advice) : `If you do not intend this, ${advice}`
}

/** Without nodes, no tolerances are compared, so only a failed assertion counts. */
function isWeakened({ keyspace, use, assertion }: MissedGoal, change: ChangedCluster | undefined): boolean {
  if (!change) return assertion !== undefined
  return listResilienceChanges(change).some(
    other => isRegression(other) && other.keyspace === keyspace.name && (!use || other.level === use.level),
  )
}

const isFactorPlan = ({ procedure }: PlanLink): boolean => ['change-factor', 'change-strategy'].includes(procedure)

/** Finds the keyspace of a finding, if the edit changes its replication and no saved output shows that as done. */
function findKeyspacePair(finding: Finding, { keyspaces }: ClusterEdit): BeforeAfter<Keyspace> | undefined {
  const name = findAnyPlan(finding)?.options.keyspace ?? findKeyspaceName(finding)
  const edited = keyspaces.pairs.filter(({ before, after }) => {
    const replication = formatKeyspaceReplication(after)
    const observed = after.cluster && listObservedKeyspaces(after.cluster).find(other => other.name === after.name)
    return ![before, observed].some(other => other && formatKeyspaceReplication(other) === replication)
  })

  // Every request also reads its role.
  const candidates = edited.filter(
    ({ after }) => after.name === name || (finding.goal && after.name === authKeyspaceName),
  )
  return keepBest(
    candidates,
    ({ after }) => after.name === name,
    ({ after }) => after.statement.file.path === finding.span.file.path,
  )[0]
}

/** Returns no action if the plan goes on in the direction of the edit, as from RF 2 to 3 after RF 1. */
function restoreReplication(pair: BeforeAfter<Keyspace>, plan: PlanLink | undefined): readonly string[] {
  const { name } = pair.after
  if (pair.before.replication.kind === 'network-topology' && pair.after.replication.kind === 'simple')
    return [`restore NetworkTopologyStrategy for keyspace ${code(name)}`]

  const targets = listAnyFactorChanges(pair).flatMap(({ datacenter, before, after }) => {
    // New nodes reverse no RF, and they are what a higher one needs.
    const isLowered = after < before
    if (before === 0 || (plan && !isFactorPlan(plan) && !isLowered)) return []

    const wanted = plan && isFactorPlan(plan) ? findPlannedRf(plan, datacenter) : before
    if (wanted === undefined || Math.sign(wanted - after) !== Math.sign(before - after)) return []

    // An RF beyond that of the base would need steps of its own.
    const rf = isLowered ? Math.min(wanted, before) : Math.max(wanted, before)
    return { datacenter, rf, isOld: rf === before }
  })
  if (targets.length === 0) return []

  const values = [...groupBy(targets, ({ rf }) => rf)].map(([rf, group]) => {
    const datacenters = group.flatMap(({ datacenter }) => datacenter ?? [])
    return `RF ${rf}${datacenters.length > 0 ? ` in ${formatList(datacenters, datacenters.length)}` : ''}`
  })
  const verb = targets.every(({ isOld }) => isOld) ? 'restore' : 'write'
  return [`${verb} ${formatList(values, values.length)} for keyspace ${code(name)}`]
}

/** A plan has one RF for all its datacenters, or one for each. */
function findPlannedRf({ options: { dc, to } }: PlanLink, datacenter: string | undefined): number | undefined {
  const index = dc === undefined || datacenter === undefined ? 0 : dc.split(',').indexOf(datacenter)
  const rfs = to?.split(',').map(Number) ?? []
  return index < 0 ? undefined : (rfs[index] ?? rfs[0])
}

function restoreNodes(change: ChangedCluster, finding: Finding): readonly string[] {
  const plan = findAnyPlan(finding)
  if (plan && isFactorPlan(plan)) return []

  const named = listEntities(finding).flatMap(entity => (entity.kind === 'datacenter' ? entity.name : []))
  const datacenters: readonly string[] = plan?.procedure === 'add-node' ? [plan.options.dc!] : named
  const isConcerned = (node: Node): boolean =>
    datacenters.length === 0 || datacenters.includes(getNodeDatacenter(node) ?? '')

  const removed = listMissedNodes(change).filter(isConcerned)
  const moved = change.nodes.filter(pair => isConcerned(pair.before) || isConcerned(pair.after))
  const restorePlace = (part: 'datacenter' | 'rack'): readonly string[] => {
    const nodes = moved.flatMap(({ before, after }) => {
      const [oldName, newName] = [before, after].map(({ location }) => knownValue<string>(location[part]))
      return oldName !== undefined && newName !== undefined && oldName !== newName ? after : []
    })
    return nodes.length > 0 ? [msg`restore the ${part} of [node|nodes] ${nodes}`] : []
  }
  return [
    ...restorePlace('datacenter'),
    ...restorePlace('rack'),
    ...(removed.length > 0 ? [msg`keep [node|nodes] ${removed}, or add [another in its|others in their] place`] : []),
  ]
}

/** Lists the removed nodes that leave their datacenter smaller, unless saved output shows them as down or gone. */
function listMissedNodes({ before, after, removed }: ChangedCluster): readonly Node[] {
  const isSmaller = (old: Datacenter): boolean => {
    const { nodes = [], racks = [] } = after.datacenters.find(({ name }) => name === old.name) ?? {}
    return nodes.length < old.nodes.length || racks.length < old.racks.length
  }
  const affected = new Set(before.datacenters.filter(isSmaller).flatMap(({ nodes }) => nodes))

  const isObserved = before.nodes.some(({ observed }) => observed)
  return removed.filter(node => affected.has(node) && (!isObserved || node.observed?.state === 'up'))
}

/** The settings at which each plan ends. */
const valuesByProcedure: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  login: { authenticator: 'PasswordAuthenticator', authorizer: 'CassandraAuthorizer' },
  'internode-encryption': { 'server_encryption_options.internode_encryption': 'all' },
  'client-encryption': { 'client_encryption_options.enabled': 'true', 'client_encryption_options.optional': 'false' },
  'change-snitch': { endpoint_snitch: 'GossipingPropertyFileSnitch' },
}

/** A plan reverses the edit if it ends at a value that the base has. */
function restoreSettings(
  { procedure }: PlanLink,
  comparison: ModelComparison,
  change: ChangedCluster | undefined,
): readonly string[] {
  const values = valuesByProcedure[procedure]
  if (!values) return []

  const changes = change ? listClusterChanges(change) : listChangesByCluster(comparison).flatMap(part => part.changes)
  const lines = changes
    .filter(({ kind, key, before }) => kind === 'setting' && before !== undefined && values[key] === before)
    .map(({ key, before }) => {
      const [name, section] = key.split('.').reverse()
      return `${code(`${name}: ${before}`)}${section ? ` in ${section}` : ''}`
    })
  return lines.length > 0 ? [`restore ${formatList(unique(lines))}`] : []
}

/** Checks for a plan that would enlarge a datacenter, or the replicas in one, that only the edit has. */
function concernsOnlyAdditions(
  plan: PlanLink,
  pair: BeforeAfter<Keyspace> | undefined,
  change: ChangedCluster | undefined,
): boolean {
  const datacenters = plan.options.dc?.split(',')
  if (!datacenters) return false
  if (plan.procedure === 'add-node')
    return change !== undefined && !change.before.datacenters.some(({ name }) => datacenters.includes(name))

  const first =
    pair && plan.procedure === 'change-factor' ? listAnyFactorChanges(pair).filter(({ before }) => before === 0) : []
  return datacenters.every(name => first.some(({ datacenter }) => datacenter === name))
}
