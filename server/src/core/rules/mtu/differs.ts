/** Two ends of a tunnel with different MTUs. */
import { pathForUnequalMtus } from '../../analysis/network/tunnel-mtu.ts'
import { addTo } from '../../collections/groups.ts'
import { say, sentences } from '../../format/say.ts'
import type { Mesh, MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd, outerFamilyOf } from '../../model/mesh/mesh-facts.ts'
import { declaredUnderlay, writtenMtu } from '../../model/mesh/mesh-mtu.ts'
import { hostOf, settingIn, tunnelOfEnds } from '../../model/thing.ts'
import { replace } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'mtu/differs',
  scope: 'mesh',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard ends with different MTUs',
  why: sentences(
    'TCP agrees on the smaller of two MTUs, but WireGuard fills every packet up to 16 bytes within the sender’s MTU.',
    'On a narrow path the packets of the side with the larger MTU are then a little too long, and get lost.',
  ),
  remedy: 'Set the smallest MTU on all hosts of the mesh, or declare the network’s MTU in foretell.yaml.',
  sources: [
    'wireguard-go: device/send.go, calculatePaddingSize',
    'Measured: 1420 against 1340 on a path of 1400 bytes, one direction stalls; 1420 against 1380 on 1500 is harmless',
  ],
  yieldsTo: [
    { rule: 'mtu/above-underlay', sharing: 'node' },
    { rule: 'mtu/above-underlay', sharing: 'setting' },
  ],
  bad: `
#- mesh: 3
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1340
#     ^^^^ 💡 info[mtu/differs]: 1404

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  good: '#- mesh: 3',
  *check(mesh) {
    const told = new Set<MeshPeer>()
    for (const [end, peers] of unequalPeers(mesh)) {
      const fresh = peers.filter(peer => !told.has(peer) && !(peer.back && told.has(peer.back)))
      if (fresh.length === 0) continue
      for (const peer of fresh) told.add(peer)
      yield unequal(end, fresh)
    }
  },
})

/**
 * By end, those of its tunnels whose ends differ and whose path is not declared; whoever differs from most is first.
 */
function unequalPeers(mesh: Mesh): readonly (readonly [MeshEnd, readonly MeshPeer[]])[] {
  const found = new Map<MeshEnd, MeshPeer[]>()
  const note = (peer: MeshPeer) => addTo(found, peer.end, peer)
  for (const { a, b } of mesh.tunnels) {
    const [mine, theirs] = [writtenMtu(a.end), writtenMtu(b.end)]
    if (mine === undefined || theirs === undefined || mine === theirs) continue
    if (declaredUnderlay(mesh.declared, a) !== undefined) continue
    note(a)
    note(b)
  }
  return [...found].sort((x, y) => y[1].length - x[1].length || (x[0].file.file.path < y[0].file.file.path ? 1 : -1))
}

const placeOfMtu = (end: MeshEnd) => end.file.interface.settings.findLast(({ key }) => key === 'MTU')!.valueSpan

function unequal(end: MeshEnd, peers: readonly MeshPeer[]): Report {
  const [first] = peers
  const others = peers.map(({ to }) => to!)
  const [mine, theirs] = [writtenMtu(end)!, writtenMtu(first!.to!)!]
  const [smaller, larger] = [Math.min(mine, theirs), Math.max(mine, theirs)]
  const path = pathForUnequalMtus(smaller, larger, outerFamilyOf(first!))
  return {
    at: placeOfMtu(end),
    message: sentences(
      say`${nameOfEnd(end)} has MTU ${String(mine)}, ${nameOfEnd(others[0]!)} ${String(theirs)}.`,
      say`If the path between them carries less than ${String(path)} bytes, big packets get lost in one direction.`,
      say`Use ${String(smaller)} on all hosts.`,
    ),
    see: others.slice(0, 20).map(other => ({ at: placeOfMtu(other), message: say`MTU of ${nameOfEnd(other)}` })),
    about: [settingIn(end.file, 'MTU')],
    concerns: [hostOf(end), ...others.slice(0, 50).map(other => tunnelOfEnds(end, other))],
    fixes: () => {
      const wide = [end, ...others].filter(each => writtenMtu(each)! > smaller)
      const edits = wide.map(each => replace(placeOfMtu(each), String(smaller)))
      return [{ title: `Set MTU = ${smaller} everywhere`, safe: false, edits }]
    },
  }
}
