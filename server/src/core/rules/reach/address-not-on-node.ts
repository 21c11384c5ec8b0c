/** Reports a node that is configured to listen on a tunnel address that it does not have. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeInterfaces, isSameAddress } from '../../model/mesh/mesh-queries.ts'
import { findUnbindableAddresses } from '../../model/mesh/node-faults.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule } from '../rule.ts'
import { loopbackRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'reach/address-not-on-node',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'listen address that is not on the node',
  rationale: joinSentences(
    'A process can bind only addresses of its own host.',
    'An address of the tunnel network that this node’s WireGuard file does not carry is another host’s or nobody’s:',
    'Cassandra stops at the bind.',
  ),
  remedy: 'Write the node’s own Address, or give the interface that address.',
  sources: ['POSIX: bind, EADDRNOTAVAIL', 'Cassandra: InboundSockets'],
  supersededBy: [loopbackRule, { rule: 'mesh/duplicate-address', sharing: 'node' }],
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
        const ownAddress = iface!.addresses.find(assigned => assigned.address.family === address.family)
        yield {
          span: span ?? node.span,
          message: joinSentences(
            msg`${node} does not have the address ${formatIpAddress(address)}: Cassandra cannot listen there and stops.`,
            owner && msg`It is the address of ${owner.host}.`,
            ownAddress && msg`Write ${formatIpAddress(ownAddress.address)}.`,
          ),
          related: iface!.addresses
            .slice(0, 3)
            .map(assigned => ({ span: assigned.span, message: msg`an address of ${node}` })),
          entities: [nodeSettingEntity(node, setting)],
          relatedEntities: [node],
          fixes: () => {
            const replacement = ownAddress && formatIpAddress(ownAddress.address)
            return replacement && span
              ? [{ title: msg`Write ${replacement}`, safe: false, edits: [replaceSpan(span, replacement)] }]
              : []
          },
        }
      }
    }
  },
})
