import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatIpPrefix } from '../../ip/ip-network.ts'
import { hostEntity, ipPrefixEntity } from '../../model/entity.ts'
import type { MeshHost } from '../../model/mesh/mesh.ts'
import { listRouteConflicts, type RouteConflict } from '../../model/mesh/route-conflicts.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'mesh/two-interfaces-one-prefix',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'same route on two WireGuard interfaces of a host',
  description: joinSentences(
    'Reports two WireGuard interfaces of a Cassandra node that route the same network in the same routing table.',
    'The network comes from Address or from AllowedIPs.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'One of the two interfaces may be missing after a reboot.',
      'wg-quick adds a route for each AllowedIPs range, and removes the interface if that route already exists.',
    ),
    'The same subnet in two Address lines causes no error, but only one interface gets its traffic.',
  ),
  remedy: joinSentences(
    'Give each interface its own networks.',
    'Alternatively, set `Table = off` on one interface and add its routes yourself.',
  ),
  errorMessages: ['RTNETLINK answers: File exists'],
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, add_route',
    'Measured in a network namespace: "RTNETLINK answers: File exists"',
  ],
  invalid: `
#- cluster: 1x2
#- dc1/db1/wg0.conf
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
#- dc1/db1/wg1.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.98.0.1/24
ListenPort = 51821
MTU = 1420

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.98.0.0/24, 10.20.1.0/24
#                          ^^^^^^^^^^^^ error[mesh/two-interfaces-one-prefix]: wg0
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
`,
  valid: { replace: 'AllowedIPs = 10.98.0.0/24, 10.20.1.0/24', with: 'AllowedIPs = 10.98.0.0/24' },
  *check(mesh) {
    for (const host of mesh.hosts)
      for (const conflict of listRouteConflicts(host)) yield createViolation(host, conflict)
  },
})

function createViolation(host: MeshHost, { offender, other, failsToStart }: RouteConflict): Violation {
  const prefix = formatIpPrefix(offender.prefix)
  const destination = offender.table === 'main' ? prefix : `${prefix} in table ${offender.table}`
  return {
    span: offender.span,
    headline: joinTexts(
      text`On host ${host},`,
      text`this interface and interface ${other.iface.interfaceName} both route ${destination}`,
    ),
    detail: failsToStart
      ? 'If this interface starts second, it will fail with "File exists", and wg-quick will remove it.'
      : 'All packets for this network will go to only one of the two interfaces.',
    help: 'Give each interface its own networks',
    related: [{ span: other.span, message: msg`the same route on interface ${other.iface.interfaceName}` }],
    entities: [ipPrefixEntity(offender.iface.file, prefix)],
    relatedEntities: [hostEntity(offender.iface)],
  }
}
