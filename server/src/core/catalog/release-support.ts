/**
 * Which lines get no more fixes, and since when. Three lines have support at a time: the release of a new one ends that
 * of the oldest (https://cassandra.apache.org/_/blog/Apache-Cassandra-3.0.x-and-3.11.x-End-of-Life-Announcement.html).
 */
import type { VersionSeries } from './releases/release-lines.ts'

export interface EndOfSupport {
  /** `2024-09-05`. */
  readonly date: string
  /** The line whose release ended it. */
  readonly endedBy: VersionSeries
  /** The newest supported line that nodes can be upgraded to one by one. */
  readonly upgradeTarget: VersionSeries
}

export const endOfSupport: { readonly [L in VersionSeries]?: EndOfSupport } = {
  '3.11': { date: '2024-09-05', endedBy: '5.0', upgradeTarget: '4.1' },
}
