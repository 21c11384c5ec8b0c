/** The `because` of an outcome: one sentence, without a final period, that explains the verdict and names the nodes. */

import type { ClusterView } from '../analysis/failure/cluster-view.ts'
import type { LossOutcome, LossReason, Verdict } from '../analysis/failure/outcome.ts'
import { hostNames, type Loss, tunnelName } from '../analysis/network/reachability.ts'
import type { CoordinatorClass, Judgement, Requirement } from '../analysis/requests/verdict-of-ranges.ts'
import { byCodeUnit } from '../analysis/ring/cluster-shape.ts'
import { formatPercent, formatUnavailableShare } from '../format/percent.ts'
import { say } from '../format/say.ts'
import { list } from '../format/words.ts'
import { findTightestRequirement } from './tightest-requirement.ts'

/** What was lost, where. */
export interface LossInCluster {
  readonly cluster: ClusterView
  readonly loss: Loss
}

type Explained = Pick<LossOutcome, 'level' | 'clientDatacenter' | 'verdict' | 'reason' | 'required' | 'empty'>

export function becauseOf(outcome: Explained, lost: LossInCluster): string {
  const { empty, verdict, required, reason } = outcome
  if (empty.length === 0 || verdict === 'survives') return reasonText(outcome, lost)
  const filled = 'until nodetool rebuild has finished'
  const { datacenter, joining } = findTightestRequirement(required)
  if (reason.kind !== 'no coordinator' && joining)
    return `${datacenter} is joining, so its replicas respond but have no data ${filled}`
  return say`${reasonText(outcome, lost)}; ${empty} [is|are] joining and [has|have] no data ${filled}`
}

function reasonText({ reason, level, clientDatacenter, verdict }: Explained, lost: LossInCluster): string {
  switch (reason.kind) {
    case 'judged':
      return judgedText(reason.judgement, { level, datacenter: clientDatacenter, ...lost })
    case 'bounds':
      return boundsText(reason, { datacenter: clientDatacenter, ...lost })
    case 'expected':
      return expectedText(reason, verdict, lost)
    case 'empty copies possible':
      return `only reads at LOCAL_ levels are certain to stay in ${clientDatacenter}`
    case 'empty copies anywhere':
      return 'SimpleStrategy ignores datacenters, so some keys are read from replicas that are still empty'
    case 'no coordinator':
      return failoverText(clientDatacenter, reason.elsewhere)
  }
}

/** For a client datacenter without a live coordinator. */
function failoverText(
  datacenter: string,
  elsewhere: readonly { readonly datacenter: string; readonly verdict: Verdict }[],
): string {
  const start = `no node is up in ${datacenter} to coordinate`
  if (elsewhere.length === 0) return `${start}, or in any other datacenter`
  const others = elsewhere.map(each => `${each.datacenter} it ${failoverVerb[each.verdict]}`)
  return `${start}; after a failover to ${others.join(', to ')}`
}

const failoverVerb: { readonly [V in Verdict]: string } = {
  survives: 'would succeed',
  partial: 'would fail for part of the data',
  fails: 'would also fail',
  unknown: 'may fail',
}

const manyNames = 6
const named = (names: readonly string[]) => list(names, manyNames)

// By known tokens

interface JudgedInCluster extends LossInCluster {
  readonly level: string
  readonly datacenter: string
}

function judgedText(judgement: Judgement, lost: JudgedInCluster): string {
  const { shape } = lost.cluster
  const main = worstText(judgement, lost)
  const { differ } = judgement
  if (!differ) return main
  const nameOf = (group: { coordinators: readonly number[] }) => shape.nodes[group.coordinators[0]!]!.name
  const missed = differ.state.members
    .filter(node => differ.can.reaches[node] === 1 && differ.cannot.reaches[node] !== 1)
    .map(node => shape.nodes[node]!.name)
  const why = missed.length > 0 ? ` because it cannot reach ${named(missed)}` : ''
  const [can, cannot] = [nameOf(differ.can), nameOf(differ.cannot)]
  return `${main}; it depends on the coordinator: ${can} succeeds, but ${cannot} fails${why}`
}

function worstText({ worst, verdict }: Judgement, lost: JudgedInCluster): string {
  const { shape } = lost.cluster
  const { check, group, state, required } = worst
  if (check.kind === 'batchlog') return batchlogText(required[0]!, verdict, lost.datacenter)
  if (check.kind === 'every node')
    return everyNodeText(shape.nodes.flatMap(({ name }, node) => (group.reaches[node] === 1 ? [] : [name])))
  const tight = findTightestRequirement(required)
  const needs = needsText(check.level, tight)
  if (tight.needed === 0) return `${needs}, because a stored hint is enough`
  const scope = tight.datacenter === null ? undefined : shape.datacenters.indexOf(tight.datacenter)
  const members = (state?.members ?? []).filter(
    node =>
      (scope === undefined || shape.datacenterOf[node] === scope) &&
      !check.empty?.includes(shape.nodes[node]!.datacenter),
  )
  if (members.length === 0) return `${needs}, but ${noCopyText(tight.datacenter)}`
  const names = (nodes: readonly number[]) =>
    [...nodes].sort((a, b) => shape.nameRank[a]! - shape.nameRank[b]!).map(node => shape.nodes[node]!.name)
  const gone = goneText({
    lost: names(members.filter(node => lost.loss.hosts.has(node))),
    cut: names(members.filter(node => !lost.loss.hosts.has(node) && group.reaches[node] !== 1)),
    parted: check.passedOn ? names(nodesApart(members, group)) : [],
    from: shape.nodes[group.coordinators[0]!]!.name,
  })
  const all = named(names(members))
  if (tight.alive < tight.needed) {
    if (!gone) return `${needs}, but ranges on ${all} have only ${members.length}`
    return `${needs}, but ranges on ${all} have ${tight.alive === 0 ? 'none' : `only ${tight.alive}`}, because ${gone}`
  }
  return gone
    ? `${needs} and every range has at least ${tight.alive}, although ${gone}`
    : `${needs} and every range has ${tight.alive}, such as ${all}`
}

