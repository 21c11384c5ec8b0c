/** Hints are kept for a while only. */

import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { formatDuration } from '../../format/duration.ts'
import { say, sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting, writtenName } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'hints/outlived-by-outage',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'outage that is longer than hints are kept',
  why: 'Once a node is down for longer than max_hint_window, coordinators stop to keep writes for it. When it comes back it answers without them, and beyond gc_grace_seconds even with rows that were deleted.',
  remedy: 'Repair before the datacenter serves again, or keep hints longer: the window costs disk on the coordinators.',
  sources: [
    'Cassandra: StorageProxy.shouldHint',
    'Apache Cassandra documentation: Hints',
    'cassandra.yaml: max_hint_window',
  ],
  bad: `
#- cluster: 2x3
#- foretell.yaml
longestOutage: 6h
#              ^^ warning[hints/outlived-by-outage]: 3 h
`,
  good: `
#- cluster: 2x3
#- foretell.yaml
longestOutage: 2h
`,
  *check(cluster) {
    const outage = cluster.declared.longestOutageMillis
    if (!outage) return
    const shorter: Node[] = []
    let window: number | undefined
    let shortest: Node | undefined
    for (const node of cluster.nodes) {
      const own = knownValue(numberSetting(node, 'max_hint_window'))
      if (own === undefined || own >= outage.value) continue
      shorter.push(node)
      if (window === undefined || own < window) [window, shortest] = [own, node]
    }
    if (window === undefined || !shortest) return
    const tables = cluster.keyspaces.filter(keyspace => !keyspace.isSystem).flatMap(keyspace => keyspace.tables)
    const outlived = tables.filter(
      table => (knownValue(table.gcGraceSeconds) ?? defaultGcGraceSeconds) * 1000 < outage.value,
    )
    const setting = numberSetting(shortest, 'max_hint_window')
    yield {
      at: outage.span,
      message: sentences(
        `An outage may last ${formatDuration(outage.value)}, but hints are kept for ${formatDuration(window)} only`,
        say`on ${shorter.length === cluster.nodes.length ? 'all nodes' : shorter}.`,
        'Repair the nodes that were down before they serve again,',
        `or raise ${writtenName(shortest, 'max_hint_window')}.`,
        outlived.length > 0 && say`Deleted rows of ${outlived.map(({ name }) => name.value)} may return.`,
      ),
      see:
        setting.kind === 'known' && setting.span
          ? [{ at: setting.span, message: `hints are kept for ${formatDuration(window)}` }]
          : [],
      about: [cluster],
      concerns: shorter.slice(0, 50).flatMap(node => [node, settingOf(node, 'max_hint_window')]),
    }
  },
})
