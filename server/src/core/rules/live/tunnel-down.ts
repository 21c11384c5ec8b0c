import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { describeRunningPeer, getTunnelCause, listRunningPeers } from './running-peers.ts'

/** REJECT_AFTER_TIME: a session older than this carries no packets. */
const sessionLifetimeSeconds = 180
/** Allows for a few lost handshake packets, which are retried every 5 seconds. */
const retrySeconds = 20

export default defineRule({
  id: 'live/tunnel-down',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  title: 'WireGuard tunnel whose handshakes have stopped',
  description: joinParagraphs(
    joinSentences(
      'Reports a peer in saved `wg show` output whose latest handshake is much older than 3 minutes.',
      'The rule skips peers without a persistent keepalive, because their tunnels may only be idle.',
    ),
    'An outage may take about 4 minutes to show in `wg show`, so the rule may miss a recent one.',
  ),
  rationale: joinSentences(
    'The tunnel carries no traffic, because its last handshake is more than 3 minutes old and the session has expired.',
    'A working tunnel with a keepalive renews its session in time.',
  ),
  remedy: 'Check that the peer is running, and that its endpoint and UDP port are reachable.',
  sources: ['wireguard-go: device/constants.go, RejectAfterTime', 'Measured with three hosts: one cut off, one idle'],
  invalid: `
#- db1/wg-show.txt
interface: wg0
  listening port: 51820

peer: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
  endpoint: 192.0.2.2:51820
  allowed ips: 10.20.1.12/32
  latest handshake: 12 minutes, 3 seconds ago
#                   ^^^^^^^^^^^^^^^^^^^^^^^^^ warning[live/tunnel-down]: 12 min
  transfer: 1.12 KiB received, 9.32 KiB sent
  persistent keepalive: every 25 seconds
`,
  valid: {
    replace: 'transfer: 1.12 KiB received, 9.32 KiB sent\n  persistent keepalive: every 25 seconds',
    with: 'transfer: 1.12 KiB received, 1.32 KiB sent',
  },
  *check({ parsed }) {
    for (const [output, peer] of listRunningPeers(parsed)) {
      const { handshakeAgeSeconds: age, keepaliveSeconds: keepalive } = peer
      if (!age || !keepalive || age.value <= sessionLifetimeSeconds + keepalive.value + retrySeconds) continue
      yield {
        span: age.span,
        headline: `The tunnel to ${describeRunningPeer(peer)} is down`,
        detail: joinSentences(
          `It has had no handshake for at least ${formatDuration(age.value * 1000, 'lowerBound')},`,
          `although a keepalive is sent every ${keepalive.value} s.`,
        ),
        help: 'Check that the peer is running and reachable',
        entities: [settingEntity(parsed, describeRunningPeer({ ...peer, endpoint: undefined }))],
        cause: getTunnelCause(output, peer),
      }
    }
  },
})
