/**
 * Reports a `phi_convict_threshold` so low that nodes are marked down while a restarted tunnel recovers. Without
 * keepalive, the tunnel stalls for up to about 16 seconds.
 */

import { memoize } from '../../cache/memoize.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatDecimal } from '../../format/text-format.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'

/** The longest measured stall of a restarted tunnel without keepalive. */
const maxStallSeconds = 16.1

export default defineRule({
  id: 'detection/convicts-during-rekey',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'nodes marked down during a WireGuard reconnect',
  description: joinParagraphs(
    joinSentences(
      'Reports nodes that may mark a healthy node down after WireGuard restarts on a host.',
      'The rule applies if both conditions are true:',
    ),
    bulletList(
      'phi_convict_threshold in cassandra.yaml is below 7.',
      'A `[Peer]` section in the WireGuard file of a node has no PersistentKeepalive.',
    ),
  ),
  rationale: joinParagraphs(
    'Cassandra may mark a healthy node down when WireGuard restarts on its host.',
    joinSentences(
      'A tunnel without keepalive needs up to 16.1 seconds to reconnect.',
      'With a phi_convict_threshold below 7, Cassandra does not wait that long.',
    ),
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Set `PersistentKeepalive = 25` in the `[Peer]` sections at both ends of each tunnel.',
      'Each section also needs an `Endpoint`, or keepalive will not help after WireGuard restarts.',
    ),
    'Alternatively, set phi_convict_threshold in cassandra.yaml to 10 or more.',
  ),
  errorMessages: ['InetAddress … is now DOWN'],
  sources: ['Cassandra: FailureDetector', 'WireGuard protocol: REKEY_TIMEOUT and keepalive (measured)'],
  supersededBy: [supersededByOutOfRange],
  invalid: `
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
  valid: '#- cluster: 2x1',
  *check(cluster) {
    const lowPhiNodes = cluster.nodes.filter(hasLowPhi)
    const first = lowPhiNodes[0]
    if (!first || !cluster.mesh) return

    const peersWithoutKeepalive = cluster.mesh.interfaces.flatMap(iface =>
      iface.node && cluster.nodes.includes(iface.node)
        ? iface.peers.filter(
            peer => peer.section.keepalive.kind === 'absent' || knownValue(peer.section.keepalive) === 0,
          )
        : [],
    )
    const peer = peersWithoutKeepalive[0]
    if (!peer) return

    const phi = getNumberSetting(first, 'phi_convict_threshold')
    const values = new Set(lowPhiNodes.map(node => knownValue(getNumberSetting(node, 'phi_convict_threshold'))!))
    const value = Math.min(...values)
    yield {
      span: findFactSpan(phi) ?? first.span,
      headline: 'Healthy nodes may be marked down after a WireGuard restart',
      detail: joinTexts(
        `A tunnel without keepalive may then be down for ${maxStallSeconds} s.`,
        text`[Node|Nodes] ${lowPhiNodes} will mark an unreachable node down`,
        `after only ${formatDecimal(value * Math.LN10)} s`,
        `(phi_convict_threshold is ${values.size > 1 ? 'as low as ' : ''}${formatDecimal(value)}).`,
      ),
      help: 'Set `PersistentKeepalive = 25` on the WireGuard peers, or raise phi_convict_threshold to 10',
      related: [{ span: peer.section.header, message: `no keepalive on host ${peer.iface.host.name}` }],
      entities: [cluster],
      relatedEntities: lowPhiNodes.slice(0, 100),
    }
  },
})

const hasLowPhi: (node: Node) => boolean = memoize(
  node => (knownValue(getNumberSetting(node, 'phi_convict_threshold')) ?? 8) < 7,
)
