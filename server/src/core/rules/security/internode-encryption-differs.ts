/** One node sends plain to another that takes TLS only. */

import { say, sentences } from '../../format/say.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { internodeEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'security/internode-encryption-differs',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'nodes that cannot talk because only some encrypt',
  why: 'A node with internode_encryption all accepts TLS only, unless optional is true. A node that sends plain is refused, and each marks the other as down.',
  remedy:
    'Use one value on all nodes. To change a running cluster from 4.0 on, give all nodes their keystores first, with none; then the new value with optional: true; then take optional away.',
  sources: [
    'Cassandra: EncryptionOptions.ServerEncryptionOptions',
    'Cassandra: InboundConnectionInitiator',
    'NEWS 4.0: internode encryption',
  ],
  bad: `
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
  good: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: conf/node.keystore
  keystore_password: none
`,
  *check(cluster) {
    const takers = cluster.nodes.filter(takesTlsOnly)
    const clashes = clashesOf(cluster.nodes, takers)
    // The odd ones out: those who send plain, or the few who refuse it.
    if (clashes.length <= takers.length)
      for (const { node, other } of clashes)
        yield {
          at: placeOf(internodeEncryption(node)) ?? node.span,
          message: sentences(
            say`${node} sends plain to ${[other, ...takers.filter(one => one !== other)]},`,
            say`which [accepts|accept] only TLS: each marks the other as down.`,
            remedy,
          ),
          see: [{ at: placeOf(internodeEncryption(other)) ?? other.span, message: `${other.name} takes TLS only` }],
          about: [settingOf(node, 'server_encryption_options')],
          concerns: [node, cluster],
        }
    else
      for (const node of takers) {
        const plain = clashes.flatMap(clash => (clash.node === node ? [] : clash.node))
        const [first] = plain
        yield {
          at: placeOf(internodeEncryption(node)) ?? node.span,
          message: sentences(
            say`${node} accepts only TLS, and ${plain} [sends|send] plain to it: each marks the other as down.`,
            remedy,
          ),
          see: first
            ? [{ at: placeOf(internodeEncryption(first)) ?? first.span, message: `${first.name} sends plain` }]
            : [],
          about: [settingOf(node, 'server_encryption_options')],
          concerns: [node, cluster],
        }
      }
  },
})

const remedy = 'Use one value everywhere; while you change it, set optional: true.'

interface Clash {
  readonly node: Node
  /** Takes TLS only, and gets it plain from the node. */
  readonly other: Node
}

function clashesOf(nodes: readonly Node[], takers: readonly Node[]): readonly Clash[] {
  if (takers.length === 0) return []
  const byDatacenter = firstTwo(takers, datacenterOf)
  const byRack = firstTwo(takers, rackOf)
  /** To whom a node sends plain, by what it says. */
  const plainTo: { readonly [mode: string]: (node: Node) => readonly Node[] | undefined } = {
    none: () => takers.slice(0, 2),
    dc: node => byDatacenter.get(datacenterOf(node)),
    rack: node => byRack.get(rackOf(node)),
  }
  return nodes.flatMap(node => {
    const other = plainTo[knownValue(internodeEncryption(node)) ?? 'all']?.(node)?.find(taker => taker !== node)
    return other ? [{ node, other }] : []
  })
}

const datacenterOf = (node: Node): string | undefined => knownValue(node.location.datacenter)

/** `all`, and not optional. Before 4.0 there is no optional. */
function takesTlsOnly(node: Node): boolean {
  if (knownValue(internodeEncryption(node)) !== 'all') return false
  return knownValue(booleanSetting(node, 'server_encryption_options.optional', false)) === false
}

function rackOf(node: Node): string | undefined {
  const datacenter = knownValue(node.location.datacenter)
  const rack = knownValue(node.location.rack)
  return datacenter === undefined || rack === undefined ? undefined : `${datacenter}/${rack}`
}

function firstTwo<K>(
  nodes: readonly Node[],
  key: (node: Node) => K | undefined,
): ReadonlyMap<K | undefined, readonly Node[]> {
  const found = new Map<K | undefined, Node[]>()
  for (const node of nodes) {
    const value = key(node)
    if (value === undefined) continue
    const there = found.get(value)
    if (!there) found.set(value, [node])
    else if (there.length < 2) there.push(node)
  }
  return found
}
