/** No MTU on a database node: wg-quick guesses from the local link. */

import { say, sentences } from '../../format/say.ts'
import type { Mesh, MeshEnd } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { automaticMtuOf, declaredUnderlay, tightestBudget } from '../../model/mesh/mesh-mtu.ts'
import { hostOf, settingIn } from '../../model/thing.ts'
import { insertBelow } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'mtu/left-to-chance',
  scope: 'mesh',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard interface of a Cassandra node without MTU',
  why: sentences(
    'Without MTU wg-quick takes that of a local network card, less 80, and knows nothing of the way behind it:',
    '8921 on a jumbo card whose traffic crosses the internet.',
    'Which of several cards it takes changed in 2026.',
  ),
  remedy: sentences(
    'Find the MTU of the path, for example with `tracepath`, and set MTU to 60 less (80 with IPv6 endpoints).',
    '1420 does not fit PPPoE with IPv6, DS-Lite, VXLAN and some cloud networks.',
  ),
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, set_mtu_up',
    'wireguard-tools: commit 5150cd6',
    'Measured with wireguard-tools 1.0.20210914 and 1.0.20260223: 16 cases',
  ],
  bad: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
#^^^^^^^^^^ info[mtu/left-to-chance]: 1420
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  alsoBad: [
    `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
#^^^^^^^^^^ 💡 warning[mtu/left-to-chance]: 8940
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- foretell.yaml
network: { underlayMtu: 9000 }
`,
  ],
  good: `
#- cluster: 1x2
#- mesh: 2
`,
  *check(mesh) {
    for (const end of mesh.ends) if (end.node && hasNoMtu(end)) yield leftToChance(mesh, end)
  },
})

function hasNoMtu({ file }: MeshEnd): boolean {
  const { mtu, headers, settings, hooks } = file.interface
  if (mtu.kind !== 'absent' || file.linesMayBeElsewhere || !headers[0]) return false
  return !settings.some(({ key }) => key === 'MTU') && !hooks.some(({ wholeCommand }) => /\bmtu\b/.test(wholeCommand))
}

function leftToChance(mesh: Mesh, end: MeshEnd): Report {
  const at = end.file.interface.headers[0]!
  const declared = new Set(end.peers.flatMap(peer => declaredUnderlay(mesh.declared, peer) ?? []))
  const budget = tightestBudget(mesh, end)
  const fitting = budget?.declared ? budget.largest : undefined
  return {
    at,
    effect: declared.size > 1 || [...declared].some(underlay => underlay > 1500) ? 'breaks-later' : 'informs',
    message: sentences(
      say`${nameOfEnd(end)} sets no MTU: wg-quick takes that of a local network card less 80,`,
      say`probably ${String(automaticMtuOf(mesh, end))}, and knows nothing of smaller links on the way.`,
      fitting === undefined
        ? 'Find the MTU of the path, and set MTU to 60 less (80 with IPv6 endpoints).'
        : say`Set MTU = ${String(fitting)}.`,
    ),
    about: [settingIn(end.file, 'MTU')],
    concerns: [hostOf(end)],
    fixes: () =>
      fitting === undefined
        ? []
        : [{ title: `Set MTU = ${fitting}`, safe: false, edits: [insertBelow(at, `MTU = ${fitting}`)] }],
  }
}
