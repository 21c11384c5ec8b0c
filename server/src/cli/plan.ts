/** `foretell plan`: generates the steps of a procedure for the user's cluster, and simulates each step. */

import { allProcedures } from '../core/plans/all-procedures.ts'
import { selectPlanClusters } from '../core/plans/assumed-nodes.ts'
import { generatePlan } from '../core/plans/generate-plan.ts'
import { describePlanError } from '../core/plans/plan-error.ts'
import { renderPlanMarkdown } from '../core/plans/plan-markdown.ts'
import { buildPlanPage } from '../core/plans/plan-page.ts'
import { buildPlanReport } from '../core/plans/plan-report.ts'
import { toPlanRequest } from '../core/plans/plan-request.ts'
import { describeMissingCluster, renderCoverageMarkdown } from '../core/reports/coverage-text.ts'
import { mapCoveragePaths } from '../core/source/not-analyzed.ts'
import { parseCliArguments } from './arguments.ts'
import { getCoverageStatus, printCoverage } from './coverage.ts'
import type { CliHost } from './host.ts'
import { loadClusters } from './load-clusters.ts'
import { printReportJson, selectClusters } from './load-workspace.ts'
import { printPlan } from './print-plan.ts'
import { createTerminalLayout } from './terminal-text.ts'
import { createUnknownNameUsageError, requireOk, UsageError } from './usage.ts'

export async function runPlanCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('plan', argv)
  const { format } = values
  const [name = '', ...paths] = positionals
  const names = allProcedures.map(candidate => candidate.name)
  const procedure = allProcedures.find(candidate => candidate.name === name)
  if (!procedure) throw createUnknownNameUsageError('procedure', name, names)

  const { snapshot, incomplete, root } = loadClusters(
    { paths, cassandra: values.cassandra, config: values.config },
    host,
  )

  const request = requireOk(toPlanRequest(values))
  const named = selectClusters(snapshot.clusters, values.cluster)
  const [cluster, ...otherClusters] = selectPlanClusters(procedure, request, named)
  if (!cluster && snapshot.clusters.length > 0)
    throw new UsageError(
      'No Cassandra cluster was found. This plan needs the real nodes, so add their files or the output of `nodetool status`.',
    )
  if (!cluster)
    throw new UsageError(
      describeMissingCluster(mapCoveragePaths(snapshot.coverage, path => host.formatPath(root, path))),
    )
  if (otherClusters.length > 0) {
    const clusterNames = [cluster, ...otherClusters].map(match => match.name).join(', ')
    throw new UsageError(`The files describe several clusters. Choose one with --cluster: ${clusterNames}`)
  }

  const result = generatePlan(procedure, request, { snapshot, cluster })
  if (!result.ok) throw new UsageError(describePlanError(result.error, 'flags'))
  const plan = result.value

  const buildPage = () => buildPlanPage(plan, { isVerbose: values.verbose === true })
  const formatPath = (path: string) => host.formatPath(root, path)
  const coverage = mapCoveragePaths(snapshot.coverage, formatPath)
  const layout = createTerminalLayout(host.terminal)
  if (format === 'json')
    host.write(`${printReportJson({ ...buildPlanReport(plan), coverage: snapshot.coverage }, formatPath)}\n`)
  else if (format === 'markdown') host.write(renderPlanMarkdown(buildPage()) + renderCoverageMarkdown(coverage))
  else host.write(printPlan(buildPage(), layout) + printCoverage(coverage, layout))

  return incomplete ? 2 : getCoverageStatus(snapshot.coverage, values['require-complete'])
}
