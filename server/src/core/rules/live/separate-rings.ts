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
    'Reports nodes that are one cluster in your configuration files, but are running as separate clusters.',
    'The rule compares the node lists in nodetool output that you saved from different nodes.',
    'Without configuration files, the rule can find only a separate cluster that consists of one node.',
  ),
  rationale: joinSentences(
    'A node that is its own seed and reaches no other seed starts a new cluster without any error.',
    'Clients that connect to it read and write data that the other nodes never see.',
  ),
  remedy: joinSentences(
    'Keep the separate node away from the main cluster while the node still has its old data.',
    'If the node joins too early, it becomes responsible for rows that it does not have.',
    '(1) Back up the data of the separate node, and then delete the data on that node.',
    '(2) Give all nodes the same seed list. Leave the separate node out of the list.',
    '(3) Check that all nodes reach each other on the storage port.',
    '(4) Let the separate node join the main cluster as a new node.',
    '(5) If the backup has rows that you still need, write those rows to the main cluster.',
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
