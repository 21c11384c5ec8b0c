/** A node that is its own seed copies nothing when it joins. */

import { sentences } from '../../format/say.ts'
import { rewriteLists, seedMap, seedNodes, seedTextOf } from '../../model/cluster/seed-map.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/joining-seed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'new node that is a seed of its own',
  why: 'A node in its own seed list takes itself for one of the first: it joins without a bootstrap, owns its ranges at once and answers reads of them with nothing.',
  remedy: 'Leave it out of its own list until it has joined; then every node may name it.',
  sources: ['Cassandra: StorageService.shouldBootstrap', 'Cassandra: DatabaseDescriptor.getSeeds'],
  bad: `
#- cluster: 1x4
#- removed: dc1/db4
#- edit
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.14"
#              ^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[change/joining-seed]: db4
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r1
`,
  good: `
#- cluster: 1x4
#- removed: dc1/db4
#- edit
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r1
`,
  *check({ before: cluster, after, added }) {
    const settled = new Set(cluster.datacenters.map(({ name }) => name as string))
    for (const node of added) {
      const datacenter = knownValue(node.location.datacenter)
      const list = seedMap(after).listOf.get(node)
      if (!list || !seedNodes(list).has(node) || datacenter === undefined || !settled.has(datacenter)) continue
      if (knownValue(booleanSetting(node, 'auto_bootstrap')) === false || node.seeds.kind !== 'known') continue
      yield {
        at: node.seeds.span ?? node.span,
        message: sentences(
          `${node.name} is in its own seed list: it joins without copying its data, and answers reads with nothing.`,
          'Take it out of its list until it has joined.',
        ),
        about: [settingOf(node, 'seed_provider')],
        concerns: [node],
        fixes: () => {
          const own = seedTextOf(node)
          const edits = node.yamlIsShared ? [] : rewriteLists([node], all => all.filter(address => address !== own))
          return edits.length > 0 ? [{ title: `Take ${own} out`, safe: false, edits }] : []
        },
      }
    }
  },
})
