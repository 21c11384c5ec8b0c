import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { findBlockedStoragePort } from '../../model/mesh/node-faults.ts'
import { defineRule } from '../rule.ts'
import { insertLinesBelow } from '../shared/line-edits.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'reach/storage-port-blocked',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  affects: 'its-nodes',
  title: 'firewall rule in a WireGuard hook that blocks the storage port',
  description: joinSentences(
    "Reports a firewall command in a WireGuard hook, such as PostUp, that blocks Cassandra's storage port on the",
    'tunnel interface.',
  ),
  rationale: joinSentences(
    'Other nodes cannot connect to the node, although the tunnel looks healthy.',
    'Gossip, writes and streaming all arrive on the storage port.',
  ),
  remedy: joinSentences(
    'Add a firewall rule that accepts the storage port on the WireGuard interface.',
    'Put it before the rule that drops other traffic.',
  ),
  sources: ['cassandra.yaml: storage_port, ssl_storage_port', 'iptables(8): the first rule that matches decides'],
  supersededBy: [supersededByLoopback],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
PostUp = iptables -A INPUT -i %i -p tcp --dport 9042 -j ACCEPT; iptables -A INPUT -i %i -j DROP
#        ^^^^^^^^^^^^^^^^^... 💡 error[reach/storage-port-blocked]: 7000

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  valid: { replace: '--dport 9042', with: '--dport 7000' },
  fixed: { replace: '-j DROP\n', with: '-j DROP\nPostUp = iptables -I INPUT 1 -i %i -p tcp --dport 7000 -j ACCEPT\n' },
  *check(cluster) {
    const { mesh } = cluster
    if (!mesh) return

    for (const iface of mesh.interfaces) {
      const blocked = findBlockedStoragePort(mesh, iface)
      const { node } = iface
      if (!blocked || !node || !cluster.nodes.includes(node)) continue

      const { port, hook } = blocked
      yield {
        span: hook.setting.valueSpan,
        headline: joinTexts(
          text`This ${hook.setting.key} command blocks TCP port ${port},`,
          text`so other nodes will see node ${node} as down`,
        ),
        detail: joinSentences(
          `The port is blocked on interface ${iface.interfaceName}.`,
          port === 7000 &&
            opensLegacyTlsPort(iface) &&
            'In Cassandra 4.0 and later, TLS also uses this port, not 7001.',
        ),
        help: joinTexts(
          'At the top of the INPUT chain,',
          text`insert a rule that accepts TCP port ${port} on ${iface.interfaceName}`,
        ),
        entities: [node],
        fixes: () => [
          {
            title: `Add a firewall rule that accepts TCP port ${port}`,
            safe: false,
            edits: [
              insertLinesBelow(
                hook.setting.lineSpan,
                `PostUp = iptables -I INPUT 1 -i %i -p tcp --dport ${port} -j ACCEPT`,
              ),
            ],
          },
        ],
      }
    }
  },
})

/** Checks whether a hook accepts port 7001, which advice for Cassandra 3.x recommends and later versions do not use. */
function opensLegacyTlsPort({ file }: MeshInterface): boolean {
  return file.interface.hooks.some(({ command }) =>
    /-j\s+ACCEPT/.test(
      command
        .split(/\b7001\b/)
        .slice(1)
        .join(),
    ),
  )
}
