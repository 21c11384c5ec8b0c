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
    'Reports saved outputs that have no member in common, although the files declare their nodes as one cluster.',
    'Without files, it reports a node that lists only itself and has the datacenter and subnet of another ring.',
  ),
  rationale: joinSentences(
    'A node that is its own seed and reaches no other seed starts a new cluster without any error.',
    'Clients that connect to it read and write data that the other nodes never see.',
  ),
  remedy: joinSentences(
    'Give all nodes the same seeds, and check that they reach each other on the storage port.',
    'Do not just connect a node that has accepted writes, because it would own ranges whose data it lacks.',
    'Save its data, empty it, and let it join as a new node that is not a seed.',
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
        'If these nodes are meant to be one cluster, they have formed separate ones, each with its own data.',
        'Check their seeds and the network, but do not connect rings that have both accepted writes.',
      ),
      entities: [cluster],
    }
  },
})
