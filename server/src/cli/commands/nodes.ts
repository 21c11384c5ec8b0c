/** `foretell nodes`: the clusters, nodes and keyspaces that were found, and where each value comes from. */

import { listSeriesWithSetting, listTopLevelSettings } from '../../core/catalog/settings-catalog.ts'
import { allVersionSeries } from '../../core/catalog/versions/version-series.ts'
import { stringifyCiSafeJson } from '../../core/format/escape.ts'
import { hasKnownNodes, listClustersWithNodes } from '../../core/model/cluster/cluster.ts'
import { listSimulatedClusters } from '../../core/model/cluster/complete-cluster.ts'
import { renderMarkdown } from '../../core/reports/document.ts'
import { selectMeshes } from '../../core/reports/mesh/select-meshes.ts'
import { buildNodesDocument } from '../../core/reports/nodes/nodes-document.ts'
import { buildNodesReport, prepareNodesReportForOutput } from '../../core/reports/nodes/nodes-report.ts'
import { splitList } from '../../core/strings/split-list.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import { createUnknownNameUsageError } from '../arguments/usage.ts'
import type { CliHost } from '../host.ts'
import { loadWorkspace, selectClusters } from '../input/load-workspace.ts'
import { getCoverageStatus } from '../terminal/coverage.ts'
import { renderTerminalDocument } from '../terminal/print-document.ts'
import { createTerminalLayout } from '../terminal/terminal-text.ts'

export async function runNodesCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('nodes', argv)
  const { format } = values
  const settings = parseSettingNames(values.settings)
  const { snapshot, skipped, incomplete, root } = loadWorkspace(
    { paths: positionals, cassandra: values.cassandra, config: values.config },
    host,
  )

  const meshes = selectMeshes(snapshot, { cluster: values.cluster })
  const clusters =
    values.cluster !== undefined && meshes.length > 0
      ? []
      : selectClusters(listClustersWithNodes(snapshot), values.cluster)

  const baseReport = buildNodesReport(snapshot, clusters, settings, meshes)
  const unreadFiles = skipped.map(({ path, reason }) => ({ file: path, why: reason }))
  const report = prepareNodesReportForOutput(
    { ...baseReport, skipped: [...baseReport.skipped, ...unreadFiles] },
    path => host.formatPath(root, path),
  )

  if (format === 'json') host.write(`${stringifyCiSafeJson(report)}\n`)
  else {
    const wireguardFileCount = [...snapshot.parsed.values()].filter(({ kind }) => kind === 'wireguard').length
    const hasSchemaWithoutNodes = !listSimulatedClusters(snapshot).every(hasKnownNodes)
    const document = buildNodesDocument(report, { verbose: values.verbose, wireguardFileCount, hasSchemaWithoutNodes })
    host.write(
      format === 'markdown'
        ? renderMarkdown(document)
        : renderTerminalDocument(document, createTerminalLayout(host.terminal)),
    )
  }

  return incomplete ? 2 : getCoverageStatus(snapshot.coverage, values['require-complete'])
}

/**
 * Parses the `--settings` lists. A setting of any version is accepted, and only the first part of a nested name is
 * validated.
 */
function parseSettingNames(lists: readonly string[]): readonly string[] {
  const names = lists.flatMap(list => splitList(list)).filter(Boolean)
  for (const name of names) {
    const topLevelName = name.split('.')[0]!
    if (listSeriesWithSetting(topLevelName).length === 0)
      throw createUnknownNameUsageError(
        'setting',
        topLevelName,
        new Set(allVersionSeries.flatMap(listTopLevelSettings)),
      )
  }
  return names
}
