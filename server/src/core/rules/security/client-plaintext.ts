/** Clients that talk to the cluster in plain text. */

import { say, sentences } from '../../format/say.ts'
import { isTunnelAddress } from '../../model/mesh/wireguard-addresses.ts'
import { placeOf, placesOf } from '../../model/node/agreement.ts'
import { clientEncryption } from '../../model/node/encryption.ts'
import { clientExposure } from '../../model/node/exposure.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting, numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessMisspelt } from '../yields.ts'

export default rule({
  id: 'security/client-plaintext',
  scope: 'cluster',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'clients that may talk without encryption',
  why: 'Without TLS everybody on the way can read queries, data and passwords. A tunnel between the nodes covers clients only where they dial an address of that tunnel. With native_transport_port_ssl the other port stays open and plain.',
  remedy:
    'Set enabled: true in client_encryption_options and take native_transport_port_ssl out: one port does both. While clients change, optional: true lets old ones in.',
  sources: [
    'cassandra.yaml: client_encryption_options',
    'Apache Cassandra documentation: TLS/SSL encryption, client to node',
  ],
  yieldsTo: [unlessMisspelt],
  bad: `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 0.0.0.0
#            ^^^^^^^ warning[security/client-plaintext]: 9042
broadcast_rpc_address: 10.20.1.11
`,
  alsoBad: [
    `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  keystore: conf/node.keystore
  keystore_password: none
native_transport_port_ssl: 9142
#                          ^^^^ info[security/client-plaintext]: native_transport_port_ssl
#- dc2/db2/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  keystore: conf/node.keystore
  keystore_password: none
`,
  ],
  good: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  require_client_auth: true
`,
  *check(cluster) {
    if (cluster.datacenters.length < 2) return
    const plain = cluster.nodes.filter(node => {
      const mode = knownValue(clientEncryption(node))
      const address = knownValue(node.addresses.rpc)
      // At an address of the mesh WireGuard encrypts what comes from other hosts.
      const covered = address !== undefined && isTunnelAddress(node, address)
      return (mode === 'off' || mode === 'optional') && !covered
    })
    // The way from everywhere is the finding; that from inside goes with it.
    const open = plain.filter(node => clientExposure(node) === 'open')
    const nodes = open.length > 0 ? open : plain.filter(node => clientExposure(node) === 'inside')
    const [first, ...rest] = placesOf(nodes, node => placeOf(clientEncryption(node)) ?? placeOf(node.addresses.rpc))
    if (!first) return
    const [node] = first.nodes
    const port = knownValue(numberSetting(node!, 'native_transport_port')) ?? 9042
    const address = knownValue(node!.addresses.rpc)
    const isOutsideMesh = open.length === 0 && nodes.every(({ wireguard }) => wireguard.length > 0)
    yield {
      at: first.at,
      effect: open.length > 0 ? 'exposes' : 'informs',
      message: sentences(
        say`Clients can talk to ${nodes} without encryption,`,
        `on ${address === undefined ? '' : `${address} `}port ${port}${wayTo(open.length > 0, isOutsideMesh)}.`,
        isOnTwoPorts(node!)
          ? 'native_transport_port_ssl encrypts its own port only: take it out, and one port does both.'
          : 'Set enabled: true in client_encryption_options.',
      ),
      see: rest.slice(0, 20).map(place => ({ at: place.at, message: say`and ${place.nodes}` })),
      about: [cluster],
      concerns: nodes.slice(0, 100).flatMap(one => [one, settingOf(one, 'client_encryption_options')]),
    }
  },
})

function wayTo(isOpen: boolean, isOutsideMesh: boolean): string {
  if (isOpen) return ', from every network that reaches it'
  return isOutsideMesh ? ', which is no address of the mesh' : ''
}

const isOnTwoPorts = (node: Node): boolean =>
  knownValue(booleanSetting(node, 'client_encryption_options.enabled')) === true &&
  numberSetting(node, 'native_transport_port_ssl').kind === 'known'
