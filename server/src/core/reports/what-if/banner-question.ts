/** Links an unknown verdict to the control of the panel that would settle it. */

import { unique } from '../../collections/lists.ts'
import { capitalize } from '../../format/text-format.ts'
import { isAssumedDatacenter, listSingleLostNodes } from '../../simulation/assessment/assumed-nodes.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { describeWorstProblem, selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import { findVerdictTopic } from '../../simulation/wording/verdict-text.ts'
import type { FailureTextReportData } from '../failure/failure-report.ts'
import type { Phrase } from './banner.ts'

const askAbout = (phrase: Phrase): readonly Phrase[] => [
  { text: 'It depends on ' },
  { ...phrase, style: 'question' },
  { text: '.' },
]

/** Says why an outcome is unknown. A request that only a doubt keeps from failing has that doubt instead. */
export function findQuestion({ subject, assessment, failure }: FailureTextReportData): readonly Phrase[] | undefined {
  if (findVerdictTopic(assessment) !== 'problem') return undefined
  const { result, outcome, isDoubted } = selectWorstResults(assessment)[0]!
  const shortage = result === 'unknown' && describeWorstProblem(subject, assessment)?.shortage
  if (!shortage) return undefined

  if (shortage.dependsOnTokens) return askAbout({ text: 'the tokens', subject: 'state' })
  if (isDoubted || assessment.doubts.some(({ reason }) => reason === 'unknown-place')) return undefined

  const { cluster } = subject.scenario
  const { topology } = getClusterAnalysisInput(cluster)
  const split = listSingleLostNodes(topology, failure).map(node => topology.nodes[node]!.datacenter)
  const assumed = unique(split).filter(name => isAssumedDatacenter(cluster, name))
  const datacenter = assumed.find(name => name === outcome.clientDatacenter) ?? assumed[0]
  if (datacenter === undefined) return [{ text: `${capitalize(outcome.because)}.` }]

  const owner = cluster.datacenters.length > 1 ? datacenter : 'the cluster'
  return askAbout({ text: `how many nodes ${owner} has`, subject: 'nodes', datacenter })
}
