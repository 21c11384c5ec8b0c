/** Reports an MTU so small that the kernel removes IPv6 from the interface. */

import { computeAutomaticMtu, minIpv6Mtu } from '../../analysis/network/tunnel-mtu.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'mtu/loses-ipv6',
  scope: 'file',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard MTU below 1280 with an IPv6 address',
  rationale: joinSentences(
    'IPv6 needs an MTU of 1280. Below that the kernel removes IPv6 from the interface: wg-quick up succeeds,',
    'and the address is gone; with an IPv6 route it fails.',
  ),
  remedy: 'Set MTU to 1280 or more, or leave IPv6 out of the tunnel.',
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
  valid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24, fd00::1/64
ListenPort = 51820
MTU = 1280
`,
  *check({ parsed, underlayMtu }) {
    if (parsed.kind !== 'wireguard') return
    const { mtu, addresses, settings, headers } = parsed.interface
    const ipv6Address = addresses.find(({ family }) => family === 6)
    if (!ipv6Address) return
    const explicitMtu = knownValue(mtu)
    if (explicitMtu !== undefined && explicitMtu >= 68 && explicitMtu < minIpv6Mtu) {
      const setting = settings.findLast(({ key }) => key === 'MTU')!
      yield {
        span: setting.valueSpan,
        message: joinSentences(
          msg`The interface comes up without ${ipv6Address.text}: IPv6 needs an MTU of ${String(minIpv6Mtu)}.`,
          msg`Set MTU = ${String(minIpv6Mtu)} or more, or delete the IPv6 address.`,
        ),
        related: [{ span: ipv6Address.span, message: 'this address is lost' }],
        entities: [settingEntity(parsed, 'MTU')],
        fixes: () => [
          {
            title: `Set MTU = ${minIpv6Mtu}`,
            safe: false,
            edits: [replaceSpan(setting.valueSpan, String(minIpv6Mtu))],
          },
        ],
      }
    }
    if (mtu.kind !== 'absent' || underlayMtu === undefined || parsed.linesMayBeElsewhere) return
    const autoMtu = computeAutomaticMtu({ endpoints: [], defaultRoute: underlayMtu }, false)
    if (autoMtu >= minIpv6Mtu) return
    yield {
      span: ipv6Address.span,
      message: joinSentences(
        msg`The interface comes up without ${ipv6Address.text}: on a network of ${String(underlayMtu)} bytes`,
        msg`wg-quick sets an MTU of ${String(autoMtu)}, and IPv6 needs ${String(minIpv6Mtu)}.`,
        'Delete the IPv6 address.',
      ),
      related: headers.slice(0, 1).map(span => ({ span, message: 'no MTU here' })),
      entities: [settingEntity(parsed, 'MTU')],
    }
  },
})
