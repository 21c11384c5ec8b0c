/** Reports nodes that accept unencrypted client connections. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { isTunnelAddress } from '../../model/mesh/wireguard-addresses.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import { getClientExposure } from '../../model/node/exposure.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { misspelledKeyRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'security/client-plaintext',
  scope: 'cluster',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  versions: 'all',
  title: 'clients that may talk without encryption',
  rationale:
    'Without TLS everybody on the way can read queries, data and passwords. A tunnel between the nodes covers clients only where they dial an address of that tunnel. With native_transport_port_ssl the other port stays open and plain.',
  remedy:
    'Set enabled: true in client_encryption_options and take native_transport_port_ssl out: one port does both. While clients change, optional: true lets old ones in.',
  sources: [
    'cassandra.yaml: client_encryption_options',
    'Apache Cassandra documentation: TLS/SSL encryption, client to node',
  ],
  supersededBy: [misspelledKeyRule],
  invalid: `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 0.0.0.0
#            ^^^^^^^ warning[security/client-plaintext]: 9042
broadcast_rpc_address: 10.20.1.11
`,
  moreInvalid: [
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
  valid: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  require_client_auth: true
`,
  *check(cluster) {
    if (cluster.datacenters.length < 2) return
    const plaintextNodes = cluster.nodes.filter(node => {
      const mode = knownValue(getClientEncryption(node))
      const address = knownValue(node.addresses.rpc)
      // WireGuard encrypts the traffic that other hosts send to a mesh address.
      const isTunneled = address !== undefined && isTunnelAddress(node, address)
      return (mode === 'off' || mode === 'optional') && !isTunneled
    })
    // Nodes that are open to every network take priority. Those on an internal network are reported only if there are
    // none.
    const openNodes = plaintextNodes.filter(node => getClientExposure(node) === 'open')
    const nodes = openNodes.length > 0 ? openNodes : plaintextNodes.filter(node => getClientExposure(node) === 'inside')
    const [first, ...rest] = listSpansByFile(
      nodes,
      node => findFactSpan(getClientEncryption(node)) ?? findFactSpan(node.addresses.rpc),
    )
    if (!first) return
    const [node] = first.nodes
    const port = knownValue(getNumberSetting(node!, 'native_transport_port')) ?? 9042
    const address = knownValue(node!.addresses.rpc)
    const isOutsideMesh = openNodes.length === 0 && nodes.every(({ wireguard }) => wireguard.length > 0)
    yield {
      span: first.span,
      effect: openNodes.length > 0 ? 'exposes' : 'informs',
      message: joinSentences(
        msg`Clients can talk to ${nodes} without encryption,`,
        `on ${address === undefined ? '' : `${address} `}port ${port}${describeExposure(openNodes.length > 0, isOutsideMesh)}.`,
        hasSeparateTlsPort(node!)
          ? 'native_transport_port_ssl encrypts its own port only: take it out, and one port does both.'
          : 'Set enabled: true in client_encryption_options.',
      ),
      related: rest.slice(0, 20).map(group => ({ span: group.span, message: msg`and ${group.nodes}` })),
      entities: [cluster],
      relatedEntities: nodes
        .slice(0, 100)
        .flatMap(affected => [affected, nodeSettingEntity(affected, 'client_encryption_options')]),
    }
  },
})

function describeExposure(isOpen: boolean, isOutsideMesh: boolean): string {
  if (isOpen) return ', from every network that reaches it'
  return isOutsideMesh ? ', which is no address of the mesh' : ''
}

const hasSeparateTlsPort = (node: Node): boolean =>
  knownValue(getBooleanSetting(node, 'client_encryption_options.enabled')) === true &&
  getNumberSetting(node, 'native_transport_port_ssl').kind === 'known'
