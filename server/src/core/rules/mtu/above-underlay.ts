import { computeOuterPacketLength } from '../../analysis/network/tunnel-mtu.ts'
import { code, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { joinTexts, text } from '../../format/text.ts'
import { hostEntity, settingEntity } from '../../model/entity.ts'
import { findExplicitMtu, findTightestMtuBudget } from '../../model/mesh/mesh-mtu.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { adviseOnUnmeasuredMtu, type MtuAdvice } from './advised-mtu.ts'
import { warnAboutIpv6 } from './ipv6-loss.ts'
import { describeOversizedEffect } from './oversized-effect.ts'

export default defineRule({
  id: 'mtu/above-underlay',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'WireGuard MTU that is too large for the network',
  description: joinParagraphs(
    'Reports a WireGuard MTU that makes encrypted packets too large for the network between the hosts.',
    joinSentences(
      'Foretell takes the network MTU from foretell.yaml.',
      'If it is not set there, Foretell assumes 1500 bytes for tunnels over the internet.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Replication can stop while every node is up, because gossip messages are small and still arrive.',
      'One packet that the network drops blocks its connection, so small requests time out too, and hints, repair and streaming hang.',
      'Writes at LOCAL_QUORUM keep succeeding without reaching the other datacenter.',
    ),
    joinSentences(
      'WireGuard adds 60 bytes to each packet, or 80 over IPv6.',
      'If the network fragments packets that are then too large, or reports them by ICMP, nothing fails.',
      'A request that must cross such a tunnel is therefore unknown in simulations and assertions.',
    ),
  ),
  remedy: joinParagraphs(
    numberedList(
      'Find the path MTU (the largest packet size between the hosts), for example with `tracepath`.',
      'Set MTU in the WireGuard file to the path MTU minus 60, or minus 80 with IPv6 endpoints.',
      `If packets were dropped for longer than max_hint_window, run ${formatRepair()}.`,
    ),
    joinSentences(
      'On the internet, the path MTU is at most 1500 bytes.',
      'It is lower with PPPoE, DS-Lite, VXLAN and some cloud networks.',
    ),
  ),
  sources: [
    'wireguard list, 2016-December/000787: overhead of 60 and 80 bytes',
    'Measured: 38 of 38 underlays; small messages pass, 64 KiB frames and streams stall',
    'Measured with Cassandra 5.0.9: without ICMP, 107 of 600 acknowledged writes reach the other site; with ICMP, nothing fails',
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
  fixed: { replace: 'MTU = 1500', with: 'MTU = 1440' },
  *check(mesh) {
    for (const iface of mesh.interfaces) {
      const mtu = findExplicitMtu(iface)
      const budget = findTightestMtuBudget(mesh, iface)
      if (mtu === undefined || !budget || mtu <= budget.maxMtu) continue

      const setting = iface.file.interface.settings.findLast(({ key }) => key === 'MTU')!
      const { underlayMtu, maxMtu, outerFamily, isConfigured } = budget
      const terms = getWireGuardTerms(iface.file)
      const packetLength = String(computeOuterPacketLength(mtu, mtu, outerFamily))
      const advice: MtuAdvice = isConfigured
        ? { mtu: maxMtu, help: `Set ${code(terms.assign('MTU', maxMtu))}` }
        : adviseOnUnmeasuredMtu(mesh, iface, budget)
      const helpNote = warnAboutIpv6([iface], advice.mtu)

      yield {
        span: setting.valueSpan,
        headline: joinTexts(
          text`The MTU of host ${nameInterface(iface)} gives packets of ${packetLength} bytes,`,
          text`but the ${isConfigured ? 'network' : 'internet'} carries at most ${underlayMtu}`,
        ),
        detail: joinSentences(
          `WireGuard adds ${underlayMtu - maxMtu} bytes to each packet.`,
          describeOversizedEffect(mesh),
        ),
        help: advice.help,
        ...(helpNote && { helpNote }),
        related:
          isConfigured && mesh.config.underlayMtu
            ? [{ span: mesh.config.underlayMtu.span, message: 'the network MTU in foretell.yaml' }]
            : [],
        entities: [settingEntity(iface.file, 'MTU')],
        relatedEntities: [hostEntity(iface)],
        fixes: () =>
          helpNote
            ? []
            : [
                {
                  title: `Set ${terms.key('MTU')} to ${advice.mtu}`,
                  safe: false,
                  premise: advice.premise,
                  edits: [replaceSpan(setting.valueSpan, String(advice.mtu))],
                },
              ],
      }
    }
  },
})
