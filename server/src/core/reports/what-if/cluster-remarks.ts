/** The next steps of the panel that are no remedy: what would decide a result, why it is so, and what it costs. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasKnownNodes } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { ClusterEstimate } from '../../simulation/estimates/cluster-estimate.ts'
import type { AssessedCluster, Assessment } from '../../simulation/verdict/assess-failure.ts'
import { isAboutLogins, type UnstatedFact } from '../../simulation/verdict/missing-facts.ts'
import { isSplitDoubt } from '../../simulation/verdict/network-doubts.ts'
import { lacksOnlyLogins } from '../../simulation/verdict/unknown-logins.ts'
import { countAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import { describeDoubts } from '../../simulation/wording/doubt-messages.ts'
import { toTargetUnit } from '../../simulation/wording/situation.ts'
import { describeWorstProblem, selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import { describeWeakestPoint } from '../../simulation/wording/weakest-point.ts'
import type { ClusterFailureReport, FailureTextReportData } from '../failure/failure-report.ts'
import type { Remark } from './banner.ts'

/** `open` is set if the panel's verdict is unknown. */
export function listClusterRemarks(
  page: FailureTextReportData,
  { numbers, lost }: ClusterFailureReport,
  open: OpenQuestion | undefined,
): readonly Remark[] {
  return [
    ...(open ? [askForDecidingFact(page, open)] : []),
    ...remarkOnSharedUnit(page),
    ...remarkOnExtraReads(page.subject.scenario.cluster, numbers, lost.nodes),
  ]
}

/** What leaves a result unknown. */
export interface OpenQuestion {
  readonly topic: 'network' | 'route' | 'logins' | 'tokens' | 'other'
  /** How to settle the first doubt. */
  readonly help?: string
}

export function findOpenQuestion(subject: AssessedCluster, assessment: Assessment): OpenQuestion {
  const [first] = describeDoubts(assessment.doubts)
  if (first?.help)
    return { topic: isSplitDoubt(first.doubt) ? 'network' : 'other', help: first.editorHelp ?? first.help }
  if (lacksOnlyLogins(assessment)) return { topic: 'logins' }
  if (selectWorstResults(assessment)[0]?.outcome.routeDoubt) return { topic: 'route' }
  return { topic: !first && describeWorstProblem(subject, assessment)?.shortage?.dependsOnTokens ? 'tokens' : 'other' }
}

function askForDecidingFact({ subject, missing }: FailureTextReportData, { topic, help }: OpenQuestion): Remark {
  const { cluster } = subject.scenario
  const kind = 'question'
  if (help)
    return { kind, title: topic === 'network' ? 'Some nodes may be cut off' : 'The answer is not definite', note: help }
  if (topic === 'route') return { kind, title: 'A WireGuard route is in doubt', note: 'The files do not confirm it.' }
  if (topic === 'tokens')
    return {
      kind,
      title: 'The tokens are unknown',
      note: 'The output of `nodetool ring` has them.',
      asksForTokens: true,
    }

  // Other facts may be missing too, but they would not decide whether logins work.
  const fact = missing.facts.find(other => !other.assumed && (topic !== 'logins' || isAboutLogins(other)))
  if (fact?.fact === 'replication' && fact.keyspace === authKeyspaceName) {
    const note = 'Cassandra keeps passwords there. With the default, RF 1, logins can fail.'
    return {
      kind,
      title: 'No file shows how system_auth is replicated',
      note,
      ...(topic === 'logins' && { asksForLogins: true }),
    }
  }
  if (fact?.fact !== 'nodes' || !cluster.hasAssumedNodes)
    return { kind, title: fact ? describeFact(fact) : 'The files do not give a definite answer' }
  return hasKnownNodes(cluster)
    ? { kind, title: 'Not all nodes are known', note: countAssumedNodes(cluster)! }
    : { kind, title: 'The nodes are assumed', note: 'Foretell assumed one node for each replica.' }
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
  const dc = datacenters.find(({ name }) => name === datacenter)!
  const left = dc.nodes.filter(({ name }) => !down.includes(name))
  const isAll = nodes.length === left.length
  const counted = `${isAll && left.length < dc.nodes.length ? 'other ' : ''}${nodes.length} nodes`
  const owner = datacenters.length > 1 ? `${dc.name}'${dc.name.endsWith('s') ? '' : 's'}` : 'the'
  const several = isAll ? `${owner} ${counted}` : msg`${counted}${datacenters.length > 1 && ` in ${dc.name}`}`

  const keyspaces = unique(alike.flatMap(({ keyspace }) => keyspace ?? []))
  return [
    {
      kind: 'info',
      title: `${capitalize(told)} more reads on ${nodes.length > 1 ? several : formatList(nodes)}`,
      note: msg`This is ${isMean ? 'the average ' : ''}for ${keyspaces}.`,
      hasEstimates: true,
    },
  ]
}
