/**
 * The part of the data-safety check that assumes that any stream is interrupted. It reads only the tags of actions.
 *
 * - Every action that streams has a Retry.
 * - No attempt starts with the record of an earlier one.
 * - No cleanup follows a join unless the logs have shown that the other nodes never forgot the joining node.
 * - A node whose decommission may have failed is emptied only if it is no longer listed.
 */

import { hasMetadataService } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { DataOperation } from '../../changes/data-operation.ts'
import type { ReplicaLayout } from '../../changes/replica-layout.ts'
import {
  assumeStreamedRanges,
  checkRecord,
  type StreamedRanges,
  updateStreamedRanges,
} from '../membership/streamed-ranges.ts'
import type { PlanStepAction } from '../procedure.ts'
import { isStreaming, listOwnUndo } from './step-actions.ts'

export interface StreamHistory {
  readonly ranges: StreamedRanges
  /** A node has joined that may lack writes, whose only copies a cleanup would delete. */
  readonly hasUncheckedJoin: boolean
}

export const assumeStreamHistory = (layout: ReplicaLayout): StreamHistory => ({
  ranges: assumeStreamedRanges(layout),
  hasUncheckedJoin: false,
})

/** Before 6.0, the other nodes drop a silent joining node, and send it neither writes nor hints (Gossiper). */
export const forgetsJoiningNodes = (series: VersionSeries): boolean => !hasMetadataService(series)

/** Takes an action. `failures` describes how it, or its Retry or Undo after an interruption, can lose rows. */
export function advanceStreamHistory(
  history: StreamHistory,
  action: PlanStepAction,
  series: VersionSeries,
): { readonly history: StreamHistory; readonly failures: readonly string[] } {
  const { data } = action
  if (!data) return { history, failures: [] }

  // The first start of a new node is with empty directories.
  const isJoin = data.kind === 'bootstrap' || data.kind === 'replace'
  const before = isJoin
    ? updateStreamedRanges(history.ranges, { kind: 'start-empty', nodes: data.nodes })
    : history.ranges
  const ranges = updateStreamedRanges(before, data)

  const failures = [
    checkRecord(before, data, series),
    ...(isStreaming(action) ? checkInterruption(ranges, action, data, series) : []),
    data.kind === 'cleanup' && history.hasUncheckedJoin && 'The cleanup can delete writes that a new node lacks.',
  ].filter(failure => typeof failure === 'string')

  const isUnchecked = data.kind === 'bootstrap' && !data.areLogsChecked && forgetsJoiningNodes(series)
  return { history: { ranges, hasUncheckedJoin: history.hasUncheckedJoin || isUnchecked }, failures }
}

/** `ranges` has the record of the attempt that was interrupted. */
function checkInterruption(
  ranges: StreamedRanges,
  action: PlanStepAction,
  operation: DataOperation,
  series: VersionSeries,
): readonly (string | false)[] {
  const repeated = checkRecord((action.retryData ?? []).reduce(updateStreamedRanges, ranges), operation, series)
  const emptiesMember =
    operation.kind === 'decommission' &&
    listOwnUndo(action).some(({ data }) => data?.kind === 'start-empty' && !data.isUnlisted)

  return [
    action.retry === undefined && 'The step does not say how to go on if its streams are interrupted.',
    repeated !== undefined && `If you retry it: ${repeated}`,
    emptiesMember && 'If you undo it: A node that is still in the ring loses its data.',
  ]
}
