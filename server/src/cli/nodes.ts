/** `foretell nodes`: the clusters, nodes and keyspaces that were found, and where each value comes from. */
import { releaseLines } from '../core/catalog/releases/release-lines.ts'
import { linesAccepting, topKeys } from '../core/catalog/settings-catalogue.ts'
import { jsonForPrograms } from '../core/format/names-as-data.ts'
import { buildNodesDocument } from '../core/reports/nodes-document.ts'
import { nodesReport, withShownPaths } from '../core/reports/nodes-report.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { clustersNamed, loadWorkspace } from './load-workspace.ts'
import { layoutFor } from './paint.ts'
import { printDocument } from './print-document.ts'
import { unknownName } from './usage.ts'

export async function nodes(argv: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = parseArguments('nodes', argv)
  const { format } = values
  const settings = settingsNamed(values.settings)
  const { snapshot, skipped, incomplete, root } = loadWorkspace(
    { paths: positionals, cassandra: values.cassandra, config: values.config },
    host,
  )
  const found = nodesReport(snapshot, clustersNamed(snapshot, values.cluster), settings)
  const unread = skipped.map(({ path, why }) => ({ file: path, why }))
  const report = withShownPaths({ ...found, skipped: [...found.skipped, ...unread] }, path =>
    host.shownPath(root, path),
  )
  if (format === 'json') host.write(`${jsonForPrograms(report)}\n`)
  else {
    const wireguardFileCount = [...snapshot.parsed.values()].filter(({ kind }) => kind === 'wireguard').length
    const document = buildNodesDocument(report, { verbose: values.verbose, wireguardFileCount })
    host.write(printDocument(document, layoutFor(host.terminal)))
  }
  return incomplete ? 2 : 0
}

/** Names of any release; of nested ones the first part is looked at. */
function settingsNamed(lists: readonly string[]): readonly string[] {
  const names = lists.flatMap(list => list.split(',')).flatMap(name => name.trim() || [])
  for (const name of names) {
    const top = name.split('.')[0]!
    if (linesAccepting(top).length === 0) throw unknownName('setting', top, new Set(releaseLines.flatMap(topKeys)))
  }
  return names
}
