/** `foretell replicas`: shows which nodes store a partition key, or each token range of the ring. */

import { unique } from '../../core/collections/lists.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import { pluralize } from '../../core/format/text-format.ts'
import {
  buildReplicaReport,
  type KeyspaceReplicas,
  type ReplicaRange,
  type ReplicaReport,
} from '../../core/reports/ring/replica-report.ts'
import { parseCliArguments } from '../arguments/arguments.ts'
import { requireOk, UsageError } from '../arguments/usage.ts'
import { printReportJson } from '../formats/print-json.ts'
import type { CliHost } from '../host.ts'
import { loadWorkspace } from '../input/load-workspace.ts'
import {
  createPainter,
  formatLabeledLines,
  type TerminalLayout,
  type TerminalPainter,
} from '../terminal/terminal-text.ts'

export async function runReplicasCommand(argv: readonly string[], host: CliHost): Promise<number> {
  const { values, positionals } = parseCliArguments('replicas', argv)
  const { format, key: keys, type: types } = values
  if (keys.length !== types.length) {
    const counts = `${pluralize(keys.length, 'key')} and ${pluralize(types.length, 'type')}`
    throw new UsageError(`Each --key requires a --type, but found ${counts}.`)
  }
  const { snapshot, incomplete, root } = loadWorkspace(
    { paths: positionals, cassandra: values.cassandra, config: values.config },
    host,
  )
  const result = buildReplicaReport(snapshot, {
    ...(values.keyspace === undefined ? {} : { keyspace: values.keyspace }),
    ...(values.cluster === undefined ? {} : { cluster: values.cluster }),
    ...(keys.length === 0 ? {} : { key: keys.map((value, i) => ({ value, type: types[i]! })) }),
  })
  const report = requireOk(result)
  host.write(
    format === 'json'
      ? `${printReportJson(report, path => host.formatPath(root, path))}\n`
      : printReplicaReport(report, host),
  )
  return incomplete ? 2 : 0
}

const maxRanges = 200

const formatNodes = (names: readonly string[]): string => escapeControlCharacters(names.join('  '))

function printReplicaReport(report: ReplicaReport, host: CliHost): string {
  if (report.clusters.length === 0) return 'No keyspace was found. Run `foretell nodes` to see which files were read.\n'
  const layout: TerminalLayout = { paint: createPainter(host.terminal.colors), width: host.terminal.columns }
  const keyspaces = report.clusters.map(placement => printKeyspace(placement, layout).join('\n'))
  const notes = unique(report.clusters.flatMap(({ assuming = [] }) => assuming)).map(escapeControlCharacters)
  return `${[...keyspaces, ...notes].join('\n\n')}\n`
}

function printKeyspace(placement: KeyspaceReplicas, { paint, width }: TerminalLayout): readonly string[] {
  const header = [
    `${paint.bold(`Keyspace ${escapeControlCharacters(placement.keyspace)}`)} ${paint.faint(`in cluster ${escapeControlCharacters(placement.cluster)}`)}`,
    ...(placement.unknown ?? []).flatMap(({ fact, why: reason }) =>
      formatLabeledLines('Unknown', `${fact}: ${reason}`, { width, labelWidth: 10, paint: paint.faint }),
    ),
  ]
  if (placement.basis === 'unknown') return header
  if (placement.token !== undefined)
    return [...header, `  Token     ${placement.token}`, `  Replicas  ${formatNodes(placement.replicas ?? [])}`]
  return [...header, paint.faint('  Token ranges and their replicas'), ...printRanges(placement.ranges ?? [], paint)]
}

/** Prints one line per range, as `(after, upTo]  nodes`, with the tokens aligned. */
function printRanges(ranges: readonly ReplicaRange[], paint: TerminalPainter): readonly string[] {
  const digits = Math.max(...ranges.flatMap(({ after, upTo }) => [after.length, upTo.length]), 0)
  const lines = ranges.slice(0, maxRanges).map(({ after, upTo, replicas }) => {
    const [open, comma, close] = [paint.faint('('), paint.faint(','), paint.faint(']')]
    return `  ${open}${after.padStart(digits)}${comma} ${upTo.padStart(digits)}${close}  ${formatNodes(replicas)}`
  })
  const omittedCount = ranges.length - maxRanges
  return omittedCount > 0
    ? [...lines, `  … and ${pluralize(omittedCount, 'more range')}. Use --format json to see all.`]
    : lines
}
