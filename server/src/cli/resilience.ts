/** `foretell resilience`: the failures that each keyspace tolerates, and the nodes that can be restarted together. */
import { renderMarkdown } from '../core/reports/document.ts'
import { buildResilienceDocument } from '../core/reports/resilience-document.ts'
import { resilienceReport } from '../core/reports/resilience-report.ts'
import { oneOf, readArguments, scenarioOptions, scenarioRequest } from './arguments.ts'
import type { Host } from './host.ts'
import { jsonWithShownPaths, loadWorkspace } from './load-workspace.ts'
import { layoutFor } from './paint.ts'
import { printDocument } from './print-document.ts'
import { UsageError } from './usage.ts'

export async function resilience(words: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = readArguments(words, scenarioOptions)
  const format = oneOf('--format', values.format, ['pretty', 'json', 'markdown'], 'pretty')
  if (positionals.length > 1) throw new UsageError('resilience takes one folder')
  const { snapshot, incomplete, root } = loadWorkspace(
    { paths: positionals, cassandra: values.cassandra, config: values.config },
    host,
  )
  const { report, pages, problem } = resilienceReport(snapshot, scenarioRequest(values))
  if (problem !== undefined) throw new UsageError(problem)
  if (format === 'json') host.write(`${jsonWithShownPaths(report, path => host.shownPath(root, path))}\n`)
  else {
    const document = buildResilienceDocument(pages, values.verbose === true)
    host.write(format === 'markdown' ? renderMarkdown(document) : printDocument(document, layoutFor(host.terminal)))
  }
  return incomplete ? 2 : 0
}
