/** `foretell plan`: a procedure for this very cluster, each step simulated. */

import { allProcedures } from '../core/plans/all-procedures.ts'
import { planMarkdown } from '../core/plans/plan-markdown.ts'
import { planPage } from '../core/plans/plan-page.ts'
import { planReport } from '../core/plans/plan-report.ts'
import { planRequestOf } from '../core/plans/plan-request.ts'
import { planOf } from '../core/plans/write-plan.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { clustersNamed, jsonWithShownPaths, loadWorkspace } from './load-workspace.ts'
import { layoutFor } from './paint.ts'
import { printPlan } from './print-plan.ts'
import { requireOk, UsageError, unknownName } from './usage.ts'

export async function plan(argv: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = parseArguments('plan', argv)
  const { format } = values
  const [name = '', ...paths] = positionals
  const names = allProcedures.map(each => each.name)
  const kind = allProcedures.find(each => each.name === name)
  if (!kind) throw unknownName('procedure', name, names)
  const { snapshot, incomplete, root } = loadWorkspace(
    { paths, cassandra: values.cassandra, config: values.config },
    host,
  )
  const [cluster, ...others] = clustersNamed(snapshot, values.cluster)
  if (!cluster) throw new UsageError('no cluster is described here')
  if (others.length > 0)
    throw new UsageError(
      `there are several clusters: --cluster ${[cluster, ...others].map(each => each.name).join(' or ')}`,
    )
  const request = requireOk(planRequestOf(values))
  const plan = requireOk(planOf(kind, request, { snapshot, cluster }))
  if (format === 'json') host.write(`${jsonWithShownPaths(planReport(plan), path => host.shownPath(root, path))}\n`)
  else if (format === 'markdown') host.write(planMarkdown(planPage(plan)))
  else host.write(printPlan(planPage(plan), layoutFor(host.terminal)))
  return incomplete ? 2 : 0
}
