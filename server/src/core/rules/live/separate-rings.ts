import { nameRulePage } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/separate-rings',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'node that forms a cluster of its own',
  description: joinParagraphs(
    joinSentences(
      'Reports nodes that run as separate clusters, although your configuration files describe one cluster.',
      'The rule compares the node lists in nodetool output that you saved from different nodes.',
    ),
    'Without configuration files, the rule finds only one case: a single node that forms its own cluster.',
  ),
  rationale: joinSentences(
    'Clients of the separate node read and write data that the other nodes never see.',
    'A node silently starts a new cluster if it is its own seed and reaches no other seed.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Do not let the separate node join the main cluster with its old data.',
      'It would become responsible for rows that it does not have.',
    ),
    numberedList(
      'Find out which ring your clients use. That is the main cluster. If they use both, or you cannot tell, stop here.',
      'Back up the data of the separate node.',
      'If `nodetool status` in the main cluster does not list the node, stop it and delete its data. Do so for its whole ring.',
      'Give all nodes the same seed list, without the separate node.',
      'Check that all nodes reach each other on the storage port.',
      'Let the separate node join the main cluster as a new node.',
      'If you still need rows from the backup, write them to the main cluster.',
    ),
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
    const rings = cluster.observed?.separateRings ?? []
    const first = rings[0]?.[0]
    if (!first) return
    const members = listObservedNodes(cluster).filter(({ observed }) => observed?.isMember)
    const addresses = rings.map(ring => ring.map(({ address }) => address!))
    const lists = [members.map(({ name }) => name), ...addresses].map(names => formatList(names, 4))
    yield {
      span: first.views[0]?.record.address?.span ?? first.span,
      headline:
        rings.length > 1
          ? `The nodes run as ${lists.length} separate clusters`
          : text`[Node|Nodes] ${addresses[0]!} [is|are] in one cluster, and ${members} [is|are] in another`,
      detail: joinSentences(
        rings.length > 1 && `Their members are: ${lists.join('; ')}.`,
        'The clusters have separate data.',
        'A node that enters another ring with its old state gets none of the data that it then owns.',
      ),
      help: text`Do not join them as they are, even if one is empty; follow ${nameRulePage('live/separate-rings')}`,
      entities: [cluster],
    }
  },
})
