/**
 * End-of-support dates of Cassandra version series.
 *
 * Three series are supported at a time, so the release of a new series ends support for the oldest one
 * (https://cassandra.apache.org/_/blog/Apache-Cassandra-3.0.x-and-3.11.x-End-of-Life-Announcement.html).
 */
import type { VersionSeries } from './versions/version-series.ts'

export interface EndOfSupport {
  /** An ISO date, such as `2024-09-05`. */
  readonly date: string
  /** The series whose release ended support. */
  readonly endedBy: VersionSeries
  /** The newest supported series that a rolling upgrade can reach directly. */
  readonly upgradeTarget: VersionSeries
}

export const endOfSupport: { readonly [L in VersionSeries]?: EndOfSupport } = {
  '3.11': { date: '2024-09-05', endedBy: '5.0', upgradeTarget: '4.1' },
}
