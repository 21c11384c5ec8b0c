import { nameRulePage } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { joinTexts, namePlan, text } from '../../format/text.ts'
import { hasSeveralDatacenters } from '../../model/cluster/cluster-extent.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { isTunnelAddress } from '../../model/mesh/wireguard-addresses.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import { getClientExposure } from '../../model/node/exposure.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNumberSetting } from '../../model/node/setting.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type ViolationText } from '../rule.ts'
import { supersededByMisspelledKey } from '../shared/supersessions.ts'

export default defineRule({
  id: 'security/client-plaintext',
  scope: 'cluster',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  title: 'unencrypted client connections',
  description: joinParagraphs(
    'Reports nodes that accept unencrypted client connections from other hosts.',
    joinSentences(
      'Only clusters with several datacenters are checked.',
      'A node is skipped if it listens for clients on a WireGuard address.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Without TLS, anyone on the network path can read queries, data and passwords.',
      'A tunnel between the nodes protects only the clients that connect to a tunnel address.',
    ),
    joinSentences(
      'A separate TLS port (native_transport_port_ssl) is not enough,',
      'because the regular client port stays open and unencrypted.',
    ),
  ),
  remedy: joinParagraphs(
    'Enable TLS in client_encryption_options in cassandra.yaml:',
    numberedList(
      'Configure a keystore.',
      joinSentences(
        'Set `enabled: true` and `optional: true`.',
        'The regular client port then accepts connections with and without TLS.',
      ),
      'If native_transport_port_ssl is set, remove it and move its clients to the regular port.',
      'When all clients use TLS, set `optional: false`.',
    ),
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
    if (!hasSeveralDatacenters(cluster)) return

    const plaintextNodes = cluster.nodes.filter(node => {
      const mode = knownValue(getClientEncryption(node))
      const address = knownValue(node.addresses.rpc)
      // WireGuard encrypts the traffic that other hosts send to a mesh address.
      const isTunneled = address !== undefined && isTunnelAddress(node, address)
      const mayBeTunneled = isTunneled || node.wireguard.some(({ problems }) => problems.length > 0)
      return (mode === 'off' || mode === 'optional') && !mayBeTunneled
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
    const { detail, help } = describeRemedy(node!)

    yield {
      span: first.span,
      // Advice that rests on assumed nodes is an info.
      effect: openNodes.length > 0 && cluster.datacenters.length > 1 ? 'exposes' : 'informs',
      headline: text`[Node|Nodes] ${nodes} [accepts|accept] unencrypted client connections`,
      detail: joinTexts(
        'Clients can connect without TLS on',
        address,
        `port ${port}${describeExposure(openNodes.length > 0, isOutsideMesh)}.`,
        detail,
      ),
      help,
      related: rest.map(group => ({ span: group.span, message: msg`also unencrypted on [node|nodes] ${group.nodes}` })),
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

function describeRemedy(node: Node): Omit<ViolationText, 'headline'> {
  if (hasSeparateTlsPort(node))
    return {
      detail: joinSentences(
        'Only the separate native_transport_port_ssl uses TLS.',
        'Remove that setting, and move its clients to the regular port.',
        'Also set `optional: true` in client_encryption_options until all clients use TLS.',
      ),
      help: text`Follow the steps in ${nameRulePage('security/client-plaintext')}`,
    }
  if (knownValue(getBooleanSetting(node, 'client_encryption_options.enabled')) === true)
    return { help: 'When all clients use TLS, set `optional: false` in client_encryption_options' }
  return {
    detail: joinSentences(
      'TLS needs a keystore and `enabled: true` in client_encryption_options,',
      'with `optional: true` until all clients use it.',
    ),
    help: text`Enable TLS with ${namePlan('client-encryption', { to: 'on' })}`,
  }
}

function hasSeparateTlsPort(node: Node): boolean {
  const tlsPort = knownValue(getNumberSetting(node, 'native_transport_port_ssl'))
  return (
    knownValue(getBooleanSetting(node, 'client_encryption_options.enabled')) === true &&
    tlsPort !== undefined &&
    tlsPort !== knownValue(getNumberSetting(node, 'native_transport_port'))
  )
}
