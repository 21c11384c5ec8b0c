/** What remains to do after a plan that is part of a remedy: one that changes replication or adds nodes. */

import { groupBy } from '../../collections/group-by.ts'
import { getHelp } from '../../findings/advice.ts'
import { formatHelp } from '../../findings/finding.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { addRemedies } from '../../remedies/finding-remedies.ts'
import type { Plan } from '../plan.ts'

const maxNextSteps = 2

/** Lists the findings about the availability of the affected keyspaces that the plan leaves, each with its help. */
export function listNextSteps({ name, steps, surface, progress }: Plan): readonly string[] {
  const addsNodes = name === 'add-node' || name === 'add-datacenter'
  if (!addsNodes && name !== 'change-factor' && name !== 'change-strategy') return []
  const altered = steps.flatMap(({ actions }) =>
    actions.flatMap(action => (action.kind === 'cql' && action.alters ? action.alters.keyspace : [])),
  )
  const { snapshot, cluster } = steps.at(-1)!.after
  const remaining = snapshot.findings.filter(finding => {
    const { id, severity, goal, entities } = finding
    if (progress?.namedFindings?.has(id)) return false
    const own = [...(goal ? [goal.keyspace] : []), ...entities].find(entity => entity.kind === 'keyspace')
    if (own?.cluster?.name !== cluster.name || (severity !== 'error' && severity !== 'warning')) return false
    const hasAdvice = goal !== undefined || getHelp(finding).plan !== undefined
    return own.name === authKeyspaceName || (hasAdvice && (addsNodes || altered.includes(own.name)))
  })
  const advised = remaining.slice(0, maxNextSteps).map(addRemedies)
  return [...groupBy(advised, finding => formatHelp(finding)).values()].map(
    ([first]) => `After this plan, a finding remains: ${first!.headline}. ${formatHelp(first!, surface)}.`,
  )
}
