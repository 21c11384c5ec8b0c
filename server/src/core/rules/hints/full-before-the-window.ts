/** A cap on hints that is reached long before they are too old. */
import { linesSince } from '../../catalog/release.ts'
import { formatDuration } from '../../format/duration.ts'
import { sentences } from '../../format/say.ts'
import { sayTold } from '../../format/told-number.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { lostDatacenters } from '../../simulation/time/hint-forecast.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'hints/full-before-the-window',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: linesSince('4.1'),
  appliesTo: 'multi-node',
  title: 'room for hints that is used up before max_hint_window',
  why: 'max_hints_size_per_host caps the hints that a coordinator keeps for each lost node. What comes later is dropped without a word: clients are told that the write went well, and the node lacks it until a repair.',
  remedy:
    'Raise max_hints_size_per_host to what is written in max_hint_window, or repair after shorter outages already.',
  sources: ['Cassandra: StorageProxy.shouldHint', 'cassandra.yaml: max_hints_size_per_host, max_hint_window'],
  bad: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
max_hints_size_per_host: 512MiB
#                        ^^^^^^ warning[hints/full-before-the-window]: about 63 min
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
cassandra: "5.0"
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 1000, meanWriteSize: 400B }
`,
  good: `
#- cluster: 2x3
#- dc1/db1/cassandra.yaml (patch)
max_hints_size_per_host: 8GiB
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
cassandra: "5.0"
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 1000, meanWriteSize: 400B }
`,
  *check(cluster) {
    const windows = cluster.nodes.flatMap(node => {
      const value = numberSetting(node, 'max_hint_window')
      return value.kind === 'known' ? [value.value] : []
    })
    if (windows.length === 0) return
    const window = Math.min(...windows)
    const full = lostDatacenters(cluster, window / 1000).find(({ backlog }) => backlog.capReachedSeconds !== undefined)
    if (!full) return
    const capped = cluster.nodes
      .flatMap(node => {
        const cap = numberSetting(node, 'max_hints_size_per_host')
        return cap.kind === 'known' && cap.value > 0 && cap.span ? [{ node, cap: cap.value, span: cap.span }] : []
      })
      .sort((a, b) => a.cap - b.cap)[0]
    if (!capped) return
    const after = sayTold({ value: full.backlog.capReachedSeconds!, unit: 's', relation: 'about' })
    yield {
      at: capped.span,
      message: sentences(
        `Without ${full.lost} this is reached after ${after},`,
        `and hints are kept for ${formatDuration(window)} otherwise.`,
        'What is written later is lost to the node until a repair: raise it, or repair earlier.',
      ),
      about: [settingOf(capped.node, 'max_hints_size_per_host')],
      concerns: [capped.node],
    }
  },
})
