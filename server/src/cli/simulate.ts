/** `foretell simulate`: which requests succeed and fail while nodes, racks, datacenters or tunnels are down. */

import { renderMarkdown } from '../core/reports/document.ts'
import { buildFailureDocument } from '../core/reports/failure-document.ts'
import { failureReport } from '../core/reports/failure-report.ts'
import {
  invalidValue,
  parseArguments,
  parseDurationOption,
  rejectExtraPositionals,
  toScenarioRequest,
} from './arguments.ts'
import { scenarioOptions } from './command-table.ts'
import type { Host } from './host.ts'
import { jsonWithShownPaths, loadWorkspace } from './load-workspace.ts'
import { layoutFor } from './paint.ts'
import { printDocument } from './print-document.ts'
import { requireOk } from './usage.ts'

export async function simulate(argv: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = parseArguments('simulate', argv)
  const { format } = values
  const forSeconds = parseDurationOption('for', values.for)
  if (values.operation === 'truncate')
    throw invalidValue('operation', 'truncate', `one of ${scenarioOptions.operation.suggestions.join(', ')}`)
  // In `--lose node:db1 rack:dc1/r1`, an argument with a prefix is another target rather than a path.
  const targetPrefix = /^(?:node|rack|dc|tunnel|gateway):/
  const moreTargets = values.lose.length > 0 ? positionals.filter(word => targetPrefix.test(word)) : []
  const lose = [...values.lose, ...moreTargets]
  const paths = positionals.filter(word => !moreTargets.includes(word))
  rejectExtraPositionals('simulate', paths, 1)
  const { snapshot, incomplete, root } = loadWorkspace(
    { paths, cassandra: values.cassandra, config: values.config },
    host,
  )
  const answer = requireOk(failureReport(snapshot, { ...toScenarioRequest(values), lose, forSeconds }))
  if (format === 'json') host.write(`${jsonWithShownPaths(answer.report, path => host.shownPath(root, path))}\n`)
  else {
    const document = buildFailureDocument(answer, values.verbose)
    host.write(format === 'markdown' ? renderMarkdown(document) : printDocument(document, layoutFor(host.terminal)))
  }
  return incomplete ? 2 : 0
}
