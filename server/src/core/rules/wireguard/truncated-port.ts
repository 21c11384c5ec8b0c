import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import type { WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule } from '../rule.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'wireguard/truncated-port',
  scope: 'file',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'WireGuard port that is out of range',
  description: 'Reports a ListenPort or Endpoint port above 65535, and an Endpoint with port 0.',
  rationale: joinParagraphs(
    joinSentences(
      'wg silently uses a different port, because it truncates the number to 16 bits.',
      'Port 70000 becomes 4464, and 65536 becomes 0.',
    ),
    'In ListenPort, 0 selects a random port. In Endpoint, 0 makes the peer unreachable.',
  ),
  remedy: 'Use a port from 1 to 65535.',
  sources: [
    'wireguard-tools: src/config.c, parse_port and parse_endpoint',
    'Measured with wireguard-tools 1.0.20210914: 65536, 70000 and 4294967297',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 70000
#            ^^^^^ error[wireguard/truncated-port]: 4464
MTU = 1420
`,
  valid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    const terms = getWireGuardTerms(parsed)

    const isTruncatedListenPort = (setting: WireGuardSetting) =>
      setting.key === 'ListenPort' && isOutOfPortRange(setting.value)
    for (const setting of parsed.interface.settings)
      if (isTruncatedListenPort(setting) && !setting.placeholder && parsed.interface.listenPort.kind === 'known')
        yield {
          span: setting.valueSpan,
          headline: joinSentences(
            `${terms.key('ListenPort')} ${setting.value} is out of range,`,
            `so ${terms.program} will use ${truncatePort(setting.value) || 'a random port'} instead`,
          ),
          help: 'Use a port from 1 to 65535',
          entities: [settingEntity(parsed, 'ListenPort')],
        }

    for (const { endpoint } of parsed.peers) {
      if (endpoint.kind !== 'known' || endpoint.value.portKind !== 'number') continue
      const { port, portText, portSpan } = endpoint.value
      if (port !== 0 && !isOutOfPortRange(portText)) continue

      yield {
        span: portSpan,
        headline:
          portText === '0'
            ? 'A peer cannot be reached on port 0'
            : `Port ${portText} is out of range, so ${terms.program} will use ${port} instead`,
        help: `Use the ${terms.key('ListenPort')} of the peer, from 1 to 65535`,
        entities: [settingEntity(parsed, 'Endpoint')],
      }
    }
  },
})

function isOutOfPortRange(text: string): boolean {
  return /^[+-]?\d+$/.test(text) && (Number(text) > 65535 || Number(text) < 0)
}

function truncatePort(text: string): number {
  return /^-?\+?\d{1,20}$/.test(text) ? Number(BigInt.asUintN(16, BigInt(text.replace('+', '')))) : 0
}
