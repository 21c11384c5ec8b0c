import { computeAutomaticMtu, getTunnelOverhead, minIpv6Mtu } from '../../analysis/network/tunnel-mtu.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import { losesIpv6 } from '../../model/mesh/interface-doubts.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mtu/loses-ipv6',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'WireGuard MTU below 1280 with an IPv6 address',
  description: joinParagraphs(
    'Reports a WireGuard interface that has an IPv6 address and an MTU below 1280. The rule skips netplan tunnels.',
    joinSentences(
      'If the WireGuard file sets no MTU, the rule warns when `network.underlayMtu` in foretell.yaml is below 1360.',
      'On a network card with that MTU, wg-quick would choose less than 1280.',
    ),
  ),
  rationale: joinSentences(
    'The interface comes up without its IPv6 address, because IPv6 needs an MTU of at least 1280.',
    'If the interface also needs an IPv6 route, `wg-quick up` fails.',
  ),
  remedy:
    'If the network can carry the larger packets, set MTU to 1280 or more. Otherwise, do not use IPv6 in the tunnel.',
  errorMessages: ['RTNETLINK answers: No such device'],
  sources: [
    'RFC 8200, section 5',
    'Measured with wireguard-tools 1.0.20210914: fd00::1/64 with MTU 1279, exit status 0, no address',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24, fd00::1/64
ListenPort = 51820
MTU = 1200
#     ^^^^ 💡 error[mtu/loses-ipv6]: fd00::1
`,
  moreInvalid: [
    `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = fd00::1/64
#         ^^^^^^^^^^ warning[mtu/loses-ipv6]: 1220
ListenPort = 51820
#- foretell.yaml
network: { underlayMtu: 1300 }
`,
  ],
  valid: { replace: 'MTU = 1200', with: 'MTU = 1280' },
  *check({ parsed, underlayMtu }) {
    if (parsed.kind !== 'wireguard') return
    const { mtu, addresses, settings, headers } = parsed.interface
    const ipv6Address = addresses.find(({ family }) => family === 6)
    if (!ipv6Address) return

    if (losesIpv6(parsed)) {
      const terms = getWireGuardTerms(parsed)
      const setting = settings.findLast(({ key }) => key === 'MTU')!
      // A larger MTU would be reported next, if its packets do not fit the network.
      const hasRoom = (underlayMtu ?? Number.POSITIVE_INFINITY) >= minIpv6Mtu + getTunnelOverhead(4)
      yield {
        span: setting.valueSpan,
        headline: joinTexts(
          text`The interface will come up without ${ipv6Address.text},`,
          text`because IPv6 needs an MTU of at least ${minIpv6Mtu}`,
        ),
        help: hasRoom
          ? text`Set ${terms.key('MTU')} to ${code(minIpv6Mtu)} or more, or remove the IPv6 address`
          : `Remove the IPv6 address, because the network MTU of ${underlayMtu} is too small for a tunnel MTU of ${minIpv6Mtu}`,
        related: [{ span: ipv6Address.span, message: 'the IPv6 address that will be missing' }],
        entities: [settingEntity(parsed, 'MTU')],
        fixes: () =>
          !hasRoom
            ? []
            : [
                {
                  title: `Set ${terms.key('MTU')} to ${minIpv6Mtu}`,
                  safe: false,
                  edits: [replaceSpan(setting.valueSpan, String(minIpv6Mtu))],
                },
              ],
      }
    }

    if (mtu.kind !== 'absent' || underlayMtu === undefined || parsed.linesMayBeElsewhere || parsed.managed) return
    const autoMtu = computeAutomaticMtu({ endpoints: [], defaultRoute: underlayMtu }, false)
    if (autoMtu >= minIpv6Mtu) return

    yield {
      span: ipv6Address.span,
      effect: 'breaks-later',
      headline: text`The network MTU of ${underlayMtu} leaves too little room for the IPv6 address ${ipv6Address.text}`,
      detail: joinSentences(
        `If the network card has that MTU, wg-quick will set the tunnel MTU to ${autoMtu},`,
        `but IPv6 needs at least ${minIpv6Mtu}. Otherwise the tunnel MTU will be too large for the network.`,
      ),
      help: 'Remove the IPv6 address',
      related: headers.slice(0, 1).map(span => ({ span, message: 'MTU is not set in this section' })),
      entities: [settingEntity(parsed, 'MTU')],
    }
  },
})
