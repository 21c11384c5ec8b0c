import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { groupBy } from '../../collections/group-by.ts'
import { nameRulePage } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { firstEncryptedLink, getInternodeEncryption } from '../../model/node/encryption.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { missingPathSymptoms } from '../shared/missing-path-messages.ts'

export default defineRule({
  id: 'security/internode-encryption-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  traits: ['only-compares'],
  title: 'incompatible internode encryption settings',
  description: 'Reports a node that sends unencrypted traffic to a node that accepts only TLS.',
  rationale: joinParagraphs(
    'The two nodes cannot exchange messages, because the node that requires TLS rejects unencrypted connections.',
    missingPathSymptoms,
    'Without `optional: true` in server_encryption_options, a node requires TLS from every peer to which it connects with TLS.',
  ),
  remedy: joinParagraphs(
    'Use the same internode_encryption on all nodes.',
    'To enable TLS on a running cluster (Cassandra 4.0 or later), do a rolling restart after each step:',
    numberedList(
      'Give every node its keystore and `optional: true`, and keep its internode_encryption.',
      'Set the new internode_encryption value and `optional: true` in server_encryption_options.',
      'Remove `optional: true`.',
    ),
  ),
  errorMessages: [
    'Failed to properly handshake with peer …. Closing the channel.',
    'Rejected incoming TLS connection before negotiating from … to …. TLS is explicitly disabled by configuration.',
    'peer … attempted to establish an unencrypted connection (broadcast address …)',
  ],
  sources: [
    'Cassandra: EncryptionOptions.ServerEncryptionOptions',
    'Cassandra: InboundConnectionInitiator',
    'NEWS 4.0: internode encryption',
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: conf/node.keystore
  keystore_password: none
#- dc1/db2/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: conf/node.keystore
  keystore_password: none
#- dc1/db3/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: none
#                       ^^^^ error[security/internode-encryption-differs]: db1
`,
  valid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: conf/node.keystore
  keystore_password: none
`,
  *check(cluster) {
    const conflicts = findConflicts(cluster.nodes)
    const tlsOnlyNodes = cluster.nodes.filter(node => conflicts.some(conflict => rejects(node, conflict.node)))

    // Report the smaller group: the nodes that send plaintext, or the nodes that reject it.
    if (conflicts.length <= tlsOnlyNodes.length)
      for (const { node, receiver } of conflicts)
        yield {
          span: findFactSpan(getInternodeEncryption(node)) ?? node.span,
          headline: text`Node ${node} sends unencrypted traffic to [node|nodes] ${tlsOnlyNodes.filter(other => rejects(other, node))}, which [accepts|accept] only TLS`,
          ...effectAndRemedy,
          related: [
            {
              span: findFactSpan(getInternodeEncryption(receiver)) ?? receiver.span,
              message: `node ${receiver.name} accepts only TLS`,
            },
          ],
          entities: [nodeSettingEntity(node, 'server_encryption_options')],
          relatedEntities: [node, cluster],
        }
    else
      for (const node of tlsOnlyNodes) {
        const senders = conflicts.flatMap(conflict => (rejects(node, conflict.node) ? conflict.node : []))
        const [first] = senders
        yield {
          span: findFactSpan(getInternodeEncryption(node)) ?? node.span,
          headline: text`Node ${node} accepts only TLS, but [node|nodes] ${senders} [sends|send] unencrypted traffic to it`,
          ...effectAndRemedy,
          related: first
            ? [
                {
                  span: findFactSpan(getInternodeEncryption(first)) ?? first.span,
                  message: `node ${first.name} sends unencrypted traffic`,
                },
              ]
            : [],
          entities: [nodeSettingEntity(node, 'server_encryption_options')],
          relatedEntities: [node, cluster],
        }
      }
  },
})

const effectAndRemedy = {
  detail: joinSentences(
    'The nodes cannot exchange messages.',
    missingPathSymptoms,
    'All nodes need the same internode_encryption.',
    'On a running cluster (4.0 or later), do a rolling restart after each step: (1) Give every node a keystore.',
    '(2) Set internode_encryption and `optional: true` in server_encryption_options.',
    '(3) When all nodes match, remove `optional`.',
  ),
  help: text`Align the nodes with the steps in ${nameRulePage('security/internode-encryption-differs')}`,
}

interface EncryptionConflict {
  readonly node: Node
  /** A node that accepts only TLS and receives plaintext from `node`. */
  readonly receiver: Node
}

function findConflicts(nodes: readonly Node[]): readonly EncryptionConflict[] {
  // Nodes of one rack with one mode reject the same peers.
  const alike = groupBy(
    nodes.filter(requiresTls),
    node => `${getMode(node)} ${getNodeDatacenter(node)} ${getRack(node)}`,
  )
  const receivers = [...alike.values()].map(([first]) => first!)
  return nodes.flatMap(node => {
    const receiver = receivers.find(other => rejects(other, node))
    return receiver ? [{ node, receiver }] : []
  })
}

const getMode = (node: Node) => knownValue(getInternodeEncryption(node))
const getRack = (node: Node) => knownValue(node.location.rack)

/** Before 4.0, `optional` does not exist, and only mode `all` closes the port without TLS. */
function requiresTls(node: Node): boolean {
  const mode = getMode(node) ?? 'none'
  if (mode === 'none' || (mode !== 'all' && isCertainlyBefore(node.version, '4.0'))) return false
  return knownValue(getBooleanSetting(node, 'server_encryption_options.optional', false)) === false
}

/** Checks that the sender connects without TLS, and that the receiver requires it, wherever the two may be. */
function rejects(receiver: Node, sender: Node): boolean {
  const [required, sent] = [
    firstEncryptedLink[getMode(receiver) ?? 'none'],
    firstEncryptedLink[getMode(sender) ?? 'all'],
  ]
  if (required >= sent || !requiresTls(receiver)) return false
  return listPossibleLinks(receiver, sender).every(link => link >= required && link < sent)
}

function listPossibleLinks(one: Node, other: Node): readonly number[] {
  const datacenters = [one, other].map(getNodeDatacenter)
  if (datacenters.includes(undefined)) return [0, 1, 2]
  if (datacenters[0] !== datacenters[1]) return [2]

  const racks = [one, other].map(getRack)
  return racks.includes(undefined) ? [0, 1] : [Number(racks[0] !== racks[1])]
}
