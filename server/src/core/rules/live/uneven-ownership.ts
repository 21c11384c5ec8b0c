import { sumBy } from '../../collections/lists.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatPercent } from '../../format/percent.ts'
import { text } from '../../format/text.ts'
import { getNodeDatacenter } from '../../model/node/node.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'

/** Random tokens alone cause smaller differences in most clusters. */
const [minRatio, maxRatio] = [0.25, 1.3]

export default defineRule({
  id: 'live/uneven-ownership',
  scope: 'datacenter',
  effects: ['costs'],
  certainty: 'advice',
  title: 'node that owns much more data than the others',
  description: joinSentences(
    'Reports a node that owns over 30% more data than the average node of its datacenter, or under a quarter as much.',
    'The rule reads the `Owns` column in saved output of `nodetool status` or `nodetool ring`.',
  ),
  rationale: joinParagraphs(
    'The node reaches its limits first, because it stores more data and serves more requests. The usual causes are:',
    bulletList(
      'Racks have different numbers of nodes.',
      'Nodes have different numbers of tokens.',
      'Each node has one token, and the racks do not alternate around the ring.',
      'Each node has only a few tokens, chosen at random.',
    ),
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Give every rack the same number of nodes, and every new node the same number of tokens.',
      'Do not change `num_tokens` on a node that has already joined.',
    ),
    'From Cassandra 4.0, set `allocate_tokens_for_local_replication_factor` in cassandra.yaml before you add nodes.',
  ),
  sources: ['Measured: the Owns column of nodetool status, 3.11.19 to 6.0-alpha2'],
  supersededBy: [
    { rule: 'tokens/count-differs', sharing: 'datacenter' },
    { rule: 'topology/uneven-racks', sharing: 'datacenter' },
  ],
  invalid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  30 GiB  4       60.0%             ...      r1
#                               ^^^^^ info[live/uneven-ownership]: 33.3 %
UN  10.20.1.12  10 GiB  4       20.0%             ...      r1
UN  10.20.1.13  10 GiB  4       20.0%             ...      r1
`,
  moreInvalid: [
    `
#- ring.txt
Datacenter: dc1
==========
Address     Rack  Status State   Load    Owns    Token
                                                 4611686018427387904
10.20.1.11  r1    Up     Normal  60 GiB  75.00%  -9223372036854775808
#                                        ^^^^^^ info[live/uneven-ownership]: 75 %
10.20.1.12  r1    Up     Normal  20 GiB  25.00%  -4611686018427387904
10.20.1.13  r2    Up     Normal  60 GiB  75.00%  0
10.20.1.14  r2    Up     Normal  20 GiB  25.00%  4611686018427387904
`,
  ],
  valid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  18 GiB  4       36.0%             ...      r1
UN  10.20.1.12  16 GiB  4       32.0%             ...      r1
UN  10.20.1.13  16 GiB  4       32.0%             ...      r1
`,
  *check(datacenter) {
    const nodes = listObservedNodes(datacenter.cluster).filter(node => getNodeDatacenter(node) === datacenter.name)
    const output = nodes[0]?.observed?.views.find(
      view => view.output.isOwnershipEffective && view.record.ownership,
    )?.output
    if (!output || output.isIncomplete) return

    const shares = nodes.flatMap(node => {
      const {
        ownership,
        mode,
        datacenter: shownIn,
      } = node.observed?.views.find(view => view.output === output)?.record ?? {}
      return ownership && mode === 'normal' && shownIn?.value === datacenter.name ? { node, ownership } : []
    })
    if (shares.length < nodes.length) return

    const mean = sumBy(shares, ({ ownership }) => ownership.value) / shares.length
    const sorted = shares.toSorted((a, b) => b.ownership.value - a.ownership.value)
    const isHigh = sorted[0]!.ownership.value > mean * maxRatio
    const { node, ownership } = sorted.at(isHigh ? 0 : -1)!
    if (!isHigh && ownership.value >= mean * minRatio) return

    yield {
      span: ownership.span,
      headline: text`Node ${node} holds ${formatPercent(ownership.value)} of the data, but the average in ${datacenter} is ${formatPercent(mean)}`,
      detail: `The shares count every replica. ${isHigh ? 'This node will reach its disk and load limits first' : 'The other nodes carry its part of the load'}.`,
      help: 'Check the rack sizes and the token allocation',
      entities: [datacenter],
      relatedEntities: [node],
    }
  },
})
