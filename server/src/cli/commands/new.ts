/** `foretell new DIR`: writes the files of a new cluster, and says which failures it survives. */

import { createCluster } from '../../core/new-cluster/create-cluster.ts'
import { parseCassandraVersionOption, parseCliArguments } from '../arguments/arguments.ts'
import { formatUsage } from '../arguments/help.ts'
import { requireOk, UsageError } from '../arguments/usage.ts'
import type { CliHost } from '../host.ts'
import { renderTerminalDocument } from '../terminal/print-document.ts'
import { createTerminalLayout } from '../terminal/terminal-text.ts'

export async function runNewCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('new', argv)
  const [folder] = positionals
  if (!folder) throw new UsageError(`Name the folder to create. ${formatUsage('new')}`)
  if (!host.clusterWriter) throw new UsageError('Files cannot be written here.')
  parseCassandraVersionOption(values.cassandra)
  host.showProgress?.('Checking the design')
  const request = { ...values, subnets: values.subnet, endpoints: values.endpoint }
  const report = requireOk(createCluster(request, folder, host.clusterWriter, host.today()))
  host.write(renderTerminalDocument(report, createTerminalLayout(host.terminal)))
  return 0
}
