/** `foretell simulate`: which requests succeed and fail while nodes, racks, datacenters or tunnels are down. */

import { renderMarkdown } from '../core/reports/document.ts'
import { buildFailureDocument } from '../core/reports/failure-document.ts'
import { failureReport } from '../core/reports/failure-report.ts'
import { durationOption, oneOf, readArguments, scenarioOptions, scenarioRequest } from './arguments.ts'
import type { Host } from './host.ts'
import { jsonWithShownPaths, loadWorkspace } from './load-workspace.ts'
import { layoutFor } from './paint.ts'
import { printDocument } from './print-document.ts'
import { UsageError } from './usage.ts'

export async function simulate(words: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = readArguments(words, {
    ...scenarioOptions,
    lose: { type: 'string', multiple: true },
    for: { type: 'string' },
  })
  const format = oneOf('--format', values.format, ['pretty', 'json', 'markdown'], 'pretty')
  const forSeconds = durationOption('--for', values.for)
  if (values.operation === 'truncate')
    throw new UsageError('--operation takes read, write, lwt, counter, batch, scan, not "truncate"')
  // In `--lose node:db1 rack:dc1/r1`, an argument with a prefix is another target rather than a path.
  const targetPrefix = /^(?:node|rack|dc|tunnel|gateway):/
  const moreTargets = values.lose ? positionals.filter(word => targetPrefix.test(word)) : []
  const lose = [...(values.lose ?? []), ...moreTargets]
  const paths = positionals.filter(word => !moreTargets.includes(word))
  if (paths.length > 1) throw new UsageError('simulate takes one folder')
  const { snapshot, incomplete, root } = loadWorkspace(
    { paths, cassandra: values.cassandra, config: values.config },
    host,
  )
  const answer = failureReport(snapshot, { ...scenarioRequest(values), lose, forSeconds })
  if (answer.problem !== undefined) throw new UsageError(answer.problem)
  if (format === 'json') host.write(`${jsonWithShownPaths(answer.report, path => host.shownPath(root, path))}\n`)
  else {
    const document = buildFailureDocument(answer, values.verbose === true)
    host.write(format === 'markdown' ? renderMarkdown(document) : printDocument(document, layoutFor(host.terminal)))
  }
  return incomplete ? 2 : 0
}
