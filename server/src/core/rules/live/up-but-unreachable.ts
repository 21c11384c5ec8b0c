import { mentionPlan } from '../../format/commands.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { numberTexts, text } from '../../format/text.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { findUnansweredView } from '../../model/observed/state-doubts.ts'
import { defineRule } from '../rule.ts'

const createOutput = (state: string): string => `
#- cluster.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  12 GiB  16      100.0%            ...      r1
UN  10.20.1.12  12 GiB  16      100.0%            ...      r2
${state}  10.20.1.13  12 GiB  16      100.0%            ...      r3

Cluster Information:
  Name: orders
  Schema versions:
    11111111-2222-3333-8444-555555555555: [10.20.1.11, 10.20.1.12]
`

export default defineRule({
  id: 'live/up-but-unreachable',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'nodes that are up but answer no request',
  description: joinSentences(
    'Reports nodes that are UN in saved `nodetool status` output, but UNREACHABLE in that of `nodetool describecluster`.',
    'Simulations count them as down.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      '`status` shows what gossip says, while `describecluster` sends a request to each node.',
      'Gossip has its own connection and small packets, so it survives an MTU that is too large for the path.',
    ),
    joinSentences(
      'One lost packet then blocks the connection for requests.',
      'Local writes still succeed, but neither they nor their hints reach the other side.',
    ),
  ),
  remedy: numberTexts(
    'Save both outputs again, to rule out a node that was restarting or paused.',
    'Run `ping -M do -s SIZE ADDRESS` between the nodes, with the MTU of the interface minus 28 as SIZE.',
    text`If only smaller packets get through, lower the MTU. For WireGuard, use ${mentionPlan('change-mtu', '--to MTU')}.`,
    `If the fault lasted longer than max_hint_window, run ${formatRepair()}.`,
  ),
  sources: ['Measured: two sites of 5.0.9 behind a tunnel whose MTU is too large, with ICMP filtered'],
  invalid: `${createOutput('UN')}
    UNREACHABLE: [10.20.1.13]
#                 ^^^^^^^^^^ warning[live/up-but-unreachable]: MTU
`,
  valid: `${createOutput('DN')}
    UNREACHABLE: [10.20.1.13]
`,
  *check(cluster) {
    const nodes = listObservedNodes(cluster).filter(({ observed }) => findUnansweredView(observed))
    if (!nodes[0]) return
    yield {
      span: findUnansweredView(nodes[0].observed)!.record.span,
      headline: text`[Node|Nodes] ${nodes} [is|are] up in nodetool status, but unreachable in describecluster`,
      detail: joinSentences(
        'Gossip works and requests do not, so writes may silently miss these replicas.',
        'An MTU that is too large does this, and so does a node that was overloaded or restarting at that moment.',
      ),
      help: 'Restart no node, and test the MTU with `ping -M do -s SIZE ADDRESS` between the nodes',
      entities: [cluster],
      relatedEntities: nodes,
    }
  },
})
