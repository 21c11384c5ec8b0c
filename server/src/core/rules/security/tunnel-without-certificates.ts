import { mentionPlan } from '../../format/commands.ts'
import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, namePlan, text } from '../../format/text.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { listGatewayInterfaces } from '../shared/gateway-interfaces.ts'
import { supersededByMisspelledKey } from '../shared/supersessions.ts'

export default defineRule({
  id: 'security/tunnel-without-certificates',
  scope: 'cluster',
  effects: ['tidies'],
  certainty: 'advice',
  appliesTo: 'multi-node',
  title: 'nodes without certificates inside a VPN',
  description: 'Reports datacenters that WireGuard connects, if every node has `internode_encryption: none`.',
  rationale: joinSentences(
    'WireGuard encrypts the traffic, but any host in the mesh or behind a gateway can reach the storage port.',
    'Cassandra asks for no password there, so such a host can act as a node.',
  ),
  remedy: joinTexts(
    text`If the mesh has hosts that you trust less than the nodes, enable TLS with ${mentionPlan('internode-encryption', '--to all')}.`,
    'Then set `require_client_auth: true` in server_encryption_options.',
  ),
  sources: ['cassandra.yaml: server_encryption_options', 'Cassandra: EncryptionOptions.require_client_auth'],
  supersededBy: [{ rule: 'security/internode-plaintext', sharing: 'cluster' }, supersededByMisspelledKey],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db2/cassandra-rackdc.properties
dc=dc2
rack=r1
#- */*/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: none
#                       ^^^^ hint[security/tunnel-without-certificates]
`,
  valid: { replace: 'internode_encryption: none', with: 'internode_encryption: dc' },
  *check(cluster) {
    const { nodes, mesh, datacenters } = cluster
    if (!mesh || datacenters.length < 2 || nodes.some(node => knownValue(getInternodeEncryption(node)) !== 'none'))
      return
    if (!nodes.some(node => node.wireguard.length > 0) && listGatewayInterfaces(cluster, () => true).length === 0)
      return
    yield {
      span: findFactSpan(getInternodeEncryption(nodes[0]!)) ?? nodes[0]!.span,
      headline: 'WireGuard encrypts this traffic, but any host in the mesh can act as a node',
      detail: 'Node certificates prevent that.',
      help: text`Enable TLS with ${namePlan('internode-encryption', { to: 'all' })}, and then require certificates`,
      entities: [cluster],
      relatedEntities: nodes.slice(0, 100),
    }
  },
})
