/**
 * What a node remembers about its earlier streams. It records the ranges that it has received, and those that it has
 * sent in a decommission. Neither record expires, and a later attempt skips those ranges, with all that was written to
 * them in between (RangeStreamer.fetchAsync, StorageService.streamRanges). Since 5.0, a node that would skip received
 * ranges aborts instead.
 */

import { isSince } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { DataOperation, RangeRecord } from '../../changes/data-operation.ts'
import type { ReplicaLayout } from '../../changes/replica-layout.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { PlanStepAction } from '../procedure.ts'

/** The nodes that may have a record, by keyspace. */
type NodesByKeyspace = ReadonlyMap<string, ReadonlySet<string>>

export type StreamedRanges = { readonly [R in RangeRecord]: NodesByKeyspace }

/** The record that an operation writes, and that its next attempt trusts. */
const recordByKind: { readonly [K in DataOperation['kind']]?: RangeRecord } = {
  bootstrap: 'received',
  replace: 'received',
  rebuild: 'received',
  decommission: 'sent',
}

/** No file shows what the existing nodes have streamed in the past, so any of them may have both records. */
export function assumeStreamedRanges({ keyspaces, datacenterByNode }: ReplicaLayout): StreamedRanges {
  const nodes = new Set(datacenterByNode.keys())
  const all = new Map([...keyspaces.keys()].map(name => [name, nodes]))
  return { received: all, sent: all }
}

/** Lists the nodes that stream a keyspace in an operation. */
function listStreamingNodes(operation: DataOperation, keyspace: string): readonly string[] {
  const keyspaces = 'keyspaces' in operation ? operation.keyspaces : []
  const isSelected = keyspaces.length === 0 || keyspaces.includes(keyspace)
  return isSelected && 'nodes' in operation ? operation.nodes : []
}

export function updateStreamedRanges(ranges: StreamedRanges, operation: DataOperation): StreamedRanges {
  const update = (record: RangeRecord, getNodes: (nodes: readonly string[], name: string) => readonly string[]) =>
    new Map([...ranges[record]].map(([name, nodes]) => [name, new Set(getNodes([...nodes], name))]))

  if (operation.kind === 'forget-ranges') return { ...ranges, [operation.record]: update(operation.record, () => []) }
  if (operation.kind === 'start-empty') {
    const omitEmptied = (nodes: readonly string[]) => nodes.filter(node => !operation.nodes.includes(node))
    return { received: update('received', omitEmptied), sent: update('sent', omitEmptied) }
  }

  const record = recordByKind[operation.kind]
  if (!record) return ranges
  return { ...ranges, [record]: update(record, (nodes, name) => [...nodes, ...listStreamingNodes(operation, name)]) }
}

/** Describes what goes wrong if the nodes of an operation have a record of a keyspace that they stream. */
export function checkRecord(
  ranges: StreamedRanges,
  operation: DataOperation,
  series: VersionSeries,
): string | undefined {
  const record = recordByKind[operation.kind]
  const isRecorded =
    record !== undefined &&
    [...ranges[record]].some(([name, nodes]) => listStreamingNodes(operation, name).some(node => nodes.has(node)))
  if (!isRecorded) return undefined
  return describeRepetition(record, series, operation.kind === 'rebuild' ? 'rebuild' : 'join')
}

function describeRepetition(record: RangeRecord, series: VersionSeries, receiver = 'rebuild'): string {
  if (record === 'sent') return 'A decommission skips what an earlier attempt has sent, however long ago.'
  return isSince(series, '5.0')
    ? `A ${receiver} aborts on a node that has already streamed the keyspace.`
    : `A ${receiver} silently skips the ranges that a node has already streamed.`
}

/** Since 4.0, a record has two tables, and each start refills an empty `_v2` table from the older one. */
function listTruncates(record: RangeRecord, series: VersionSeries): readonly string[] {
  const table = record === 'sent' ? 'transferred_ranges' : 'available_ranges'
  return [table, ...(isSince(series, '4.0') ? [`${table}_v2`] : [])].map(name => `TRUNCATE system.${name};`)
}

/** Builds the actions that clear a record. TRUNCATE reaches every node, although the tables are local. */
export function listForgetRangesActions(record: RangeRecord, series: VersionSeries): readonly PlanStepAction[] {
  const instruction = joinSentences(
    describeRepetition(record, series),
    'As a superuser, clear that record, which holds none of your data:',
  )
  const actions: readonly PlanStepAction[] = [
    { kind: 'do', instruction },
    ...listTruncates(record, series).map(statement => ({ kind: 'cql', statement }) as const),
    {
      kind: 'do',
      instruction: 'If a statement fails, do not go on. It needs every node up.',
      data: { kind: 'forget-ranges', record },
    },
  ]
  return actions.map(action => ({ ...action, purpose: 'forget-ranges' }))
}

export function buildRebuildRetry(series: VersionSeries): Pick<PlanStepAction, 'retry' | 'retryData'> {
  const statements = listTruncates('received', series).map(statement => code(statement))
  return {
    retry: joinSentences(
      'If the rebuild fails, wait until every node is up.',
      `As a superuser, run ${formatList(statements)} in cqlsh. Then rebuild that node again.`,
    ),
    retryData: [{ kind: 'forget-ranges', record: 'received' }],
  }
}
