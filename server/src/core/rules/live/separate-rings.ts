/** Reports nodes that belong in a cluster, but whose own output shows them in a separate ring. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/separate-rings',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'node that forms a cluster of its own',
  description: joinSentences(
    'Reports nodes that should form one cluster, but whose saved nodetool outputs show rings with no node in common.',
    'Your configuration files tell the rule which nodes should form one cluster.',
    'If you provide only nodetool output, the rule looks only for a node that is alone in its ring.',
    'It reports that node if a node in another ring has the same datacenter name and subnet.',
  ),
  rationale: joinSentences(
    'A node that is its own seed and reaches no other seed starts a new cluster without any error.',
    'Clients that connect to it read and write data that the other nodes never see.',
  ),
  remedy: joinSentences(
    'If the separate node has accepted writes, keep it away from the main cluster until you finish step 2.',
    'With its old data, the node would take over token ranges without receiving their data.',
    '(1) Back up the data of the separate node.',
    '(2) Delete the data on the separate node.',
    '(3) Give all nodes the same seeds, without the separate node in the list.',
    '(4) Check that all nodes reach each other on the storage port.',
    '(5) Let the separate node join the main cluster as a new node.',
    '(6) Write the rows that you still need from the backup to the main cluster.',
  ),
  sources: ['Cassandra: Gossiper.doShadowRound', 'Cassandra: StorageService.shouldBootstrap'],
  invalid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2

Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.13  90 KiB  16      100.0%            ...      r3
#   ^^^^^^^^^^ warning[live/separate-rings]: 10.20.1.13
`,
  valid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1

Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
`,
  *check(cluster) {
    const separated = cluster.observed?.separatedNodes ?? []
    const [first] = separated
    if (!first) return
    const members = listObservedNodes(cluster).filter(({ observed }) => observed?.isMember)
    yield {
      span: first.views[0]?.record.address?.span ?? first.span,
      message: joinSentences(
        msg`[Node|Nodes] ${separated.map(({ address }) => address!)} [is|are] not in the same ring as ${members}.`,
        'The two rings are separate clusters, each with its own data.',
        'If both rings have accepted writes, keep them apart and follow `foretell explain live/separate-rings`.',
        'If one ring is still empty and you want a single cluster, check the seeds and the network.',
      ),
      entities: [cluster],
    }
  },
})
