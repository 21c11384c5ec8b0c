/** One tunnel address on two hosts. */

import { say, sentences } from '../../format/say.ts'
import { holds, type IpAddress, prefixKey, readAddress, samePrefix, showAddress } from '../../ip/ip-network.ts'
import type { Mesh, MeshEnd, OwnAddress } from '../../model/mesh/mesh.ts'
import { addressKeysOf, hostPrefix, isLinkLocal, nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf, peerOf, tunnelOfEnds } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { replace } from '../line-edits.ts'
import { type Fix, type Report, rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/duplicate-address',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard address on two hosts',
  why: sentences(
    'In each peer’s file an address belongs to one key.',
    'Packets of the other host with the same address are dropped, and answers go to the wrong one.',
    'Usually a file was copied and this line forgotten.',
  ),
  remedy: 'Give every host an address of its own.',
  sources: ['Measured with three nodes: two nodes with one Address, the second one’s packets are dropped'],
  yieldsTo: untilPeersMeet,
  bad: `
#- db1/wg0.conf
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

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.0/24
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
#- db3/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.20.1.12/24
#         ^^^^^^^^^^^^^ error[mesh/duplicate-address]: db2
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  good: '#- mesh: 3',
  *check(mesh) {
    const holders = new Map<string | number, Holder>()
    for (const end of mesh.ends)
      for (const own of end.addresses) {
        if (isLinkLocal(own.address) || !own.written) continue
        const key = prefixKey(hostPrefix(own.address))
        const first = holders.get(key)
        if (!first) holders.set(key, { end, own })
        else if (first.end.host !== end.host && !isCopy(first.end, end)) yield duplicate(mesh, first, { end, own })
      }
  },
})

interface Holder {
  readonly end: MeshEnd
  readonly own: OwnAddress
}

const isCopy = (a: MeshEnd, b: MeshEnd) => b.publicKey !== undefined && a.publicKey === b.publicKey

function duplicate(mesh: Mesh, first: Holder, second: Holder): Report {
  // Its own cassandra.yaml says which of the two has the wrong one.
  const [odd, other] = addressMeant(mesh, first) && !addressMeant(mesh, second) ? [first, second] : [second, first]
  const [here, there, shown] = [nameOfEnd(odd.end), nameOfEnd(other.end), showAddress(odd.own.address)]
  const meant = addressMeant(mesh, odd)
  return {
    at: odd.own.span,
    message: sentences(
      say`${there} has the address ${shown}, too: the other hosts send its packets to one of the two only.`,
      meant ? say`Write ${showAddress(meant)}, as in the cassandra.yaml of ${here}.` : say`Give ${here} another one.`,
    ),
    see: [{ at: other.own.span, message: say`the address of ${there}` }],
    about: [tunnelOfEnds(other.end, odd.end)],
    concerns: [hostOf(odd.end), hostOf(other.end), ...blocksOfAddress(odd), ...blocksOfAddress(other)],
    fixes: () => (meant ? [ownAddress(odd, meant)] : []),
  }
}

/** The address that the node's cassandra.yaml has in this network and no interface carries. */
function addressMeant(mesh: Mesh, { end, own }: Holder): IpAddress | undefined {
  const { listen, effectiveBroadcast } = end.node?.addresses ?? {}
  return [listen, effectiveBroadcast]
    .flatMap(fact => (fact && readAddress(knownValue(fact) ?? '')) ?? [])
    .find(address => holds(own.network, address) && !addressKeysOf(mesh).has(prefixKey(hostPrefix(address))))
}

/** In the file of one of the two the block of the other seems to be its own. */
function blocksOfAddress({ end, own }: Holder) {
  const blocks = end.peers.filter(({ prefixes }) =>
    prefixes.some(({ prefix }) => samePrefix(prefix, hostPrefix(own.address))),
  )
  return blocks.map(({ peer }) => peerOf(end.file, peer))
}

function ownAddress({ own }: Holder, meant: IpAddress): Fix {
  const text = `${showAddress(meant)}/${own.network.length}`
  return { title: say`Write ${text}`, safe: false, edits: [replace(own.span, text)] }
}
