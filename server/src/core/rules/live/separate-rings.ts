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
    'Reports nodes that belong to one cluster in your files, but whose saved outputs show separate rings.',
    'Two rings are separate if they have no node in common.',
    'Without configuration files, the rule reports a node only if two conditions are met.',
    'The node is alone in its ring, and another ring has the same datacenter and subnet.',
  ),
  rationale: joinSentences(
    'A node that is its own seed and reaches no other seed starts a new cluster without any error.',
    'Clients that connect to it read and write data that the other nodes never see.',
  ),
  remedy: joinSentences(
    'If the separate node has accepted writes, do not connect it yet.',
    'It would become responsible for token ranges whose data it does not have.',
    'First back up its data, and then delete the data from that node.',
    'Next, give all nodes the same seeds, and check that they reach each other on the storage port.',
    'Let the separate node join as a new node that is not a seed.',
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
        'They form separate clusters, each with its own data.',
        'If both rings have accepted writes, do not connect them.',
        'Otherwise, if they should be one cluster, check their seeds and the network.',
      ),
      entities: [cluster],
    }
  },
})
