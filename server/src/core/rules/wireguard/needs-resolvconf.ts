/** Reports a `DNS` server on a Cassandra node, which makes the interface depend on resolvconf being installed. */

import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { deleteLines } from '../line-edits.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'wireguard/needs-resolvconf',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'DNS server in the WireGuard file of a Cassandra node',
  rationale: joinSentences(
    'wg-quick hands DNS to resolvconf and fails without it: the interface is removed again,',
    'and the node stays out of the mesh. Where resolvconf is there,',
    'all names of the host are asked through the tunnel.',
  ),
  remedy: 'Delete the line; a mesh of database nodes needs no resolver of its own.',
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
      message: joinSentences(
        'Without resolvconf on this host wg-quick fails at DNS and removes the interface again.',
        'Delete the line: database nodes are found by address.',
      ),
      entities: [settingEntity(parsed, 'DNS')],
      fixes: () => [{ title: 'Delete the line', safe: false, edits: [deleteLines(setting.lineSpan)] }],
    }
  },
})
