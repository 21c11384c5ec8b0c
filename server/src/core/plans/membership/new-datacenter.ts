/** Validates the request for a new datacenter, and decides which keyspaces it gets and where it streams them from. */

import {
  listUnknownKeyspaces,
  listUnsettledKeyspaces,
  refuseUnknownKeyspaces,
} from '../../changes/unknown-replication.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { mentionPlan } from '../../format/commands.ts'
import { code } from '../../format/message-template.ts'
import { joinTexts, text, type Wording } from '../../format/text.ts'
import { createUnknownNameError } from '../../help/unknown-name.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { RfByDatacenter } from '../../model/keyspace/plain-factors.ts'
import { mayStoreIn } from '../../model/keyspace/residency.ts'
import type { Node } from '../../model/node/node.ts'
import { findJoiningNodes } from '../../simulation/scenario/joining-nodes.ts'
import { splitList } from '../../strings/split-list.ts'
import { listDatacenterNodes, listNames } from '../commands/data-commands.ts'
import { type NewNode, validateNodeCopyable } from '../edits/new-node-files.ts'
import { createValueError, type PlanError } from '../plan-error.ts'
import type { OptionChoice, PlanAnswers, PlanClusterState, PlanRequest } from '../procedure.ts'
import { listSimpleKeyspaces, spreadFactors, validateDatacentersKnown } from '../procedures/change-strategy.ts'
import { findKeyspace, findRfByDatacenter, isMappedTo } from '../replication/replication-edits.ts'
import type { FactorsByKeyspace } from '../replication/replication-steps.ts'

export interface NewDatacenter {
  readonly start: Cluster
  readonly datacenter: string
  /** The nodes to add. If the plan is partly done, only those that do not exist yet. */
  readonly hosts: readonly NewNode[]
  /** The names of all nodes of the new datacenter. */
  readonly nodeNames: readonly string[]
  readonly reference: Node
  /** The SimpleStrategy keyspaces, with the replication that they get before the first new node starts. */
  readonly converted: FactorsByKeyspace
  /** The keyspaces that the new datacenter gets, with their replication in the existing datacenters. */
  readonly replicated: FactorsByKeyspace
  readonly requestedRfs: ReadonlyMap<string, number>
  /** The keyspaces that it does not get. */
  readonly omitted: readonly string[]
  /** The existing datacenters that a rebuild could copy from. */
  readonly sources: readonly string[]
}

export function resolveNewDatacenter(request: PlanRequest, state: PlanClusterState): Result<NewDatacenter, PlanError> {
  const { datacenter, hosts } = request
  const { cluster } = state
  if (datacenter === undefined) return err('add-datacenter needs --dc NAME.')
  const existing = listNames(listDatacenterNodes(cluster, datacenter))
  if (existing.length === 0 && hosts.length === 0)
    return err('add-datacenter needs --new NAME=ADDRESS,RACK for each node.')

  const sources = listSources(cluster, datacenter)
  const reference = sources[0]?.nodes[0]
  if (!reference) return err('There is no existing datacenter to rebuild the new one from.')
  const newHosts = hosts.filter(({ name }) => !existing.includes(name))
  const problem = validateHosts(state, { ...request, hosts: newHosts }, reference)
  if (problem !== undefined) return err(problem)

  // A keyspace that `--keyspace` leaves out is left out on purpose.
  const needed = cluster.keyspaces.filter(({ isSystem }) => isSystem || request.keyspace === undefined)
  const refusal = refuseUnknownKeyspaces([
    ...listUnknownKeyspaces(needed),
    ...(state.typed ? listUnsettledKeyspaces(state.typed.change) : []),
  ])
  // A change review prints no steps, and must still see their order.
  if (refusal !== undefined && !request.ignoresAssumptions) return err(refusal)

  const simple = new Map(listSimpleKeyspaces(cluster))
  if (request.ignoresAssumptions && !findKeyspace(cluster, authKeyspaceName)) simple.delete(authKeyspaceName)
  const unknownDatacenters = simple.size > 0 ? validateDatacentersKnown(cluster) : undefined
  if (unknownDatacenters !== undefined && !request.ignoresAssumptions) return err(unknownDatacenters)

  // Nodes that have joined may already own data of a SimpleStrategy keyspace, so their datacenter needs replicas too.
  const converted = spreadFactors(simple, cluster.datacenters)
  const known = cluster.keyspaces.flatMap(keyspace => {
    const factors = findRfByDatacenter(keyspace)
    return factors && sources.some(({ name }) => factors.get(name)) ? [[keyspace.name as string, factors] as const] : []
  })
  const candidates = new Map([...known, ...converted])
  const replicated = selectKeyspaces(request, cluster, candidates, sources)
  if (!replicated.ok) return replicated
  const requestedRfs = parseRfs(request, [...replicated.value.keys()], cluster)
  if (!requestedRfs.ok) return requestedRfs

  return ok({
    start: cluster,
    datacenter,
    reference,
    hosts: newHosts.map((host, index) => ({
      ...host,
      datacenter,
      rack: host.rack ?? `r${index + 1}`,
      bootstraps: false,
    })),
    nodeNames: [...existing, ...listNames(newHosts)],
    converted,
    replicated: replicated.value,
    requestedRfs: requestedRfs.value,
    omitted: listNames(cluster.keyspaces).filter(name => !replicated.value.has(name)),
    sources: listNames(sources),
  })
}

