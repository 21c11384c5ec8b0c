/** A tunnel MTU whose packets do not fit the network below. */
import { outerLength } from '../../analysis/network/tunnel-mtu.ts'
import { say, sentences } from '../../format/say.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { tightestBudget, writtenMtu } from '../../model/mesh/mesh-mtu.ts'
import { hostOf, settingIn } from '../../model/thing.ts'
import { replace } from '../line-edits.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'mtu/above-underlay',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard MTU above what the network carries',
  why: sentences(
    'WireGuard adds 60 bytes to a packet (80 over IPv6). Where that does not fit, packets are fragmented or lost.',
    'Gossip is small and passes, so every node looks up,',
    'while big reads, repair and streaming hang until their sockets time out.',
  ),
  remedy: sentences(
    'Find the MTU of the path, for example with `tracepath`, and set MTU to 60 less (80 with IPv6 endpoints).',
    'The internet carries at most 1500 bytes; PPPoE, DS-Lite, VXLAN and cloud networks carry less.',
  ),
  sources: [
    'wireguard list, 2016-December/000787: overhead of 60 and 80 bytes',
    'Measured: 38 of 38 underlays; small messages pass, 64 KiB frames and streams stall',
    'Cassandra: OutboundConnections, urgent, small and large messages',
  ],
  bad: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1500
#     ^^^^ 💡 warning[mtu/above-underlay]: 1440

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- foretell.yaml
network:
  underlayMtu: 1500
`,
  good: `
#- mesh: 2
#- foretell.yaml
network:
  underlayMtu: 1500
`,
  *check(mesh) {
    for (const end of mesh.ends) {
      const mtu = writtenMtu(end)
      const budget = tightestBudget(mesh, end)
      if (mtu === undefined || !budget || mtu <= budget.largest) continue
      const setting = end.file.interface.settings.findLast(({ key }) => key === 'MTU')!
      const { underlay, largest, outer } = budget
      const isDeclared = budget.declared
      const length = String(outerLength(mtu, mtu, outer))
      yield {
        at: setting.valueSpan,
        message: sentences(
          say`Outside the tunnel full packets of ${nameOfEnd(end)} are ${length} bytes long.`,
          isDeclared
            ? say`The network carries ${String(underlay)}:`
            : say`The internet carries ${String(underlay)} at most:`,
          'the nodes seem to be up, but big reads, repair and streaming hang.',
          isDeclared
            ? say`Set MTU = ${String(largest)}.`
            : say`Find the MTU of the path, and set MTU to ${String(underlay - largest)} less.`,
        ),
        see:
          isDeclared && mesh.declared.underlayMtu
            ? [{ at: mesh.declared.underlayMtu.span, message: 'the network as declared' }]
            : [],
        about: [settingIn(end.file, 'MTU')],
        concerns: [hostOf(end)],
        fixes: () =>
          isDeclared
            ? [{ title: `Set MTU = ${largest}`, safe: false, edits: [replace(setting.valueSpan, String(largest))] }]
            : [],
      }
    }
  },
})
