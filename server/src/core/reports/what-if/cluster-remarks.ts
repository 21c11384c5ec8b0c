/** The next steps of the panel that are no remedy: what would decide a result, why it is so, and what it costs. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasKnownNodes } from '../../model/cluster/cluster.ts'
import type { ClusterEstimate } from '../../simulation/estimates/cluster-estimate.ts'
import type { UnstatedFact } from '../../simulation/verdict/missing-facts.ts'
import { countAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import { describeDoubts } from '../../simulation/wording/doubt-messages.ts'
import { describeWorstProblem, selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import { findVerdictTopic } from '../../simulation/wording/verdict-text.ts'
import { describeWeakestPoint } from '../../simulation/wording/weakest-point.ts'
import type { ClusterFailureReport, FailureTextReportData } from '../failure-report.ts'
import type { Banner, Remark } from './banner.ts'
import { toTargetUnit } from './banner-names.ts'

export function listClusterRemarks(
  page: FailureTextReportData,
  { numbers, lost }: ClusterFailureReport,
  status: Banner['status'],
): readonly Remark[] {
  return [
    ...(status === 'UNKNOWN' ? [askForDecidingFact(page)] : []),
    ...remarkOnSharedUnit(page),
    ...remarkOnExtraReads(page.subject.scenario.cluster, numbers, lost.nodes),
  ]
}

function askForDecidingFact({ subject, assessment, missing }: FailureTextReportData): Remark {
  const { cluster } = subject.scenario
  const kind = 'question'
  const [doubt] = describeDoubts(assessment.doubts)
  if (doubt?.help) return { kind, title: 'What would decide this', note: doubt.help }
  if (!doubt && describeWorstProblem(subject, assessment)?.shortage?.dependsOnTokens)
    return { kind, title: 'The tokens are unknown', note: 'The output of `nodetool ring` has them.' }

  // Assumed nodes are always among the missing facts, but may have nothing to do with this result.
  const facts = missing.facts.filter(({ assumed }) => !assumed)
  const isAboutLogins = findVerdictTopic(assessment) === 'logins'
  const fact = facts.find(({ fact }) => !isAboutLogins || fact !== 'nodes')
  if (fact?.fact !== 'nodes' || !cluster.hasAssumedNodes)
    return { kind, title: fact ? describeFact(fact) : 'The files do not decide this' }
  return hasKnownNodes(cluster)
    ? { kind, title: 'Not all nodes are known', note: countAssumedNodes(cluster)! }
    : { kind, title: 'The nodes are assumed', note: 'One for each replica.' }
}

function describeFact(fact: UnstatedFact): string {
  switch (fact.fact) {
    case 'nodes':
      return 'Not all nodes and racks are known'
    case 'replication':
      return msg`The replication${fact.keyspace !== null && ` of ${fact.keyspace}`} is unknown`
    case 'levels':
      return 'The consistency levels are unknown'
    case 'authentication':
      return 'It is unknown whether clients log in'
    case 'memory':
      return 'The memory of the nodes is unknown'
  }
}

/** Explains why one rack or zone is enough to break a request. */
function remarkOnSharedUnit({ subject, assessment, targets }: FailureTextReportData): readonly Remark[] {
  const [unit, ...others] = targets.map(toTargetUnit)
  const isOneUnit = (unit?.kind === 'rack' || unit?.kind === 'zone') && others.length === 0
  // With a node down already, the lost replicas need not all be in the unit.
  if (!isOneUnit || subject.scenario.savedState?.down.length) return []
  if (assessment.result !== 'fails' || selectWorstResults(assessment)[0]?.result !== 'fails') return []

  const shared = describeWeakestPoint(subject.scenario, unit, assessment).sharedReplicas
  if (!shared || shared.count < 2) return []
  const count = shared.count === shared.rf ? 'All' : `${shared.count} of the`
  return [{ kind: 'info', title: `${count} ${shared.rf} replicas can share a ${unit.kind}` }]
}

/** Gives the largest increase. The tab Estimates has the others. */
function remarkOnExtraReads(
  { datacenters }: Cluster,
  numbers: readonly ClusterEstimate[],
  down: readonly string[],
): readonly Remark[] {
  const loads = numbers.filter(({ what }) => what === 'extraLoad').sort((a, b) => b.value - a.value)
  const [alike] = groupBy(loads, ({ told, nodes }) => [told, nodes].join()).values()
  if (!alike) return []

  const { told, datacenter, nodes = [], isMean } = alike[0]!
  const site = datacenters.find(({ name }) => name === datacenter)!
  const left = site.nodes.filter(({ name }) => !down.includes(name))
  const other = nodes.length === left.length && left.length < site.nodes.length && 'other '
  const counted = msg`${nodes.length === left.length && 'the '}${other}${nodes.length} nodes${datacenters.length > 1 && ` in ${site.name}`}`

  const keyspaces = unique(alike.flatMap(({ keyspace }) => keyspace ?? []))
  return [
    {
      kind: 'info',
      title: `${capitalize(told)} more reads on ${nodes.length > 1 ? counted : formatList(nodes)}`,
      note: msg`For ${keyspaces}${isMean && ', on average'}.`,
      hasEstimates: true,
    },
  ]
}
