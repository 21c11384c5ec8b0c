/**
 * The timeline of events that follow a failure, such as the end of the hint window. All times are in seconds. The text
 * for each event is written elsewhere.
 */
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { computeConvictionSeconds } from './failure-detection.ts'

export type TimelineEvent = 'convicted' | 'hints-stop' | 'hints-expire' | 'tombstones-expire'

export interface TimelineEntry {
  /** Seconds after the failure. */
  readonly after: number
  readonly event: TimelineEvent
  /** The tables whose gc_grace_seconds determines the time. Empty if no table is known. */
  readonly tables: readonly string[]
}

export interface FailureTimelineSettings {
  /** phi_convict_threshold. Defaults to 8. */
  readonly phiConvictThreshold?: number
  /** max_hint_window. Defaults to three hours. */
  readonly maxHintWindow?: number
  /** Whether coordinators store hints for the failed nodes. */
  readonly hintsEnabled?: boolean
  /** -Dcassandra.maxHintTTL. */
  readonly maxHintTimeToLive?: number
  /** The affected tables. gc_grace_seconds is ten days for a table that does not set it. */
  readonly tables?: readonly { readonly name: string; readonly gcGraceSeconds: number }[]
}

export const defaultHintWindowSeconds = 3 * 3600

/**
 * Lists the events of a failure in time order, up to `until`. Hints for tables with gc_grace_seconds 0 expire
 * immediately. These tables get a separate event, so that they do not hide the end of the other tables' grace period.
 */
export function listFailureTimelineEvents(
  settings: FailureTimelineSettings,
  until = Number.POSITIVE_INFINITY,
): readonly TimelineEntry[] {
  const {
    phiConvictThreshold = 8,
    maxHintWindow = defaultHintWindowSeconds,
    hintsEnabled = true,
    tables = [],
  } = settings
  const tablesWithoutGrace = tables.filter(({ gcGraceSeconds }) => gcGraceSeconds === 0).map(({ name }) => name)
  const tablesWithGrace = tables.filter(({ gcGraceSeconds }) => gcGraceSeconds > 0)
  const minGrace =
    tablesWithGrace.length > 0 ? Math.min(...tablesWithGrace.map(table => table.gcGraceSeconds)) : defaultGcGraceSeconds
  const minGraceTables = tablesWithGrace
    .filter(({ gcGraceSeconds }) => gcGraceSeconds === minGrace)
    .map(({ name }) => name)
  const hintLifetime = Math.min(minGrace, settings.maxHintTimeToLive ?? Number.POSITIVE_INFINITY)
  const hintTables = hintLifetime === minGrace ? minGraceTables : []
  const entries: TimelineEntry[] = [
    { after: computeConvictionSeconds(phiConvictThreshold), event: 'convicted', tables: [] },
    { after: hintsEnabled ? maxHintWindow : 0, event: 'hints-stop', tables: [] },
    { after: minGrace, event: 'tombstones-expire', tables: minGraceTables },
  ]
  if (hintsEnabled) entries.push({ after: hintLifetime, event: 'hints-expire', tables: hintTables })
  if (hintsEnabled && tablesWithoutGrace.length > 0)
    entries.push({ after: 0, event: 'hints-expire', tables: tablesWithoutGrace })
  return entries.filter(({ after }) => after <= until).sort((a, b) => a.after - b.after)
}
