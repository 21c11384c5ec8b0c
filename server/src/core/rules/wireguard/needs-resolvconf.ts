import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { deleteLines } from '../shared/line-edits.ts'

export default defineRule({
  id: 'wireguard/needs-resolvconf',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'WireGuard DNS setting that fails without resolvconf',
  description: joinSentences(
    'Reports a line such as `DNS = 10.20.1.1` in the WireGuard file of a Cassandra node.',
    'Such a line works only if the resolvconf program is installed on the node.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'If the resolvconf program is not installed, the node stays out of the mesh.',
      'wg-quick needs resolvconf for the DNS setting, and removes the interface when that step fails.',
    ),
    'If resolvconf is installed, all DNS queries of the host go to the server in this setting.',
  ),
  remedy: 'If the node needs this DNS server, install resolvconf. Otherwise, delete the DNS line.',
  errorMessages: ['resolvconf: command not found'],
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, set_dns',
    'Measured with wireguard-tools 1.0.20210914: DNS without resolvconf, exit status 127, interface removed',
  ],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
DNS = 10.20.1.1
#^^^^^^^^^^^^^^ 💡 warning[wireguard/needs-resolvconf]: resolvconf

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  valid: `
#- cluster: 1x2
#- mesh: 2
`,
  *check({ parsed, belongsToNode }) {
    if (parsed.kind !== 'wireguard' || !belongsToNode || !parsed.interface.dns.some(({ isAddress }) => isAddress))
      return
    const setting = parsed.interface.settings.find(({ key, empty }) => key === 'DNS' && !empty)!
    yield {
      span: setting.lineSpan,
      headline: 'The DNS line needs resolvconf on this host',
      detail: joinSentences(
        'Without resolvconf, wg-quick will not bring the interface up.',
        'The node may need this DNS server, for example for seed names.',
      ),
      help: 'Install resolvconf if the node needs this DNS server, or else delete the DNS line',
      entities: [settingEntity(parsed, 'DNS')],
      fixes: () => [{ title: 'Delete the DNS line', safe: false, edits: [deleteLines(setting.lineSpan)] }],
    }
  },
})
