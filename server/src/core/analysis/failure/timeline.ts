/** What happens when, after a loss: the clock that starts with it. Seconds throughout; the words are others' matter. */
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { computeConvictionSeconds } from './failure-detection.ts'

export type TimelineEvent = 'convicted' | 'hints-stop' | 'hints-expire' | 'tombstones-expire'

export interface TimelineEntry {
  /** Seconds after the loss. */
  readonly after: number
  readonly event: TimelineEvent
  /** Tables whose gc_grace_seconds decides it; none when no table is known. */
  readonly tables: readonly string[]
}

export interface TimelineSettings {
  /** phi_convict_threshold; 8 when not set. */
  readonly phiConvictThreshold?: number
  /** max_hint_window; three hours when not set. */
  readonly maxHintWindow?: number
  /** Whether coordinators keep hints for what is lost. */
  readonly hintsEnabled?: boolean
  /** -Dcassandra.maxHintTTL. */
  readonly maxHintTimeToLive?: number
  /** gc_grace_seconds of the tables that are concerned; ten days for a table that says nothing. */
  readonly tables?: readonly { readonly name: string; readonly gcGraceSeconds: number }[]
}

export const defaultHintWindowSeconds = 3 * 3600

/**
 * The events of a loss, by time; only those up to `until` when it is given. Tables without any grace lose their hints
 * at once and are an event of their own: they do not hide when the others' grace ends.
 */
export function buildTimeline(settings: TimelineSettings, until = Number.POSITIVE_INFINITY): readonly TimelineEntry[] {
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
