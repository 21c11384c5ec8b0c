import { text } from '../../format/text.ts'
import { formatSeedAddress, getResolvedSeedMap, getSeedNodes, rewriteSeedLists } from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeDatacenter } from '../../model/node/node.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/joining-seed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'new node in its own seed list',
  description: 'Reports a node that is added to an existing datacenter and lists itself as a seed.',
  rationale:
    'The new node will answer reads without having the data. A node in its own seed list skips the bootstrap, and ' +
    'owns its token ranges immediately.',
  remedy: 'Remove the node from its own seed list until it has joined. After that, any node can list it as a seed.',
  errorMessages: ['This node will not auto bootstrap because it is configured to be a seed node'],
  sources: ['Cassandra: StorageService.shouldBootstrap', 'Cassandra: DatabaseDescriptor.getSeeds'],
  invalid: `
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
  valid: { replace: '- seeds: "10.20.1.11,10.20.1.14"', with: '- seeds: "10.20.1.11,10.20.1.12"' },
  fixed: { replace: ',10.20.1.14', with: '' },
  *check({ before: cluster, after, added }) {
    const existingDatacenters = new Set(cluster.datacenters.map(({ name }) => name as string))
    for (const node of added) {
      const datacenter = getNodeDatacenter(node)
      const seedList = getResolvedSeedMap(after).editableLists.get(node)
      if (
        !seedList ||
        !getSeedNodes(seedList).has(node) ||
        datacenter === undefined ||
        !existingDatacenters.has(datacenter)
      )
        continue
      if (knownValue(getBooleanSetting(node, 'auto_bootstrap')) === false || node.seeds.kind !== 'known') continue

      yield {
        span: node.seeds.span ?? node.span,
        headline: text`Node ${node} is in its own seed list, so it will join without bootstrapping`,
        detail: 'It will answer reads without having the data.',
        help: 'Remove the node from its own seed list until it has joined',
        entities: [nodeSettingEntity(node, 'seed_provider')],
        relatedEntities: [node],
        fixes: () => {
          const ownAddress = formatSeedAddress(node)
          const edits = node.yamlIsShared
            ? []
            : rewriteSeedLists([node], addresses => addresses.filter(address => address !== ownAddress))
          return edits.length > 0 ? [{ title: `Remove ${ownAddress} from the seed list`, safe: false, edits }] : []
        },
      }
    }
  },
})
