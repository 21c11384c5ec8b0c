/** A node told to listen on a tunnel address that is not its own. */

import { say, sentences } from '../../format/say.ts'
import { showAddress } from '../../ip/ip-network.ts'
import { endsOfNode, sameAddress } from '../../model/mesh/mesh-facts.ts'
import { unboundAddresses } from '../../model/mesh/node-faults.ts'
import { settingOf } from '../../model/thing.ts'
import { replace } from '../line-edits.ts'
import { rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'reach/address-not-on-node',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'listen address that is not on the node',
  why: sentences(
    'A process can bind only addresses of its own host.',
    'An address of the tunnel network that this node’s WireGuard file does not carry is another host’s or nobody’s:',
    'Cassandra stops at the bind.',
  ),
  remedy: 'Write the node’s own Address, or give the interface that address.',
  sources: ['POSIX: bind, EADDRNOTAVAIL', 'Cassandra: InboundSockets'],
  yieldsTo: [unlessLoopback, { rule: 'mesh/duplicate-address', sharing: 'node' }],
  bad: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 10.20.1.12
#            ^^^^^^^^^^ 💡 error[reach/address-not-on-node]: db2
`,
  good: `
#- cluster: 1x2
#- mesh: 2
`,
  *check(cluster) {
    const { mesh } = cluster
    if (!mesh) return
    for (const node of cluster.nodes) {
      for (const { setting, address, span } of unboundAddresses(mesh, node)) {
        const [end] = endsOfNode(mesh, node)
        const owner = mesh.ends.find(other => other.addresses.some(own => sameAddress(own.address, address)))
        const own = end!.addresses.find(each => each.address.family === address.family)
        yield {
          at: span ?? node.span,
          message: sentences(
            say`${node} does not have the address ${showAddress(address)}: Cassandra cannot listen there and stops.`,
            owner && say`It is the address of ${owner.host}.`,
            own && say`Write ${showAddress(own.address)}.`,
          ),
          see: end!.addresses.slice(0, 3).map(each => ({ at: each.span, message: say`an address of ${node}` })),
          about: [settingOf(node, setting)],
          concerns: [node],
          fixes: () => {
            const right = own && showAddress(own.address)
            return right && span ? [{ title: say`Write ${right}`, safe: false, edits: [replace(span, right)] }] : []
          },
        }
      }
    }
  },
})
