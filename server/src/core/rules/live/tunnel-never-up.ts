import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { describeRunningPeer, getTunnelCause, listRunningPeers, locateRunningPeer } from './running-peers.ts'

export default defineRule({
  id: 'live/tunnel-never-up',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  title: 'WireGuard tunnel without a handshake',
  description: joinParagraphs(
    'Reports a peer in saved `wg show` output that has never completed a handshake, although packets were sent to it.',
    'The rule skips peers with 0 bytes sent, because WireGuard has not tried their tunnels yet.',
  ),
  rationale: joinSentences(
    'The tunnel carries no traffic until its first handshake succeeds.',
    'WireGuard has tried a handshake with this peer, but it did not complete.',
  ),
  remedy: joinParagraphs(
    'Check both ends of the tunnel:',
    bulletList(
      "The peer's endpoint and UDP port must be reachable.",
      'Each end must have the public key of the other.',
      'A preshared key, if used, must be the same at both ends.',
    ),
  ),
  sources: ['wireguard-tools: src/show.c', 'Measured with three hosts: a preshared key on one side only'],
  invalid: `
#- db1/wg-show.txt
interface: wg0
  listening port: 51820

peer: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
  endpoint: 192.0.2.2:51820
#           ^^^^^^^^^^^^^^^ warning[live/tunnel-never-up]: peer 10.20.1.12
  allowed ips: 10.20.1.12/32
  transfer: 0 B received, 740 B sent
`,
  valid: {
    replace: 'transfer: 0 B received, 740 B sent',
    with: 'latest handshake: 21 seconds ago\n  transfer: 636 B received, 740 B sent',
  },
  *check({ parsed }) {
    for (const [output, peer] of listRunningPeers(parsed)) {
      if (peer.handshakeAgeSeconds || peer.sentBytes === 0) continue
      yield {
        span: locateRunningPeer(peer),
        headline: `The tunnel to ${describeRunningPeer(peer)} is down, because no handshake has ever completed`,
        detail: peer.receivedBytes === 0 ? 'No valid answer has arrived.' : 'Packets arrive from the peer.',
        help:
          peer.receivedBytes === 0
            ? 'Check the endpoint, the firewall, and the keys on both sides'
            : 'Check the preshared key on both sides, and that replies reach the peer',
        entities: [settingEntity(parsed, describeRunningPeer({ ...peer, endpoint: undefined }))],
        cause: getTunnelCause(output, peer),
      }
    }
  },
})
