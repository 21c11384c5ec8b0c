/** `foretell replicas`: which nodes hold a key, or every range of the ring. */

import { count } from '../core/format/words.ts'
import {
  type KeyspaceReplicas,
  type ReplicaRange,
  type ReplicaReport,
  replicaReport,
} from '../core/reports/replica-report.ts'
import { parseArguments } from './arguments.ts'
import type { Host } from './host.ts'
import { jsonWithShownPaths, loadWorkspace } from './load-workspace.ts'
import { type Layout, labelled, type Paint, paintFor } from './paint.ts'
import { requireOk, UsageError } from './usage.ts'

export async function replicas(argv: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = parseArguments('replicas', argv)
  const { format, key: keys, type: types } = values
  if (keys.length !== types.length) {
    const found = `${count(keys.length, 'key')} and ${count(types.length, 'type')}`
    throw new UsageError(`Each --key requires a --type, but found ${found}.`)
  }
  const { snapshot, incomplete, root } = loadWorkspace(
    { paths: positionals, cassandra: values.cassandra, config: values.config },
    host,
  )
  const result = replicaReport(snapshot, {
    ...(values.keyspace === undefined ? {} : { keyspace: values.keyspace }),
    ...(values.cluster === undefined ? {} : { cluster: values.cluster }),
    ...(keys.length === 0 ? {} : { key: keys.map((value, i) => ({ value, type: types[i]! })) }),
  })
  const report = requireOk(result)
  host.write(
    format === 'json' ? `${jsonWithShownPaths(report, path => host.shownPath(root, path))}\n` : pretty(report, host),
  )
  return incomplete ? 2 : 0
}

const mostRanges = 200

function pretty(report: ReplicaReport, host: Host): string {
  if (report.clusters.length === 0) return 'No keyspace is described here.\n'
  const layout: Layout = { paint: paintFor(host.terminal.colours), width: host.terminal.columns }
  return `${report.clusters.map(each => keyspacePage(each, layout).join('\n')).join('\n\n')}\n`
}

function keyspacePage(found: KeyspaceReplicas, { paint, width }: Layout): readonly string[] {
  const head = [
    `${paint.bold(found.keyspace)} ${paint.faint(`in ${found.cluster}`)}`,
    ...(found.unknown ?? []).flatMap(({ fact, why }) =>
      labelled('unknown', `${fact}: ${why}`, { width, labels: 10, paint: paint.faint }),
    ),
  ]
  if (found.basis === 'unknown') return head
  if (found.token !== undefined) return [...head, `  token ${found.token}`, `  ${(found.replicas ?? []).join('  ')}`]
  return [...head, ...rangeLines(found.ranges ?? [], paint)]
}

/** `(after, upTo]  nodes`, numbers below each other. */
function rangeLines(ranges: readonly ReplicaRange[], paint: Paint): readonly string[] {
  const digits = Math.max(...ranges.flatMap(({ after, upTo }) => [after.length, upTo.length]), 0)
  const lines = ranges.slice(0, mostRanges).map(({ after, upTo, replicas }) => {
    const [open, comma, close] = [paint.faint('('), paint.faint(','), paint.faint(']')]
    return `  ${open}${after.padStart(digits)}${comma} ${upTo.padStart(digits)}${close}  ${replicas.join('  ')}`
  })
  const left = ranges.length - mostRanges
  return left > 0 ? [...lines, `  … and ${left} more ranges: --format json has all`] : lines
}
