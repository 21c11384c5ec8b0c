import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { describeRunningPeer, getTunnelCause, listRunningPeers } from './running-peers.ts'

export default defineRule({
  id: 'live/peer-without-allowed-ips',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  title: 'running WireGuard peer without allowed IPs',
  description: 'Reports a peer that has `allowed ips: (none)` in saved `wg show` output.',
  rationale: joinSentences(
    'The tunnel carries no traffic, even if its handshakes succeed.',
    'A range belongs to one peer of an interface, so a later peer with the same range takes it from an earlier one.',
  ),
  remedy: 'Give each peer its own `AllowedIPs`, such as its address with /32, and restart the interface.',
  sources: ['wireguard-tools: src/show.c', 'Measured with three hosts: allowed IPs moved with wg set'],
  invalid: `
#- db1/wg-show.txt
interface: wg0
  listening port: 51820

peer: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
  endpoint: 192.0.2.2:51820
  allowed ips: (none)
#              ^^^^^^ warning[live/peer-without-allowed-ips]: 192.0.2.2:51820
  latest handshake: 21 seconds ago
`,
  valid: `
#- db1/wg-show.txt
interface: wg0
  listening port: 51820

peer: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
  allowed ips: 10.20.1.12/32
`,
  *check({ parsed }) {
    for (const [output, peer] of listRunningPeers(parsed))
      if (peer.allowedIps.value.length === 0)
        yield {
          span: peer.allowedIps.span,
          headline: `No traffic reaches ${describeRunningPeer(peer)}, because it has no allowed IPs`,
          detail: 'Usually a later peer has the same range, and has taken it.',
          help: 'Give each peer its own `AllowedIPs`, such as its address with /32',
          entities: [settingEntity(parsed, describeRunningPeer({ ...peer, endpoint: undefined }))],
          cause: getTunnelCause(output, peer),
        }
  },
})
