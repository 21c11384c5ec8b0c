import { code, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeInterfaces, isSameAddress } from '../../model/mesh/mesh-queries.ts'
import { findUnbindableAddresses } from '../../model/mesh/node-faults.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'reach/address-not-on-node',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'listen address that the node does not have',
  description: joinSentences(
    'Reports a listen_address or rpc_address that is in the WireGuard network but does not belong to this node.',
    "The node's own addresses are the `Address` values in its WireGuard files.",
  ),
  rationale: joinSentences(
    'Cassandra will not start, because it can listen only on addresses of its own host.',
    'The host has only the tunnel addresses that are in its WireGuard files.',
  ),
  remedy: joinSentences(
    "Set listen_address or rpc_address to the `Address` in the node's WireGuard file.",
    'Alternatively, add the missing address to that file.',
  ),
  errorMessages: [
    'Unable to bind to address …. Set listen_address in cassandra.yaml to an interface you can bind to',
    'Failed to bind port … on …',
  ],
  sources: ['POSIX: bind, EADDRNOTAVAIL', 'Cassandra: InboundSockets'],
  supersededBy: [supersededByLoopback, { rule: 'mesh/duplicate-address', sharing: 'node' }],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 10.20.1.12
#            ^^^^^^^^^^ 💡 error[reach/address-not-on-node]: db2
`,
  valid: `
#- cluster: 1x2
#- mesh: 2
`,
  *check(cluster) {
    const { mesh } = cluster
    if (!mesh) return

    for (const node of cluster.nodes) {
      for (const { setting, address, span } of findUnbindableAddresses(mesh, node)) {
        const [iface] = getNodeInterfaces(mesh, node)
        const owner = mesh.interfaces.find(candidate =>
          candidate.addresses.some(assigned => isSameAddress(assigned.address, address)),
        )
        // An invalid Address line is the likelier mistake, so the setting is then left alone.
        const ignored = node.wireguard.flatMap(({ managed }) => managed?.ignoredAddress ?? [])[0]
        const ownAddress = !ignored && iface!.addresses.find(assigned => assigned.address.family === address.family)
        const otherHelp = ignored
          ? text`Correct the Address line in ${ignored.file}, which systemd-networkd ignores`
          : 'Use an address that the node has'

        yield {
          span: span ?? node.span,
          preventsStart: true,
          headline: text`Node ${node} will not start, because ${formatIpAddress(address)} is not one of its addresses`,
          detail: joinTexts(
            'Cassandra cannot listen on that address.',
            owner && text`It belongs to host ${owner.host}.`,
          ),
          help: ownAddress ? `Change the address to ${code(formatIpAddress(ownAddress.address))}` : otherHelp,
          related: iface!.addresses
            .slice(0, 3)
            .map(assigned => ({ span: assigned.span, message: msg`an address of node ${node}` })),
          entities: [nodeSettingEntity(node, setting)],
          relatedEntities: [node],
          fixes: () => {
            const replacement = ownAddress && formatIpAddress(ownAddress.address)
            return replacement && span
              ? [
                  {
                    title: msg`Set ${setting} to ${replacement}`,
                    safe: false,
                    edits: [replaceSpan(span, replacement)],
                  },
                ]
              : []
          },
        }
      }
    }
  },
})
