import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { findStoppedTransport } from '../../model/observed/state-doubts.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/node-not-serving',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'running node with gossip or native transport disabled',
  description: joinSentences(
    'Reports a node whose saved `nodetool info` output shows gossip or the native transport (the',
    'client port) as not active.',
  ),
  rationale: joinParagraphs(
    'The node looks healthy in its own `nodetool status`, but it is not:',
    bulletList(
      'Without gossip, the other nodes treat it as down.',
      'Without the native transport, clients cannot connect to it, although every node shows it as up.',
    ),
  ),
  remedy: joinParagraphs(
    "Find the cause in the node's Cassandra log:",
    bulletList(
      'After `nodetool drain`, restart the node.',
      'After a disk failure, fix the disk and then restart the node.',
      'Otherwise, run `nodetool enablegossip` for gossip, or `nodetool enablebinary` for the native transport.',
    ),
  ),
  sources: ['Measured: nodetool disablegossip and disablebinary on 4.1.10'],
  invalid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID                               Rack
UN  10.20.1.11  12 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000001  r1
#- info.txt
ID                     : 0a1b2c3d-0000-4000-8000-000000000001
Gossip active          : true
Native Transport active: false
#                        ^^^^^ warning[live/node-not-serving]: enablebinary
Data Center            : dc1
Rack                   : r1
Exceptions             : 0
`,
  valid: { replace: 'Native Transport active: false', with: 'Native Transport active: true' },
  *check(cluster) {
    for (const node of listObservedNodes(cluster)) {
      const info = node.observed?.views.findLast(({ output }) => output.kind === 'info')?.record
      if (info?.isGossipActive?.value === false)
        yield {
          span: info.isGossipActive.span,
          headline: text`Node ${node} has gossip disabled, so the other nodes treat it as down`,
          detail: 'Its own `nodetool status` is out of date.',
          help: 'Restart the node if it was drained or had a disk failure; otherwise run `nodetool enablegossip`',
          entities: [node],
        }
      const span = node.observed && findStoppedTransport(node.observed)
      if (span)
        yield {
          span,
          headline: text`Node ${node} accepts no client connections, because its native transport is disabled`,
          detail: 'It still serves as a replica and shows as up.',
          help: 'When the node should accept clients, run `nodetool enablebinary` on it',
          entities: [node],
        }
    }
  },
})
