/** Reports a tunnel MTU whose encrypted packets do not fit the underlay. */
import { computeOuterPacketLength } from '../../analysis/network/tunnel-mtu.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { hostEntity, settingEntity } from '../../model/entity.ts'
import { findExplicitMtu, findTightestMtuBudget } from '../../model/mesh/mesh-mtu.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'mtu/above-underlay',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard MTU above what the network carries',
  rationale: joinSentences(
    'WireGuard adds 60 bytes to a packet (80 over IPv6). Where that does not fit, packets are fragmented or lost.',
    'Gossip is small and passes, so every node looks up,',
    'while big reads, repair and streaming hang until their sockets time out.',
  ),
  remedy: joinSentences(
    'Find the MTU of the path, for example with `tracepath`, and set MTU to 60 less (80 with IPv6 endpoints).',
    'The internet carries at most 1500 bytes; PPPoE, DS-Lite, VXLAN and cloud networks carry less.',
  ),
  sources: [
    'wireguard list, 2016-December/000787: overhead of 60 and 80 bytes',
    'Measured: 38 of 38 underlays; small messages pass, 64 KiB frames and streams stall',
    'Cassandra: OutboundConnections, urgent, small and large messages',
  ],
  invalid: `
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
  valid: `
#- mesh: 2
#- foretell.yaml
network:
  underlayMtu: 1500
`,
  *check(mesh) {
    for (const iface of mesh.interfaces) {
      const mtu = findExplicitMtu(iface)
      const budget = findTightestMtuBudget(mesh, iface)
      if (mtu === undefined || !budget || mtu <= budget.maxMtu) continue
      const setting = iface.file.interface.settings.findLast(({ key }) => key === 'MTU')!
      const { underlayMtu, maxMtu, outerFamily } = budget
      const isConfigured = budget.isConfigured
      const packetLength = String(computeOuterPacketLength(mtu, mtu, outerFamily))
      yield {
        span: setting.valueSpan,
        message: joinSentences(
          msg`Outside the tunnel full packets of ${formatInterfaceName(iface)} are ${packetLength} bytes long.`,
          isConfigured
            ? msg`The network carries ${String(underlayMtu)}:`
            : msg`The internet carries ${String(underlayMtu)} at most:`,
          'the nodes seem to be up, but big reads, repair and streaming hang.',
          isConfigured
            ? msg`Set MTU = ${String(maxMtu)}.`
            : msg`Find the MTU of the path, and set MTU to ${String(underlayMtu - maxMtu)} less.`,
        ),
        related:
          isConfigured && mesh.config.underlayMtu
            ? [{ span: mesh.config.underlayMtu.span, message: 'the network as declared' }]
            : [],
        entities: [settingEntity(iface.file, 'MTU')],
        relatedEntities: [hostEntity(iface)],
        fixes: () =>
          isConfigured
            ? [{ title: `Set MTU = ${maxMtu}`, safe: false, edits: [replaceSpan(setting.valueSpan, String(maxMtu))] }]
            : [],
      }
    }
  },
})
