import { nameRulePage } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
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
    'A node requires TLS if it has `internode_encryption: all` without `optional: true` in server_encryption_options.',
  ),
  remedy: joinParagraphs(
    'Use the same internode_encryption on all nodes.',
    'To enable TLS on a running cluster (Cassandra 4.0 or later), do a rolling restart after each step:',
    numberedList(
      'Give every node its keystore, and keep `internode_encryption: none`.',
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
    const tlsOnlyNodes = cluster.nodes.filter(acceptsOnlyTls)
    const conflicts = findConflicts(cluster.nodes, tlsOnlyNodes)

    // Report the smaller group: the nodes that send plaintext, or the nodes that reject it.
    if (conflicts.length <= tlsOnlyNodes.length)
      for (const { node, receiver } of conflicts)
        yield {
          span: findFactSpan(getInternodeEncryption(node)) ?? node.span,
          headline: text`Node ${node} sends unencrypted traffic to [node|nodes] ${withFirst(receiver, tlsOnlyNodes)}, which [accepts|accept] only TLS`,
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
        const senders = conflicts.flatMap(conflict => (conflict.node === node ? [] : conflict.node))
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

const withFirst = (first: Node, nodes: readonly Node[]): readonly Node[] => [
  first,
  ...nodes.filter(node => node !== first),
]

interface EncryptionConflict {
  readonly node: Node
  /** A node that accepts only TLS and receives plaintext from `node`. */
  readonly receiver: Node
}

function findConflicts(nodes: readonly Node[], tlsOnlyNodes: readonly Node[]): readonly EncryptionConflict[] {
  if (tlsOnlyNodes.length === 0) return []
  const byDatacenter = groupFirstTwo(tlsOnlyNodes, getNodeDatacenter)
  const byRack = groupFirstTwo(tlsOnlyNodes, findRackKey)
  /** The TLS-only nodes that a node sends plaintext to, by its internode_encryption mode. */
  const receiversByMode: { readonly [mode: string]: (node: Node) => readonly Node[] | undefined } = {
    none: () => tlsOnlyNodes.slice(0, 2),
    dc: node => byDatacenter.get(getNodeDatacenter(node)),
    rack: node => byRack.get(findRackKey(node)),
  }
  return nodes.flatMap(node => {
    const receiver = receiversByMode[knownValue(getInternodeEncryption(node)) ?? 'all']?.(node)?.find(
      tlsNode => tlsNode !== node,
    )
    return receiver ? [{ node, receiver }] : []
  })
}

/** Checks for mode `all` without `optional`. The `optional` setting does not exist before 4.0. */
function acceptsOnlyTls(node: Node): boolean {
  if (knownValue(getInternodeEncryption(node)) !== 'all') return false
  return knownValue(getBooleanSetting(node, 'server_encryption_options.optional', false)) === false
}

function findRackKey(node: Node): string | undefined {
  const datacenter = getNodeDatacenter(node)
  const rack = knownValue(node.location.rack)
  return datacenter === undefined || rack === undefined ? undefined : `${datacenter}/${rack}`
}

function groupFirstTwo<K>(
  nodes: readonly Node[],
  getKey: (node: Node) => K | undefined,
): ReadonlyMap<K | undefined, readonly Node[]> {
  const groups = new Map<K | undefined, Node[]>()
  for (const node of nodes) {
    const key = getKey(node)
    if (key === undefined) continue
    const group = groups.get(key)
    if (!group) groups.set(key, [node])
    else if (group.length < 2) group.push(node)
  }
  return groups
}
