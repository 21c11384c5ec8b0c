/** What happens when, after a loss: the clock that starts with it. Seconds throughout; the words are others' matter. */
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { convictionSeconds } from './failure-detection.ts'

export type TimelineEvent = 'convicted' | 'hints-stop' | 'hints-expire' | 'tombstones-expire'

export interface Moment {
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

export const usualHintWindow = 3 * 3600

/**
 * The events of a loss, by time; only those up to `until` when it is given. Tables without any grace lose their hints
 * at once and are an event of their own: they do not hide when the others' grace ends.
 */
export function timelineOf(settings: TimelineSettings, until = Number.POSITIVE_INFINITY): readonly Moment[] {
  const { phiConvictThreshold = 8, maxHintWindow = usualHintWindow, hintsEnabled = true, tables = [] } = settings
  const graceless = tables.filter(({ gcGraceSeconds }) => gcGraceSeconds === 0).map(({ name }) => name)
  const graces = tables.filter(({ gcGraceSeconds }) => gcGraceSeconds > 0)
  const grace = graces.length > 0 ? Math.min(...graces.map(each => each.gcGraceSeconds)) : defaultGcGraceSeconds
  const shortest = graces.filter(({ gcGraceSeconds }) => gcGraceSeconds === grace).map(({ name }) => name)
  const hintLife = Math.min(grace, settings.maxHintTimeToLive ?? Number.POSITIVE_INFINITY)
  const ofTables = hintLife === grace ? shortest : []
  const moments: Moment[] = [
    { after: convictionSeconds(phiConvictThreshold), event: 'convicted', tables: [] },
    { after: hintsEnabled ? maxHintWindow : 0, event: 'hints-stop', tables: [] },
    { after: grace, event: 'tombstones-expire', tables: shortest },
  ]
  if (hintsEnabled) moments.push({ after: hintLife, event: 'hints-expire', tables: ofTables })
  if (hintsEnabled && graceless.length > 0) moments.push({ after: 0, event: 'hints-expire', tables: graceless })
  return moments.filter(({ after }) => after <= until).sort((a, b) => a.after - b.after)
}
