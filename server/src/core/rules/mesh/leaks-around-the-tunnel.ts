import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatIpAddress, parseIpAddress, prefixContains } from '../../ip/ip-network.ts'
import { hostEntity } from '../../model/entity.ts'
import { findLongestRouteLength, findPeerForAddress, mayHaveCustomRouting } from '../../model/mesh/mesh-routes.ts'
import { listUnseenMembers } from '../../model/mesh/unseen-members.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { insertLinesBelow } from '../shared/line-edits.ts'

export default defineRule({
  id: 'mesh/leaks-around-the-tunnel',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  title: 'Cassandra traffic that bypasses the WireGuard tunnel',
  description: joinSentences(
    'Reports Cassandra traffic that bypasses the tunnel because of `Table = off`.',
    'The address of the other node is in AllowedIPs, but no route sends that address into the tunnel.',
  ),
  rationale: joinParagraphs(
    'Cassandra traffic takes the default route instead of the tunnel, so WireGuard does not encrypt it.',
    joinSentences(
      'With `Table = off`, wg-quick creates no routes for AllowedIPs.',
      'Only traffic for the subnet of the WireGuard interface enters the tunnel.',
    ),
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Add `PostUp = ip route add ADDRESS dev %i` to the [Interface] section.',
      'Replace ADDRESS with the address of the other node.',
      'Keep `%i`, which stands for the interface name.',
    ),
    joinSentences(
      'Alternatively, remove `Table = off`, so that wg-quick routes everything in AllowedIPs into the tunnel.',
      'Check AllowedIPs first, because `0.0.0.0/0` would make the tunnel the default route of the host.',
    ),
  ),
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, add_route',
    'Measured with wireguard-tools 1.0.20210914: ip route get shows the default gateway',
  ],
  invalid: `
#- cluster: 1x2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.9.11/32
ListenPort = 51820
MTU = 1420
PostUp = ip addr add 10.20.1.11/32 dev %i
Table = off
#^^^^^^^^^^ 💡 warning[mesh/leaks-around-the-tunnel]: 10.20.1.12

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.9.11/32, 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  valid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
Table = off

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  fixed: { replace: 'Table = off\n', with: 'Table = off\nPostUp = ip route add 10.20.1.12/32 dev %i\n' },
  *check(mesh) {
    const destinations = mesh.hosts.flatMap(({ node, name }) => {
      const value = node && (knownValue(node.addresses.effectiveBroadcast) ?? knownValue(node.addresses.listen))
      const address = value === undefined ? undefined : parseIpAddress(value)
      return address ? [{ address, name, node }] : []
    })

    for (const iface of mesh.interfaces) {
      if (
        iface.file.managed ||
        knownValue(iface.file.interface.table) !== 'off' ||
        mayHaveCustomRouting(iface) ||
        iface.file.interface.addressesUnknown
      )
        continue

      const setting = iface.file.interface.settings.findLast(({ key }) => key === 'Table')!
      const unseen = listUnseenMembers(mesh, iface).map(address => ({
        address,
        name: formatIpAddress(address),
        node: undefined,
      }))
      const leaking = [...destinations, ...unseen].filter(
        ({ address, node }) =>
          node !== iface.node &&
          findPeerForAddress(iface, address) !== undefined &&
          iface.host.interfaces.every(other => findLongestRouteLength(other, address) === undefined) &&
          !iface.addresses.some(({ network }) => prefixContains(network, address)),
      )
      const [first] = leaking
      const addresses = leaking.map(({ address }) => formatIpAddress(address))
      if (!first) continue

      yield {
        span: setting.lineSpan,
        headline: joinTexts(
          text`Host ${nameInterface(iface)} will send traffic`,
          text`for [node|nodes] ${leaking} outside the tunnel, unencrypted`,
        ),
        detail: text`With \`Table = off\`, no route sends ${addresses} into the tunnel.`,
        help: 'Add a PostUp hook that routes this traffic into the tunnel',
        entities: [hostEntity(iface)],
        fixes: () => [
          {
            title: 'Add PostUp hooks that route Cassandra traffic into the tunnel',
            safe: false,
            edits: [
              insertLinesBelow(
                setting.lineSpan,
                ...leaking.map(
                  ({ address }) =>
                    `PostUp = ip route add ${formatIpAddress(address)}/${address.family === 4 ? 32 : 128} dev %i`,
                ),
              ),
            ],
          },
        ],
      }
    }
  },
})
