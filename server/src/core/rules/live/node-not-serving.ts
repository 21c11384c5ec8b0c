/** Reports a running node whose gossip or native transport is disabled. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'live/node-not-serving',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'running node with gossip or native transport disabled',
  description: 'Reports a saved `nodetool info` in which gossip or the native transport is not active.',
  rationale: joinSentences(
    'Such a node looks healthy in its own `nodetool status`.',
    'Without gossip, the other nodes treat it as down. Without the native transport, clients cannot connect to it,',
    'although every node shows it as up.',
  ),
  remedy: joinSentences(
    'First, check the Cassandra log of the node.',
    '`nodetool drain` disables both gossip and the native transport, and a disk failure can do the same.',
    'After a drain, restart the node. After a disk failure, fix the disk and then restart the node.',
    'Otherwise, run `nodetool enablegossip` or `nodetool enablebinary`.',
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
  valid: `
#- status.txt
Datacenter: dc1
--  Address     Load    Tokens  Owns (effective)  Host ID                               Rack
UN  10.20.1.11  12 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000001  r1
#- info.txt
ID                     : 0a1b2c3d-0000-4000-8000-000000000001
Gossip active          : true
Native Transport active: true
Data Center            : dc1
Rack                   : r1
Exceptions             : 0
`,
  *check(cluster) {
    for (const node of listObservedNodes(cluster)) {
      const info = node.observed?.views.findLast(({ output }) => output.kind === 'info')?.record
      if (info?.isGossipActive?.value === false)
        yield {
          span: info.isGossipActive.span,
          message: joinSentences(
            msg`Node ${node} has gossip disabled, so the other nodes treat it as down.`,
            'Its own `nodetool status` is out of date.',
            'Restart the node if it was drained or had a disk failure. Otherwise run `nodetool enablegossip`.',
          ),
          entities: [node],
        }
      // A joining node starts its native transport only after the bootstrap.
      else if (info?.isNativeTransportActive?.value === false && node.observed?.mode !== 'joining')
        yield {
          span: info.isNativeTransportActive.span,
          message: joinSentences(
            msg`Node ${node} accepts no client connections, because its native transport is disabled.`,
            'It still serves as a replica and shows as up. Run `nodetool enablebinary` on it, unless this is intended.',
          ),
          entities: [node],
        }
    }
  },
})
