import { minIpv4Mtu } from '../../analysis/network/tunnel-mtu.ts'
import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mtu/too-small',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'WireGuard MTU below 576',
  description: 'Reports a WireGuard interface whose MTU is below 576, as when a digit of 1420 is lost.',
  rationale: joinSentences(
    'Every IPv4 host must accept packets of 576 bytes, and hardly any network needs smaller ones.',
    'The tunnel may come up, but it splits its traffic into many small packets that consist largely of headers.',
  ),
  remedy: 'Set the MTU to that of the network path minus 80. On a path with an MTU of 1500, that is 1420.',
  sources: ['RFC 791, section 3.1'],
  supersededBy: [{ rule: 'mtu/loses-ipv6', sharing: 'setting' }],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 142
#     ^^^ warning[mtu/too-small]: 576
`,
  valid: { replace: 'MTU = 142', with: 'MTU = 1420' },
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    const { mtu, settings } = parsed.interface
    // For the programs that accept it, 0 selects the default.
    if (mtu.kind !== 'known' || mtu.value === 0 || mtu.value >= minIpv4Mtu) return

    yield {
      span: settings.findLast(({ key }) => key === 'MTU')!.valueSpan,
      headline: `An MTU of ${mtu.value} is far too small for a tunnel`,
      detail: `Every IPv4 host must accept packets of ${minIpv4Mtu} bytes. The tunnel will be slow, if it comes up.`,
      help: `Set ${getWireGuardTerms(parsed).key('MTU')} to the path MTU minus 80, which is usually 1420`,
      helpVersusFix: 'vaguer',
      entities: [settingEntity(parsed, 'MTU')],
    }
  },
})
