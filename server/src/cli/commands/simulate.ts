/** `foretell simulate`: which requests succeed and fail while nodes, racks, datacenters or tunnels are down. */

import { buildCoverageBlocks } from '../../core/reports/coverage-text.ts'
import { renderMarkdown } from '../../core/reports/document.ts'
import { buildFailureDocument, getUnquotedCoverage } from '../../core/reports/failure/failure-document.ts'
import { buildFailureReport } from '../../core/reports/failure/failure-report.ts'
import { mapCoveragePaths } from '../../core/source/not-analyzed.ts'
import {
  createInvalidCliValueError,
  parseCliArguments,
  parseDurationOption,
  rejectExtraPositionals,
  toScenarioRequest,
} from '../arguments/arguments.ts'
import { scenarioOptions } from '../arguments/command-table.ts'
import { requireOk } from '../arguments/usage.ts'
import { printReportJson } from '../formats/print-json.ts'
import type { CliHost } from '../host.ts'
import { loadSketchOrClusters } from '../input/load-sketch.ts'
import { getCoverageStatus } from '../terminal/coverage.ts'
import { renderTerminalDocument } from '../terminal/print-document.ts'
import { createTerminalLayout } from '../terminal/terminal-text.ts'

export async function runSimulateCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('simulate', argv)
  const { format } = values
  const forSeconds = parseDurationOption('for', values.for)
  if (values.operation.includes('truncate'))
    throw createInvalidCliValueError(
      'operation',
      'truncate',
      `one of ${scenarioOptions.operation.suggestions.join(', ')}`,
    )

  // In `--lose node:db1 rack:dc1/r1`, an argument with a prefix is another target rather than a path.
  const targetPrefix = /^(?:node|rack|zone|dc|link|tunnel|gateway|host):/
  const moreTargets = values.lose.length > 0 ? positionals.filter(argument => targetPrefix.test(argument)) : []
  const lose = [...values.lose, ...moreTargets]
  const paths = positionals.filter(argument => !moreTargets.includes(argument))
  rejectExtraPositionals('simulate', paths, 1)

  const { snapshot, incomplete, root } = loadSketchOrClusters(paths, values, host)
  const result = requireOk(
    buildFailureReport(snapshot, {
      ...toScenarioRequest(values),
      lose,
      forSeconds,
      failOnOutage: values['fail-on-outage'],
      requireComplete: values['require-complete'] || incomplete,
    }),
  )

  const formatPath = (path: string) => host.formatPath(root, path)
  if (format === 'json') host.write(`${printReportJson(result.report, formatPath)}\n`)
  else {
    const coverage = mapCoveragePaths(getUnquotedCoverage(result, values.verbose), formatPath)
    const document = [
      ...buildFailureDocument(result, { verbose: values.verbose, showsTimeline: forSeconds !== undefined, formatPath }),
      ...buildCoverageBlocks(coverage),
    ]
    host.write(
      format === 'markdown'
        ? renderMarkdown(document)
        : renderTerminalDocument(document, createTerminalLayout(host.terminal)),
    )
  }

  if (incomplete) return 2
  return result.report.gate?.passed === false ? 1 : getCoverageStatus(snapshot.coverage, values['require-complete'])
}
