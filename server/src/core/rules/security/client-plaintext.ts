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
import { supersededByMisspelledKey } from '../shared-supersessions.ts'

export default defineRule({
  id: 'security/client-plaintext',
  scope: 'cluster',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  versions: 'all',
  title: 'unencrypted client connections',
  description: joinSentences(
    'Reports nodes that accept unencrypted client connections from other hosts.',
    'Applies only to clusters with several datacenters. Skips nodes that listen for clients on a WireGuard address.',
  ),
  rationale: joinSentences(
    'Without TLS, anyone on the network path can read queries, data and passwords.',
    'A tunnel between the nodes protects clients only if they connect to an address inside that tunnel.',
    'If native_transport_port_ssl differs from native_transport_port, only native_transport_port_ssl uses TLS.',
    'The regular client port then stays open and unencrypted.',
  ),
  remedy: joinSentences(
    'In client_encryption_options, configure a keystore and set `enabled: true` and `optional: true`.',
    'The regular port then accepts both encrypted and unencrypted connections.',
    'If cassandra.yaml sets native_transport_port_ssl, remove that setting and move its clients to the regular port.',
    'When all clients use TLS, set `optional: false`.',
  ),
  sources: [
    'cassandra.yaml: client_encryption_options',
    'Apache Cassandra documentation: TLS/SSL encryption, client to node',
  ],
  supersededBy: [supersededByMisspelledKey],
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
        msg`[Node|Nodes] ${nodes} [accepts|accept] unencrypted client connections on`,
        address,
        `port ${port}${describeExposure(openNodes.length > 0, isOutsideMesh)}.`,
        describeRemedy(node!),
      ),
      related: rest
        .slice(0, 20)
        .map(group => ({ span: group.span, message: msg`also unencrypted on [node|nodes] ${group.nodes}` })),
      entities: [cluster],
      relatedEntities: nodes
        .slice(0, 100)
        .flatMap(affected => [affected, nodeSettingEntity(affected, 'client_encryption_options')]),
    }
  },
})

function describeExposure(isOpen: boolean, isOutsideMesh: boolean): string {
  if (isOpen) return ', from every network that can reach the port'
  return isOutsideMesh ? ', outside the WireGuard mesh' : ''
}

function describeRemedy(node: Node): string {
  if (hasSeparateTlsPort(node))
    return joinSentences(
      'native_transport_port_ssl encrypts only its own port. Remove that setting to use TLS on the regular port.',
      'Clients of the TLS port must then connect to the regular port.',
      'Also set `optional: true` in client_encryption_options until all clients use TLS on the regular port.',
    )
  return knownValue(getBooleanSetting(node, 'client_encryption_options.enabled')) === true
    ? 'When all clients use TLS, set `optional: false` in client_encryption_options.'
    : joinSentences(
        'Configure a keystore and set `enabled: true` in client_encryption_options.',
        'Also set `optional: true` until all clients use TLS.',
      )
}

function hasSeparateTlsPort(node: Node): boolean {
  const tlsPort = knownValue(getNumberSetting(node, 'native_transport_port_ssl'))
  return (
    knownValue(getBooleanSetting(node, 'client_encryption_options.enabled')) === true &&
    tlsPort !== undefined &&
    tlsPort !== knownValue(getNumberSetting(node, 'native_transport_port'))
  )
}