/** `to` has one RF for all selected keyspaces, or one for each of `keyspace`. */
function parseRfs(
  { keyspace, to }: PlanRequest,
  selected: readonly string[],
  cluster: Cluster,
): Result<ReadonlyMap<string, number>, PlanError> {
  if (to === undefined) return ok(new Map())
  const isOwn = (name: string) => findKeyspace(cluster, name)?.isSystem === false
  const [names, rfs] = [keyspace === undefined ? selected.filter(isOwn) : splitList(keyspace), splitList(to)]

  const isValid =
    rfs.every(rf => /^[1-9]\d{0,2}$/.test(rf)) && (rfs.length === 1 || (!!keyspace && rfs.length === names.length))
  return isValid
    ? ok(new Map(names.map((name, index) => [name, Number(rfs[index] ?? rfs[0])])))
    : err(createValueError(to, 'Expected one replication factor, or one for each keyspace.'))
}

function listSources(cluster: Cluster, excluded: string): readonly Datacenter[] {
  const joining = findJoiningNodes(cluster).datacenters
  const countKeyspaces = ({ name }: Datacenter) =>
    cluster.keyspaces.filter(keyspace => isMappedTo(keyspace, name)).length
  return cluster.datacenters
    .filter(({ name, nodes }) => name !== excluded && nodes.length > 0 && !joining.has(name))
    .toSorted((a, b) => countKeyspaces(b) - countKeyspaces(a))
}

function validateHosts(
  state: PlanClusterState,
  { datacenter = '', hosts }: PlanRequest,
  reference: Node,
): Wording | undefined {
  if (hosts.length === 0) return undefined
  const { cluster } = state
  const conflicting = hosts.find(({ name, address }) =>
    cluster.nodes.some(node => node.name === name || node.knownAddresses.includes(address)),
  )
  if (conflicting) return `Another node already has the name or address of the new node ${conflicting.name}.`
  const hasData =
    listDatacenterNodes(cluster, datacenter).length > 0 &&
    !findJoiningNodes(cluster).datacenters.has(datacenter) &&
    cluster.keyspaces.some(keyspace => isMappedTo(keyspace, datacenter))
  if (hasData)
    return joinTexts(
      `Datacenter ${datacenter} already has data, and its new nodes must stream it.`,
      text`Use ${mentionPlan('add-node')} instead.`,
    )
  return validateNodeCopyable(state, reference, hosts)
}

/**
 * Selects the system keyspaces, and those of `--keyspace`. The default is the keyspaces that every datacenter has,
 * because the others may be kept out of some regions on purpose.
 */
function selectKeyspaces(
  { keyspace: option, datacenter = '' }: PlanRequest,
  cluster: Cluster,
  candidates: FactorsByKeyspace,
  sources: readonly Datacenter[],
): Result<FactorsByKeyspace, PlanError> {
  const requested = option === undefined ? undefined : splitList(option)
  const unknown = requested?.find(name => !candidates.has(name))
  if (unknown !== undefined)
    return findKeyspace(cluster, unknown)
      ? err(`The files do not show which datacenters have replicas of keyspace ${code(unknown)}.`)
      : createUnknownNameError('keyspace', unknown, cluster.keyspaces)
  const isSystem = (name: string) => findKeyspace(cluster, name)?.isSystem ?? true
  const isAllowed = (name: string) => mayStoreIn({ name, cluster }, datacenter)
  const isWanted = (name: string, factors: RfByDatacenter) =>
    requested?.includes(name) ||
    (isAllowed(name) && (factors.get(datacenter) || (!requested && sources.every(source => factors.get(source.name)))))
  const selected = new Map([...candidates].filter(([name, factors]) => isSystem(name) || isWanted(name, factors)))
  const choices = [...candidates.keys()].filter(name => !isSystem(name) && isAllowed(name))
  if (choices.length === 0 || choices.some(name => selected.has(name))) return ok(selected)
  return err({ kind: 'no-keyspace', datacenter, choices })
}

/** Lists the keyspaces that a new datacenter can get. Those that `selectKeyspaces` takes by default are selected. */
export function listKeyspaceChoices(cluster: Cluster, { dc = '' }: PlanAnswers): readonly OptionChoice[] {
  const simple = listSimpleKeyspaces(cluster)
  const sources = listSources(cluster, '')
  return cluster.keyspaces
    .filter(keyspace => !keyspace.isSystem && (simple.has(keyspace.name) || findRfByDatacenter(keyspace)))
    .filter(keyspace => mayStoreIn(keyspace, dc))
    .map(keyspace => ({
      value: keyspace.name,
      isSelected: simple.has(keyspace.name) || sources.every(({ name }) => isMappedTo(keyspace, name)),
    }))
}
