/** A tunnel that was restarted is silent for up to sixteen seconds. */

import { memo } from '../../cache/memo.ts'
import { say, sentences } from '../../format/say.ts'
import { trimNumber } from '../../format/words.ts'
import { placeOf } from '../../model/node/agreement.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessOutOfRange } from '../yields.ts'

/** Longest stall of a restarted tunnel without keepalive, in seconds; measured. */
const longestStall = 16.1

export default rule({
  id: 'detection/convicts-during-rekey',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'failure detector that is faster than a tunnel recovers',
  why: 'When one end of a tunnel restarts, the other notices it only when its next packet has no answer. Without keepalive traffic stands still for up to 16.1 seconds, and a phi below 7 marks the node down in that time.',
  remedy: 'Set PersistentKeepalive = 25 on the peers, or phi_convict_threshold to 10 or more.',
  sources: ['Cassandra: FailureDetector', 'WireGuard protocol: REKEY_TIMEOUT and keepalive (measured)'],
  yieldsTo: [unlessOutOfRange],
  bad: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
phi_convict_threshold: 6
#                      ^ warning[detection/convicts-during-rekey]: 13.8 s
#- dc1/db1/wg0.conf
[Interface]
Address = 10.20.1.11/24
ListenPort = 51820
PostUp = wg set %i private-key /etc/wireguard/key

[Peer]
PublicKey = Yf3bMxSDTTcqEUaMSPZHUUVkTnMGOOqzI0HQhtNCRG8=
Endpoint = 192.0.2.2:51820
AllowedIPs = 10.20.2.11/32
#- dc2/db2/wg0.conf
[Interface]
Address = 10.20.2.11/24
ListenPort = 51820
PostUp = wg set %i private-key /etc/wireguard/key

[Peer]
PublicKey = hTUMUAP8OgJTkTcsTDoQ8Ce1xu3pVbLBTAlxRe3PTlQ=
Endpoint = 192.0.2.1:51820
AllowedIPs = 10.20.1.11/32
`,
  good: '#- cluster: 2x1',
  *check(cluster) {
    const hasty = cluster.nodes.filter(isHasty)
    const first = hasty[0]
    if (!first || !cluster.mesh) return
    const silent = cluster.mesh.ends.flatMap(one =>
      one.node && cluster.nodes.includes(one.node)
        ? one.peers.filter(peer => peer.peer.keepalive.kind === 'absent' || knownValue(peer.peer.keepalive) === 0)
        : [],
    )
    const peer = silent[0]
    if (!peer) return
    const phi = numberSetting(first, 'phi_convict_threshold')
    const value = knownValue(phi)!
    yield {
      at: placeOf(phi) ?? first.span,
      message: sentences(
        `Without keepalive a restarted tunnel stands still for up to ${longestStall} s.`,
        say`${hasty} [marks|mark] nodes down after ${trimNumber(value * Math.LN10)} s already`,
        `(phi ${trimNumber(value)}).`,
        'Set PersistentKeepalive = 25, or a phi of 10.',
      ),
      see: [{ at: peer.peer.header, message: `no keepalive on ${peer.end.host.name}` }],
      about: [cluster],
      concerns: hasty.slice(0, 100),
    }
  },
})

const isHasty: (node: Node) => boolean = memo(
  node => (knownValue(numberSetting(node, 'phi_convict_threshold')) ?? 8) < 7,
)
