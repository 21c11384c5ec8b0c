/** A datacenter that does not exist disables nothing. */

import { sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import { isComplete } from '../../model/cluster/cluster.ts'
import { disabledHintDatacenters } from '../../model/node/hint-settings.ts'
import { datacenterNamed, settingOf } from '../../model/thing.ts'
import { nearestName } from '../../strings/nearest-name.ts'
import { rule } from '../rule.ts'
import { untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'hints/unknown-datacenter',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'hints disabled for a datacenter that does not exist',
  why: 'Cassandra does not check the names in hinted_handoff_disabled_datacenters. A misspelt one disables nothing.',
  remedy: 'Write the name as the nodes have it, letter by letter.',
  sources: ['Cassandra: StorageProxy.shouldHint', 'Cassandra: DatabaseDescriptor.hintedHandoffDisabledDCs'],
  yieldsTo: untilNamesAreRight,
  bad: `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
hinted_handoff_disabled_datacenters:
  - DC2
#   ^^^ 💡 warning[hints/unknown-datacenter]: dc2
`,
  good: '#- cluster: 2x2',
  *check(cluster) {
    if (!isComplete(cluster)) return
    const names = new Set<string>(cluster.datacenters.map(datacenter => datacenter.name))
    const seen = new Set<unknown>()
    for (const node of cluster.nodes) {
      if (seen.has(node.yaml)) continue
      seen.add(node.yaml)
      for (const { value, span } of disabledHintDatacenters(node)) {
        if (names.has(value)) continue
        const nearest = nearestName(value, names)
        yield {
          at: span,
          message: sentences(
            `There is no datacenter "${value}", only ${list([...names], 5)}.`,
            'Cassandra does not check the name, and the line has no effect.',
          ),
          about: [datacenterNamed(cluster, value)],
          concerns: [settingOf(node, 'hinted_handoff_disabled_datacenters')],
          fixes: () =>
            nearest === undefined
              ? []
              : [{ title: `Write ${nearest}`, safe: false, edits: [{ at: span, newText: nearest }] }],
        }
      }
    }
  },
})