/** Replicas that the coordinators reach, and that do not reach another one of their datacenter. */
function nodesApart(members: readonly number[], { reaches, passesOn }: CoordinatorClass): readonly number[] {
  return members.filter(node => {
    const within = reaches[node] ? passesOn?.get(node) : undefined
    return within && members.some(other => reaches[other] && passesOn!.has(other) && !within[other])
  })
}

function noCopyText(datacenter: string | null): string {
  return datacenter === null ? 'the keyspace has no replicas' : `some ranges have no replica in ${datacenter}`
}

interface GoneNodes {
  readonly lost: readonly string[]
  readonly cut: readonly string[]
  readonly parted: readonly string[]
  /** The coordinator. */
  readonly from: string
}

function goneText({ lost, cut, parted, from }: GoneNodes): string {
  const parts = [
    lost.length > 0 && say`${named(lost)} ${lost.length === 1 ? 'is' : 'are'} down`,
    cut.length > 0 && `${named(cut)} cannot be reached from ${from}`,
    parted.length > 0 &&
      `${named(parted)} cannot ${parted.length > 2 ? 'all ' : ''}reach each other to forward the write`,
  ]
  return parts.filter(Boolean).join(' and ')
}

/** `LOCAL_QUORUM needs 2 live replicas in dc1`. */
function needsText(level: string, { needed, datacenter, full }: Requirement): string {
  const where = datacenter === null ? '' : ` in ${datacenter}`
  return say`${level} needs ${needed} live ${full ? 'full ' : ''}[replica|replicas]${where}`
}

function batchlogText({ needed, alive }: Requirement, verdict: Verdict, datacenter: string): string {
  if (verdict === 'survives') return `${datacenter} has ${alive} live nodes to store the batchlog of a logged batch`
  return say`a logged batch needs ${needed} live nodes in ${datacenter} for its batchlog, but only ${alive} [is|are] up`
}

function everyNodeText(missing: readonly string[]): string {
  if (missing.length === 0) return 'TRUNCATE needs every node, and all are up'
  return `TRUNCATE needs every node, but ${named(missing)} cannot be reached`
}

// Whatever the tokens are

function boundsText(
  reason: Extract<LossReason, { kind: 'bounds' }>,
  lost: LossInCluster & { readonly datacenter: string },
): string {
  const main = boundText(reason, lost)
  if (!reason.differ) return main
  const [can, cannot] = reason.differ.map(node => lost.cluster.shape.nodes[node]!.name)
  return `${main}; it depends on the coordinator: ${can} succeeds for every range, but ${cannot} may fail for some`
}

function boundText(
  { check, required, verdict, most }: Extract<LossReason, { kind: 'bounds' }>,
  lost: LossInCluster & { readonly datacenter: string },
): string {
  if (check.kind === 'batchlog') return batchlogText(required[0]!, verdict, lost.datacenter)
  if (check.kind === 'every node')
    return verdict === 'survives' ? everyNodeText([]) : `TRUNCATE needs every node and fails ${lostText(lost)}`
  const tight = findTightestRequirement(required)
  const needs = needsText(check.level, tight)
  if (tight.needed === 0) return `${needs}, because a stored hint is enough`
  if (verdict === 'survives') return `${needs} and every range has at least ${tight.alive} ${lostText(lost)}`
  const best = most[required.indexOf(tight)] ?? tight
  return `${needs}, but no range has ${best.alive === 0 ? 'any' : `more than ${best.alive}`} ${lostText(lost)}`
}

/** `with db1 and gateway gw1 down`. */
function lostText({ cluster: { shape, network }, loss }: LossInCluster): string {
  const names = hostNames(shape, network)
  const sorted = (texts: readonly string[]) => [...texts].sort(byCodeUnit)
  const hosts = [...loss.hosts].filter(host => names[host] !== undefined)
  const lost = [
    ...sorted(hosts.filter(host => host < shape.nodes.length).map(host => names[host]!)),
    ...sorted(hosts.filter(host => host >= shape.nodes.length).map(host => `gateway ${names[host]}`)),
    ...sorted(network ? [...loss.tunnels].map(key => `tunnel ${tunnelName(names, key)}`) : []),
  ]
  return lost.length === 0 ? 'with all nodes up' : `with ${named(lost)} down`
}

// By sampled rings

function expectedText(
  { ring }: Extract<LossReason, { kind: 'expected' }>,
  verdict: Verdict,
  lost: LossInCluster,
): string {
  const share = formatUnavailableShare(ring)
  if (share === undefined)
    return `${lostText(lost)}, part of the data ${verdict === 'partial' ? 'is' : 'may be'} unavailable`
  const [min, max] = [formatPercent(1 - ring.upper), formatPercent(1 - ring.lower)]
  const spread = min === max ? '' : ` (${min} to ${max} in most rings)`
  return `${lostText(lost)}, ${share} of the data is unavailable; this is an average over unknown tokens${spread}`
}
