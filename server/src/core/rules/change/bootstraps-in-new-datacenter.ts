import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import { nameRulePage } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { formatRebuild } from '../../format/nodetool-phrases.ts'
import { text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isBeingAdded } from '../../model/cluster/marked-new.ts'
import { getResolvedSeedMap, getSeedNodes } from '../../model/cluster/seed-map.ts'
import { findLoginWorkload, findPossibleLoginWorkload } from '../../model/keyspace/logins.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { addSetting } from '../shared/line-edits.ts'

export default defineRule({
  id: 'change/bootstraps-in-new-datacenter',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  title: 'unnecessary bootstrap in a new datacenter',
  description: joinParagraphs(
    'Reports nodes that will bootstrap in a new datacenter, although no keyspace has replicas there yet.',
    'The rule reports nothing if a keyspace uses SimpleStrategy, because the new nodes then need to bootstrap. If ' +
      'authentication is enabled, this includes `system_auth`, which uses SimpleStrategy by default.',
  ),
  rationale:
    'Adding the datacenter takes longer than necessary, because only one node can bootstrap at a time. With ' +
    'NetworkTopologyStrategy, the new datacenter has no replicas yet, so the bootstrap streams no data.',
  remedy: joinParagraphs(
    numberedList(
      'If a keyspace uses SimpleStrategy, change it to NetworkTopologyStrategy.',
      'Start the new nodes with `auto_bootstrap: false`.',
      'After they have joined, add the datacenter to the replication of each keyspace.',
      `Run ${formatRebuild('each new node')}.`,
      'Remove `auto_bootstrap: false`.',
    ),
  ),
  sources: ['Cassandra: StorageService.shouldBootstrap', 'cassandra.yaml: auto_bootstrap'],
  invalid: `
#- cluster: 2x3
#- removed: dc2
#- edit
#- cluster: 2x3
#- dc2/*/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ 💡 info[change/bootstraps-in-new-datacenter]: nothing to stream
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
`,
  valid: `
#- cluster: 2x2
#- edit
#- cluster: 2x2
`,
  fixed: { replace: '10.20.1.12"\n', with: '10.20.1.12"\nauto_bootstrap: false\n' },
  *check({ before, after, added }) {
    if ([before, after].some(mayReplicateToAnyDatacenter)) return

    const existingDatacenters = new Set(before.datacenters.map(({ name }) => name as string))
    for (const datacenter of after.datacenters) {
      if (existingDatacenters.has(datacenter.name) || isBeingAdded(datacenter)) continue
      if (after.keyspaces.some(keyspace => (getReplicationFactors(keyspace)?.get(datacenter.name)?.total ?? 0) > 0))
        continue

      const bootstrapping = datacenter.nodes.filter(
        node =>
          added.includes(node) &&
          !isOperatorManaged(node) &&
          knownValue(getBooleanSetting(node, 'auto_bootstrap')) !== false &&
          !getSeedNodes(getResolvedSeedMap(after).allLists.get(node) ?? []).has(node),
      )
      if (bootstrapping.length === 0) continue

      yield {
        span: bootstrapping[0]!.span,
        headline: text`[Node|Nodes] ${bootstrapping} will bootstrap with nothing to stream in the new datacenter ${datacenter}`,
        detail: joinSentences(
          msg`No keyspace in your files has replicas in ${datacenter}.`,
          'You can set `auto_bootstrap: false`,',
          'but only if all non-system keyspaces in the running cluster use NetworkTopologyStrategy.',
          msg`After the nodes have joined, add ${datacenter} to the keyspaces, and run ${formatRebuild('each new node')}.`,
        ),
        help: text`To save time, follow the steps in ${nameRulePage('change/bootstraps-in-new-datacenter')}`,
        entities: [datacenter],
        relatedEntities: bootstrapping,
        fixes: () => [
          {
            title: 'Set auto_bootstrap to false',
            safe: false,
            edits: [...new Map(bootstrapping.map(node => [node.yaml, node])).values()].flatMap(disableAutoBootstrap),
          },
        ],
      }
    }
  },
})

/** SimpleStrategy ignores datacenters, and `system_auth` uses it until it is altered (AuthKeyspace.metadata). */
function mayReplicateToAnyDatacenter(cluster: Cluster): boolean {
  const logins = findLoginWorkload(cluster) ?? findPossibleLoginWorkload(cluster)
  const keyspaces = [...cluster.keyspaces.filter(({ isSystem }) => !isSystem), ...(logins ? [logins.keyspace] : [])]
  return keyspaces.some(keyspace => keyspace?.replication.kind !== 'network-topology')
}

function disableAutoBootstrap(node: Node) {
  const fact = getSetting(node, 'auto_bootstrap')
  if (fact.kind === 'known' && fact.span) return [{ span: fact.span, newText: 'false' }]
  return node.yaml?.root ? [addSetting(node.yaml.root.span, 'auto_bootstrap: false')] : []
}
