import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { listNonMembers } from '../../model/observed/cluster-membership.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/drift-node-not-in-ring',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'configured node that is not a member of the running cluster',
  description: joinSentences(
    'Reports a node that has configuration files, but is not in the running cluster.',
    'The rule needs saved output that lists all nodes, such as `nodetool status`.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The cluster tolerates fewer failures than your files suggest, because the missing node holds no replicas.',
      'If it is a seed, other nodes cannot find the cluster through it.',
    ),
    'The node may be new, may have been removed, or may have formed its own cluster.',
  ),
  remedy: joinParagraphs(
    'The fix depends on the node:',
    bulletList(
      'If it was removed, delete its configuration files from this project.',
      'If it is about to join, give it `state: new` in foretell.yaml.',
      'If it is running, compare `nodetool status` on this node and on the other nodes.',
    ),
  ),
  sources: ['Measured: nodetool status lists every member, up or down, 3.11.19 to 6.0-alpha2'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.13
#               ^^^^^^^^^^ warning[live/drift-node-not-in-ring]: db3
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  valid: `
#- cluster: 1x2
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
DN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  *check(cluster) {
    const outputs = cluster.observed?.outputs ?? []
    const lists = outputs.filter(({ kind }) => kind === 'status' || kind === 'ring')
    if (lists.length > 0 && lists.every(({ mayBeIncomplete }) => mayBeIncomplete)) return
    const seeds = new Set(
      cluster.nodes.flatMap(node => knownValue(node.seeds)?.map(({ value }) => value.address) ?? []),
    )
    const newDatacenters = cluster.datacenters.filter(({ config }) => config?.state !== undefined)
    const plannedNodes = new Set(newDatacenters.flatMap(({ nodes }) => nodes))
    // These nodes are running, so their files must stay. `live/separate-rings` reports them.
    const separated = new Set(cluster.observed?.separateRings?.flat().map(({ address }) => address))
    for (const node of listNonMembers(cluster)) {
      const isSeparated = node.knownAddresses.some(address => separated.has(address))
      if (node.config.state !== undefined || plannedNodes.has(node) || isSeparated) continue
      const address = node.addresses.effectiveBroadcast
      const isSeed = address.kind === 'known' && seeds.has(address.value)
      yield {
        span: (address.kind === 'known' && address.span) || node.span,
        headline: text`Node ${node} is not a member of the running cluster, so it holds no replicas`,
        detail: isSeed
          ? 'It is listed as a seed, so it would join without receiving its share of the data.'
          : undefined,
        help: msg`If it was removed, delete its files from this project; if it is about to join, ${isSeed && 'remove it from the seed lists and '}give it \`state: new\` in foretell.yaml`,
        entities: [node],
      }
    }
  },
})
