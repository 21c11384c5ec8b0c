/** Hints that take longer to deliver than they took to gather. */

import { formatDuration } from '../../format/duration.ts'
import { sentences } from '../../format/say.ts'
import { sayTold } from '../../format/told-number.ts'
import { numberSetting, writtenName } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { lostDatacenters } from '../../simulation/time/hint-forecast.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'hints/slower-than-the-outage',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'multi-node',
  title: 'hints that take longer to deliver than the outage lasted',
  why: 'Each coordinator sends hints to a returned node with hinted_handoff_throttle divided by the number of all other nodes, and serves only max_hints_delivery_threads nodes at a time. Until that is over the returned nodes lack writes, and reads that they answer alone are old.',
  remedy:
    'Raise hinted_handoff_throttle, at the latest with nodetool sethintedhandoffthrottlekb before the nodes are back, and keep clients away until hints are delivered.',
  sources: [
    'Cassandra: HintsDispatchExecutor.DispatchHintsTask',
    'cassandra.yaml: hinted_handoff_throttle, max_hints_delivery_threads',
  ],
  bad: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 5000, meanWriteSize: 400B }
longestOutage: 2h
#              ^^ warning[hints/slower-than-the-outage]: at least 13 h
`,
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc1], writesPerSecond: 50, meanWriteSize: 400B }
longestOutage: 2h
`,
  *check(cluster) {
    const outage = cluster.declared.longestOutageMillis
    if (!outage) return
    const [worst] = lostDatacenters(cluster, outage.value / 1000)
    if (!worst || worst.backlog.deliverySeconds * 1000 <= outage.value) return
    const node = cluster.nodes.find(({ name }) => name === worst.coordinator)!
    const throttle = numberSetting(node, 'hinted_handoff_throttle')
    yield {
      at: outage.span,
      message: sentences(
        `After ${formatDuration(outage.value)} without ${worst.lost} its hints take`,
        `${sayTold({ value: worst.backlog.deliverySeconds, unit: 's', relation: 'atLeast' })} to deliver,`,
        `for ${writtenName(node, 'hinted_handoff_throttle')} is divided by all other nodes.`,
        `Until then ${worst.lost} lacks writes: raise it before the nodes are back.`,
      ),
      see:
        throttle.kind === 'known' && throttle.span
          ? [{ at: throttle.span, message: 'what is divided by the other nodes' }]
          : [],
      about: [cluster],
      concerns: [settingOf(node, 'hinted_handoff_throttle')],
    }
  },
})
