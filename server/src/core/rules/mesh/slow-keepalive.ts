/** Keepalives that are too rare for address translation, or missing between database nodes. */

import { say, sentences } from '../../format/say.ts'
import type { MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf, tunnelOfEnds } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { insertBelow, replace } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/slow-keepalive',
  scope: 'mesh',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard keepalive above 25 seconds',
  why: sentences(
    'A router that translates addresses forgets an idle UDP connection after 30 s,',
    'or after 120 s if packets have gone both ways for a while (Linux).',
    'A peer without an Endpoint for this host then reaches it no more until this side sends something.',
    'Between database nodes a keepalive also makes a restarted node call at once: without it peers wait up to 16 s.',
  ),
  remedy: 'Write PersistentKeepalive = 25.',
  sources: [
    'Linux: nf_conntrack_udp_timeout, 30 s, and nf_conntrack_udp_timeout_stream, 120 s',
    'Measured with two nodes behind address translation: keepalive 60 loses 3 of 3 packets, keepalive 25 none',
    'Measured with two nodes: a restart costs 16.1 s without keepalive, 0.0 s with it',
  ],
  yieldsTo: [...untilPeersMeet, { rule: 'mesh/endpoint-on-neither-side', sharing: 'tunnel' }],
  bad: `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 60
#                     ^^ 💡 warning[mesh/slow-keepalive]: 30 s
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
PersistentKeepalive = 25
`,
  alsoBad: [
    `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
#^^^^^ 💡 hint[mesh/slow-keepalive]: 16 s
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
`,
  ],
  good: '#- mesh: 2',
  *check(mesh) {
    for (const end of mesh.ends) {
      for (const peer of end.peers) {
        const report = tooRare(peer)
        if (report) yield report
      }
      const silent = end.file.linesMayBeElsewhere ? [] : end.peers.filter(keepsSilent)
      if (silent.length > 0) yield withoutKeepalive(end, silent)
    }
  },
})

const settingOf = ({ peer }: MeshPeer) => peer.settings.findLast(({ key }) => key === 'PersistentKeepalive')

function tooRare(peer: MeshPeer): Report | undefined {
  const { to, end, back } = peer
  const interval = knownValue(peer.peer.keepalive)
  const setting = settingOf(peer)
  if (!to || !setting || interval === undefined || interval <= 25 || back?.peer.endpoint.kind !== 'absent')
    return undefined
  const [here, there] = [nameOfEnd(end), nameOfEnd(to)]
  return {
    at: setting.valueSpan,
    effect: 'breaks-later',
    message: sentences(
      say`${there} has no Endpoint for ${here} and depends on this keepalive.`,
      'Routers forget an idle connection after 30 s, some after 120 s:',
      say`with ${String(interval)} s ${there} can lose ${here}.`,
      'Write 25.',
    ),
    see: [{ at: back.peer.header, message: 'no Endpoint here' }],
    about: [tunnelOfEnds(end, to)],
    fixes: () => [{ title: 'Write 25', safe: true, edits: [replace(setting.valueSpan, '25')] }],
  }
}

/** Between two database nodes that can both call; where one side alone can, another rule says more. */
function keepsSilent({ peer, end, to, endpoint, back }: MeshPeer): boolean {
  if (!end.node || !to?.node || !endpoint || back?.peer.endpoint.kind === 'absent') return false
  return peer.keepalive.kind === 'absent' || knownValue(peer.keepalive) === 0
}

function withoutKeepalive(end: MeshEnd, silent: readonly MeshPeer[]): Report {
  const [first, ...rest] = silent
  return {
    at: first!.peer.header,
    effect: 'tidies',
    message: sentences(
      say`After a restart of ${nameOfEnd(end)} its tunnels may take 16 s to come up.`,
      'With PersistentKeepalive = 25 it calls the others at once.',
    ),
    see: rest.slice(0, 20).map(({ peer }) => ({ at: peer.header, message: 'no keepalive here either' })),
    about: [hostOf(end)],
    fixes: () => {
      const edits = silent.map(peer => {
        const setting = settingOf(peer)
        return setting ? replace(setting.valueSpan, '25') : insertBelow(peer.endpoint!.span, 'PersistentKeepalive = 25')
      })
      return [{ title: 'Write PersistentKeepalive = 25', safe: false, edits }]
    },
  }
}
