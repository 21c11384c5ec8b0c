/** The help of a rule that advises another replication: the change, what makes it safe, and its plans. */

import { assessReplicationChange, type NodeNeed } from '../../changes/safe-replication.ts'
import { listSafetyConditions } from '../../changes/safety-conditions.ts'
import { groupBy } from '../../collections/group-by.ts'
import { msg } from '../../format/message-template.ts'
import type { PlanLink } from '../../format/plan-link.ts'
import { ifDeployed, offerPlans, text, type Wording } from '../../format/text.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { AddedNode } from '../../model/cluster/added-nodes.ts'
import { type Cluster, type Keyspace, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import { countAllNodes } from '../../model/cluster/exact-counts.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { listMapFactors } from '../../model/keyspace/map-replicas.ts'
import type { RfByDatacenter } from '../../model/keyspace/plain-factors.ts'
import { toFactors } from '../../model/keyspace/plain-factors.ts'
import { knownValue } from '../../source/fact.ts'
import { linkFactorPlan, linkSimplePlan, linkStrategyPlan, recommendedRf } from './factor-plan.ts'
import { chooseRacks, describeNewNodes, linkNodePlans, listNewNodeConditions, needsSavedOutput } from './new-nodes.ts'

export interface AdvisedKeyspace {
  readonly keyspace: string
  readonly cluster: Cluster | undefined
  /** A number is the RF of SimpleStrategy. */
  readonly from: RfByDatacenter | number
  readonly isRfAssumed?: boolean
}

/** An RF that the files leave open is taken for 1, which needs the most care. */
export function toAdvised(keyspace: Keyspace): AdvisedKeyspace {
  const { name, cluster, replication } = keyspace
  const known = getRingReplication(keyspace)
  if (known) return { keyspace: name, cluster, from: toFactors(known) }

  const factors = new Map(listMapFactors(keyspace).map(([datacenter, rf = 1]) => [datacenter, rf]))
  return { keyspace: name, cluster, from: replication.kind === 'simple' ? 1 : factors, isRfAssumed: true }
}

/** Advises these RFs in some datacenters of a keyspace with NetworkTopologyStrategy. `intro` starts the sentence. */
export function adviseOnFactors(subject: AdvisedKeyspace, factors: RfByDatacenter, intro = ''): Wording {
  const from = subject.from as RfByDatacenter
  const getCurrent = (name: string): number => from.get(name) ?? 0
  const isFirst = [...factors.keys()].every(name => getCurrent(name) === 0)
  const isLowering = [...factors].some(([name, rf]) => rf < getCurrent(name))
  const isRaising = [...factors].some(([name, rf]) => rf > getCurrent(name))

  const hasChoice = isFirst || from.size > 1 || (subject.cluster?.datacenters.length ?? 0) > 1
  const targets = [...groupBy(factors, ([, rf]) => rf)].map(([rf, group]) => {
    const names = group.map(([name]) => name)
    return `${isFirst ? 'RF' : 'to'} ${rf}${hasChoice ? ` in ${formatList(names, 5)}` : ''}`
  })
  const direction = isLowering ? 'lower' : 'raise'
  const verb = isFirst ? 'give' : `${isLowering && isRaising ? 'change' : direction} the replication factor of`

  const to = new Map([...factors, ...[...from].filter(([name]) => !factors.has(name))])
  const action = `${verb} ${subject.keyspace} ${formatList(targets, 5)}`
  return adviseOnChange(subject, to, { action, link: linkFactorPlan(subject.keyspace, [...factors]) }, intro)
}

/** Advises another RF for SimpleStrategy. The keyspace leaves that strategy in the same step, if it can. */
export function adviseOnSimpleFactor(subject: AdvisedKeyspace, rf: number): Wording {
  const { keyspace, cluster, from } = subject
  const names = listStrategyDatacenters(cluster)
  if (names) return adviseOnNewStrategy(subject, new Map(names.map(name => [name, rf])), rf)

  const action = `${rf < Number(from) ? 'lower' : 'raise'} the replication factor of ${keyspace} to ${rf}`
  return adviseOnChange(subject, rf, { action, link: linkSimplePlan(keyspace, rf) })
}

/** Returns the datacenters that a new strategy gets, if the files show them all or name several. */
export function listStrategyDatacenters(cluster: Cluster | undefined): readonly string[] | undefined {
  const names = cluster ? completeCluster(cluster).datacenters.map(({ name }) => name) : []
  const areKnown = names.length > 1 || (names.length === 1 && isClusterComplete(cluster!))
  return areKnown && !names.some(name => name === unnamedDatacenter) ? names : undefined
}

/** The usual RF is chosen at once, because a weaker one would be reported next, if any datacenter has room for it. */
export function chooseStrategyRf({ cluster, replication }: Keyspace): number | undefined {
  const rf = replication.kind === 'simple' ? knownValue(replication.rf)?.total : undefined
  const sizes = cluster!.datacenters.map(({ name }) => countAllNodes(cluster, name) ?? recommendedRf)
  const room = Math.min(recommendedRf, sizes.length > 0 ? Math.max(...sizes) : recommendedRf)

  // Two nodes alone keep their RF. Among several datacenters, each node is worth a local copy.
  return rf && (room === recommendedRf || sizes.length > 1) ? Math.max(rf, room) : rf
}

export const adviseOnStrategy = (keyspace: Keyspace): Wording =>
  adviseOnSpreading(toAdvised(keyspace), chooseStrategyRf(keyspace) ?? recommendedRf)

/** Advises NetworkTopologyStrategy with `rf` in each datacenter, as far as that has nodes. */
export function adviseOnSpreading(subject: AdvisedKeyspace, rf: number, intro = ''): Wording {
  const cluster = subject.cluster!
  const factors = completeCluster(cluster).datacenters.map(
    ({ name }) => [name, Math.min(rf, countAllNodes(cluster, name) ?? rf)] as const,
  )
  return adviseOnNewStrategy(subject, new Map(factors), rf, intro)
}

function adviseOnNewStrategy(subject: AdvisedKeyspace, to: RfByDatacenter, planRf: number, intro = ''): Wording {
  const byRf = [...groupBy(to, ([, rf]) => rf)]
  const factors = byRf.map(([rf, group]) => {
    const names = group.map(([name]) => name)
    return msg`RF ${rf}${to.size > 1 && ` in ${byRf.length > 1 ? formatList(names, 5) : 'each datacenter'}`}`
  })

  const action = `move ${subject.keyspace} to NetworkTopologyStrategy with ${formatList(factors, 5)}`
  const cluster = subject.cluster && completeCluster(subject.cluster)
  return adviseOnChange(
    { ...subject, cluster },
    to,
    { action, link: linkStrategyPlan(subject.keyspace, planRf) },
    intro,
  )
}

/** Nodes that the files show to be missing come first. */
function adviseOnChange(
  subject: AdvisedKeyspace,
  to: RfByDatacenter | number,
  step: Omit<ReplicaStep, 'conditions'>,
  intro = '',
): Wording {
  const safety = assessReplicationChange({ ...subject, to })
  const added = subject.cluster ? listMissingNodes(subject.cluster, safety.nodes) : []
  const nodes = added.length > 0 ? safety.nodes.filter(({ present }) => present === undefined) : safety.nodes
  return compose(subject, added, intro, { ...step, conditions: listSafetyConditions([{ ...safety, nodes }]) })
}

/** Advises nodes until each datacenter has `count` of them. */
export function adviseOnNodes(subject: Omit<AdvisedKeyspace, 'from'>, needs: readonly NodeNeed[]): Wording {
  const added = subject.cluster ? listMissingNodes(subject.cluster, needs) : []
  if (added.length > 0) return compose(subject, added, '')
  return msg`Add nodes until ${needs[0]!.datacenter ?? 'the cluster'} has ${needs[0]!.count}. If it has them already, list them in foretell.yaml`
}

/** With SimpleStrategy, any datacenter will do, so the smallest gets the nodes. */
function listMissingNodes({ datacenters }: Cluster, needs: readonly NodeNeed[]): readonly AddedNode[] {
  const [smallest] = datacenters.toSorted((a, b) => a.nodes.length - b.nodes.length)
  return needs.flatMap(({ datacenter: name, count, present = count }) => {
    const datacenter = name === undefined ? smallest : datacenters.find(other => other.name === name)
    return datacenter
      ? chooseRacks(datacenter, count - present).map(rack => ({ datacenter: datacenter.name, rack }))
      : []
  })
}

interface ReplicaStep {
  /** An imperative phrase in lower case. */
  readonly action: string
  readonly conditions: readonly string[]
  readonly link: PlanLink
}

function compose(
  { cluster, keyspace }: Omit<AdvisedKeyspace, 'from'>,
  added: readonly AddedNode[],
  intro: string,
  step?: ReplicaStep,
): Wording {
  const addsNodes = added.length > 0
  const actions = [addsNodes && describeNewNodes(cluster!, added), step?.action].filter(Boolean)
  const edit = capitalize(intro + actions.join(', then '))
  const sentences = [edit, ...(addsNodes ? listNewNodeConditions(cluster!, added) : []), ...(step?.conditions ?? [])]

  const links = [...(addsNodes ? linkNodePlans(cluster!, added, keyspace) : []), ...(step ? [step.link] : [])]
  const delays = addsNodes && needsSavedOutput(cluster!) ? (['saved-output'] as const) : []
  return ifDeployed(text`${sentences.join('. ')}. ${offerPlans({ links, delays })}`, edit)
}
