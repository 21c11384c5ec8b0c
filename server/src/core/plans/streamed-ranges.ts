/**
 * What a node remembers about earlier bootstraps and rebuilds. It records the ranges that it has streamed for each
 * keyspace, and keeps the record when it stops being a replica. A later rebuild skips those ranges before 5.0, and
 * aborts since then (RangeStreamer.fetchAsync).
 */

import { isSince } from '../catalog/cassandra-version.ts'
import type { VersionSeries } from '../catalog/versions/version-series.ts'
import type { DataOperation } from '../changes/data-operation.ts'
import type { ReplicaLayout } from '../changes/replica-layout.ts'
import { code } from '../format/message-template.ts'
import type { PlanStepAction } from './procedure.ts'

/** The nodes that may have a record, by keyspace. */
export type StreamedRanges = ReadonlyMap<string, ReadonlySet<string>>

/** No file shows what the existing nodes have streamed in the past, so any of them may have a record. */
export function assumeStreamedRanges({ keyspaces, datacenterByNode }: ReplicaLayout): StreamedRanges {
  const nodes = new Set(datacenterByNode.keys())
  return new Map([...keyspaces.keys()].map(name => [name, nodes]))
}

const selects = (keyspaces: readonly string[], name: string): boolean =>
  keyspaces.length === 0 || keyspaces.includes(name)

export function updateStreamedRanges(ranges: StreamedRanges, operation: DataOperation): StreamedRanges {
  const update = (getNodes: (nodes: readonly string[], name: string) => readonly string[]): StreamedRanges =>
    new Map([...ranges].map(([name, nodes]) => [name, new Set(getNodes([...nodes], name))]))
  switch (operation.kind) {
    case 'rebuild':
      return update((nodes, name) => (selects(operation.keyspaces, name) ? [...nodes, ...operation.nodes] : nodes))
    case 'bootstrap':
    case 'replace':
      return update(nodes => [...nodes, ...operation.nodes])
    case 'start-empty':
      return update(nodes => nodes.filter(node => !operation.nodes.includes(node)))
    case 'forget-ranges':
      return update(() => [])
    default:
      return ranges
  }
}

/** Describes how a rebuild fails if its nodes have a record of a keyspace that it copies. */
export function checkRebuild(
  ranges: StreamedRanges,
  operation: DataOperation,
  series: VersionSeries,
): string | undefined {
  if (operation.kind !== 'rebuild') return undefined
  const isRecorded = [...ranges].some(
    ([name, nodes]) => selects(operation.keyspaces, name) && operation.nodes.some(node => nodes.has(node)),
  )
  return isRecorded ? describeRepeatedRebuild(series) : undefined
}

const refusesRecordedRanges = (series: VersionSeries): boolean => isSince(series, '5.0')

const describeRepeatedRebuild = (series: VersionSeries): string =>
  refusesRecordedRanges(series)
    ? 'A rebuild aborts on a node that has already streamed the keyspace.'
    : 'A rebuild silently skips the ranges that a node has already streamed.'

const formatTruncate = (series: VersionSeries): string =>
  `TRUNCATE system.available_ranges${isSince(series, '4.0') ? '_v2' : ''};`

/** Builds the actions that clear the record. TRUNCATE reaches every node, although the table is local. */
export const listForgetRangesActions = (series: VersionSeries): readonly PlanStepAction[] => [
  {
    kind: 'do',
    instruction: `${describeRepeatedRebuild(series)} As a superuser, clear that record, which holds none of your data:`,
  },
  { kind: 'cql', statement: formatTruncate(series), data: { kind: 'forget-ranges' } },
]

export const describeRebuildRetry = (series: VersionSeries): string =>
  refusesRecordedRanges(series)
    ? `If the rebuild fails, run ${code(formatTruncate(series))} in cqlsh. Then rebuild that node again.`
    : 'If the rebuild fails, rebuild that node again. It continues where it stopped.'
