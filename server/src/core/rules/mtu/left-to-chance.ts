import { bulletList, code, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { hostEntity, settingEntity } from '../../model/entity.ts'
import type { Mesh, MeshInterface } from '../../model/mesh/mesh.ts'
import {
  computeInterfaceAutoMtu,
  findConfiguredUnderlayMtu,
  findOversizedMtu,
  findTightestMtuBudget,
  hasDefaultMtu,
} from '../../model/mesh/mesh-mtu.ts'
import { defineRule, type Violation } from '../rule.ts'
import { listGatewayInterfaces } from '../shared/gateway-interfaces.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { insertLinesBelow } from '../shared/line-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { adviseOnUnmeasuredMtu, type MtuAdvice } from './advised-mtu.ts'
import { warnAboutIpv6 } from './ipv6-loss.ts'
import { describeOversizedEffect } from './oversized-effect.ts'

export default defineRule({
  id: 'mtu/left-to-chance',
  scope: 'mesh',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'missing MTU setting in a WireGuard file',
  description: joinSentences(
    'Reports a WireGuard interface without an MTU setting, on a Cassandra node or on a gateway between nodes.',
    'On any other host, it warns if the default is too large for the network MTU in foretell.yaml.',
    'The rule does not apply if a hook, such as PostUp, sets the MTU.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The default MTU may be too large for the network path, so large packets are fragmented or dropped.',
      'The default depends on the tool:',
    ),
    bulletList(
      joinSentences(
        'wg-quick guesses the MTU from a local network card only.',
        'If the host has several cards, an upgrade of wg-quick may change the guess.',
      ),
      'systemd-networkd and netplan use 1420.',
    ),
  ),
  remedy: joinParagraphs(
    numberedList(
      'Find the path MTU (the largest packet size between the hosts), for example with `tracepath`.',
      'Set MTU in the WireGuard file to the path MTU minus 60, or minus 80 with IPv6 endpoints.',
    ),
    'An MTU of 1420 is too large for DS-Lite, VXLAN, some cloud networks, and PPPoE with IPv6 endpoints.',
  ),
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, set_mtu_up',
    'wireguard-tools: commit 5150cd6',
    'Measured with wireguard-tools 1.0.20210914 and 1.0.20260223: 16 cases',
  ],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
#^^^^^^^^^^ 💡 info[mtu/left-to-chance]: 1420
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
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
  valid: `
#- cluster: 1x2
#- mesh: 2
`,
  fixed: { in: 'dc1/db1/wg0.conf', replace: 'PrivateKey', with: 'MTU = 1420\nPrivateKey' },
  *check(mesh) {
    for (const iface of mesh.interfaces)
      if (hasDefaultMtu(iface) && (iface.node || isTooLarge(mesh, iface)))
        yield createViolation(mesh, iface, iface.node ? 'node' : 'host')
  },
  checkCluster: cluster =>
    listGatewayInterfaces(cluster, iface => hasDefaultMtu(iface) && !isTooLarge(cluster.mesh!, iface)).map(iface =>
      createViolation(cluster.mesh!, iface, 'gateway'),
    ),
})

const isTooLarge = (mesh: Mesh, { peers }: MeshInterface): boolean => peers.some(peer => findOversizedMtu(mesh, peer))

function createViolation(mesh: Mesh, iface: MeshInterface, role: 'node' | 'gateway' | 'host'): Violation {
  const span = iface.file.interface.headers[0]!
  const underlayMtus = new Set(iface.peers.flatMap(peer => findConfiguredUnderlayMtu(mesh, peer) ?? []))
  const advice = adviseOnMtu(mesh, iface)
  const helpNote = advice && warnAboutIpv6([iface], advice.mtu)

  const { managed } = iface.file
  const terms = getWireGuardTerms(iface.file)
  const autoMtu = computeInterfaceAutoMtu(mesh, iface)
  const isOversized = isTooLarge(mesh, iface)
  const excess = isOversized && ', which is too large'

  return {
    span,
    effect:
      isOversized || underlayMtus.size > 1 || [...underlayMtus].some(mtu => mtu > 1500) ? 'breaks-later' : 'informs',
    headline: managed
      ? text`MTU is not set on ${role} ${nameInterface(iface)}, so the interface will use the default of ${autoMtu}${excess}`
      : text`MTU is not set on ${role} ${nameInterface(iface)}, so wg-quick will probably use ${autoMtu}${excess}`,
    detail: isOversized
      ? `Its packets do not fit the network MTU in foretell.yaml. ${describeOversizedEffect(mesh)}`
      : 'That may be too large for the network path to the peers.',
    help:
      advice?.help ??
      `Set ${terms.key('MTU')} to the path MTU from \`tracepath\` minus 60, or minus 80 with IPv6 endpoints`,
    ...(helpNote && { helpNote }),
    entities: [settingEntity(iface.file, 'MTU')],
    relatedEntities: [hostEntity(iface)],
    fixes: () =>
      advice && !managed && !helpNote
        ? [
            {
              title: `Set MTU to ${advice.mtu}`,
              safe: false,
              premise: advice.premise,
              edits: [insertLinesBelow(span, `MTU = ${advice.mtu}`)],
            },
          ]
        : [],
  }
}

function adviseOnMtu(mesh: Mesh, iface: MeshInterface): MtuAdvice | undefined {
  const budget = findTightestMtuBudget(mesh, iface)
  if (!budget?.isConfigured) return budget && adviseOnUnmeasuredMtu(mesh, iface, budget)
  const line = code(getWireGuardTerms(iface.file).assign('MTU', budget.maxMtu))
  return { mtu: budget.maxMtu, help: `Set ${line}, the largest value that fits the network MTU in foretell.yaml` }
}
