/** Table = off: traffic for a node that leaves in clear by the default route. */

import { say, sentences } from '../../format/say.ts'
import { holds, readAddress, showAddress } from '../../ip/ip-network.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { mayRouteOtherwise, peerFor, routeLength } from '../../model/mesh/mesh-routes.ts'
import { hostOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { insertBelow } from '../line-edits.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'mesh/leaks-around-the-tunnel',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'Cassandra address that AllowedIPs list and no route leads to',
  why: sentences(
    'With Table = off wg-quick makes no routes.',
    'An address that lies outside the interface’s own network is then sent by the default route,',
    'past the tunnel and unencrypted, although a peer’s AllowedIPs list it.',
  ),
  remedy: 'Add a route with a hook, `PostUp = ip route add PREFIX dev %i`, or leave Table out.',
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, add_route',
    'Measured with wireguard-tools 1.0.20210914: ip route get shows the default gateway',
  ],
  bad: `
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
  good: `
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
  *check(mesh) {
    const dialled = mesh.hosts.flatMap(({ node, name }) => {
      const text = node && (knownValue(node.addresses.effectiveBroadcast) ?? knownValue(node.addresses.listen))
      const address = text === undefined ? undefined : readAddress(text)
      return address ? [{ address, name, node }] : []
    })
    for (const end of mesh.ends) {
      if (
        knownValue(end.file.interface.table) !== 'off' ||
        mayRouteOtherwise(end) ||
        end.file.interface.addressesUnknown
      )
        continue
      const setting = end.file.interface.settings.findLast(({ key }) => key === 'Table')!
      const leaking = dialled.filter(
        ({ address, node }) =>
          node !== end.node &&
          peerFor(end, address) !== undefined &&
          end.host.ends.every(other => routeLength(other, address) === undefined) &&
          !end.addresses.some(({ network }) => holds(network, address)),
      )
      const [first] = leaking
      const addresses = leaking.map(({ address }) => showAddress(address))
      if (!first) continue
      yield {
        at: setting.lineSpan,
        message: sentences(
          say`With \`Table = off\` nothing routes ${addresses} into the tunnel:`,
          say`${nameOfEnd(end)} sends traffic for ${leaking} unencrypted by the default route.`,
          'Add a route with a hook, or delete `Table`.',
        ),
        about: [hostOf(end)],
        fixes: () => [
          {
            title: 'Route the addresses with hooks',
            safe: false,
            edits: [
              insertBelow(
                setting.lineSpan,
                ...leaking.map(
                  ({ address }) =>
                    `PostUp = ip route add ${showAddress(address)}/${address.family === 4 ? 32 : 128} dev %i`,
                ),
              ),
            ],
          },
        ],
      }
    }
  },
})
