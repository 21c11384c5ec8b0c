/** The remedies under a scorecard. */

import { groupBy } from '../collections/group-by.ts'
import { joinSentences } from '../format/message-template.ts'
import { formatAlternatives } from '../format/text-format.ts'
import { findFailureRemedies } from '../remedies/failure-remedies.ts'
import type { AssessedCluster } from '../simulation/verdict/assess-failure.ts'
import type { Scorecard } from '../simulation/verdict/scorecard.ts'
import { formatFailureTarget } from '../simulation/wording/unit-names.ts'

/** Builds one paragraph for each failing row. Without `verbose`, only the first has its cost and alternatives. */
export function describeRemedies(subject: AssessedCluster, { rows }: Scorecard, verbose: boolean): readonly string[] {
  const entries = rows
    .filter(({ result, trafficMovesTo }) => result === 'fails' && !trafficMovesTo)
    .flatMap(({ kind, assessment }) =>
      findFailureRemedies(subject, assessment, kind, verbose ? 10 : 1).map(search => ({ ...search, kind })),
    )
    .filter(({ remedies, obstacle, firstStep }) => remedies.length > 0 || obstacle || firstStep)
  const groups = groupBy(
    entries,
    ({ keyspace, remedies, obstacle, firstStep }) =>
      firstStep ?? JSON.stringify([keyspace, remedies[0]?.change ?? obstacle]),
  )
  const paragraphs = [...groups.values()].map((group, index) => {
    const { keyspace, remedies, obstacle, firstStep } = group.at(-1)!
    if (firstStep) return `${firstStep}.`
    const kinds = formatAlternatives(group.map(({ kind }) => kind))
    // An alternative is verified only for its own row.
    const [recommended, ...others] = remedies
    const isBrief = !verbose && index > 0
    const alternatives = group.length > 1 || isBrief ? [] : others
    return joinSentences(
      recommended
        ? `To let ${keyspace} survive any one ${kinds}: ${recommended.help}.`
        : `Keyspace ${keyspace} does not survive every ${kinds} failure.`,
      (!isBrief || recommended?.isWeakening) && recommended?.cost,
      obstacle,
      ...alternatives.map(({ help, cost }) => joinSentences(`Or: ${help}.`, verbose && cost)),
    )
  })
  const unit = rows.findLast(({ trafficMovesTo }) => trafficMovesTo)?.unit
  if (!unit) return paragraphs
  const command = `foretell simulate --lose ${formatFailureTarget(unit)} --fail-on-outage`
  return [
    ...paragraphs,
    `To survive a lost datacenter, move its traffic with a load balancer or DNS. If you do, \`${command}\` shows how to declare that.`,
  ]
}
