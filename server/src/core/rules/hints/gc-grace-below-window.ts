/**
 * Reports a table whose `gc_grace_seconds` is shorter than the hint window.
 *
 * A hint lives no longer than the `gc_grace_seconds` of its table, so hints expire before the window ends.
 */

import { memoize } from '../../cache/memoize.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { tableEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/gc-grace-below-window',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'gc_grace_seconds shorter than the hint window',
  description: 'Reports a table whose gc_grace_seconds is 0 or shorter than max_hint_window.',
  rationale: joinParagraphs(
    'Hints expire early, so only a repair restores the writes that a node missed during an outage.',
    joinSentences(
      "A hint expires after its table's gc_grace_seconds, even if max_hint_window is longer.",
      'If gc_grace_seconds is 0, hints are never delivered.',
      'A hint for several tables uses the lowest gc_grace_seconds.',
    ),
  ),
  remedy: joinParagraphs(
    joinSentences(
      "Raise the table's gc_grace_seconds to at least max_hint_window.",
      'Preferably, make it longer than the time between repairs.',
    ),
    `If you keep the lower value, then after every outage, run ${formatRepair({ on: 'each node that was down' })}.`,
  ),
  sources: ['Cassandra: Hint, HintsService', 'Apache Cassandra documentation: Hints'],
  supersededBy: [{ rule: 'replication/single-copy', sharing: 'keyspace' }],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 3600;
--                                                                   ^^^^ 💡 warning[hints/gc-grace-below-window]: 1 hour
`,
  valid: { replace: 'gc_grace_seconds = 3600', with: 'gc_grace_seconds = 864000' },
  fixed: { replace: '3600;', with: '10800;' },
  *check(keyspace) {
    const { cluster, tables, name } = keyspace
    const window = cluster ? getLongestHintWindow(cluster).millis : undefined
    if (window === 0) return

    for (const table of tables) {
      const { gcGraceSeconds } = table
      if (gcGraceSeconds.kind !== 'known' || !gcGraceSeconds.span) continue
      const seconds = gcGraceSeconds.value
      if (seconds !== 0 && (window === undefined || seconds * 1000 >= window)) continue

      const span = gcGraceSeconds.span
      const tableName = `${name}.${table.name.value}`
      yield {
        span,
        headline:
          seconds === 0
            ? `Hints for table ${tableName} will never be replayed because gc_grace_seconds is 0`
            : `Hints for table ${tableName} will expire after ${formatDuration(seconds * 1000)} (gc_grace_seconds), although max_hint_window is ${formatDuration(window!)}`,
        detail:
          seconds === 0
            ? 'Only a repair will restore the writes that a node misses while it is down.'
            : 'If a node is down for longer than gc_grace_seconds, only a repair will restore the writes that it missed.',
        help: 'Raise gc_grace_seconds to at least max_hint_window, and preferably above the time between repairs',
        entities: [tableEntity(keyspace, table)],
        relatedEntities: [keyspace],
        fixes: () =>
          window === undefined || window <= 0
            ? []
            : [
                {
                  title: `Set gc_grace_seconds to ${Math.ceil(window / 1000)}`,
                  safe: false,
                  edits: [{ span, newText: String(Math.ceil(window / 1000)) }],
                },
              ],
      }
    }
  },
})

/**
 * Returns the longest hint window of a cluster in milliseconds: undefined if the window of any node is unknown, and 0
 * if hints are disabled on all nodes. Memoized because the check of every keyspace needs it.
 */
const getLongestHintWindow = memoize((cluster: Cluster): { readonly millis: number | undefined } => ({
  millis: computeLongestHintWindow(cluster),
}))

function computeLongestHintWindow(cluster: Cluster): number | undefined {
  let longest = 0
  for (const node of cluster.nodes) {
    const window = getHintWindow(node)
    if (window === undefined) return undefined
    longest = Math.max(longest, window)
  }
  return longest
}

/** Returns the hint window of a node in milliseconds: undefined if it is unknown, and 0 if hints are disabled. */
const getHintWindow = memoize((node: Node): number | undefined => {
  if (knownValue(getBooleanSetting(node, 'hinted_handoff_enabled')) === false) return 0
  return knownValue(getNumberSetting(node, 'max_hint_window'))
})
