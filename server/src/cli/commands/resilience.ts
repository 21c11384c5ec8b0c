/** `foretell resilience`: the failures that each keyspace tolerates, and the nodes that can be restarted together. */

import { buildCoverageBlocks } from '../../core/reports/coverage-text.ts'
import { renderMarkdown } from '../../core/reports/document.ts'
import { buildMeshResilienceBlocks } from '../../core/reports/mesh/mesh-resilience-report.ts'
import {
  buildResilienceDocument,
  getCoverageBelowScorecards,
} from '../../core/reports/resilience/resilience-document.ts'
import { buildResilienceReportTask } from '../../core/reports/resilience/resilience-report.ts'
import { mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import { parseCliArguments, toScenarioRequest } from '../arguments/arguments.ts'
import { requireOk } from '../arguments/usage.ts'
import { printReportJson } from '../formats/print-json.ts'
import type { CliHost } from '../host.ts'
import { loadSketchOrClusters } from '../input/load-sketch.ts'
import { getCoverageStatus } from '../terminal/coverage.ts'
import { renderTerminalDocument } from '../terminal/print-document.ts'
import { runWithProgress } from '../terminal/progress.ts'
import { createTerminalLayout } from '../terminal/terminal-text.ts'

export async function runResilienceCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('resilience', argv)
  const { format } = values
  const { snapshot, incomplete, root } = loadSketchOrClusters(positionals, values, host)
  const task = buildResilienceReportTask(snapshot, {
    ...toScenarioRequest(values),
    requireComplete: values['require-complete'],
  })
  const { report, pages } = requireOk(runWithProgress(task, 'Finding the smallest failing sets', host))
  if (format === 'json') host.write(`${printReportJson(report, path => host.formatPath(root, path))}\n`)
  else {
    const coverage = mapCoveragePaths(getCoverageBelowScorecards({ report, pages }, values.verbose), path =>
      host.formatPath(root, path),
    )
    const meshBlocks = report.meshes.flatMap(mesh => buildMeshResilienceBlocks(mesh, values.verbose))
    const clusterBlocks =
      pages.length === 0 && meshBlocks.length > 0 ? [] : buildResilienceDocument(pages, values.verbose, snapshot)
    const document = [...clusterBlocks, ...meshBlocks, ...buildCoverageBlocks(coverage)]
    host.write(
      format === 'markdown'
        ? renderMarkdown(document)
        : renderTerminalDocument(document, createTerminalLayout(host.terminal)),
    )
  }
  return incomplete ? 2 : getCoverageStatus(snapshot.coverage, values['require-complete'])
}
