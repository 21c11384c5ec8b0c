import { joinSentences } from '../../format/message-template.ts'
import { hostEntity, settingEntity } from '../../model/entity.ts'
import { findListenPort } from '../../model/mesh/endpoint-ports.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'mesh/two-interfaces-one-port',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  title: 'same port on two WireGuard interfaces of a host',
  description: joinSentences(
    'Reports two WireGuard interfaces of one host that have the same ListenPort.',
    'The files must belong to one node or inventory host, or be in one folder such as `etc/wireguard`.',
    'Files with the same address count as alternatives, and are not reported.',
  ),
  rationale: 'Each interface binds its UDP port on all addresses of the host, so the second one fails to start.',
  remedy: 'Give each interface its own ListenPort. Then update the firewall, and the Endpoint on its peers.',
  errorMessages: ['RTNETLINK answers: Address already in use'],
  sources: ['wg(8): ListenPort', 'wireguard-tools: src/wg-quick/linux.bash, set_mtu_up'],
  invalid: `
#- gw1/etc/wireguard/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
#- gw1/etc/wireguard/wg1.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.98.0.1/24
ListenPort = 51820
#            ^^^^^ warning[mesh/two-interfaces-one-port]: wg0
`,
  valid: `
#- gw1/etc/wireguard/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
#- gw1/etc/wireguard/wg1.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.98.0.1/24
ListenPort = 51821
`,
  *check({ portConflicts }) {
    for (const [iface, other] of portConflicts) {
      if (iface.interfaceName < other.interfaceName) continue
      const [name, otherName] = [iface.interfaceName, other.interfaceName]
      yield {
        span: findFactSpan(iface.file.interface.listenPort) ?? iface.span,
        headline: `Interfaces ${otherName} and ${name} both listen on port ${findListenPort(iface)}, so only one can be up`,
        detail: 'The one that starts second will fail with "Address already in use".',
        help: 'Give the newer interface another port, and update the endpoint on its peers',
        related: [
          {
            span: findFactSpan(other.file.interface.listenPort) ?? other.span,
            message: `the port of interface ${otherName}`,
          },
        ],
        entities: [settingEntity(iface.file, 'ListenPort')],
        relatedEntities: [hostEntity(iface)],
      }
    }
  },
})
